package io.minos.checker.check;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.minos.checker.history.HarnessFailure;
import io.minos.checker.history.History;
import io.minos.checker.txn.ConsistencyModel;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * What a store guarantees: the {@code promises} of a scenario. A history carries them in its first line.
 *
 * @param durable whether an acknowledged write survives faults
 * @param faults the kinds of fault under which the guarantees hold
 * @param settle how long the store may take to catch up after the last write or heal
 * @param stated false for {@link #UNSTATED} alone
 * @param detects the damage to one node's files that the store detects; a history does not carry it
 * @param replicas what holds of reads at replicas, if that is less
 * @param lostUnder the kinds of fault that may lose writes which are not durable; empty if every fault may
 * @param survives the kinds of fault that a hunt draws only because they are named here; a history does not carry it
 * @param isolationUnstated whether the level is {@code read-uncommitted} only because nobody has named one
 */
public record Guarantees(
        Reads reads,
        ConsistencyModel isolation,
        boolean durable,
        Coverage faults,
        Duration settle,
        boolean stated,
        List<Damage> detects,
        Optional<Replicas> replicas,
        List<String> lostUnder,
        List<String> survives,
        boolean isolationUnstated) {

    /** The field of a scenario file and of the run event. */
    public static final String FIELD = "promises";

    private static final String LOST_UNDER = "lostUnder";
    private static final String ISOLATION_UNSTATED = "isolationUnstated";
    private static final int KINDS_NAMED_MAX = 5;

    /** What is expected of a store that states nothing: the strongest guarantees, under every fault. */
    public static final Guarantees UNSTATED = new Guarantees(
            Reads.LINEARIZABLE,
            ConsistencyModel.STRICT_SERIALIZABLE,
            true,
            Coverage.ALL,
            Duration.ofSeconds(10),
            false);

    /** The consistency of reads, the strongest first. */
    public enum Reads {
        LINEARIZABLE,
        SEQUENTIAL,
        READ_YOUR_WRITES,
        EVENTUAL;

        /** @throws IllegalArgumentException if there is no such level */
        public static Reads named(String name) {
            return Stream.of(values())
                    .filter(level -> level.toString().equals(name))
                    .findFirst()
                    .orElseThrow(() -> new IllegalArgumentException("there are no " + name + " reads"));
        }

        /** Returns the isolation level of a store that has these reads and names no level. */
        public ConsistencyModel defaultIsolation() {
            return switch (this) {
                case LINEARIZABLE -> ConsistencyModel.STRICT_SERIALIZABLE;
                case SEQUENTIAL -> ConsistencyModel.STRONG_SESSION_SERIALIZABLE;
                case READ_YOUR_WRITES, EVENTUAL -> ConsistencyModel.READ_UNCOMMITTED;
            };
        }

        @Override
        public String toString() {
            return name().toLowerCase(Locale.ROOT).replace('_', '-');
        }
    }

    /** Only these kinds of fault or, with {@code except}, all others. */
    public record Coverage(List<String> kinds, boolean except) {
        public static final Coverage ALL = new Coverage(List.of(), true);

        public Coverage {
            kinds = List.copyOf(new TreeSet<>(kinds));
        }

        /** Returns the name of the field that lists the kinds. */
        public String field() {
            return except ? "except" : "faults";
        }
    }

    /**
     * A way to damage a node's files.
     *
     * @param kind of the fault, such as {@code bit-flip}
     * @param files the fault's pattern
     */
    public record Damage(String kind, String files) {}

    /** The levels of the whole history, while the others then hold of the history without its reads at replicas. */
    public record Replicas(Reads reads, ConsistencyModel isolation) {}

    /** Creates guarantees that name their isolation level. */
    public Guarantees(
            Reads reads,
            ConsistencyModel isolation,
            boolean durable,
            Coverage faults,
            Duration settle,
            boolean stated,
            List<Damage> detects,
            Optional<Replicas> replicas,
            List<String> lostUnder,
            List<String> survives) {
        this(reads, isolation, durable, faults, settle, stated, detects, replicas, lostUnder, survives, false);
    }

    /** Creates guarantees that name no kind of fault which the store survives. */
    public Guarantees(
            Reads reads,
            ConsistencyModel isolation,
            boolean durable,
            Coverage faults,
            Duration settle,
            boolean stated,
            List<Damage> detects,
            Optional<Replicas> replicas,
            List<String> lostUnder) {
        this(reads, isolation, durable, faults, settle, stated, detects, replicas, lostUnder, List.of());
    }

    /** Creates guarantees under which every fault may lose writes that are not durable. */
    public Guarantees(
            Reads reads,
            ConsistencyModel isolation,
            boolean durable,
            Coverage faults,
            Duration settle,
            boolean stated,
            List<Damage> detects,
            Optional<Replicas> replicas) {
        this(reads, isolation, durable, faults, settle, stated, detects, replicas, List.of());
    }

    /** Creates guarantees that make no exception for replicas. */
    public Guarantees(
            Reads reads,
            ConsistencyModel isolation,
            boolean durable,
            Coverage faults,
            Duration settle,
            boolean stated,
            List<Damage> detects) {
        this(reads, isolation, durable, faults, settle, stated, detects, Optional.empty());
    }

    /** Creates guarantees that say nothing about damaged files. */
    public Guarantees(
            Reads reads,
            ConsistencyModel isolation,
            boolean durable,
            Coverage faults,
            Duration settle,
            boolean stated) {
        this(reads, isolation, durable, faults, settle, stated, List.of());
    }

    public Guarantees {
        // Any other default is the strictest level that fits the reads, so it leaves no question open.
        isolationUnstated &= isolation == ConsistencyModel.READ_UNCOMMITTED;
        detects = List.copyOf(detects);
        lostUnder = List.copyOf(new TreeSet<>(lostUnder));
        survives = List.copyOf(new TreeSet<>(survives));
        if (durable && !lostUnder.isEmpty()) throw new IllegalArgumentException("lostUnder needs durable: false");
        if (settle.isNegative()) throw new IllegalArgumentException("settle must not be negative");
        settle = Duration.ofMillis(settle.toMillis());
    }

    /** Returns whether the guarantees are said to hold under this kind of fault, such as {@code power-cut}. */
    public boolean covers(String faultKind) {
        // A file system that turns read-only loses what was not synced, as in a power cut.
        if (faults.except() && faultKind.equals("read-only-disk") && !covers("power-cut")) return false;
        return faults.kinds().contains(faultKind) != faults.except();
    }

    /** Returns whether writes are not durable, and this kind of fault may lose them. */
    public boolean allowsLossUnder(String faultKind) {
        return !durable
                && (lostUnder.isEmpty()
                        || lostUnder.contains(faultKind)
                        || !covers(faultKind)
                        || (faultKind.equals("read-only-disk") && lostUnder.contains("power-cut")));
    }

    /** Returns the same guarantees, except that these kinds of fault may lose writes; every kind if there are none. */
    public Guarantees losingUnder(List<String> faultKinds) {
        return new Guarantees(
                reads,
                isolation,
                false,
                faults,
                settle,
                true,
                detects,
                replicas,
                faultKinds,
                survives,
                isolationUnstated);
    }

    /** Returns the same guarantees, except under this kind of fault. */
    public Guarantees without(String faultKind) {
        List<String> kinds = new ArrayList<>(faults.kinds());
        if (faults.except()) kinds.add(faultKind);
        else kinds.remove(faultKind);
        return new Guarantees(
                reads,
                isolation,
                durable,
                new Coverage(kinds, faults.except()),
                settle,
                true,
                detects,
                replicas,
                lostUnder,
                survives,
                isolationUnstated);
    }

    /** Returns the same guarantees with other levels. */
    public Guarantees at(Reads otherReads, ConsistencyModel otherIsolation) {
        return new Guarantees(
                otherReads, otherIsolation, durable, faults, settle, true, detects, replicas, lostUnder, survives);
    }

    public Guarantees withReplicas(Optional<Replicas> others) {
        return new Guarantees(
                reads,
                isolation,
                durable,
                faults,
                settle,
                true,
                detects,
                others,
                lostUnder,
                survives,
                isolationUnstated);
    }

    public boolean hasLinearizableReads() {
        return reads == Reads.LINEARIZABLE;
    }

    /** Returns whether transactions and plain reads have one order, which respects real time. */
    public boolean isStrictlySerializable() {
        return hasLinearizableReads() && isolation == ConsistencyModel.STRICT_SERIALIZABLE;
    }

    /** Returns whether a transaction that reads several keys sees each other transaction wholly or not at all. */
    public boolean hasSnapshots() {
        return isolation.contains(ConsistencyModel.SNAPSHOT_ISOLATION)
                || isolation.contains(ConsistencyModel.REPEATABLE_READ);
    }

    /** Returns whether all nodes apply the writes in one order. */
    public boolean hasOneOrder() {
        return hasLinearizableReads() || reads == Reads.SEQUENTIAL;
    }

    /** Returns how long a run must wait after its last write before final reads can prove that a write is lost. */
    public Duration waitBeforeFinalReads() {
        return isStrictlySerializable() ? Duration.ZERO : settle;
    }

    /** Returns a phrase for each way in which these are weaker than {@link #UNSTATED}. */
    public List<String> weaknesses() {
        List<String> weaknesses = new ArrayList<>();
        if (!hasLinearizableReads()) weaknesses.add("reads are " + reads + ", not linearizable");
        if (isolation != reads.defaultIsolation()) weaknesses.add("transactions are " + isolation);
        replicas.ifPresent(own ->
                weaknesses.add("at replicas, reads are " + own.reads() + " and transactions " + own.isolation()));
        if (!durable) weaknesses.add("acknowledged writes may be lost" + lossCauses());
        if (!faults.equals(Coverage.ALL)) {
            String kinds = String.join(", ", faults.kinds());
            weaknesses.add(
                    faults.except()
                            ? "nothing is guaranteed under " + kinds
                            : "nothing is guaranteed under faults" + (kinds.isEmpty() ? "" : " other than " + kinds));
        }
        return weaknesses;
    }

    private String lossCauses() {
        if (lostUnder.size() > KINDS_NAMED_MAX) return " under " + lostUnder.size() + " kinds of fault";
        return lostUnder.isEmpty() ? "" : " under " + String.join(", ", lostUnder);
    }

    /** Adds them to a run event, if they are stated. */
    public void writeTo(ObjectNode run) {
        if (!stated) return;
        ObjectNode value = run.putObject(FIELD)
                .put("reads", reads.toString())
                .put("isolation", isolation.toString())
                .put("durable", durable)
                .put("settleMillis", settle.toMillis());
        if (!faults.equals(Coverage.ALL)) faults.kinds().forEach(value.putArray(faults.field())::add);
        if (isolationUnstated) value.put(ISOLATION_UNSTATED, true);
        if (!lostUnder.isEmpty()) lostUnder.forEach(value.putArray(LOST_UNDER)::add);
        replicas.ifPresent(own -> value.putObject("replicas")
                .put("reads", own.reads().toString())
                .put("isolation", own.isolation().toString()));
    }

    /** @throws HarnessFailure one line, if the run event states them wrongly */
    public static Guarantees of(History history) {
        return history.derived(Guarantees.class, whole -> of(whole.run()));
    }

    /** Returns whether some fault can excuse a violation. A check must then not stop at its first ones. */
    public boolean allowsExcuses() {
        return !durable || !faults.equals(Coverage.ALL);
    }

    /** @throws HarnessFailure one line, if the run event states them wrongly */
    public static Guarantees of(JsonNode run) {
        JsonNode value = run.path(FIELD);
        if (value.isMissingNode()) return UNSTATED;
        try {
            if (!value.path("durable").isBoolean()
                    || !value.path("settleMillis").canConvertToInt()) {
                throw new IllegalArgumentException("durable must be true or false, and settleMillis an integer");
            }
            if (!value.has("reads") || !value.has("isolation")) {
                throw new IllegalArgumentException("a history must state both reads and isolation");
            }
            return new Guarantees(
                            Reads.named(value.path("reads").asText()),
                            ConsistencyModel.named(value.path("isolation").asText()),
                            value.get("durable").asBoolean(),
                            coverage(value),
                            Duration.ofMillis(value.get("settleMillis").asLong()),
                            true,
                            List.of(),
                            Optional.empty(),
                            kinds(value, LOST_UNDER),
                            List.of(),
                            value.path(ISOLATION_UNSTATED).asBoolean())
                    .withReplicas(value.optional("replicas")
                            .map(own -> new Replicas(
                                    Reads.named(own.path("reads").asText()),
                                    ConsistencyModel.named(own.path("isolation").asText()))));
        } catch (IllegalArgumentException e) {
            throw new HarnessFailure(
                    "The guarantees in the history's first line are damaged: " + e.getMessage() + ".", e);
        }
    }

    private static Coverage coverage(JsonNode value) {
        boolean except = !value.has("faults");
        return new Coverage(kinds(value, except ? "except" : "faults"), except);
    }

    private static List<String> kinds(JsonNode value, String field) {
        JsonNode list = value.path(field);
        if (!list.isMissingNode() && !list.isArray()) {
            throw new IllegalArgumentException((field.equals(LOST_UNDER) ? field : "faults") + " must be a list");
        }
        return list.valueStream().map(JsonNode::asText).toList();
    }
}
