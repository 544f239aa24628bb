package io.minos.scenarios.scenario;

import io.minos.checker.check.Guarantees;
import io.minos.checker.check.Guarantees.Damage;
import io.minos.checker.check.Guarantees.Reads;
import io.minos.checker.txn.ConsistencyModel;
import io.minos.format.Key;
import io.minos.format.Mapping;
import io.minos.format.Section;
import io.minos.format.Types;
import io.minos.nemesis.fault.FaultKind;
import io.minos.nemesis.fault.FaultSpec;
import io.minos.nemesis.fault.Target;
import io.minos.scenarios.store.profile.GuaranteeKeys;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;

/** Declares the {@code promises} of a scenario file. */
final class PromisesSection {
    private static final Section<List<Damage>> DAMAGE = new Section<>("detects", PromisesSection::damage);
    private static final List<Key<List<String>>> DAMAGED_FILES = Stream.of(FaultKind.values())
            .filter(kind -> kind.parameters().stream()
                    .anyMatch(parameter -> parameter.name().equals("files")))
            .map(FaultKind::text)
            .sorted()
            .<Key<List<String>>>map(kind -> DAMAGE.key(
                            kind,
                            Types.list(Types.TEXT),
                            "A node must notice a `" + kind + "` whose parameter `files` is one of these patterns.")
                    .orElse(List.of())
                    .from(all -> all.stream()
                            .filter(one -> one.kind().equals(kind))
                            .map(Damage::files)
                            .toList()))
            .toList();

    private static final Section<Guarantees.Replicas> AT_REPLICAS =
            new Section<>("replicas", PromisesSection::replicas);
    private static final Key<ConsistencyModel> REPLICA_ISOLATION = AT_REPLICAS
            .key(GuaranteeKeys.ISOLATION)
            .meaning("Transactions that read at a replica must have this isolation level.")
            .orElse(ConsistencyModel.READ_COMMITTED)
            .from(Guarantees.Replicas::isolation)
            .always();
    private static final Key<Reads> REPLICA_READS = AT_REPLICAS
            .key(GuaranteeKeys.READS)
            .meaning("Single reads at a replica must have this consistency.")
            .orElse(Reads.EVENTUAL)
            .from(Guarantees.Replicas::reads)
            .always();

    static final Section<Guarantees> SECTION =
            new Section<>("promises", PromisesSection::read).include(GuaranteeKeys.SECTION, own -> own);
    private static final Key<Duration> SETTLE = SECTION.key(
                    "settle",
                    Types.duration(Duration.ZERO, Duration.ofHours(1)),
                    "After the last write or heal, the nodes may take this long to catch up with each other.")
            .orElse(Guarantees.UNSTATED.settle())
            .from(Guarantees::settle)
            .always();
    private static final Key<List<Damage>> DETECTS = SECTION.key(
                    "detects",
                    DAMAGE,
                    "A node must notice this damage to"
                            + " its files, so a wrong response after such damage is a violation.")
            .orElse(List.of(), "depends on the store")
            .from(Guarantees::detects);
    private static final Key<List<String>> SURVIVES = SECTION.key(
                    "survives",
                    GuaranteeKeys.FAULT_KINDS,
                    "A hunt draws `new-address` and `memory-limit` only if this list or the store's profile says that the store"
                            + " survives them.")
            .orElse(List.of())
            .from(Guarantees::survives);
    private static final Key<Guarantees.Replicas> REPLICAS = SECTION.key(
                    "replicas",
                    AT_REPLICAS,
                    "The [reads that replicas serve](sql.md#replicas) are held only to these weaker guarantees.")
            .fromOptional(Guarantees::replicas);

    private PromisesSection() {}

    private static Guarantees read(Mapping promises) {
        return GuaranteeKeys.read(
                promises, promises.get(SETTLE), promises.get(DETECTS), promises.find(REPLICAS), promises.get(SURVIVES));
    }

    private static Guarantees.Replicas replicas(Mapping replicas) {
        return new Guarantees.Replicas(replicas.get(REPLICA_READS), replicas.get(REPLICA_ISOLATION));
    }

    /** A pattern is read as the fault reads it, which refuses one that no fault could have. */
    private static List<Damage> damage(Mapping detects) {
        return DAMAGED_FILES.stream()
                .flatMap(kind -> detects.get(kind).stream()
                        .map(files -> new Damage(
                                kind.name(),
                                FaultSpec.of(FaultKind.parse(kind.name()), new Target.Any())
                                        .with("files", files)
                                        .value("files", String.class))))
                .toList();
    }

    /** Returns the scenario's own promises or, if it has none, those of the file that describes its target. */
    static Guarantees inherited(Scenario scenario, StoreTarget target) {
        if (scenario.promises().stated() || !target.isProgram()) return scenario.promises();
        return ScenarioFile.readTarget(target.file().orElseThrow(), top -> top.get(ScenarioForm.PROMISES));
    }
}
