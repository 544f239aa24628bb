package io.minos.scenarios.store.profile;

import io.minos.checker.check.Guarantees;
import io.minos.checker.check.Guarantees.Coverage;
import io.minos.checker.check.Guarantees.Reads;
import io.minos.checker.txn.ConsistencyModel;
import io.minos.format.Key;
import io.minos.format.Mapping;
import io.minos.format.Section;
import io.minos.format.Types;
import io.minos.format.ValueType;
import io.minos.nemesis.fault.FaultKind;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** The keys that a scenario's {@code promises} and a profile's {@code guarantees} have in common. */
public final class GuaranteeKeys {
    /** Listing the kinds loads the class of every fault. */
    public static final ValueType<List<String>> FAULT_KINDS = Types.list(Types.lazy(() -> Types.choice(
                    Stream.of(FaultKind.values()).map(FaultKind::text).toList(), kind -> kind)))
            .described("list of [fault kinds](faults.md#kinds)", Map.of());

    public static final Section<Guarantees> SECTION = new Section<>(
            "levels", stated -> read(stated, Guarantees.UNSTATED.settle(), List.of(), Optional.empty(), List.of()));
    public static final Key<Reads> READS = SECTION.key(
                    "reads",
                    Types.choice(List.of(Reads.values()), Reads::toString),
                    "Reads outside transactions have this [consistency](guarantees.md#reads).")
            .orElse(Reads.LINEARIZABLE)
            .from(Guarantees::reads)
            .always();
    public static final Key<ConsistencyModel> ISOLATION = SECTION.key(
                    "isolation",
                    Types.choice(List.of(ConsistencyModel.values()), ConsistencyModel::toString)
                            .described("[isolation level](guarantees.md#isolation-levels)", Map.of()),
                    "Transactions have this isolation level.")
            .byDefault("[follows `reads`](guarantees.md#reads)")
            .fromOptional(all -> all.isolationUnstated() ? Optional.empty() : Optional.of(all.isolation()));
    private static final Key<Boolean> DURABLE = SECTION.key(
                    "durable",
                    Types.BOOLEAN,
                    "If true, acknowledged writes survive every fault. If false, a fault"
                            + " [may undo recent writes](guarantees.md#writes-that-are-not-durable).")
            .orElse(true)
            .from(Guarantees::durable)
            .always();
    private static final Key<List<String>> LOST_UNDER = SECTION.key(
                    "lostUnder",
                    Types.list(Types.lazy(KindNames::word))
                            .map(KindNames::resolve, kinds -> kinds)
                            .described(
                                    "list of [fault kinds](faults.md#kinds)"
                                            + " and [traits](history.md#events-of-the-nemesis)",
                                    Map.of()),
                    "With `durable: false`, only these faults may lose writes. A trait stands for every kind that always has"
                            + " it, and a minus before a kind, as in `-latency`, takes that kind out again.")
            .orElse(List.of(), "[crashes](guarantees.md#writes-that-are-not-durable)")
            .from(Guarantees::lostUnder);
    private static final Key<List<String>> FAULTS = SECTION.key(
                    "faults",
                    FAULT_KINDS,
                    "The guarantees hold only under these faults. Give either this key or `except`.")
            .byDefault("all")
            .fromOptional(all ->
                    Optional.of(all.faults()).filter(some -> !some.except()).map(Coverage::kinds));
    private static final Key<List<String>> EXCEPT = SECTION.key(
                    "except",
                    FAULT_KINDS,
                    "The guarantees do not hold under these faults, so Minos"
                            + " [excuses the violations](guarantees.md#faults-outside-the-guarantees) that they could have caused.")
            .orElse(List.of())
            .fromOptional(
                    all -> Optional.of(all.faults()).filter(Coverage::except).map(Coverage::kinds));

    private GuaranteeKeys() {}

    /** Reads the common keys. The caller has read the other values. */
    public static Guarantees read(
            Mapping stated,
            Duration settle,
            List<Guarantees.Damage> detects,
            Optional<Guarantees.Replicas> replicas,
            List<String> survives) {
        if (stated.has(FAULTS) && stated.has(EXCEPT)) {
            throw stated.wrong(EXCEPT, "and faults are mutually exclusive; keep one of them");
        }
        if (stated.has(LOST_UNDER)
                && (stated.get(DURABLE) || stated.get(LOST_UNDER).isEmpty())) {
            throw stated.wrong(
                    LOST_UNDER,
                    "needs durable: false and at least one kind of fault"
                            + (stated.get(DURABLE)
                                    ? ""
                                    : "; a minus only takes out a kind that the list has through a trait"));
        }
        Reads reads = stated.get(READS);
        return new Guarantees(
                reads,
                stated.find(ISOLATION).orElse(reads.defaultIsolation()),
                stated.get(DURABLE),
                new Coverage(stated.get(stated.has(FAULTS) ? FAULTS : EXCEPT), !stated.has(FAULTS)),
                settle,
                true,
                detects,
                replicas,
                stated.get(LOST_UNDER),
                survives,
                !stated.has(ISOLATION));
    }
}
