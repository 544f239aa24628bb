package io.minos.checker.history.imported.etcd;

import io.minos.checker.history.Datum;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.UnaryOperator;

/**
 * An operation of an {@link EtcdReport} (tests/robustness/model/types.go) in the vocabulary of the model {@code etcd}.
 * A report leaves out create revisions, the leases of keys and TTLs.
 *
 * @param type ok, fail or info
 */
record EtcdReportOperation(String f, Datum request, String type, Datum response, Datum error) {
    private static final Datum TRUE = Datum.of("true");
    /** Values of this many bytes and more are recorded as their FNV-1a hash (model/types.go, ToValueOrHash). */
    private static final int HASHED_BYTES_MIN = 20;

    private static final int FNV_OFFSET = 0x811c9dc5;
    private static final int FNV_PRIME = 0x01000193;

    /** @throws IllegalArgumentException if it is not in etcd's format */
    static EtcdReportOperation of(Datum input, Datum output) {
        String kind = input.field("Type").someText();
        Datum request = switch (kind) {
            case "range" -> range(input.field("Range"));
            case "txn" -> txn(input.field("Txn"));
            case "leaseGrant" -> map("ID", input.field("LeaseGrant").field("LeaseID"));
            case "leaseRevoke" -> map("ID", input.field("LeaseRevoke").field("LeaseID"));
            case "compact" -> map("revision", input.field("Compact").field("Revision"));
            default -> throw new IllegalArgumentException("there is no request of type " + kind);
        };
        String f = kind.replace("leaseGrant", "lease-grant").replace("leaseRevoke", "lease-revoke");
        if (isSet(output.field("Error"))
                || isSet(output.field("Persisted"))
                || isSet(output.field("PartialResponse"))) {
            return new EtcdReportOperation(
                    f, request, kind.equals("range") ? "fail" : "info", Datum.NIL, output.field("Error"));
        }
        Map<String, Datum> response = new TreeMap<>();
        if (isSet(output.field("ClientError"))) {
            response.put(
                    "error",
                    Datum.of("etcdserver: "
                            + output.field("ClientError").someText().replace("etcdserver: ", "")));
        } else {
            // The revision of a compaction is recorded as -1, since it is not linearizable.
            if (output.field("Revision").number(0) > 0) {
                response.put("header", map("revision", output.field("Revision")));
            }
            if (kind.equals("range")) {
                response.putAll(kvs(input.field("Range"), output.field("Range")).fieldsOrNone());
            }
            if (kind.equals("txn")) {
                response.putAll(results(input.field("Txn"), output.field("Txn")).fieldsOrNone());
            }
            if (kind.equals("leaseGrant")) response.put("ID", request.field("ID"));
        }
        return new EtcdReportOperation(f, request, "ok", new Datum.Fields(response), Datum.NIL);
    }

    private static Datum range(Datum range) {
        return map(
                "key",
                range.field("Start"),
                "range_end",
                range.field("End"),
                "limit",
                range.field("Limit"),
                "keys_only",
                range.field("KeysOnly"),
                "revision",
                range.field("Revision"));
    }

    private static Datum txn(Datum txn) {
        return map(
                "compare",
                each(txn.field("Conditions"), EtcdReportOperation::compare),
                "success",
                each(txn.field("OperationsOnSuccess"), EtcdReportOperation::operation),
                "failure",
                each(txn.field("OperationsOnFailure"), EtcdReportOperation::operation));
    }

    private static Datum compare(Datum condition) {
        return isSet(condition.field("ExpectedVersion"))
                ? map(
                        "key",
                        condition.field("Key"),
                        "target",
                        Datum.of("version"),
                        "version",
                        condition.field("ExpectedVersion"))
                : map(
                        "key",
                        condition.field("Key"),
                        "target",
                        Datum.of("mod"),
                        "mod_revision",
                        condition.field("ExpectedRevision"));
    }

    private static Datum operation(Datum operation) {
        Datum put = operation.field("Put");
        return switch (operation.field("Type").someText()) {
            case "range-operation" -> map("request_range", range(operation.field("Range")));
            case "put-operation" ->
                map("request_put", map("key", put.field("Key"), "value", value(put), "lease", put.field("LeaseID")));
            case "delete-operation" ->
                map("request_delete_range", map("key", operation.field("Delete").field("Key")));
            default ->
                throw new IllegalArgumentException("a transaction has no operation of type " + operation.field("Type"));
        };
    }

    private static Datum results(Datum request, Datum response) {
        if (response.equals(Datum.NIL)) return map();
        boolean failure = isSet(response.field("Failure"));
        List<Datum> operations = request.field(failure ? "OperationsOnFailure" : "OperationsOnSuccess")
                .itemsOrNone();
        List<Datum> responses = new ArrayList<>();
        for (Datum result : response.field("Results").itemsOrNone()) {
            String type = responses.size() < operations.size()
                    ? operations.get(responses.size()).field("Type").someText()
                    : "";
            responses.add(
                    switch (type) {
                        case "range-operation" ->
                            map(
                                    "response_range",
                                    kvs(operations.get(responses.size()).field("Range"), result));
                        case "delete-operation" ->
                            map("response_delete_range", map("deleted", result.field("Deleted")));
                        default -> map("response_put", map());
                    });
        }
        return map("succeeded", failure ? Datum.NIL : TRUE, "responses", new Datum.Items(responses));
    }

    /** A report does not record {@code more}, which follows from the count. */
    private static Datum kvs(Datum request, Datum range) {
        if (range.equals(Datum.NIL)) return map();
        long limit = request.field("Limit").number(0);
        Datum more = limit > 0 && range.field("Count").number(0) > limit ? TRUE : Datum.NIL;
        return map(
                "count",
                range.field("Count"),
                "more",
                more,
                "kvs",
                each(
                        range.field("KVs"),
                        kv -> map(
                                "key",
                                kv.field("Key"),
                                "value",
                                value(kv),
                                "mod_revision",
                                kv.field("ModRevision"),
                                "version",
                                kv.field("Version"))));
    }

    /**
     * A transaction's put records a long value as it is, and a read as its hash; so all long values are hashed here.
     */
    static Datum value(Datum holder) {
        Map<String, Datum> value = holder.field("Value").fieldsOrNone();
        if (isSet(value.getOrDefault("Hash", Datum.NIL))) return Datum.of("hash:" + value.get("Hash"));
        String text = value.getOrDefault("Value", Datum.of("")).someText();
        byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
        if (bytes.length < HASHED_BYTES_MIN) return Datum.of(text);
        int hash = FNV_OFFSET;
        for (byte b : bytes) hash = (hash ^ (b & 0xff)) * FNV_PRIME;
        return Datum.of("hash:" + Integer.toUnsignedString(hash));
    }

    static boolean isSet(Datum value) {
        return !value.equals(Datum.NIL) && !Set.of("", "0", "false").contains(value.toString());
    }

    private static Datum each(Datum items, UnaryOperator<Datum> converter) {
        return items.equals(Datum.NIL)
                ? items
                : new Datum.Items(items.itemsOrNone().stream().map(converter).toList());
    }

    /**
     * Go writes every field; those with a zero value are left out here, as in etcd's JSON. Keys and values always stay.
     */
    static Datum map(Object... namesAndValues) {
        Map<String, Datum> fields = new TreeMap<>();
        for (int i = 0; i < namesAndValues.length; i += 2) {
            String name = (String) namesAndValues[i];
            Datum value = (Datum) namesAndValues[i + 1];
            boolean isText = name.equals("key")
                    || name.equals("value")
                    || name.equals("prefix")
                    || name.equals("range_end") && !value.toString().isEmpty();
            if (value instanceof Datum.Scalar ? isText || isSet(value) : !value.equals(Datum.NIL)) {
                fields.put(name, value);
            }
        }
        return new Datum.Fields(fields);
    }
}
