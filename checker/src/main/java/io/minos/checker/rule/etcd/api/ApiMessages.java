package io.minos.checker.rule.etcd.api;

import com.fasterxml.jackson.databind.JsonNode;
import io.minos.checker.history.ByteText;
import io.minos.checker.model.etcd.Answer;
import io.minos.checker.model.etcd.Compare;
import io.minos.checker.model.etcd.KeyRange;
import io.minos.checker.model.etcd.KeyValue;
import io.minos.checker.model.etcd.Request;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * Reads etcd's messages from JSON that has the field names of {@code rpc.proto} and bytes as {@link ByteText}. A field
 * that is absent has its default. Every method throws {@link IllegalArgumentException} for a value of the wrong type.
 */
public final class ApiMessages {
    /** The fields of RequestOp and ResponseOp without their first word, and the RPC whose message each holds. */
    private static final List<Map.Entry<String, String>> KINDS = List.of(
            Map.entry("range", "Range"),
            Map.entry("put", "Put"),
            Map.entry("delete_range", "DeleteRange"),
            Map.entry("txn", "Txn"));

    private ApiMessages() {}

    /** @param rpc the name of a method of the services KV and Lease, such as {@code DeleteRange} */
    public static Request request(String rpc, JsonNode json) {
        return switch (rpc) {
            case "Range" -> range(json);
            case "Put" ->
                new Request.Put(
                        bytes(json, "key"),
                        bytes(json, "value"),
                        number(json, "lease"),
                        flag(json, "prev_kv"),
                        flag(json, "ignore_value"),
                        flag(json, "ignore_lease"));
            case "DeleteRange" -> new Request.DeleteRange(keys(json), flag(json, "prev_kv"));
            case "Txn" ->
                new Request.Txn(
                        list(json, "compare", ApiMessages::compare),
                        list(json, "success", ApiMessages::operation),
                        list(json, "failure", ApiMessages::operation));
            case "LeaseGrant" -> new Request.LeaseGrant(number(json, "ID"), number(json, "TTL"));
            case "LeaseRevoke" -> new Request.LeaseRevoke(number(json, "ID"));
            default -> throw new IllegalArgumentException("the model of etcd has no RPC \"" + rpc + "\"");
        };
    }

    /** @param revision of the response's header, which the JSON does not repeat */
    static Answer response(String rpc, JsonNode json, long revision) {
        return switch (rpc) {
            case "Range" ->
                new Answer.Range(
                        revision, list(json, "kvs", ApiMessages::keyValue), flag(json, "more"), number(json, "count"));
            case "Put" -> new Answer.Put(revision, json.has("prev_kv") ? keyValue(json.get("prev_kv")) : null);
            case "DeleteRange" ->
                new Answer.DeleteRange(
                        revision, number(json, "deleted"), list(json, "prev_kvs", ApiMessages::keyValue));
            case "Txn" ->
                new Answer.Txn(revision, flag(json, "succeeded"), list(json, "responses", ApiMessages::result));
            case "LeaseGrant" -> new Answer.LeaseGrant(revision, number(json, "ID"), number(json, "TTL"));
            case "LeaseRevoke" -> new Answer.LeaseRevoke(revision);
            default -> throw new IllegalArgumentException("the model of etcd has no RPC \"" + rpc + "\"");
        };
    }

    private static Request.Range range(JsonNode json) {
        var bounds = new Request.Bounds(
                number(json, "min_mod_revision"),
                number(json, "max_mod_revision"),
                number(json, "min_create_revision"),
                number(json, "max_create_revision"));
        return new Request.Range(
                keys(json),
                number(json, "revision"),
                number(json, "limit"),
                constant(json, "sort_order", Request.SortOrder.NONE),
                constant(json, "sort_target", Request.SortTarget.KEY),
                flag(json, "keys_only"),
                flag(json, "count_only"),
                bounds);
    }

    private static Request operation(JsonNode json) {
        for (Map.Entry<String, String> kind : KINDS) {
            if (json.has("request_" + kind.getKey())) {
                return request(kind.getValue(), json.get("request_" + kind.getKey()));
            }
        }
        return new Request.Nothing();
    }

    /** A response that is empty becomes one that no operation of a transaction can have. */
    private static Answer result(JsonNode json) {
        for (Map.Entry<String, String> kind : KINDS) {
            JsonNode response = json.get("response_" + kind.getKey());
            if (response != null) {
                return response(kind.getValue(), response, number(response.path("header"), "revision"));
            }
        }
        return new Answer.Compaction(0);
    }

    /** The operand of another target than the one named counts as absent (txn.go, compareKV). */
    private static Compare compare(JsonNode json) {
        Compare.Target target = constant(json, "target", Compare.Target.VERSION);
        long number = switch (target) {
            case VERSION -> number(json, "version");
            case CREATE -> number(json, "create_revision");
            case MOD -> number(json, "mod_revision");
            case LEASE -> number(json, "lease");
            case VALUE -> 0;
        };
        return new Compare(
                keys(json),
                target,
                constant(json, "result", Compare.Result.EQUAL),
                number,
                target == Compare.Target.VALUE ? bytes(json, "value") : "");
    }

    private static KeyValue keyValue(JsonNode json) {
        return new KeyValue(
                bytes(json, "key"),
                bytes(json, "value"),
                number(json, "create_revision"),
                number(json, "mod_revision"),
                number(json, "version"),
                number(json, "lease"));
    }

    private static KeyRange keys(JsonNode json) {
        return new KeyRange(bytes(json, "key"), bytes(json, "range_end"));
    }

    private static String bytes(JsonNode json, String field) {
        return ByteText.expand(
                typed(json, field, JsonNode::isTextual, "a string").asText());
    }

    private static long number(JsonNode json, String field) {
        return typed(json, field, value -> value.isIntegralNumber() && value.canConvertToLong(), "a 64-bit integer")
                .asLong();
    }

    private static boolean flag(JsonNode json, String field) {
        return typed(json, field, JsonNode::isBoolean, "true or false").asBoolean();
    }

    private static <E extends Enum<E>> E constant(JsonNode json, String field, E byDefault) {
        String name = json.path(field).asText(byDefault.name());
        for (E constant : byDefault.getDeclaringClass().getEnumConstants()) {
            if (constant.name().equals(name)) {
                return constant;
            }
        }
        throw new IllegalArgumentException("\"" + field + "\" must be one of "
                + Arrays.toString(byDefault.getDeclaringClass().getEnumConstants()));
    }

    private static <T> List<T> list(JsonNode json, String field, Function<JsonNode, T> element) {
        List<T> all = new ArrayList<>();
        typed(json, field, JsonNode::isArray, "a list").forEach(one -> all.add(element.apply(one)));
        return all;
    }

    private static JsonNode typed(JsonNode json, String field, Predicate<JsonNode> fits, String expected) {
        JsonNode value = json.path(field);
        if (!value.isMissingNode() && !fits.test(value)) {
            throw new IllegalArgumentException("\"" + field + "\" must be " + expected);
        }
        return value;
    }
}
