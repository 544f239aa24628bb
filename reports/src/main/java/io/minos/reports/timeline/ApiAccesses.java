package io.minos.reports.timeline;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import io.minos.checker.history.ApiCall;
import io.minos.checker.history.ByteText;
import java.util.List;
import java.util.Objects;

/**
 * Finds the keys of an {@link ApiCall}, spelled as its label spells them. Of a transaction that was answered it takes
 * the branches that were executed, and of any other both.
 *
 * @param revision of the response's header
 */
record ApiAccesses(KeyAccesses accesses, ApiCall call, long revision) {
    private static final JsonNode NONE = MissingNode.getInstance();

    void addAll() {
        JsonNode response = Objects.requireNonNullElse(call.response(), NONE);
        switch (call.rpc()) {
            case "Range" -> range(call.request(), response);
            case "Put" -> put(call.request(), response);
            case "DeleteRange" -> delete(call.request(), response);
            case "Txn" -> txn(call.request(), response);
            case "LeaseRevoke" -> accesses.add(KeyAccesses.PREFIX, call.space(), null, 0);
            default -> {} // a grant touches no key
        }
    }

    private void range(JsonNode request, JsonNode response) {
        names(request);
        for (JsonNode kv : response.path("kvs")) {
            if (!request.path("keys_only").asBoolean()) {
                saw(kv);
            }
        }
    }

    private void put(JsonNode request, JsonNode response) {
        if (response.has("prev_kv")) {
            saw(response.get("prev_kv"));
        }
        if (request.path("ignore_value").asBoolean()) {
            accesses.add(KeyAccesses.OTHER, text(request, "key"), null, 0);
        } else {
            accesses.add(KeyAccesses.ADD, text(request, "key"), text(request, "value"), revision);
        }
    }

    private void delete(JsonNode request, JsonNode response) {
        response.path("prev_kvs").forEach(this::saw);
        if (request.has("range_end")) {
            names(request);
        } else {
            accesses.add(KeyAccesses.ADD, text(request, "key"), null, revision);
        }
    }

    private void txn(JsonNode request, JsonNode response) {
        request.path("compare").forEach(this::names);
        List<String> branches = response.isMissingNode()
                ? List.of("success", "failure")
                : List.of(response.path("succeeded").asBoolean() ? "success" : "failure");
        for (String branch : branches) {
            for (int i = 0; i < request.path(branch).size(); i++) {
                operation(
                        request.path(branch).path(i), response.path("responses").path(i));
            }
        }
    }

    private void operation(JsonNode operation, JsonNode result) {
        if (operation.has("request_range")) {
            range(operation.get("request_range"), result.path("response_range"));
        } else if (operation.has("request_put")) {
            put(operation.get("request_put"), result.path("response_put"));
        } else if (operation.has("request_delete_range")) {
            delete(operation.get("request_delete_range"), result.path("response_delete_range"));
        } else if (operation.has("request_txn")) {
            txn(operation.get("request_txn"), result.path("response_txn"));
        }
    }

    /** The page knows keys and prefixes, so a range with any end stands for the whole key space. */
    private void names(JsonNode request) {
        if (request.has("range_end")) {
            accesses.add(KeyAccesses.PREFIX, call.space(), null, 0);
        } else {
            accesses.add(KeyAccesses.NAMES, text(request, "key"), null, 0);
        }
    }

    private void saw(JsonNode kv) {
        accesses.add(
                KeyAccesses.SAW,
                text(kv, "key"),
                text(kv, "value"),
                kv.path("mod_revision").asLong());
    }

    private static String text(JsonNode message, String field) {
        return ByteText.escape(message.path(field).asText());
    }
}
