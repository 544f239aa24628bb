package io.minos.scenarios.bench.mutation;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.minos.scenarios.scenario.maelstrom.Message;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.util.stream.IntStream;
import java.util.stream.StreamSupport;
import org.jspecify.annotations.Nullable;

/**
 * A Maelstrom program that is correct for every workload, and so a source of true histories. The first node holds all state,
 * and the others forward each request to it, so a partition makes requests time out, some of them after they took effect.
 */
public final class SerialNode {
    private static final int KEY_DOES_NOT_EXIST = 20;
    private static final int PRECONDITION_FAILED = 22;
    private static final int POLLED_MAX = 8;

    private final String workload;
    private final ObjectNode values = JsonNodeFactory.instance.objectNode();
    private final ObjectNode committed = values.objectNode();
    private final ArrayNode elements = values.arrayNode();
    private long counter;
    private String first = "";

    private SerialNode(String workload) {
        this.workload = workload;
    }

    /** @param args the name of the workload */
    public static void main(String[] args) throws IOException {
        SerialNode node = new SerialNode(args[0]);
        BufferedReader in = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
        for (String line = in.readLine(); line != null; line = in.readLine()) {
            System.out.println(node.handle(Message.parse(line)).line());
        }
    }

    private Message handle(Message message) {
        ObjectNode body = message.body();
        if (message.type().equals("init")) first = body.path("node_ids").path(0).asText();
        return switch (message.type()) {
            case "init", "topology" -> message.answer(Message.body(message.type() + "_ok"));
            case "forward" ->
                message.answer(Message.body("relay")
                        .put(
                                "line",
                                serve(Message.parse(body.path("line").asText())).line()));
            case "relay" -> Message.parse(body.path("line").asText());
            default ->
                message.dest().equals(first)
                        ? serve(message)
                        : new Message(
                                message.dest(), first, Message.body("forward").put("line", message.line()));
        };
    }

    private Message serve(Message message) {
        ObjectNode request = message.body();
        ObjectNode response = Message.body(message.type() + "_ok");
        switch (workload) {
            case "echo" -> response.set("echo", request.get("echo"));
            case "unique-ids" -> response.put("id", counter++);
            case "broadcast" -> collect(request.get("message"), "messages", response);
            case "g-set" -> collect(request.get("element"), "value", response);
            case "g-counter", "pn-counter" -> count(request, response);
            case "lin-kv" -> register(message.type(), request, response);
            case "kafka" -> log(message.type(), request, response);
            default ->
                request.get("txn").forEach(micro -> response.withArray("txn").add(transact((ArrayNode) micro)));
        }
        return message.answer(response);
    }

    private void collect(@Nullable JsonNode element, String field, ObjectNode response) {
        if (element == null) response.set(field, elements);
        else elements.add(element);
    }

    private void count(ObjectNode request, ObjectNode response) {
        counter += request.path("delta").asLong();
        if (!request.has("delta")) response.put("value", counter);
    }

    private void register(String type, ObjectNode request, ObjectNode response) {
        String key = request.get("key").asText();
        if (type.equals("write")) values.set(key, request.get("value"));
        else if (!values.has(key)) response.put("type", "error").put("code", KEY_DOES_NOT_EXIST);
        else if (type.equals("read")) response.set("value", values.get(key));
        else if (values.get(key).equals(request.get("from"))) values.set(key, request.get("to"));
        else response.put("type", "error").put("code", PRECONDITION_FAILED);
    }

    private ArrayNode transact(ArrayNode micro) {
        String key = micro.get(1).asText();
        switch (micro.get(0).asText()) {
            case "w" -> values.set(key, micro.get(2));
            case "append" -> values.withArrayProperty(key).add(micro.get(2));
            default -> micro.set(2, values.has(key) ? values.get(key).<JsonNode>deepCopy() : values.nullNode());
        }
        return micro;
    }

    private void log(String type, ObjectNode request, ObjectNode response) {
        switch (type) {
            case "send" ->
                response.put(
                        "offset",
                        values.withArrayProperty(request.get("key").asText())
                                        .add(request.get("msg"))
                                        .size()
                                - 1);
            case "poll" -> poll(request.get("offsets"), response.putObject("msgs"));
            case "commit_offsets" ->
                request.get("offsets")
                        .properties()
                        .forEach(offset -> committed.put(
                                offset.getKey(),
                                Math.max(
                                        offset.getValue().asLong(),
                                        committed.path(offset.getKey()).asLong())));
            default ->
                response.set(
                        "offsets",
                        committed
                                .deepCopy()
                                .retain(StreamSupport.stream(request.get("keys").spliterator(), false)
                                        .map(JsonNode::asText)
                                        .toList()));
        }
    }

    private void poll(JsonNode offsets, ObjectNode into) {
        offsets.properties().forEach(offset -> {
            JsonNode log = values.path(offset.getKey());
            ArrayNode polled = into.putArray(offset.getKey());
            int from = offset.getValue().asInt();
            IntStream.range(from, Math.min(log.size(), from + POLLED_MAX))
                    .forEach(at -> polled.addArray().add(at).add(log.get(at)));
        });
    }
}
