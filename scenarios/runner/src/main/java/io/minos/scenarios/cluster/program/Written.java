package io.minos.scenarios.cluster.program;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import io.minos.checker.history.Kv;
import io.minos.scenarios.scenario.Programs;
import java.math.BigInteger;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentNavigableMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * What Minos may have written to a cluster, and how: nobody can be asked for a list of keys. Values are numbers to adapters, as they are to Maelstrom's
 * clients: all values of a key begin with the same letters, and {@code v17} is sent as 17. Thread-safe.
 */
final class Written {
    private static final Pattern LETTERS_AND_NUMBER = Pattern.compile("(\\D*)(0|[1-9]\\d{0,14})");

    /** The numbers at the edges of the domain have no letters. */
    private static final Pattern EDGE = Pattern.compile("0|-[1-9]\\d{0,18}|[1-9]\\d{9,18}");

    private final Set<Kv> edges = ConcurrentHashMap.newKeySet();
    private final ConcurrentNavigableMap<String, String> speeches = new ConcurrentSkipListMap<>();
    private final Map<String, String> letters = new ConcurrentHashMap<>();
    private final Map<String, Kv> elements = new ConcurrentHashMap<>();
    private final Map<Long, Lease> leases = new ConcurrentHashMap<>();
    private final Map<String, Long> leasesOfKeys = new ConcurrentHashMap<>();

    /** @param id by which the store knows it */
    record Lease(JsonNode id, long ttlSeconds) {}

    void granted(long lease, Lease granted) {
        leases.put(lease, granted);
    }

    /** Returns the lease with this id in the history; empty if no grant of it was acknowledged. */
    Optional<Lease> lease(long lease) {
        return Optional.ofNullable(leases.get(lease));
    }

    void attach(String key, long lease) {
        leasesOfKeys.put(key, lease);
    }

    /** Returns 0 for a key without a lease. */
    long leaseOf(String key) {
        return leasesOfKeys.getOrDefault(key, 0L);
    }

    /** Notes that a key is written by a speech, one of the workloads of Maelstrom. */
    void by(String speech, String key) {
        speeches.put(key, speech);
    }

    /** Those below a prefix that were written so, in order. */
    List<String> keys(String speech, String prefix) {
        return speeches.subMap(prefix, prefix + Character.MAX_VALUE).entrySet().stream()
                .filter(key -> key.getValue().equals(speech))
                .map(Map.Entry::getKey)
                .toList();
    }

    /** Returns whether a message can read something that was written below the prefix. Locks cannot be read. */
    boolean hasReadableKeys(String prefix) {
        return !speeches.subMap(prefix, prefix + Character.MAX_VALUE).values().stream()
                .allMatch(Programs.LOCK::equals);
    }

    /** A value as it is sent. */
    JsonNode sent(String key, String value) {
        if (EDGE.matcher(value).matches()) {
            edges.add(new Kv(key, value));
            return JsonNodeFactory.instance.numberNode(new BigInteger(value));
        }
        Matcher parts = LETTERS_AND_NUMBER.matcher(value);
        boolean isNumber = parts.matches()
                && letters.computeIfAbsent(key, any -> parts.group(1)).equals(parts.group(1));
        if (isNumber) edges.remove(new Kv(key, parts.group(2))); // A later segment uses the key again.
        return isNumber
                ? JsonNodeFactory.instance.numberNode(Long.parseLong(parts.group(2)))
                : JsonNodeFactory.instance.textNode(value);
    }

    /** A value as it comes back; a number may have become a text, or a fraction of nothing. */
    Kv told(String key, JsonNode value) {
        String text = text(value);
        if (edges.contains(new Kv(key, text))) return new Kv(key, text);
        return new Kv(
                key,
                LETTERS_AND_NUMBER.matcher(text).matches() && Character.isDigit(text.charAt(0))
                        ? letters.getOrDefault(key, "") + text
                        : text);
    }

    static String text(JsonNode value) {
        return value.isNumber() && value.canConvertToExactIntegral()
                ? value.bigIntegerValue().toString()
                : value.isTextual() ? value.asText() : value.toString();
    }

    /** An element of a set as it is sent: the number of its value, which no other has. */
    JsonNode element(String key, String value) {
        JsonNode sent = sent(key, value);
        elements.put(text(sent), new Kv(key, value));
        return sent;
    }

    /** An element as it comes back; one that nobody has added is shown as it is, in any set. */
    Kv element(JsonNode told, String prefix) {
        String text = text(told);
        // Two damaged elements must not look like a duplicate.
        String name = text.matches("\\d{1,9}") ? "?" : "?" + Integer.toHexString(text.hashCode());
        return elements.getOrDefault(text, new Kv(prefix + name, text));
    }
}
