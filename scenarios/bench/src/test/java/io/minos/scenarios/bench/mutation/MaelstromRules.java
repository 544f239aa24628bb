package io.minos.scenarios.bench.mutation;

import static io.minos.scenarios.bench.mutation.KeyValueRules.when;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.LongNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.TextNode;
import io.minos.checker.history.Action;
import io.minos.checker.history.Event;
import io.minos.checker.history.F;
import io.minos.checker.history.History;
import io.minos.checker.history.Operation;
import io.minos.scenarios.run.maelstrom.MaelstromHistory;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;

/** The mutations of the responses of Maelstrom's workloads. A number or a text without a rule becomes one that no request has. */
final class MaelstromRules implements MutationRules {
    private static final String RESPONSE = "response";

    private final String workload;
    private final List<Operation> operations;
    private final List<Operation> answered;
    private final long finalPhase;

    MaelstromRules(History history) {
        workload = history.run().path(MaelstromHistory.WORKLOAD).asText();
        operations = history.operations();
        answered = operations.stream().filter(Operation::ok).toList();
        finalPhase = history.notes(F.PHASE).stream()
                .filter(phase -> Objects.requireNonNull(phase.value())
                        .path("name")
                        .asText()
                        .equals("final"))
                .mapToLong(Event::index)
                .findFirst()
                .orElse(Long.MAX_VALUE);
    }

    /** An error is an answer by its code alone, and its text is free. */
    @Override
    public Optional<Object> body(Event response, Operation operation) {
        return response(operation).path("type").asText().equals("error")
                ? Optional.empty()
                : Optional.ofNullable(response.value());
    }

    @Override
    public List<HistoryMutation> mutations(FieldSite site, RandomGenerator random) {
        if (!(site.value() instanceof JsonNode value)) {
            return when(isObserved(site.operation()), site.to("ok to fail", Event.Type.FAIL));
        }
        String field = site.field()
                .substring(site.event().f().length())
                .replaceFirst("^\\.response", "")
                .replaceFirst("^(\\.\\w+)\\.\\d+", "$1.KEY");
        List<HistoryMutation> mutations = switch (field) {
            case "" -> value.has("type") ? withoutFields(site, (ObjectNode) value) : List.of();
            case ".id" ->
                answered.stream()
                        .filter(other -> !other.equals(site.operation()))
                        .limit(1)
                        .map(other -> site.to("that of another", response(other).get("id")))
                        .toList();
            case ".value", ".messages" -> value instanceof ArrayNode set ? set(site, set, random) : value(site, value);
            case ".txn" -> sequence(site, (ArrayNode) value, random, at -> true);
            case ".txn[][]" -> txnPart(site, value, random);
            case ".offset" ->
                isObserved(site.operation()) ? List.of(site.to("+1", LongNode.valueOf(value.asLong() + 1))) : List.of();
            case ".msgs.KEY" ->
                sequence(
                        site,
                        (ArrayNode) value,
                        random,
                        at -> at + 1 < value.size()
                                && isAcknowledged("msg", value.get(at).get(1)));
            case ".msgs.KEY[][]" ->
                when(isAcknowledged("msg", site.parent(ArrayNode.class).get(1)), unwritten(site, value));
            default -> value.isValueNode() ? List.of(unwritten(site, value)) : List.of();
        };
        String path =
                workload + " " + site.event().f() + (site.operation().index() > finalPhase ? " (final)" : "") + field;
        return mutations.stream()
                .map(one -> new HistoryMutation(
                        one.field(), path, one.edit(), one.operation(), one.line(), one.replacement()))
                .toList();
    }

    private static HistoryMutation unwritten(FieldSite site, JsonNode value) {
        return site.to(
                "changed",
                value.isTextual()
                        ? TextNode.valueOf(value.asText() + KeyValueRules.CHANGED)
                        : LongNode.valueOf(value.asLong() + KeyValueRules.FAR));
    }

    private static List<HistoryMutation> withoutFields(FieldSite site, ObjectNode response) {
        return response.properties().stream()
                .map(field ->
                        site.to("without " + field.getKey(), response.deepCopy().without(field.getKey())))
                .toList();
    }

    /** A read during the load may be stale, so only a final read must have every element. */
    private List<HistoryMutation> set(FieldSite site, ArrayNode set, RandomGenerator random) {
        if (set.isEmpty()) return List.of();
        int at = random.nextInt(set.size());
        boolean due = site.operation().index() > finalPhase
                && (isAcknowledged("element", set.get(at)) || isAcknowledged("message", set.get(at)));
        return Stream.concat(
                        Stream.of(site.to("duplicated", array(KeyValueRules.duplicated(list(set), at)))),
                        when(due, site.to("dropped", array(KeyValueRules.without(list(set), at)))).stream())
                .toList();
    }

    private List<HistoryMutation> value(FieldSite site, JsonNode value) {
        Operation read = site.operation();
        List<HistoryMutation> mutations = new ArrayList<>(List.of(unwritten(site, value)));
        if (workload.endsWith("counter")) {
            boolean exact = read.index() > finalPhase
                    && operations.stream()
                            .noneMatch(add -> add.indefinite() && request(add).has("delta"));
            mutations.addAll(when(exact, site.to("-1", LongNode.valueOf(value.asLong() - 1))));
        } else {
            JsonNode key = request(read).path("key");
            overwritten(
                            read,
                            write -> request(write).path("key").equals(key)
                                    ? request(write).path("value")
                                    : MissingNode.getInstance())
                    .ifPresent(old -> mutations.add(site.to("stale", old)));
        }
        return mutations;
    }

    /** The value of a read is a list or a register's value, and everything else repeats the request. */
    private List<HistoryMutation> txnPart(FieldSite site, JsonNode value, RandomGenerator random) {
        ArrayNode part = site.parent(ArrayNode.class);
        if (value instanceof ArrayNode list) {
            return sequence(
                    site, list, random, at -> at + 1 < list.size() && isReadElsewhere(site, part.get(1), list, at + 2));
        }
        List<HistoryMutation> mutations = new ArrayList<>(List.of(unwritten(site, value)));
        if (part.get(0).asText().equals("r") && site.parent(Integer.class) == 2) {
            overwritten(
                            site.operation(),
                            write -> list(request(write).path("txn")).stream()
                                    .filter(micro -> micro.get(0).asText().equals("w")
                                            && micro.get(1).equals(part.get(1)))
                                    .map(micro -> micro.get(2))
                                    .reduce((first, last) -> last)
                                    .orElse(MissingNode.getInstance()))
                    .ifPresent(old -> mutations.add(site.to("stale", old)));
        }
        return mutations;
    }

    /** @param isFixed whether the element at a position, and the one after it, must be where they are */
    private static List<HistoryMutation> sequence(
            FieldSite site, ArrayNode array, RandomGenerator random, Predicate<Integer> isFixed) {
        if (array.isEmpty()) return List.of();
        List<JsonNode> list = list(array);
        int at = random.nextInt(list.size());
        List<HistoryMutation> mutations =
                new ArrayList<>(List.of(site.to("duplicated", array(KeyValueRules.duplicated(list, at)))));
        if (!isFixed.test(at)) return mutations;
        mutations.add(site.to("dropped", array(KeyValueRules.without(list, at))));
        if (at + 1 < list.size() && !list.get(at).equals(list.get(at + 1))) {
            mutations.add(site.to("swapped", array(KeyValueRules.swapped(list, at, at + 1))));
        }
        return mutations;
    }

    /** Returns a value that an acknowledged write left, and that another replaced before the read began. Values are unique. */
    private Optional<JsonNode> overwritten(Operation read, Function<Operation, JsonNode> written) {
        List<Operation> writes = answered.stream()
                .filter(write -> write.completed() < read.index()
                        && !written.apply(write).isMissingNode())
                .toList();
        return writes.stream()
                .filter(old -> old.completed() < writes.get(writes.size() - 1).index())
                .reduce((first, last) -> last)
                .map(written);
    }

    private boolean isReadElsewhere(FieldSite site, JsonNode key, ArrayNode list, int length) {
        return answered.stream()
                .filter(other -> !other.equals(site.operation()))
                .flatMap(other -> list(response(other).path("txn")).stream())
                .anyMatch(micro -> micro.get(1).equals(key)
                        && micro.get(2).size() >= length
                        && micro.get(2).get(length - 1).equals(list.get(length - 1)));
    }

    private boolean isAcknowledged(String field, JsonNode value) {
        return answered.stream().anyMatch(write -> request(write).path(field).equals(value));
    }

    /** Returns whether a read or a poll shows what this request wrote. */
    private boolean isObserved(Operation write) {
        JsonNode request = request(write);
        Optional<JsonNode> written = Stream.of("element", "message", "value", "to", "msg")
                .filter(request::has)
                .map(request::get)
                .findFirst();
        return written.isPresent()
                && answered.stream()
                        .map(MaelstromRules::response)
                        .flatMap(response -> Stream.of(
                                        Stream.of(response.path("value")),
                                        list(response.path("value")).stream(),
                                        list(response.path("messages")).stream(),
                                        list(response.path("msgs")).stream()
                                                .flatMap(pairs -> list(pairs).stream())
                                                .map(pair -> pair.get(1)))
                                .flatMap(values -> values))
                        .anyMatch(written.get()::equals);
    }

    private static JsonNode request(Operation operation) {
        return ((Action.Other) operation.action()).value().path("request");
    }

    private static JsonNode response(Operation operation) {
        return ((Action.Other) operation.action()).value().path(RESPONSE);
    }

    private static List<JsonNode> list(JsonNode container) {
        return StreamSupport.stream(container.spliterator(), false).toList();
    }

    private static ArrayNode array(List<JsonNode> elements) {
        return JsonNodeFactory.instance.arrayNode().addAll(elements);
    }
}
