package io.minos.checker.rule.etcd.imported;

import com.fasterxml.jackson.databind.PropertyNamingStrategies;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.minos.checker.history.Datum;
import java.util.Locale;

/** Gives the fields of etcd's messages their types, which another tool's history does not have. */
final class EtcdJson {
    /** The JSON of protobuf may have {@code rangeEnd} for {@code range_end}. */
    private static final PropertyNamingStrategies.SnakeCaseStrategy PROTO_NAMES =
            new PropertyNamingStrategies.SnakeCaseStrategy();

    private EtcdJson() {}

    private static ObjectNode element(String list, Datum item) {
        ObjectNode json = of(item);
        if (json.isEmpty() && !item.fieldsOrNone().isEmpty()) {
            throw new IllegalArgumentException(item + " is no element of " + list);
        }
        return json;
    }

    /**
     * Returns a message as Minos's own histories have it, without the fields that say nothing about the store.
     *
     * @throws IllegalArgumentException if a field has a value of another type
     */
    static ObjectNode of(Datum message) {
        ObjectNode json = JsonNodeFactory.instance.objectNode();
        message.fieldsOrNone().forEach((written, value) -> {
            if (value.equals(Datum.NIL)) return;
            String name = written.equals("startRevision") ? written : PROTO_NAMES.translate(written);
            switch (name) {
                // In Minos's own histories, an ellipsis abbreviates a long run of one byte.
                case "key", "value", "range_end", "prefix", "type" ->
                    json.put(name, value.someText().replace("…", "â\u0080¦"));
                case "target", "result", "sort_order", "sort_target" ->
                    json.put(name, value.someText().toUpperCase(Locale.ROOT));
                case "lease",
                        "revision",
                        "limit",
                        "version",
                        "count",
                        "deleted",
                        "mod",
                        "startRevision",
                        "create_revision",
                        "mod_revision",
                        "min_mod_revision",
                        "max_mod_revision",
                        "min_create_revision",
                        "max_create_revision" -> json.put(name, value.number(0));
                case "id", "ttl" -> json.put(name.toUpperCase(Locale.ROOT), value.number(0));
                case "ignore_value",
                        "ignore_lease",
                        "keys_only",
                        "count_only",
                        "serializable",
                        "more",
                        "succeeded",
                        "progress",
                        "created",
                        "creates" -> json.put(name, value.someText().equals("true"));
                case "prev_kv" ->
                    json.set(
                            name,
                            value instanceof Datum.Fields
                                    ? of(value)
                                    : json.booleanNode(value.someText().equals("true")));
                case "header",
                        "kv",
                        "prev",
                        "request_put",
                        "request_range",
                        "request_delete_range",
                        "request_txn",
                        "response_put",
                        "response_range",
                        "response_delete_range",
                        "response_txn" -> json.set(name, of(value));
                case "compare", "success", "failure", "responses", "kvs", "prev_kvs", "events" -> {
                    ArrayNode list = json.putArray(name);
                    value.itemsOrNone().forEach(item -> list.add(element(name, item)));
                }
                default -> {
                    /* Examples are the cluster's id and the Raft term. */
                }
            }
        });
        return json;
    }
}
