package io.minos.scenarios.cli.check;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.minos.checker.check.Guarantees;
import io.minos.checker.check.Guarantees.Reads;
import io.minos.checker.history.Action;
import io.minos.checker.history.F;
import io.minos.checker.history.History;
import io.minos.checker.history.ObjectAction;
import io.minos.checker.judge.Judge;
import io.minos.checker.model.Phenomenon;
import io.minos.checker.registry.CheckSelection;
import io.minos.checker.txn.ConsistencyModel;
import io.minos.checker.workload.PlannedWorkloads;
import io.minos.scenarios.run.maelstrom.MaelstromHistory;
import io.minos.scenarios.run.maelstrom.MaelstromJudge;
import io.minos.scenarios.scenario.RunOptions;
import io.minos.scenarios.scenario.ScenarioException;
import io.minos.scenarios.store.profile.KindNames;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The guarantees to check a history against, in place of those that its run stated. */
public final class GuaranteeOptions {
    static final String LEVEL = "--consistency-model";

    @Option(
            names = {LEVEL, "--consistency-models", "-c"},
            paramLabel = "C",
            description = "Isolation level of transactions, such as serializable or snapshot-isolation (default: that "
                    + "of the run). With --model list-append or rw-register: comma-separated levels (default: "
                    + "strict-serializable). A bank or a counter takes one level, and a register takes sequential.")
    private @Nullable String consistency;

    @Option(
            names = "--reads",
            paramLabel = "R",
            description = "For a run of Minos: linearizable, sequential, read-your-writes or eventual (default: that "
                    + "of the run).")
    private @Nullable String reads;

    @Option(
            names = "--durable",
            arity = "1",
            paramLabel = "true|false",
            description = "For a run of Minos: whether acknowledged writes must survive faults (default: that of the "
                    + "run).")
    private @Nullable Boolean durable;

    @Option(
            names = "--lost-under",
            split = ",",
            paramLabel = "KIND",
            description = "With writes that are not durable: the kinds or traits of the faults that may lose them "
                    + "(default: those of the run).")
    private @Nullable List<String> lostUnder;

    @Option(
            names = "--settle",
            paramLabel = "TIME",
            description = "For a run of Minos: how long the store may take to catch up (default: that of the run).")
    private @Nullable String settle;

    public boolean isEmpty() {
        return consistency == null && !hasMoreThanLevels();
    }

    /** Returns the names of the isolation levels as they were typed; null if there are none. */
    @Nullable
    String consistency() {
        return consistency;
    }

    private boolean hasMoreThanLevels() {
        return reads != null || durable != null || lostUnder != null || settle != null;
    }

    /** A model has no notion of faults or of reads outside transactions. */
    void refuseMoreThanLevels() {
        if (hasMoreThanLevels()) {
            throw new ScenarioException("--reads, --durable, --lost-under and --settle apply only to a run of "
                    + "Minos's own workloads that is checked without --model");
        }
    }

    /** Changes the run event of a history that no check has looked at yet. The event keeps what the run stated. */
    void restate(History history) {
        if (isEmpty()) return;
        if (!(history.run() instanceof ObjectNode run)) {
            throw new ScenarioException("the history has no run event that could state other guarantees");
        }
        Guarantees stated = Guarantees.of(run);
        if (!run.has(Judge.RECORDED_WITH)) stated.writeTo(run.putObject(Judge.RECORDED_WITH));
        if (MaelstromHistory.isDescribedBy(run)) {
            refuseMoreThanLevels();
            requireTransactions(run.path(MaelstromHistory.WORKLOAD).asText().startsWith("txn-"));
            run.put(MaelstromJudge.CONSISTENCY_MODELS, names(levels(), ","));
            return;
        }
        requireTransactions(
                !history.operations(Action.Txn.class, ObjectAction.class).isEmpty());
        Reads wanted = reads == null ? stated.reads() : reads(reads);
        // As in a scenario, a level that was not named follows from the reads.
        ConsistencyModel isolation = consistency != null
                ? strongest(levels())
                : stated.isolation() == stated.reads().defaultIsolation()
                        ? wanted.defaultIsolation()
                        : stated.isolation();
        boolean isUnstated = consistency == null && (stated.isolationUnstated() || isolation != stated.isolation());
        boolean isDurable = Objects.requireNonNullElse(durable, stated.durable());
        new Guarantees(
                        wanted,
                        isolation,
                        isDurable,
                        stated.faults(),
                        settle == null ? stated.settle() : RunOptions.durationOrZero(settle),
                        true,
                        List.of(),
                        stated.replicas(),
                        losingKinds(stated, isDurable),
                        List.of(),
                        isUnstated)
                .writeTo(run);
        if (!isolation.forbids(Phenomenon.LOST_UPDATE)) skipGuardedUpdates(history, run);
    }

    private List<String> losingKinds(Guarantees stated, boolean isDurable) {
        if (lostUnder == null) return isDurable ? List.of() : stated.lostUnder();
        if (isDurable) throw new ScenarioException("--lost-under needs --durable false");
        List<String> kinds = KindNames.resolve(lostUnder);
        if (kinds.isEmpty() || !KindNames.words().containsAll(lostUnder)) {
            throw new ScenarioException("--lost-under takes kinds or traits of faults, such as kill or cuts-links (got "
                    + String.join(",", lostUnder) + ")");
        }
        return kinds;
    }

    /**
     * Lists and counters that Minos built from reads and writes have no meaning at a level that may lose updates. The
     * check {@code isolation} still judges their transactions, as registers.
     */
    private static void skipGuardedUpdates(History history, ObjectNode run) {
        List<String> guarded = history.operations(Action.Txn.class).stream()
                .filter(txn -> txn.f().equals(F.GUARDED_TXN))
                .map(txn -> txn.action().firstKey())
                .distinct()
                .toList();
        run.path(PlannedWorkloads.PREFIXES).properties().stream()
                .filter(workload -> guarded.stream().anyMatch(key -> key.startsWith(workload.getKey())))
                .map(workload -> workload.getValue().asText())
                .filter(Set.of("list-append", "counter")::contains)
                .toList()
                .forEach(check ->
                        run.withArrayProperty(CheckSelection.NOT_JUDGED).add(check));
    }

    /** A VALID would otherwise seem to say something about the level. */
    private void requireTransactions(boolean present) {
        if (consistency != null && !present) {
            throw new ScenarioException(LEVEL + " applies to transactions, and the history has none; "
                    + "--reads sets the level of other reads");
        }
    }

    private List<ConsistencyModel> levels() {
        return SubjectOptions.consistencyModels(LEVEL, consistency);
    }

    private static ConsistencyModel strongest(List<ConsistencyModel> levels) {
        return levels.stream()
                .filter(level -> levels.stream().allMatch(level::contains))
                .findFirst()
                .orElseThrow(() -> new ScenarioException("a run is checked at one level, and none of "
                        + names(levels, ", ") + " includes the others; name one, or use the command levels"));
    }

    private static Reads reads(String name) {
        try {
            return Reads.named(name);
        } catch (IllegalArgumentException e) {
            throw new ScenarioException(
                    "--reads cannot be \"" + name + "\"; allowed are " + names(Arrays.asList(Reads.values()), ", "));
        }
    }

    private static String names(List<?> levels, String separator) {
        return levels.stream().map(Object::toString).collect(Collectors.joining(separator));
    }
}
