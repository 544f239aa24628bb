package io.minos.scenarios.run.maelstrom;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.minos.checker.history.Event;
import io.minos.checker.history.F;
import io.minos.checker.history.Recorder;
import io.minos.scenarios.run.load.Phase;
import io.minos.scenarios.run.maelstrom.workload.FinalReader;
import io.minos.scenarios.run.maelstrom.workload.Request;
import io.minos.scenarios.run.maelstrom.workload.Workload;
import io.minos.scenarios.run.maelstrom.workload.Workloads;
import io.minos.scenarios.scenario.maelstrom.ErrorCode;
import io.minos.scenarios.scenario.maelstrom.Message;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;

/**
 * One correct node for every workload, without a process or a network. It records what its clients ask as a run does.
 */
final class CorrectNode {
    private static final List<String> NODES = List.of("n0", "n1");
    private static final int REQUESTS = 80;
    private static final JsonNodeFactory JSON = JsonNodeFactory.instance;

    private final String workload;
    private final Map<String, JsonNode> values = new HashMap<>();
    private final ObjectNode committed = JSON.objectNode();
    private final ArrayNode elements = JSON.arrayNode();
    private long sum;

    private CorrectNode(String workload) {
        this.workload = workload;
    }

    /** Returns the events of a run. With timeouts, one response in eight is lost, and half of those requests too. */
    static List<Event> history(String name, boolean timeouts, ObjectNode facts) {
        facts.put(MaelstromHistory.WORKLOAD, name);
        NODES.forEach(facts.putArray("nodes")::add);
        List<Event> events = new ArrayList<>();
        Recorder recorder = recorder(events);
        recorder.record(Event.RUNNER, null, Event.Type.INFO, F.RUN, facts, null, null);
        Journal journal = new Journal(recorder);
        Workload workload = Workloads.named(name).orElseThrow();
        CorrectNode node = new CorrectNode(name);
        SplittableRandom random = new SplittableRandom(3);
        Workload.Talk talk = workload.talk(random);
        int process = 0;
        for (int i = 0; i < REQUESTS; i++) {
            Request request = talk.next();
            Event asked = journal.asks("" + process, NODES.get(i % 2), request);
            if (timeouts && random.nextInt(8) == 0) {
                if (random.nextBoolean()) node.respond(request.body());
                journal.told(asked, request, null);
                process++;
                continue;
            }
            ObjectNode response = node.respond(request.body());
            if (journal.told(asked, request, response) == Event.Type.OK) {
                talk.completed(request, request.completion(response));
            }
        }
        Phase.FINAL.record(recorder);
        for (String each : NODES) workload.finalReader().ifPresent(reader -> node.read(reader, each, journal));
        return List.copyOf(events);
    }

    /** Appends to the list, one event each microsecond. */
    static Recorder recorder(List<Event> events) {
        return (process, node, type, f, value, error, facts) -> {
            events.add(new Event(events.size(), events.size() * 1_000L, process, node, type, f, value, error, facts));
            return events.get(events.size() - 1);
        };
    }

    private void read(FinalReader reader, String node, Journal journal) {
        for (Optional<Request> next = reader.next(); next.isPresent(); next = reader.next()) {
            ObjectNode response = respond(next.get().body());
            journal.told(journal.asks("final-" + node, node, next.get()), next.get(), response);
            assertThat(reader.completed(next.get(), next.get().completion(response)))
                    .isTrue();
        }
    }

    private ObjectNode respond(ObjectNode request) {
        String type = request.path("type").asText();
        ObjectNode ok = Message.body(type + "_ok");
        switch (workload) {
            case "echo" -> ok.set("echo", request.get("echo"));
            case "unique-ids" -> ok.put("id", sum++);
            case "broadcast", "g-set" -> {
                if (type.equals("read")) ok.set(workload.equals("g-set") ? "value" : "messages", elements.deepCopy());
                else elements.add(request.has("element") ? request.get("element") : request.get("message"));
            }
            case "g-counter", "pn-counter" -> {
                sum += request.path("delta").asLong();
                if (type.equals("read")) ok.put("value", sum);
            }
            case "lin-kv" -> {
                return register(type, request, ok);
            }
            case "kafka" -> log(type, request, ok);
            default -> transaction(request, ok.putArray("txn"));
        }
        return ok;
    }

    private ObjectNode register(String type, ObjectNode request, ObjectNode ok) {
        String key = request.path("key").asText();
        if (!type.equals("write") && !values.containsKey(key)) return ErrorCode.KEY_DOES_NOT_EXIST.answer("");
        if (type.equals("read")) return ok.set("value", values.get(key));
        if (type.equals("cas") && !values.get(key).equals(request.get("from"))) {
            return ErrorCode.PRECONDITION_FAILED.answer("");
        }
        values.put(key, request.get(type.equals("cas") ? "to" : "value"));
        return ok;
    }

    private void transaction(ObjectNode request, ArrayNode done) {
        for (JsonNode micro : request.get("txn")) {
            String key = micro.get(1).asText();
            JsonNode value = micro.get(2);
            switch (micro.get(0).asText()) {
                case "w" -> values.put(key, value);
                case "append" -> list(key).add(value);
                default -> value = values.getOrDefault(key, JSON.nullNode()).deepCopy();
            }
            done.addArray().add(micro.get(0)).add(micro.get(1)).add(value);
        }
    }

    private ArrayNode list(String key) {
        return (ArrayNode) values.computeIfAbsent(key, absent -> JSON.arrayNode());
    }

    private void log(String type, ObjectNode request, ObjectNode ok) {
        switch (type) {
            case "send" ->
                ok.put(
                        "offset",
                        list(request.path("key").asText())
                                        .add(request.get("msg"))
                                        .size()
                                - 1);
            case "commit_offsets" -> committed.setAll((ObjectNode) request.get("offsets"));
            case "list_committed_offsets" -> ok.set("offsets", committed.deepCopy());
            default -> {
                ObjectNode msgs = ok.putObject("msgs");
                for (Map.Entry<String, JsonNode> from : request.get("offsets").properties()) {
                    ArrayNode log = list(from.getKey());
                    int first = from.getValue().asInt();
                    for (int offset = first; offset < Math.min(log.size(), first + 4); offset++) {
                        msgs.withArrayProperty(from.getKey())
                                .addArray()
                                .add(offset)
                                .add(log.get(offset));
                    }
                }
            }
        }
    }
}
