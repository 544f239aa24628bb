package io.minos.checker.finding;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.List;
import java.util.TreeMap;

/** The verifier's dumb twin: a store that computes each response from its request, and shares no code with the verifier. */
final class PlainStore {
    static final String NO_LEASE = "lease-not-found";

    final boolean revisions;
    final TreeMap<String, ObjectNode> keys = new TreeMap<>();
    /** The time before which each lease must not expire. */
    final TreeMap<Long, Long> leases = new TreeMap<>();

    long revision = 1;
    private boolean changed;

    PlainStore(boolean revisions) {
        this.revisions = revisions;
    }

    PlainStore copy() {
        PlainStore copy = new PlainStore(revisions);
        copy.keys.putAll(keys);
        copy.leases.putAll(leases);
        copy.revision = revision;
        return copy;
    }

    /** Returns the value of the completion, or null if the store refuses the request for lack of its lease. */
    ObjectNode perform(String f, JsonNode request, long sentNanos) {
        ObjectNode response = request.deepCopy();
        String key = request.path("key").asText();
        long lease = request.path("lease").asLong();
        if (List.of("lease-put", "lease-revoke").contains(f) && !leases.containsKey(lease)) return null;
        switch (f) {
            case "read" -> response.set("kv", keys.get(key));
            case "write", "lease-put" -> put(key, request.path("value").asText(), lease);
            case "delete" -> response.put("deleted", delete(key) ? 1 : 0);
            case "cas" -> {
                boolean holds = keys.containsKey(key)
                        ? keys.get(key).get("value").equals(request.get("expect"))
                        : request.get("expect").isNull();
                if (holds) put(key, request.path("value").asText(), 0);
                response.put("succeeded", holds);
            }
            case "txn" -> response.get("ops").forEach(step -> step((ArrayNode) step));
            case "range" -> response.put("count", keys.size()).putArray("kvs").addAll(keys.values());
            case "lease-grant" ->
                leases.put(lease, sentNanos + (long) (request.path("ttl").asLong() * 0.99e9));
            case "lease-revoke" -> end(lease);
            default -> throw new IllegalArgumentException(f);
        }
        commit();
        return response.deepCopy();
    }

    void expire(long lease) {
        end(lease);
        commit();
    }

    private void step(ArrayNode step) {
        String key = step.get(1).asText();
        switch (step.get(0).asText()) {
            case "w" -> put(key, step.get(2).asText(), 0);
            case "d" -> delete(key);
            default -> step.set(2, keys.containsKey(key) ? keys.get(key).get("value") : null);
        }
    }

    private void put(String key, String value, long lease) {
        ObjectNode kv = JsonNodeFactory.instance.objectNode().put("key", key).put("value", value);
        ObjectNode old = keys.put(key, kv);
        changed = true;
        if (!revisions) return;
        kv.put("create", old == null ? revision + 1 : old.get("create").asLong())
                .put("mod", revision + 1)
                .put("version", old == null ? 1 : old.get("version").asLong() + 1);
        if (lease != 0) kv.put("lease", lease);
    }

    private boolean delete(String key) {
        boolean existed = keys.remove(key) != null;
        changed |= existed;
        return existed;
    }

    private void end(long lease) {
        leases.remove(lease);
        changed |= keys.values().removeIf(kv -> kv.path("lease").asLong() == lease);
    }

    private void commit() {
        if (changed) revision++;
        changed = false;
    }

    @Override
    public String toString() {
        return keys + " " + leases + " " + revision;
    }
}
