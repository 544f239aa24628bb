package io.minos.checker.rule.etcd.api;

import com.fasterxml.jackson.databind.JsonNode;
import io.minos.checker.check.Ruling;
import io.minos.checker.history.ApiCall;
import io.minos.checker.history.Operation;
import io.minos.checker.rule.etcd.ApiErrors;
import io.minos.checker.rule.etcd.AuthErrors;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Finds fields of {@link ApiCall}s with which no request was ever served. A timeout is always a possible outcome, so a
 * store that cannot serve some shape of request violates nothing; but it has not been tested either.
 */
final class UnservedRequests {
    private static final int REQUESTS_MIN = 10;
    /** Faults make requests fail by chance, and a field is reported only if that is less likely than this. */
    private static final double CHANCE_MAX = 1e-6;

    private static final Set<String> NOT_SENT =
            Set.of("connection-refused", "connect-timeout", "not-sent", "no-free-client");
    private static final Set<String> ENUMS = Set.of("sort_order", "sort_target", "target", "result");

    private static final class Count {
        private long succeeded;
        private long refused;
        private long unserved;
        private @Nullable String lastError;
    }

    private UnservedRequests() {}

    static void check(List<Operation> calls, Ruling ruling) {
        Map<String, Count> byField = new TreeMap<>();
        Count all = new Count();
        for (Operation operation : calls) {
            if (!NOT_SENT.contains(String.valueOf(operation.error()))) {
                ApiCall call = (ApiCall) operation.action();
                Set<String> fields = new HashSet<>();
                collect(call.request(), call.rpc(), call.rpc(), fields);
                fields.forEach(field -> add(operation, byField.computeIfAbsent(field, absent -> new Count())));
                add(operation, all);
            }
        }
        byField.forEach((field, count) -> {
            double othersUnserved =
                    (all.unserved - count.unserved + 1.0) / (all.succeeded + all.unserved - count.unserved + 1);
            if (count.succeeded == 0
                    && count.unserved >= Math.max(REQUESTS_MIN, count.refused)
                    && Math.pow(othersUnserved, (double) count.unserved) < CHANCE_MAX) {
                ruling.doubt("none of " + count.unserved + " requests with " + field + " was served (last error: "
                        + count.lastError + ")");
            }
        });
    }

    private static void add(Operation operation, Count count) {
        String error = String.valueOf(operation.error());
        if (operation.ok()) {
            count.succeeded++;
        } else if (ApiErrors.contains(error) || AuthErrors.contains(error) || error.equals("no-space")) {
            count.refused++;
        } else {
            count.unserved++;
            count.lastError = error;
        }
    }

    /** Names the fields as the coverage table does: an operation of a transaction has one name at any depth. */
    private static void collect(JsonNode message, String path, String rpc, Set<String> fields) {
        for (Map.Entry<String, JsonNode> field : message.properties()) {
            String name = (field.getKey().startsWith("request_") ? rpc : path) + "." + field.getKey();
            JsonNode value = field.getValue();
            fields.add(ENUMS.contains(field.getKey()) ? name + "=" + value.asText() : name);
            String inner = field.getKey().equals("request_txn") ? rpc : name;
            for (JsonNode part : value.isArray() ? value : List.of(value)) {
                collect(part, inner, rpc, fields);
            }
        }
    }
}
