package io.minos.checker.history;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.StreamSupport;
import org.jspecify.annotations.Nullable;

/** Describes the messages of an {@link ApiCall} for a person, in the manner of {@code etcdctl}. */
final class ApiWords {
    private static final int LENGTH_MAX = 500;
    private static final Set<String> KEY_FIELDS = Set.of("key", "range_end", "value");
    private static final Map<String, String> SIGNS =
            Map.of("EQUAL", "=", "NOT_EQUAL", "≠", "LESS", "<", "GREATER", ">");

    private ApiWords() {}

    /** If there is a response, the branches that a transaction did not take are left out. */
    static String request(String rpc, JsonNode request, @Nullable JsonNode response) {
        return shortened(operation(
                rpc.replaceAll("(?<=.)(?=[A-Z])", "_").toLowerCase(Locale.ROOT),
                request,
                response == null ? MissingNode.getInstance() : response));
    }

    static String response(String rpc, JsonNode response) {
        return shortened(result(rpc.equals("Txn"), response));
    }

    private static String shortened(String words) {
        return words.length() <= LENGTH_MAX ? words : words.substring(0, LENGTH_MAX) + "…";
    }

    private static String operation(String kind, JsonNode request, JsonNode response) {
        if (kind.equals("txn")) {
            String conditions = joined(request.path("compare"), " and ", ApiWords::compare);
            return "txn " + (conditions.isEmpty() ? "" : "if " + conditions + " then ")
                    + branch(request.path("success"), true, response)
                    + (request.has("failure") ? " else " + branch(request.path("failure"), false, response) : "");
        }
        return (kind.equals("delete_range") ? "delete" : kind.replace('_', '-'))
                + (kind.startsWith("lease") ? "" : " " + keys(request))
                + (request.has("value") ? "=" + bytes(request.get("value")) : "")
                + options(request);
    }

    private static String branch(JsonNode operations, boolean ofSuccess, JsonNode response) {
        if (!response.isMissingNode() && response.path("succeeded").asBoolean() != ofSuccess && !operations.isEmpty()) {
            return "{…}";
        }
        List<String> words = new ArrayList<>();
        for (JsonNode operation : operations) {
            JsonNode nested = response.path("responses").path(words.size()).path("response_txn");
            words.add(operation.properties().stream()
                    .map(only -> operation(only.getKey().replace("request_", ""), only.getValue(), nested))
                    .findFirst()
                    .orElse("nothing"));
        }
        return "{" + String.join("; ", words) + "}";
    }

    private static String compare(JsonNode compare) {
        String target = compare.path("target").asText("VERSION").toLowerCase(Locale.ROOT);
        JsonNode operand = compare.has(target) ? compare.get(target) : compare.path(target + "_revision");
        return target + "(" + keys(compare) + ") "
                + SIGNS.getOrDefault(compare.path("result").asText("EQUAL"), "?") + " "
                + (target.equals("value") ? "\"" + bytes(operand) + "\"" : operand.asText("0"));
    }

    private static String result(boolean ofTxn, JsonNode response) {
        if (ofTxn) {
            return (response.path("succeeded").asBoolean() ? "succeeded {" : "failed {")
                    + joined(
                            response.path("responses"),
                            "; ",
                            result -> result.properties().stream()
                                    .map(only -> result(only.getKey().equals("response_txn"), only.getValue()))
                                    .findFirst()
                                    .orElse("nothing"))
                    + "}";
        }
        List<String> parts = new ArrayList<>();
        for (Map.Entry<String, JsonNode> field : response.properties()) {
            JsonNode value = field.getValue();
            if (value.isValueNode()) {
                parts.add(field(field));
            } else if (!field.getKey().equals("header")) {
                parts.add((field.getKey().equals("kvs") ? "" : "before: ")
                        + (value.isArray() ? "[" + joined(value, ", ", ApiWords::keyValue) + "]" : keyValue(value)));
            }
        }
        return parts.isEmpty() ? "ok" : String.join(", ", parts);
    }

    private static String keyValue(JsonNode kv) {
        return bytes(kv.path("key")) + "=" + bytes(kv.path("value")) + " (mod "
                + kv.path("mod_revision").asText("0") + ")";
    }

    private static String keys(JsonNode request) {
        String key = request.has("key") ? bytes(request.get("key")) : "\"\"";
        return request.has("range_end") ? "[" + key + ", " + bytes(request.get("range_end")) + ")" : key;
    }

    private static String options(JsonNode request) {
        String options = request.properties().stream()
                .filter(field -> !KEY_FIELDS.contains(field.getKey()))
                .map(ApiWords::field)
                .collect(Collectors.joining(", "));
        return options.isEmpty() ? "" : " (" + options + ")";
    }

    private static String field(Map.Entry<String, JsonNode> field) {
        return field.getValue().isBoolean() ? field.getKey() : field.getKey() + " " + bytes(field.getValue());
    }

    private static String bytes(JsonNode text) {
        return ByteText.escape(text.asText());
    }

    private static String joined(JsonNode list, String separator, Function<JsonNode, String> words) {
        return StreamSupport.stream(list.spliterator(), false).map(words).collect(Collectors.joining(separator));
    }
}
