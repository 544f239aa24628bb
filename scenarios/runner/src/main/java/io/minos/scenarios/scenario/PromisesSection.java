package io.minos.scenarios.scenario;

import io.minos.checker.check.Guarantees;
import io.minos.checker.check.Guarantees.Coverage;
import io.minos.checker.check.Guarantees.Damage;
import io.minos.checker.check.Guarantees.Reads;
import io.minos.checker.internal.format.Key;
import io.minos.checker.internal.format.Mapping;
import io.minos.checker.internal.format.Section;
import io.minos.checker.internal.format.Types;
import io.minos.checker.internal.format.ValueType;
import io.minos.checker.txn.ConsistencyModel;
import io.minos.nemesis.fault.FaultKind;
import io.minos.nemesis.fault.FaultSpec;
import io.minos.nemesis.fault.Target;
import io.minos.scenarios.scenario.internal.ConfiguredFile;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Declares the {@code promises} of a scenario file. */
final class PromisesSection {
    private static final ValueType<Reads> READ_LEVEL = Types.choice(List.of(Reads.values()), Object::toString);
    private static final ValueType<ConsistencyModel> ISOLATION_LEVEL =
            Types.choice(List.of(ConsistencyModel.values()), Object::toString)
                    .described("[isolation level](guarantees.md#isolation-levels)", Map.of());
    private static final ValueType<List<String>> KINDS = Types.list(FaultForm.ANY_KIND.map(FaultKind::text,
            FaultKind::parse)).described("list of kinds of fault", Map.of());

    private static final Section<List<Damage>> DAMAGE = new Section<>("detects", PromisesSection::damage);
    private static final List<Key<List<String>>> DAMAGED_FILES = Stream.of(FaultKind.values())
            .filter(kind -> kind.parameters().stream().anyMatch(parameter -> parameter.name().equals("files")))
            .map(FaultKind::text).sorted().<Key<List<String>>>map(kind -> DAMAGE.key(kind, Types.list(Types.TEXT),
                    "A node must notice a `" + kind + "` whose parameter `files` is one of these patterns.")
                    .orElse(List.of())
                    .from(all -> all.stream().filter(one -> one.kind().equals(kind)).map(Damage::files).toList()))
            .toList();

    private static final Section<Guarantees.Replicas> AT_REPLICAS =
            new Section<>("replicas", PromisesSection::replicas);
    private static final Key<ConsistencyModel> REPLICA_ISOLATION = AT_REPLICAS.key("isolation", ISOLATION_LEVEL,
            "Transactions that read at a replica must have this isolation level.")
            .orElse(ConsistencyModel.READ_COMMITTED).from(Guarantees.Replicas::isolation).always();
    private static final Key<Reads> REPLICA_READS = AT_REPLICAS.key("reads", READ_LEVEL,
            "Single reads at a replica must have this consistency.")
            .orElse(Reads.EVENTUAL).from(Guarantees.Replicas::reads).always();

    static final Section<Guarantees> SECTION = new Section<>("promises", PromisesSection::read);
    private static final Key<Reads> READS = SECTION.key("reads", READ_LEVEL,
            "Reads outside transactions must have this [consistency](guarantees.md#reads).")
            .orElse(Reads.LINEARIZABLE).from(Guarantees::reads).always();
    private static final Key<ConsistencyModel> ISOLATION = SECTION.key("isolation", ISOLATION_LEVEL,
            "Transactions must have this isolation level.").byDefault("[follows `reads`](guarantees.md#reads)")
            .from(Guarantees::isolation);
    private static final Key<Boolean> DURABLE = SECTION.key("durable", Types.BOOLEAN, "With `true`, every acknowledged"
            + " write must survive every fault. With `false`, a fault may undo acknowledged writes.")
            .orElse(true).from(Guarantees::durable).always();
    private static final Key<List<String>> LOST_UNDER = SECTION.key("lostUnder", KINDS,
            "Only these faults may undo acknowledged writes. This key needs `durable: false`.")
            .orElse(List.of(), "all").from(Guarantees::lostUnder);
    private static final Key<List<String>> FAULTS = SECTION.key("faults", KINDS,
            "The guarantees hold only under these faults. This key excludes `except`.").byDefault("all")
            .fromOptional(own -> Optional.of(own.faults().kinds()).filter(any -> !own.faults().except()));
    private static final Key<List<String>> EXCEPT = SECTION.key("except", KINDS,
            "The guarantees hold under all faults but these.").orElse(List.of())
            .from(own -> own.faults().except() ? own.faults().kinds() : List.of());
    private static final Key<Duration> SETTLE = SECTION.key("settle",
            Types.duration(Duration.ZERO, Duration.ofHours(1)),
            "After the last write or heal, the nodes may take this long to catch up with each other.")
            .orElse(Guarantees.UNSTATED.settle()).from(Guarantees::settle).always();
    private static final Key<List<Damage>> DETECTS = SECTION.key("detects", DAMAGE, "A node must notice this damage to"
            + " its files, so a wrong response after such damage is a violation.")
            .orElse(List.of(), "depends on the store").from(Guarantees::detects);
    private static final Key<List<String>> SURVIVES = SECTION.key("survives", KINDS, "A hunt draws `new-address` and"
            + " `memory-limit` only if this list or the store's profile says that the store survives them.")
            .orElse(List.of()).from(Guarantees::survives);
    private static final Key<Guarantees.Replicas> REPLICAS = SECTION.key("replicas", AT_REPLICAS,
            "The [reads that replicas serve](sql.md#replicas) are held only to these weaker guarantees.")
            .fromOptional(Guarantees::replicas);

    private PromisesSection() {}

    private static Guarantees read(Mapping promises) {
        Reads reads = promises.get(READS);
        if (promises.has(LOST_UNDER) && (promises.get(LOST_UNDER).isEmpty() || promises.get(DURABLE))) {
            throw promises.wrong(LOST_UNDER, "needs durable: false and at least one kind of fault");
        } else if (promises.has(FAULTS) && promises.has(EXCEPT)) {
            throw promises.wrong(EXCEPT, "and faults are mutually exclusive; keep one of them");
        }
        return new Guarantees(reads, promises.find(ISOLATION).orElse(reads.defaultIsolation()), promises.get(DURABLE),
                new Coverage(promises.get(promises.has(FAULTS) ? FAULTS : EXCEPT), !promises.has(FAULTS)),
                promises.get(SETTLE), true, promises.get(DETECTS), promises.find(REPLICAS), promises.get(LOST_UNDER),
                promises.get(SURVIVES));
    }

    private static Guarantees.Replicas replicas(Mapping replicas) {
        return new Guarantees.Replicas(replicas.get(REPLICA_READS), replicas.get(REPLICA_ISOLATION));
    }

    /** A pattern is read as the fault reads it, which refuses one that no fault could have. */
    private static List<Damage> damage(Mapping detects) {
        return DAMAGED_FILES.stream().flatMap(kind -> detects.get(kind).stream().map(files -> new Damage(kind.name(),
                FaultSpec.of(FaultKind.parse(kind.name()), new Target.Any()).with("files", files)
                        .value("files", String.class)))).toList();
    }

    /** Returns the scenario's own promises or, if it has none, those of the file that describes its target. */
    static Guarantees inherited(Scenario scenario, String target) {
        if (scenario.promises().stated() || !target.startsWith(Programs.TARGET)) return scenario.promises();
        return ScenarioFile.readTarget(ConfiguredFile.ofTarget(target).orElseThrow(),
                top -> top.get(ScenarioForm.PROMISES));
    }
}
