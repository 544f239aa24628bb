package io.minos.scenarios.sweep;

import io.minos.checker.measure.liveness.RecoveryCheck;
import io.minos.checker.verdict.Judgement;
import io.minos.checker.verdict.Verdict;
import io.minos.nemesis.disk.crash.OutsideFiles;
import io.minos.nemesis.fault.FaultKind;
import io.minos.reports.finding.Baseline;
import io.minos.reports.finding.RunFindings;
import io.minos.scenarios.logs.RunLogs;
import io.minos.scenarios.os.FileTrees;
import io.minos.scenarios.scenario.Scenario;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/** Tries the crash states of one recorded run, one after the other, on the cluster of that run. */
final class SweepJob {
    private static final String SAVED_LOGS = "recording-logs";
    /** Holds the files of the states that have no verdict yet. */
    private static final String TRIALS = "trials";
    /** Begins the name of a trial whose state may be one that no crash leaves. */
    static final String INEXACT = "inexact-";
    /** An election may take this long, on top of a probe that was sent too early and has to time out. */
    private static final Duration PATIENCE_MIN = Duration.ofSeconds(3);

    /**
     * A state on which the cluster has been started.
     *
     * @param inexact why the state may be one that no crash leaves, so that it proves nothing
     */
    record Tried(
            CrashOrder.Turn turn,
            RecoveryTrial.Outcome outcome,
            Judgement judgement,
            Optional<String> inexact,
            Path files) {}

    private final RecoveryTrial trial;
    private final Recording run;
    private final CrashOrder order;
    private final Baseline baseline;
    private final StateLedger ledger;
    private final StuckStates<Tried> stuck;
    private final List<Path> obsolete = new ArrayList<>();
    private final Path directory;
    private boolean isSetUpSynced;
    private int trials;

    SweepJob(RecoveryTrial trial, Recording run, CrashOrder order, Baseline baseline, StateLedger ledger) {
        this.trial = trial;
        this.run = run;
        this.order = order;
        this.baseline = baseline;
        this.ledger = ledger;
        directory = trial.spec().directory().resolveSibling("");
        Scenario scenario = trial.spec().scenario();
        Duration setUp = Duration.ofNanos(run.loadNanos() - run.originNanos());
        stuck = new StuckStates<>(Collections.max(List.of(PATIENCE_MIN, setUp)).plus(scenario.timeout()), repeat -> {
            ledger.update(result -> result.skipRepeat(repeat.turn().crash()));
            obsolete.add(repeat.files());
        });
        if (scenario.sweepAt().isPresent()) stuck.stopSettingAside(); // It has no other points to try first.
    }

    /** Puts the logs of the recorded run aside meanwhile, because the nodes write to the same files again. */
    void perform() throws IOException, InterruptedException {
        Path saved = directory.resolve(SAVED_LOGS);
        trial.copyLogs(saved);
        trial.deleteLogs();
        try {
            tryStates();
        } finally {
            trial.deleteLogs();
            for (String node : RunLogs.in(saved).keySet()) {
                for (Path file : RunLogs.files(saved.resolve(RunLogs.NODES), node)) {
                    Files.move(file, trial.nodes().resolve(file.getFileName()), StandardCopyOption.REPLACE_EXISTING);
                }
            }
            FileTrees.delete(saved);
        }
        FileTrees.delete(directory.resolve(TRIALS));
    }

    private void tryStates() throws IOException, InterruptedException {
        while (!ledger.isOver()) {
            if (!order.points().hasVisitedAll()) order.points().postpone(ledger.query(SweepResult::swept));
            Optional<CrashOrder.Turn> turn = order.next();
            if (turn.isEmpty() || !ledger.begin()) break;
            tryFirst(turn.get());
            if (stuck.isFull() || order.points().hasVisitedAll()) waitForStuckStates();
            for (Path files : obsolete) FileTrees.delete(files);
            obsolete.clear();
        }
        waitForStuckStates();
    }

    private void tryFirst(CrashOrder.Turn turn) throws IOException, InterruptedException {
        Tried tried = start(turn, stuck.patience());
        if (!tried.outcome().seemedStuck() || tried.inexact().isPresent()) {
            conclude(tried);
            return;
        }
        Set<String> symptom = new HashSet<>(tried.outcome().exits());
        RunFindings.of(tried.judgement()).forEach(finding -> symptom.add(finding.id()));
        ledger.say(SweepResult.line(
                "", "stuck?", turn.crash().firstFault(), turn.crash().moments()));
        stuck.add(new StuckStates.Stuck<>(tried, symptom));
    }

    /** Starts the states that seemed stuck once more, and gives each the whole bound of the check. */
    private void waitForStuckStates() throws IOException, InterruptedException {
        for (var next = stuck.take(); next.isPresent(); next = stuck.take()) {
            Tried first = next.get().state();
            if (ledger.isDecided()) {
                ledger.add(first, trial);
                continue;
            }
            Tried again = start(first.turn(), Optional.empty());
            conclude(again);
            boolean isDown = isDown(again.judgement());
            if (isDown && isSuspect(again.judgement())) stuck.prove(next.get().symptom());
            // The first attempt was then not merely slow, and might never have recovered.
            boolean differs = !isDown
                    && again.outcome()
                                    .took()
                                    .multipliedBy(2)
                                    .compareTo(first.outcome().took())
                            < 0;
            if (differs || (isSuspect(first.judgement()) && !isSuspect(again.judgement()))) {
                stuck.stopSettingAside();
                ledger.add(first, trial);
            } else {
                obsolete.add(first.files());
            }
        }
    }

    private static boolean isDown(Judgement state) {
        return RecoveryTrial.objections(state).stream()
                .anyMatch(check -> check.check().equals(RecoveryCheck.NAME));
    }

    /** Returns whether there is a violation, or an exit or a hang that may be a bug. */
    static boolean isSuspect(Judgement state) {
        return state.verdict() == Verdict.INVALID || !state.toConfirm().isEmpty();
    }

    private Tried start(CrashOrder.Turn turn, Optional<Duration> patience) throws IOException, InterruptedException {
        boolean isInDoubt = run.unseen()
                .or(() -> outside(trial, OutsideFiles::changed))
                .or(() -> mapped(run, trial))
                .or(() -> mapped(turn.recording(), trial))
                .isPresent();
        Path files = directory.resolve(TRIALS).resolve((isInDoubt ? INEXACT : "") + ++trials);
        trial.disks().forEach(disk -> disk.outside().watchReads());
        RecoveryTrial.Outcome outcome = trial.perform(turn, files, patience);
        Judgement judgement = baseline.recordIn(SweepCheck.withoutLoad(outcome.judgement()));
        if (judgement.failed()) {
            throw new IOException(String.join(" ", judgement.harnessFailures()));
        }
        // A state without the unsynced writes to a mapping is harder than a kill, so only its pass counts.
        Optional<String> inexact = notRebuilt()
                .or(() -> mapped(run, trial)
                        .or(() -> mapped(turn.recording(), trial))
                        .filter(any -> judgement.verdict() == Verdict.INVALID));
        return new Tried(turn, outcome, judgement, inexact, files);
    }

    private void conclude(Tried tried) throws IOException {
        ledger.add(tried, trial);
        if (!isDown(tried.judgement()) && !tried.outcome().seemedStuck()) {
            stuck.recoveredIn(tried.outcome().took());
        }
        if (RecoveryTrial.objections(tried.judgement()).isEmpty()
                && tried.turn().recordsRecovery()) {
            tried.outcome()
                    .recovery()
                    .ifPresentOrElse(
                            order::add,
                            () -> ledger.update(result ->
                                    result.note("Minos could not record every recovery that it wanted to crash.")));
        }
        if (!isSetUpSynced && ledger.query(SweepResult::verdict) == Verdict.INVALID) {
            // A file that the first start left unsynced would fail every state, and hide all other bugs.
            order.syncSetUp();
            isSetUpSynced = true;
        }
    }

    /** Returns why the state that was just tried is one that no crash leaves. */
    private Optional<String> notRebuilt() {
        return run.unseen()
                .map(file -> "Minos could not see how " + (file.isEmpty() ? "the data directory" : file)
                        + " changed, so it cannot rebuild the files of a crash.")
                .or(() -> outside(trial, OutsideFiles::neededForRecovery));
    }

    static Optional<String> outside(RecoveryTrial trial, Function<OutsideFiles, Optional<Path>> selected) {
        return trial.disks().stream()
                .flatMap(disk -> selected.apply(disk.outside()).stream())
                .findFirst()
                .map(file -> "The store keeps " + file + " outside its data directory, where Minos cannot rebuild it;"
                        + " move it into {data}.");
    }

    /** Returns why a state may lack changes that no crash within the guarantees would lose. */
    static Optional<String> mapped(Recording recording, RecoveryTrial trial) {
        if (trial.spec().scenario().promises().covers(FaultKind.POWER_CUT.text())) return Optional.empty();
        return recording.journals().stream()
                .flatMap(one -> one.mapped().stream())
                .findFirst()
                .map(file -> "Minos could not see when " + file
                        + " changed, so a state that fails is UNKNOWN and not INVALID.");
    }
}
