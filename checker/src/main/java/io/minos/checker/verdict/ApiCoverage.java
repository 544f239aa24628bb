package io.minos.checker.verdict;

import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonValue;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * The coverage table: how often clients sent each part of etcd's API, and how often the store answered it.
 *
 * @param rows in the order of the schema, by name: an RPC ({@code Range}), a field of its request
 *     ({@code Txn.compare.target}) or a value of an enum ({@code Txn.compare.target=MOD})
 */
public record ApiCoverage(@JsonValue Map<String, Row> rows) {
    /** The table of a run that has none: it is older, or its store does not speak etcd's API. */
    public static final ApiCoverage NONE = new ApiCoverage(Map.of());

    /**
     * The counts of one row.
     *
     * @param sent requests that had it
     * @param answered those of them that the store answered without an error
     * @param sentUnder by fault kind, the requests sent while such a fault was in force
     * @param answeredUnder by fault kind, the requests both sent and answered while such a fault was in force
     * @param reason why no workload of Minos sends it; empty if one does
     */
    @JsonInclude(JsonInclude.Include.NON_EMPTY)
    public record Row(
            long sent, long answered, Map<String, Long> sentUnder, Map<String, Long> answeredUnder, String reason) {
        public Row {
            sentUnder = byKind(sentUnder);
            answeredUnder = byKind(answeredUnder);
            reason = reason == null ? "" : reason;
        }

        private static Map<String, Long> byKind(@Nullable Map<String, Long> counts) {
            return counts == null || counts.isEmpty()
                    ? Map.of()
                    : Collections.unmodifiableMap(new TreeMap<>(Map.copyOf(counts)));
        }

        private Row plus(Row other) {
            return new Row(
                    sent + other.sent,
                    answered + other.answered,
                    sum(sentUnder, other.sentUnder),
                    sum(answeredUnder, other.answeredUnder),
                    other.reason.isEmpty() ? "" : reason);
        }

        private static Map<String, Long> sum(Map<String, Long> one, Map<String, Long> other) {
            Map<String, Long> sum = new TreeMap<>(one);
            other.forEach((kind, count) -> sum.merge(kind, count, Long::sum));
            return sum;
        }
    }

    @JsonCreator(mode = JsonCreator.Mode.DELEGATING)
    public ApiCoverage {
        rows = Parts.map(rows);
        if (rows.values().stream().anyMatch(Objects::isNull)) {
            throw new IllegalArgumentException("a row of the coverage table is null");
        }
    }

    /** Returns the sum of several runs' tables. */
    public static ApiCoverage merge(Collection<ApiCoverage> tables) {
        Map<String, Row> rows = new LinkedHashMap<>();
        tables.forEach(table -> table.rows.forEach((name, row) -> rows.merge(name, row, Row::plus)));
        return new ApiCoverage(rows);
    }

    /** Returns the RPC that a row belongs to. */
    public static String rpcOf(String name) {
        int dot = name.indexOf('.');
        return dot < 0 ? name : name.substring(0, dot);
    }

    /** Returns the row that a row belongs to: the field of a value, the message of a field; empty for an RPC. */
    public static String parentOf(String name) {
        return name.substring(0, Math.max(0, Math.max(name.lastIndexOf('.'), name.lastIndexOf('='))));
    }

    /** Returns the row of this name; one with no counts if the table lacks it. */
    public Row row(String name) {
        return rows.containsKey(name) ? rows.get(name) : new Row(0, 0, Map.of(), Map.of(), "");
    }

    public boolean isEmpty() {
        return rows.isEmpty();
    }

    /** Returns the fault kinds under which anything was sent. */
    public SortedSet<String> faultKinds() {
        SortedSet<String> kinds = new TreeSet<>();
        rows.values().forEach(row -> kinds.addAll(row.sentUnder.keySet()));
        return kinds;
    }

    /** Returns the value of the history's {@code coverage} event, which leaves out what is zero or empty. */
    public ObjectNode toEventValue() {
        ObjectNode value = JsonNodeFactory.instance.objectNode();
        ObjectNode table = value.putObject("rows");
        rows.forEach((name, row) -> {
            ObjectNode json = table.putObject(name);
            if (row.sent > 0) {
                json.put("sent", row.sent).put("answered", row.answered);
            }
            row.sentUnder.forEach(
                    (kind, count) -> json.withObjectProperty("sentUnder").put(kind, count));
            row.answeredUnder.forEach(
                    (kind, count) -> json.withObjectProperty("answeredUnder").put(kind, count));
            if (!row.reason.isEmpty()) {
                json.put("reason", row.reason);
            }
        });
        return value;
    }

    /** Reads what {@link #toEventValue} wrote. A count that is missing, negative or no number is zero. */
    public static ApiCoverage ofEventValue(JsonNode value) {
        Map<String, Row> rows = new LinkedHashMap<>();
        for (Map.Entry<String, JsonNode> entry : value.path("rows").properties()) {
            JsonNode json = entry.getValue();
            rows.put(
                    entry.getKey(),
                    new Row(
                            count(json.path("sent")),
                            count(json.path("answered")),
                            counts(json.path("sentUnder")),
                            counts(json.path("answeredUnder")),
                            json.path("reason").asText()));
        }
        return new ApiCoverage(rows);
    }

    private static Map<String, Long> counts(JsonNode byKind) {
        Map<String, Long> counts = new TreeMap<>();
        byKind.properties().forEach(entry -> counts.put(entry.getKey(), count(entry.getValue())));
        return counts;
    }

    private static long count(JsonNode number) {
        return Math.max(0, number.longValue());
    }
}
