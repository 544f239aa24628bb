package io.minos.scenarios.cluster.program;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.minos.scenarios.scenario.maelstrom.ErrorCode;
import io.minos.scenarios.scenario.maelstrom.Message;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.stream.Stream;

/** An adapter with its store in memory, which speaks all of docs/reference/protocol.md, and has at most one bug. */
final class InMemoryAdapter {
    enum Bug {
        NONE,
        DELETES_NOTHING,
        LOSES_APPENDS,
        READS_OLD_LISTS,
        CREATES_MONEY,
        LOSES_TRANSFERS,
        OVERDRAWS,
        ADDS_TWICE,
        LOSES_ADDITIONS,
        FORKS,
        IGNORES_GUARDS,
        DROPS_EVENTS,
        DROPS_DELETIONS,
        REPEATS_EVENTS,
        SWAPS_EVENTS,
        INVENTS_EVENTS,
        STOPS_WATCHING,
        IGNORES_RENEWALS,
        NEVER_EXPIRES,
        REVOKES_NO_KEYS,
        SHARES_LOCKS,
        REUSES_TOKENS,
        REFUSES_TRANSFERS,
        REFUSES_LOCKS,
        REFUSES_UNLOCKS,
        KEEPS_EXPIRED_LOCKS,
        DENIES_LEASES_OF_LOCKS,
        DENIES_RENEWALS,
        DENIES_REVOCATIONS,
        GIVES_TOKEN_ZERO,
        GRANTS_LONG_LEASES,
        INVENTS_DELETIONS,
        LOSES_WRITES,
        READS_OLD_LEASES,
        ANYONE_UNLOCKS,
        CONFIRMS_ANY_UNLOCK,
        FREES_ONE_LOCK,
        CASELESS_LOCKS,
        REVOKES_TWICE,
        LOCKS_AFTER_END,
        INT_SECONDS,
        INT_MILLIS,
        ASCII_PREFIXES,
        CUTS_PREFIXES
    }

    private static final JsonNodeFactory JSON = JsonNodeFactory.instance;
    private static final long SECOND = 1_000_000_000L;

    private final Bug bug;
    private final LongSupplier clock;
    private final Map<String, JsonNode> data = new TreeMap<>();
    private final Map<String, Long> writtenAt = new HashMap<>();
    private final Map<String, Long> expiries = new TreeMap<>();
    private final Map<String, String> leasesOfKeys = new TreeMap<>();
    private final Map<String, String> holders = new TreeMap<>();
    private final Map<String, String> lastLocks = new HashMap<>();
    private final List<Consumer<ObjectNode>> watchers = new ArrayList<>();
    private final Map<String, ObjectNode> heldBack = new HashMap<>();
    /** The keys for which a deletion found nothing. */
    private final Set<String> idlyDeleted = new HashSet<>();

    private long chances;
    private long tokens;

    InMemoryAdapter(Bug bug, LongSupplier clock) {
        this.bug = bug;
        this.clock = clock;
    }

    /** @param events receives those of a watch */
    Conversation at(String node, Consumer<ObjectNode> events) {
        return body -> {
            expire();
            return answer(node, body, events);
        };
    }

    private boolean sometimes(Bug planted) {
        return bug == planted && ++chances % 10 == 0;
    }

    private static void require(boolean holds, ErrorCode otherwise) throws Unanswered {
        if (!holds) {
            throw new Unanswered(ErrorCode.of(otherwise.answer("")));
        }
    }

    private ObjectNode answer(String node, ObjectNode request, Consumer<ObjectNode> events) throws Unanswered {
        ObjectNode answer = JSON.objectNode();
        String key = request.path("key").asText();
        switch (request.get("type").asText()) {
            case "read" -> {
                require(data.containsKey(key), ErrorCode.KEY_DOES_NOT_EXIST);
                answer.set("value", data.get(key));
            }
            case "write" -> put(key, request.get("value"));
            case "cas" -> {
                require(request.get("from").equals(data.get(key)), ErrorCode.PRECONDITION_FAILED);
                put(key, request.get("to"));
            }
            case "delete" -> {
                if (!data.containsKey(key)) idlyDeleted.add(key);
                require(data.containsKey(key), ErrorCode.KEY_DOES_NOT_EXIST);
                if (bug != Bug.DELETES_NOTHING) put(key, JSON.nullNode());
            }
            case "txn" -> answer.set("txn", txn(node, request.get("txn").deepCopy()));
            case "add" ->
                add(
                        key,
                        request.get("delta").asLong()
                                * (sometimes(Bug.ADDS_TWICE) ? 2 : sometimes(Bug.LOSES_ADDITIONS) ? 0 : 1));
            case "transfer" ->
                transfer(
                        request.get("from").asText(),
                        request.get("to").asText(),
                        request.get("amount").asLong());
            case "balances" ->
                request.get("accounts")
                        .forEach(account ->
                                answer.withObjectProperty("value").set(account.asText(), data.get(account.asText())));
            case "list" -> {
                // During the load, the lists show the store as it was at first.
                boolean old = bug == Bug.READS_OLD_LEASES && clock.getAsLong() < 3 * SECOND;
                ObjectNode found = answer.putObject("value").setAll(old ? Map.of() : data);
                found.retain(data.keySet().stream()
                        .filter(one -> one.startsWith(prefix(request)))
                        .toList());
            }
            case "watch" ->
                watchers.add(event -> {
                    if (event.get("key").asText().startsWith(prefix(request))) events.accept(event);
                });
            default -> leases(request, answer);
        }
        return answer;
    }

    private String prefix(ObjectNode request) {
        String prefix = request.get("prefix").asText();
        return bug == Bug.ASCII_PREFIXES
                ? prefix.replaceAll("[^ -~]", "?")
                : bug == Bug.CUTS_PREFIXES ? prefix.substring(0, Math.min(32, prefix.length())) : prefix;
    }

    private ArrayNode txn(String node, ArrayNode parts) {
        boolean readOnly = !parts.toString().matches(".*\\[\"(w|append)\".*");
        for (JsonNode part : parts) {
            String key = part.get(1).asText();
            JsonNode value = data.getOrDefault(key, JSON.nullNode());
            switch (part.get(0).asText()) {
                case "w" -> {
                    if (!sometimes(Bug.LOSES_WRITES)) put(key, part.get(2));
                }
                case "append" -> {
                    ArrayNode list = value.isNull() ? JSON.arrayNode() : value.deepCopy();
                    if (!sometimes(Bug.LOSES_APPENDS)) put(key, list.add(part.get(2)));
                }
                default -> ((ArrayNode) part).set(2, isHidden(node, key, readOnly) ? JSON.nullNode() : value);
            }
        }
        return parts;
    }

    private boolean isHidden(String node, String key, boolean readOnly) {
        long age = clock.getAsLong() - writtenAt.getOrDefault(key, 0L);
        // Each node learns late of the keys of another; or read-only transactions see the empty store during the load.
        return bug == Bug.FORKS && age < SECOND && key.endsWith(node.substring(1))
                || bug == Bug.READS_OLD_LISTS && readOnly && clock.getAsLong() < 2 * SECOND;
    }

    private void add(String key, long delta) {
        put(key, JSON.numberNode(data.getOrDefault(key, JSON.nullNode()).asLong() + delta));
    }

    private void transfer(String from, String to, long amount) throws Unanswered {
        require(bug == Bug.OVERDRAWS || data.get(from).asLong() >= amount, ErrorCode.PRECONDITION_FAILED);
        require(!sometimes(Bug.REFUSES_TRANSFERS), ErrorCode.PRECONDITION_FAILED);
        if (!sometimes(Bug.LOSES_TRANSFERS)) {
            add(from, sometimes(Bug.CREATES_MONEY) ? 0 : -amount);
            add(to, amount);
        }
    }

    private void leases(ObjectNode request, ObjectNode answer) throws Unanswered {
        String type = request.get("type").asText();
        String lease = (type.equals("lease_grant") ? "session-" : "")
                + request.get("lease").asText();
        String lock = request.path("lock").asText();
        if (bug == Bug.CASELESS_LOCKS) lock = lock.toLowerCase(Locale.ROOT);
        if (bug == Bug.REVOKES_TWICE && type.equals("lease_revoke") && !expiries.containsKey(lease)) return;
        require(
                type.equals("lease_grant")
                        || expiries.containsKey(lease)
                        || (bug == Bug.LOCKS_AFTER_END && type.equals("lock")),
                ErrorCode.KEY_DOES_NOT_EXIST);
        require(
                !(type.equals("lock") && sometimes(Bug.DENIES_LEASES_OF_LOCKS)
                        || type.equals("lease_renew") && sometimes(Bug.DENIES_RENEWALS)
                        || type.equals("lease_revoke") && bug == Bug.DENIES_REVOCATIONS),
                ErrorCode.KEY_DOES_NOT_EXIST);
        require(
                !(type.equals("lock") && bug == Bug.REFUSES_LOCKS && clock.getAsLong() > SECOND
                        || type.equals("unlock") && bug == Bug.REFUSES_UNLOCKS),
                ErrorCode.PRECONDITION_FAILED);
        switch (type) {
            case "lease_grant", "lease_renew" -> {
                long ttl =
                        bug == Bug.GRANTS_LONG_LEASES ? 600 : request.get("ttl").asLong();
                if (bug != Bug.IGNORES_RENEWALS || !expiries.containsKey(lease)) {
                    long kept = bug == Bug.INT_SECONDS
                            ? (int) ttl
                            : bug == Bug.INT_MILLIS ? (int) (ttl * 1_000) / 1_000 : ttl;
                    expiries.put(lease, clock.getAsLong() + kept * SECOND);
                }
                answer.put("lease", lease).put("ttl", ttl);
            }
            case "lease_revoke" -> end(lease, bug != Bug.REVOKES_NO_KEYS);
            case "lease_put" -> {
                leasesOfKeys.put(request.get("key").asText(), lease);
                put(request.get("key").asText(), request.get("value"));
            }
            case "lock" -> {
                require(
                        sometimes(Bug.SHARES_LOCKS)
                                || holders.getOrDefault(lock, lease).equals(lease),
                        ErrorCode.PRECONDITION_FAILED);
                holders.put(lock, lease);
                lastLocks.put(lease, lock);
                answer.put("token", bug == Bug.GIVES_TOKEN_ZERO ? 0 : sometimes(Bug.REUSES_TOKENS) ? 1 : tokens++);
            }
            case "unlock" ->
                require(
                        bug == Bug.ANYONE_UNLOCKS
                                ? holders.remove(lock) != null
                                : holders.remove(lock, lease) || bug == Bug.CONFIRMS_ANY_UNLOCK,
                        ErrorCode.PRECONDITION_FAILED);
            default -> require(false, ErrorCode.NOT_SUPPORTED);
        }
    }

    private void expire() {
        if (clock.getAsLong() > 10 * SECOND) {
            heldBack.values().forEach(event -> watchers.forEach(watcher -> watcher.accept(event)));
            heldBack.clear();
        }
        for (String lease : List.copyOf(expiries.keySet())) {
            if (expiries.get(lease) < clock.getAsLong() && bug != Bug.NEVER_EXPIRES) end(lease, true);
        }
    }

    private void end(String lease, boolean withKeys) {
        boolean expired = expiries.remove(lease) < clock.getAsLong();
        if (bug == Bug.FREES_ONE_LOCK) holders.remove(lastLocks.getOrDefault(lease, ""), lease);
        else if (!expired || bug != Bug.KEEPS_EXPIRED_LOCKS) holders.values().removeIf(lease::equals);
        leasesOfKeys.forEach((key, attachedTo) -> {
            if (withKeys && attachedTo.equals(lease)) put(key, JSON.nullNode());
        });
    }

    private void put(String key, JsonNode value) {
        data.compute(key, (same, old) -> value.isNull() ? null : value);
        writtenAt.put(key, clock.getAsLong());
        ObjectNode event = Message.body("event").put("key", key).set("value", value);
        if (sometimes(Bug.DROPS_EVENTS)
                || bug == Bug.DROPS_DELETIONS && value.isNull()
                || bug == Bug.STOPS_WATCHING && clock.getAsLong() > SECOND
                || sometimes(Bug.SWAPS_EVENTS) && heldBack.putIfAbsent(key, event) == null) {
            return;
        }
        if (bug == Bug.INVENTS_DELETIONS && !value.isNull() && idlyDeleted.remove(key)) {
            watchers.forEach(watcher -> watcher.accept(event));
            watchers.forEach(watcher -> watcher.accept(event.deepCopy().putNull("value")));
            return;
        }
        Stream.of(
                        event,
                        heldBack.remove(key),
                        sometimes(Bug.REPEATS_EVENTS) ? event : null,
                        sometimes(Bug.INVENTS_EVENTS) ? event.deepCopy().put("value", 987_654) : null)
                .filter(Objects::nonNull)
                .forEach(one -> watchers.forEach(watcher -> watcher.accept(one)));
    }
}
