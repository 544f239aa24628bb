package io.minos.checker.finding;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.minos.verifier.history.HistoryParser;
import io.minos.verifier.history.ParsedHistory;
import io.minos.verifier.replay.CertificateStep;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.stream.Collectors;

/** A small concurrent history of a {@link PlainStore}, and the definition of a legal order by that store. */
final class SmallRun {
    static final long MILLI = 1_000_000;
    private static final JsonNodeFactory JSON = JsonNodeFactory.instance;

    /** The two lines of an operation. It is no record, since hashing the lines would take most of a test's time. */
    static final class Call {
        final ObjectNode invocation;
        final ObjectNode completion;

        Call(ObjectNode invocation, ObjectNode completion) {
            this.invocation = invocation;
            this.completion = completion;
        }

        long id() {
            return invocation.get("index").asLong();
        }

        String type() {
            return completion.get("type").asText();
        }

        boolean isDue() {
            return type().equals("ok") || completion.path("error").asText().equals(PlainStore.NO_LEASE);
        }
    }

    final List<Call> calls = new ArrayList<>();
    final List<ObjectNode> lines = new ArrayList<>();
    private final boolean revisions;
    private final boolean isBuggy;
    private final Random random;
    private final List<PlainStore> past = new ArrayList<>();
    private PlainStore store;
    private long nowMillis = 10;

    /** @param isBuggy whether the store may go back to an earlier state, refuse a write wrongly, or apply a request that has failed */
    SmallRun(long seed, boolean revisions, int size, boolean isBuggy) {
        this(seed, revisions, size, isBuggy, false);
    }

    /** @param isSparse whether the revisions have gaps, which the definition of this class does not allow for */
    SmallRun(long seed, boolean revisions, int size, boolean isBuggy, boolean isSparse) {
        this.revisions = revisions;
        this.isBuggy = isBuggy;
        random = new Random(seed * 0x9e3779b97f4a7c15L);
        store = new PlainStore(revisions);
        line(
                0,
                "runner",
                "info",
                "run",
                JSON.objectNode().put("historyVersion", 1).put("sparseRevisions", isSparse));
        call("write", JSON.objectNode().put("key", "k/z").put("value", "first"), 0, "ok");
        for (long lease = 1; lease <= 2 && revisions; lease++) {
            call("lease-grant", JSON.objectNode().put("lease", lease).put("ttl", 1), 0, "ok");
        }
        nowMillis += 600;
        int width = List.of(5, 80, 250).get(random.nextInt(3));
        for (int i = 0; i < size; i++) {
            nowMillis += 20 + random.nextInt(140);
            if (isSparse) store.revision += random.nextInt(3);
            for (long lease : List.copyOf(store.leases.keySet())) {
                if (random.nextInt(4) == 0 && (isBuggy || store.leases.get(lease) < nowMillis * MILLI)) {
                    store.expire(lease);
                }
            }
            if (isBuggy && random.nextInt(size) == 0) {
                store = past.get(Math.max(0, past.size() - 1 - random.nextInt(3)))
                        .copy();
            }
            draw(width, random.nextInt(3) == 0 ? "info" : isBuggy && random.nextInt(12) == 0 ? "fail" : "ok");
        }
        nowMillis += 300;
        call("range", JSON.objectNode().put("prefix", "k/"), 0, "ok");
        index();
    }

    /** Adds a fault, and guarantees that make room for it. */
    SmallRun withFault(ObjectNode promises) {
        long begin = 600 + random.nextInt((int) nowMillis - 800);
        ((ObjectNode) lines.get(0).get("value"))
                .set("promises", promises.deepCopy().put("settleMillis", 50));
        line(
                begin * MILLI + 1,
                "nemesis",
                "info",
                "fault-inject",
                JSON.objectNode().put("id", "f1").put("kind", "kill"));
        line(
                (begin + random.nextInt(200)) * MILLI + 2,
                "nemesis",
                "info",
                "fault-healed",
                JSON.objectNode().put("id", "f1"));
        index();
        return this;
    }

    private void index() {
        lines.sort(Comparator.comparingLong(line -> line.get("time").asLong()));
        for (int i = 0; i < lines.size(); i++) lines.get(i).put("index", i);
    }

    private String key() {
        return "k/" + (char) ('a' + random.nextInt(2));
    }

    private void draw(int width, String outcome) {
        String key = key();
        String value = "v" + calls.size();
        ObjectNode request = JSON.objectNode().put("key", key);
        switch (random.nextInt(revisions ? 9 : 7)) {
            case 0 -> call("read", request, width, "ok");
            case 1 -> call("write", request.put("value", value), width, outcome);
            case 2 -> call("delete", request, width, outcome);
            case 3 ->
                call(
                        "cas",
                        request.put("value", value)
                                .set(
                                        "expect",
                                        store.keys.containsKey(key) && random.nextInt(4) > 0
                                                ? store.keys.get(key).get("value")
                                                : null),
                        width,
                        outcome);
            case 4 -> call("range", JSON.objectNode().put("prefix", "k/"), width, "ok");
            case 5, 6 -> {
                ObjectNode txn = JSON.objectNode();
                ArrayNode steps = txn.putArray("ops");
                for (String each : List.of("k/a", "k/b")) {
                    String kind = List.of("r", "w", "w", "d").get(random.nextInt(4));
                    steps.addArray().add(kind).add(each).add(kind.equals("w") ? value : null);
                }
                call("txn", txn, width, outcome);
            }
            case 7 ->
                call("lease-put", request.put("value", value).put("lease", 1 + random.nextInt(2)), width, outcome);
            default -> call("lease-revoke", JSON.objectNode().put("lease", 1 + random.nextInt(2)), width, outcome);
        }
    }

    private void call(String f, ObjectNode request, int width, String outcome) {
        nowMillis += 3;
        String process = Integer.toString(calls.size());
        long sent = Math.max(width == 0 ? 0 : 30, nowMillis - 1 - random.nextInt(width + 1)) * MILLI;
        boolean happens = !outcome.equals("info") || random.nextInt(3) > 0;
        ObjectNode response = happens ? store.perform(f, request, sent) : null;
        if (isBuggy && response != null && response.path("succeeded").asBoolean() && random.nextInt(4) == 0) {
            response.put("succeeded", false);
            store = past.get(past.size() - 1).copy();
        }
        past.add(store.copy());
        String type = outcome.equals("ok") && response == null ? "fail" : outcome;
        ObjectNode completion = line(
                (nowMillis + 1 + random.nextInt(width + 1)) * MILLI,
                process,
                type,
                f,
                type.equals("ok") ? response : request);
        if (!type.equals("ok")) completion.put("error", outcome.equals("ok") ? PlainStore.NO_LEASE : "timeout");
        else if (revisions) completion.putObject("facts").put("revision", store.revision);
        calls.add(new Call(line(sent, process, "invoke", f, request), completion));
    }

    private ObjectNode line(long nanos, String process, String type, String f, JsonNode value) {
        ObjectNode line = JSON.objectNode()
                .put("index", 0)
                .put("time", nanos)
                .put("process", process)
                .put("type", type)
                .put("f", f);
        lines.add(line.set("value", value));
        return line;
    }

    /** Changes one value, number or flag that a response has added to its request. Returns false if it found none. */
    boolean corrupt(Random choice) {
        Call call = calls.get(3 + choice.nextInt(calls.size() - 3));
        List<Runnable> changes = new ArrayList<>();
        for (String field : List.of("revision", "mod", "create", "version", "deleted")) {
            call.completion
                    .findParents(field)
                    .forEach(parent -> changes.add(() -> ((ObjectNode) parent)
                            .put(
                                    field,
                                    parent.get(field).asLong()
                                            + (parent.get(field).asLong() > 1 && choice.nextBoolean() ? -1 : 1))));
        }
        if (call.completion.get("value") instanceof ObjectNode response
                && call.type().equals("ok")) {
            if (response.has("succeeded")) {
                changes.add(() ->
                        response.put("succeeded", !response.get("succeeded").asBoolean()));
            }
            if (response.hasNonNull("kv")) changes.add(() -> response.putNull("kv"));
            response.path("kvs")
                    .forEach(kv ->
                            changes.add(() -> ((ObjectNode) kv).put("value", "v" + choice.nextInt(calls.size()))));
        }
        if (!changes.isEmpty()) changes.get(choice.nextInt(changes.size())).run();
        return !changes.isEmpty();
    }

    ParsedHistory parsed() {
        return HistoryParser.parse(List.<JsonNode>copyOf(lines).iterator());
    }

    /** Returns the store after a step, or null if the definition forbids the step. */
    private PlainStore after(PlainStore before, Set<Call> left, CertificateStep step) {
        PlainStore next = before.copy();
        Call urgent = left.stream()
                .filter(Call::isDue)
                .min(Comparator.comparingLong(
                        call -> call.completion.get("index").asLong()))
                .orElse(null);
        if (step instanceof CertificateStep.Expire expire) {
            Long until = next.leases.get(expire.lease());
            if (until == null
                    || (urgent != null && urgent.completion.get("time").asLong() < until)) return null;
            next.expire(expire.lease());
            return next;
        }
        Call call = left.stream()
                .filter(one -> step.equals(new CertificateStep.Perform(one.id())))
                .findFirst()
                .orElse(null);
        if (call == null || (urgent != null && urgent.completion.get("index").asLong() < call.id())) return null;
        ObjectNode response = next.perform(
                call.invocation.get("f").asText(),
                call.invocation.get("value"),
                call.invocation.get("time").asLong());
        left.remove(call);
        if (!call.type().equals("ok")) {
            return call.type().equals("info") || (call.isDue() && response == null) ? next : null;
        }
        boolean agrees = response != null
                && response.toString().equals(call.completion.get("value").toString())
                && (!revisions || call.completion.path("facts").path("revision").asLong() == next.revision);
        return agrees ? next : null;
    }

    boolean isLegal(List<CertificateStep> order) {
        PlainStore state = new PlainStore(revisions);
        Set<Call> left = new HashSet<>(calls);
        for (int i = 0; i < order.size() && state != null; i++) state = after(state, left, order.get(i));
        return state != null && left.stream().noneMatch(Call::isDue);
    }

    /** Tries every order. */
    boolean isLegal() {
        return isLegal(new PlainStore(revisions), new HashSet<>(calls), new HashSet<>());
    }

    private boolean isLegal(PlainStore state, Set<Call> left, Set<String> seen) {
        if (left.stream().noneMatch(Call::isDue)) return true;
        if (!seen.add(state + " " + left.stream().map(Call::id).sorted().toList())) return false;
        List<CertificateStep> steps = new ArrayList<>();
        left.forEach(call -> steps.add(new CertificateStep.Perform(call.id())));
        state.leases.keySet().forEach(lease -> steps.add(new CertificateStep.Expire(lease, null)));
        for (CertificateStep step : steps) {
            Set<Call> rest = new HashSet<>(left);
            PlainStore next = after(state, rest, step);
            if (next != null && isLegal(next, rest, seen)) return true;
        }
        return false;
    }

    @Override
    public String toString() {
        return lines.stream().map(JsonNode::toString).collect(Collectors.joining("\n"));
    }
}
