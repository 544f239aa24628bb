package io.minos.checker.definitions;

import io.minos.checker.check.Guarantees;
import io.minos.checker.check.Guarantees.Reads;
import io.minos.checker.history.History;
import io.minos.checker.history.HistoryReader;
import io.minos.checker.history.imported.HistoryFile;
import io.minos.checker.history.imported.Recording;
import io.minos.checker.judge.Judge;
import io.minos.checker.judge.ModelSpec;
import io.minos.checker.registry.CheckContext;
import io.minos.checker.rule.invariant.NamedCheck;
import io.minos.checker.txn.ConsistencyModel;
import io.minos.checker.verdict.CheckResult;
import io.minos.checker.workload.WorkloadRegistry;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.SplittableRandom;

/** One workload under one guarantee and one kind of loss. */
record GuaranteeCell(SmallWorkload workload, Reads reads, ConsistencyModel isolation, LossKind loss) {
    private static final Judge JUDGE = new Judge(Runnable::run, Duration.ofSeconds(60));
    private static final int MUTATIONS_MAX = 12;
    private static final int DRAWS_MAX = 24;

    enum LossKind {
        DURABLE,
        NO_FAULT,
        ONE_FAULT,
        SEVERAL_FAULTS
    }

    /** Returns a cell for every guarantee under which Minos runs a workload. */
    static List<GuaranteeCell> all() {
        List<GuaranteeCell> cells = new ArrayList<>();
        for (SmallWorkload workload : SmallWorkload.values()) {
            for (LossKind loss : workload.isImported() ? new LossKind[] {LossKind.DURABLE} : LossKind.values()) {
                for (Reads reads : workload.followsReads() ? Reads.values() : new Reads[0]) {
                    cells.add(new GuaranteeCell(workload, reads, reads.defaultIsolation(), loss));
                }
                for (ConsistencyModel level :
                        workload.followsReads() ? new ConsistencyModel[0] : ConsistencyModel.values()) {
                    cells.add(new GuaranteeCell(workload, Reads.LINEARIZABLE, level, loss));
                }
            }
        }
        cells.removeIf(GuaranteeCell::isSkippedByMinos);
        return cells;
    }

    private boolean isSkippedByMinos() {
        var guarantees = new Guarantees(
                reads, isolation, loss == LossKind.DURABLE, Guarantees.Coverage.ALL, Duration.ZERO, true);
        return !workload.isImported()
                && WorkloadRegistry.named(workload.kind)
                        .orElseThrow()
                        .whyUnjudged(guarantees, List.of(), f -> !f.equals("guarded-txn"))
                        .isPresent();
    }

    String guarantee() {
        return workload.followsReads() ? reads.toString() : isolation.toString();
    }

    LevelRow level() {
        return workload.followsReads() ? LevelRow.of(reads) : LevelRow.of(isolation);
    }

    boolean isLegal(SmallHistory history) {
        return isLegal(history, level());
    }

    private boolean isLegal(SmallHistory history, LevelRow level) {
        return workload == SmallWorkload.COUNTER && level.isOfEachKey()
                ? EverySubset.exists(history)
                : EveryExplanation.exists(history, level);
    }

    /**
     * Returns one or two histories. For a while it looks for a history on which this cell and a similar one disagree,
     * because most impossible histories are impossible at every level.
     */
    List<SmallHistory> draw(SplittableRandom random) {
        boolean loses = loss == LossKind.ONE_FAULT || loss == LossKind.SEVERAL_FAULTS;
        LevelRow rival = workload.followsReads() ? LevelRow.of(pickReads(random)) : level().neighbour(random);
        List<SmallHistory> drawn = List.of();
        for (int i = 0; drawn.isEmpty() || i < (loses || workload.followsReads() ? DRAWS_MAX / 8 : DRAWS_MAX); i++) {
            drawn = drawAtTheBoundary(random);
            if (drawn.stream()
                    .anyMatch(history ->
                            isLegal(history) != (loses ? isLegal(history.asDurable()) : isLegal(history, rival)))) {
                break;
            }
        }
        return drawn;
    }

    private static Reads pickReads(SplittableRandom random) {
        return Reads.values()[random.nextInt(Reads.values().length)];
    }

    /**
     * Draws a history and, if it is legal, changes one response after another until it is not. Returns the last legal
     * history and the first impossible one, as far as there are any, so most pairs differ in one response.
     */
    private List<SmallHistory> drawAtTheBoundary(SplittableRandom random) {
        int faults = switch (loss) {
            case DURABLE -> workload.isImported() ? 0 : random.nextInt(4) / 3;
            case NO_FAULT -> 0;
            case ONE_FAULT -> 1;
            case SEVERAL_FAULTS -> 2 + random.nextInt(4) / 3;
        };
        Reads plainReads = workload.followsReads() || random.nextInt(3) > 0 ? reads : pickReads(random);
        SloppyStore store = new SloppyStore(random, workload, plainReads, loss == LossKind.DURABLE, faults);
        SmallHistory legal = store.history();
        if (!isLegal(legal)) return random.nextInt(3) == 0 ? List.of(legal) : List.of();
        for (int i = 0; i < MUTATIONS_MAX; i++) {
            store.mutate();
            SmallHistory next = store.history();
            if (!next.equals(legal) && !isLegal(next)) return List.of(legal, next);
            legal = next;
        }
        return random.nextInt(3) == 0 ? List.of(legal) : List.of();
    }

    String text(SmallHistory history) {
        return SmallHistoryText.of(history, isolation.toString());
    }

    /** Returns the results of {@code minos check}, without those about the amount of evidence. */
    List<CheckResult> judge(SmallHistory small, Path directory) {
        if (!workload.isImported()) {
            History history = HistoryReader.read(
                    Path.of("history.jsonl"),
                    new ByteArrayInputStream(text(small).getBytes(StandardCharsets.UTF_8)));
            return JUDGE.judgeRun(history, CheckContext.NONE).checks().stream()
                    .filter(result -> !List.of("evidence", "recovery").contains(result.check()))
                    .toList();
        }
        try {
            Path file = Files.writeString(directory.resolve(this + ".edn"), text(small));
            ModelSpec spec = new ModelSpec(
                    workload.kind, null, List.of(isolation), NamedCheck.Terms.NONE, Recording.Keys.AUTO, null);
            Recording recording = spec.prepare(HistoryFile.read(file, null));
            return JUDGE.judge(recording.history(), List.of(spec.check(recording)))
                    .checks();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public String toString() {
        return workload + "." + guarantee() + "."
                + loss.name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
