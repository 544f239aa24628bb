package io.minos.scenarios.bench.detection;

import io.minos.checker.history.HarnessFailure;
import io.minos.nemesis.threads.Deadline;
import io.minos.reports.Reports;
import io.minos.scenarios.bench.BenchProcess;
import io.minos.scenarios.os.FileTrees;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/** Hunts on one subject for as long as that is wanted, with one process after the other, and keeps its ledger. */
final class HuntSession {
    private static final String LOG = "console.log";
    private static final Duration SAVE_INTERVAL = Duration.ofSeconds(5);
    /** The hunt's own limit only ends one whose benchmark was killed, so it must not come first. */
    private static final Duration LIMIT_SLACK = Duration.ofMinutes(3);

    /**
     * @param poll how often results are looked for
     * @param silence after which a process without a new result is taken to hang
     * @param grace how long a process has to finish a report, and to end after SIGTERM
     */
    record Timeouts(Duration poll, Duration silence, Duration grace) {
        /** The silence outlasts a hunt's own deadline for a run, since a restarted hunt repeats the slow run. */
        static final Timeouts DEFAULT =
                new Timeouts(Duration.ofMillis(500), Duration.ofMinutes(15), Duration.ofSeconds(30));
    }

    private final Path launcher;
    private final DetectionDirectory directory;
    private final Timeouts timeouts;
    private final Predicate<HuntLedger> isWanted;
    private final Path out;
    private final Set<Path> seen = new HashSet<>();
    private HuntLedger ledger;

    HuntSession(
            Path launcher,
            DetectionDirectory directory,
            HuntLedger ledger,
            Timeouts timeouts,
            Predicate<HuntLedger> isWanted) {
        this.launcher = launcher;
        this.directory = directory;
        this.ledger = ledger;
        this.timeouts = timeouts;
        this.isWanted = isWanted;
        out = directory.root().resolve(ledger.directory()).resolve("out");
    }

    /** Returns the ledger in the end. It has a problem if too many processes in a row gave no result. */
    HuntLedger run(Duration timeLimit) throws IOException, InterruptedException {
        // Results that appeared while no benchmark was watching have no measured time.
        newResults();
        int failures = 0;
        while (isWanted.test(ledger)) {
            int runsBefore = ledger.runs().size();
            Optional<String> end = runProcess(timeLimit);
            // Ctrl-C reaches the process too, and that is no failure of it.
            if (end.isPresent() && (ledger.runs().size() > runsBefore || isWanted.test(ledger))) {
                ledger = ledger.afterEnd();
                failures = ledger.runs().size() > runsBefore ? 0 : failures + 1;
            }
            if (failures == ledger.method().failuresMax()) {
                ledger = ledger.withProblem(end.orElseThrow() + " (see " + ledger.directory() + "/" + LOG + ")");
                break;
            }
        }
        directory.save(ledger);
        return ledger;
    }

    /** Returns how the process ended; empty if it was stopped because it was no longer wanted. */
    private Optional<String> runProcess(Duration timeLimit) throws IOException, InterruptedException {
        long before = ledger.huntedMillis();
        ledger = ledger.afterStart();
        directory.save(ledger);
        List<String> command = new ArrayList<>(List.of(launcher.toString()));
        command.addAll(
                ledger.method().arguments(ledger, out, LIMIT_SLACK.plusMillis(Math.max(before, timeLimit.toMillis()))));
        long startNanos = System.nanoTime();
        long savedMillis = before;
        try (var process = new BenchProcess(command, Map.of(), out.resolveSibling(LOG), timeouts.grace())) {
            while (true) {
                boolean hasEnded = process.awaitEnd(timeouts.poll());
                ledger = ledger.huntedFor(before + (System.nanoTime() - startNanos) / 1_000_000);
                if (takeResults() || ledger.huntedMillis() - savedMillis >= SAVE_INTERVAL.toMillis()) {
                    directory.save(ledger);
                    savedMillis = ledger.huntedMillis();
                }
                if (hasEnded) {
                    return Optional.of(process.describeEnd());
                }
                if (!isWanted.test(ledger)) {
                    return awaitReport(process, before);
                }
                if (ledger.huntedMillis() - Math.max(before, ledger.judgedMillis())
                        > timeouts.silence().toMillis()) {
                    return Optional.of(
                            "it gave no result for " + timeouts.silence().toSeconds() + " s");
                }
            }
        }
    }

    /** A run writes its result first. Its report is what somebody will want to read about the finding. */
    private Optional<String> awaitReport(BenchProcess process, long startMillis)
            throws IOException, InterruptedException {
        if (ledger.judgedMillis() <= startMillis) {
            return Optional.empty();
        }
        Path run = directory
                .root()
                .resolve(ledger.runs().get(ledger.runs().size() - 1).directory());
        Deadline deadline = Deadline.after(timeouts.grace());
        boolean hasEnded = false;
        while (!hasEnded
                && ledger.judgedMillis() == ledger.huntedMillis()
                && !Files.exists(run.resolve(Reports.HTML))
                && !deadline.hasPassed()) {
            hasEnded = process.awaitEnd(timeouts.poll());
        }
        // A fixed scenario that has given its result is not played again.
        return ledger.method().fixed() ? Optional.of("its run is complete") : Optional.empty();
    }

    private boolean takeResults() throws IOException {
        int before = ledger.runs().size();
        for (Path run : newResults()) {
            try {
                ledger = ledger.with(ObservedRun.read(
                        directory.root(),
                        directory.root().relativize(run).toString(),
                        ledger.huntedMillis(),
                        ledger.subject()));
            } catch (HarnessFailure damaged) {
                // Results are written atomically, so this one will stay unreadable. It is no evidence of anything.
            }
        }
        return ledger.runs().size() > before;
    }

    private List<Path> newResults() throws IOException {
        List<Path> runs = FileTrees.entries(out.resolve("runs")).stream()
                .filter(run -> !seen.contains(run) && Files.exists(run.resolve(Reports.RESULT)))
                .toList();
        seen.addAll(runs);
        return runs;
    }
}
