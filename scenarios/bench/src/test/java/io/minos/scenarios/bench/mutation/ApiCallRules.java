package io.minos.scenarios.bench.mutation;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Descriptors.FieldDescriptor.JavaType;
import io.minos.checker.history.ApiCall;
import io.minos.checker.history.ByteText;
import io.minos.checker.history.History;
import io.minos.checker.history.Operation;
import io.minos.etcd.api.RpcProto;
import io.minos.scenarios.run.load.FinalReads;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.random.RandomGenerator;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/**
 * The mutations of an {@link ApiCall}. It finds the fields of a response in etcd's schema, so those at their default,
 * which the history leaves out, are changed too.
 */
final class ApiCallRules {
    private static final JsonNodeFactory JSON = JsonNodeFactory.instance;

    /** One change of a response. */
    private record Edit(String field, String what, ObjectNode response) {}

    private final KnownWrites writes;
    /** For each key space, the revisions at which all its keys were read. */
    private final Map<String, NavigableSet<Long>> fullReads = new HashMap<>();

    ApiCallRules(History history, KnownWrites writes) {
        this.writes = writes;
        for (Operation operation : history.operations(ApiCall.class)) {
            ApiCall call = (ApiCall) operation.action();
            NavigableSet<Long> reads = fullReads.computeIfAbsent(call.space(), absent -> new TreeSet<>(Set.of(1L)));
            if (operation.ok()
                    && call.request()
                            .equals(((ApiCall)
                                            FinalReads.ofKeySpace(call.space()).asked())
                                    .request())) {
                reads.add(operation.revision());
            }
        }
    }

    List<HistoryMutation> mutations(FieldSite site, RandomGenerator random) {
        ApiCall call = site.parent(ApiCall.class);
        return switch (site.field()) {
            case "ApiCall.space" -> KeyValueRules.byType(site);
            case "ApiCall.rpc" -> List.of(site.to("changed", call.rpc().equals("Put") ? "Range" : "Put"));
            case "ApiCall.request" ->
                List.of(site.to("changed", call.request().<ObjectNode>deepCopy().put("key", call.space() + "?")));
            case "ApiCall.response" ->
                isCertain(call, site.operation().revision()) ? ofResponse(site, call, random) : List.of();
            case "Event.type" ->
                call.rpc().equals("Range") && !call.request().has("revision") ? refusals(site) : List.of();
            default -> List.of();
        };
    }

    private static List<HistoryMutation> refusals(FieldSite site) {
        return Stream.of("compacted", "future-revision", "empty-key", "request-too-large")
                .map(site::refused)
                .toList();
    }

    /** Returns whether no indeterminate write can have come between an earlier full read and what the call shows. */
    private boolean isCertain(ApiCall call, long revision) {
        return LongStream.concat(
                        LongStream.of(revision),
                        call.request().findValues("revision").stream().mapToLong(JsonNode::asLong))
                .filter(at -> at > 0 && at <= revision)
                .allMatch(at -> isCertain(call.space(), at));
    }

    /** Returns the same of a revision, in the key space that contains this key or prefix. */
    boolean isCertain(String key, long revision) {
        long read = fullReads.entrySet().stream()
                .filter(space -> key.startsWith(space.getKey()))
                .mapToLong(space -> Objects.requireNonNullElse(space.getValue().lower(revision), 1L))
                .max()
                .orElse(1);
        return LongStream.rangeClosed(read + 1, revision)
                .allMatch(between -> writes.owner(between).isPresent());
    }

    private static List<HistoryMutation> ofResponse(FieldSite site, ApiCall call, RandomGenerator random) {
        Descriptor type = RpcProto.getDescriptor().findMessageTypeByName(call.rpc() + "Response");
        return edits(type, (ObjectNode) Objects.requireNonNull(call.response()), true, random).stream()
                // The server may choose any id, and etcd 3.7 leaves the leases out of a keys-only range.
                .filter(edit -> call.request().has("ID") || !edit.field().endsWith(".ID"))
                .filter(edit -> !(edit.field().endsWith(".lease")
                        && edit.what().equals("cleared")
                        && call.request().findValue("keys_only") != null))
                // Keys that sort as equal may come in any order, and a limit may cut between them.
                .filter(edit -> !edit.what().equals("swapped") || call.request().findValue("sort_target") == null)
                .map(edit -> new HistoryMutation(
                        site.field(),
                        site.event().f() + "." + edit.field(),
                        edit.what(),
                        site.operation().index(),
                        site.event().index(),
                        Optional.of(site.replace().apply(edit.response()))))
                .toList();
    }

    private static List<Edit> edits(Descriptor type, ObjectNode message, boolean outermost, RandomGenerator random) {
        List<Edit> edits = new ArrayList<>();
        for (FieldDescriptor field : type.getFields()) {
            String name = type.getName() + "." + field.getName();
            JsonNode value = message.path(field.getName());
            Function<JsonNode, ObjectNode> with = other -> message.deepCopy().set(field.getName(), other);
            if (field.getName().equals("header")) {
                if (!outermost) {
                    edits.add(new Edit(name, "far", with.apply(JSON.objectNode().put("revision", KeyValueRules.FAR))));
                }
                continue;
            }
            if (field.isRepeated()) {
                lists(value, random).forEach((what, list) -> edits.add(new Edit(name, what, with.apply(list))));
            } else if (field.getJavaType() != JavaType.MESSAGE) {
                edits.add(new Edit(name, "changed", with.apply(changed(field, value))));
            }
            if (!value.isMissingNode()) {
                edits.add(new Edit(name, "cleared", message.deepCopy().without(field.getName())));
            }
            if (value.isContainerNode() && field.getJavaType() == JavaType.MESSAGE) {
                int at = random.nextInt(Math.max(1, value.size()));
                for (Edit inner : edits(
                        field.getMessageType(),
                        (ObjectNode) (value.isArray() ? value.get(at) : value),
                        false,
                        random)) {
                    JsonNode other =
                            value.isArray() ? replaced((ArrayNode) value, at, inner.response()) : inner.response();
                    edits.add(new Edit(inner.field(), inner.what(), with.apply(other)));
                }
            }
        }
        return edits;
    }

    private static JsonNode changed(FieldDescriptor field, JsonNode value) {
        return switch (field.getJavaType()) {
            case BOOLEAN -> JSON.booleanNode(!value.asBoolean());
            case LONG -> JSON.numberNode(value.asLong() + 1);
            default -> JSON.textNode(ByteText.abbreviate(ByteText.expand(value.asText()) + KeyValueRules.CHANGED));
        };
    }

    private static Map<String, ArrayNode> lists(JsonNode value, RandomGenerator random) {
        Map<String, ArrayNode> lists = new TreeMap<>();
        if (value instanceof ArrayNode list) {
            int at = random.nextInt(list.size());
            lists.put("duplicated", list.deepCopy().insert(at, list.get(at)));
            lists.put("dropped", list.deepCopy());
            lists.get("dropped").remove(at);
            if (at > 0 && list.get(at).has("key")) {
                lists.put("swapped", replaced(replaced(list, at, list.get(0)), 0, list.get(at)));
            }
        }
        return lists;
    }

    private static ArrayNode replaced(ArrayNode list, int at, JsonNode element) {
        ArrayNode copy = list.deepCopy();
        copy.set(at, element);
        return copy;
    }
}
