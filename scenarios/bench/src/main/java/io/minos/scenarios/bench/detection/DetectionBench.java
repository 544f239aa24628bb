package io.minos.scenarios.bench.detection;

import io.minos.checker.history.Quantity;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.Consumer;
import java.util.stream.IntStream;

/**
 * Runs the hunts that a plan needs, each as a process of the launcher, since a planted bug needs a JVM of its own.
 * It goes on from what its directory holds.
 */
public final class DetectionBench {
    private final Path launcher;
    private final DetectionPlan plan;
    private final Consumer<String> console;
    private final HuntSession.Timeouts timeouts;
    /** The directories of the ledgers that a job is working on. */
    private final Set<String> busy = new HashSet<>();

    private final Set<String> givenUp = new HashSet<>();
    private volatile boolean isStopped;

    /** @param console takes the progress and the table, line by line */
    public DetectionBench(Path launcher, DetectionPlan plan, Consumer<String> console) {
        this(launcher, plan, console, HuntSession.Timeouts.DEFAULT);
    }

    DetectionBench(Path launcher, DetectionPlan plan, Consumer<String> console, HuntSession.Timeouts timeouts) {
        this.launcher = launcher;
        this.plan = plan;
        this.console = console;
        this.timeouts = timeouts;
    }

    /**
     * Hunts until the plan is fulfilled or {@link #stop} is called, and prints the table.
     *
     * @param jobs how many hunts run at a time
     * @return false if a hunt was given up
     */
    public boolean run(Path out, int jobs) throws IOException, InterruptedException {
        try (DetectionDirectory directory = DetectionDirectory.open(out)) {
            for (DetectionSubject subject : plan.subjects()) {
                directory.enter(plan.method(), subject);
            }
            directory.writeTable();
            console.accept("The table is kept up to date in " + out.resolve(DetectionDirectory.MARKDOWN) + ".");
            runJobs(directory, jobs);
            console.accept("");
            directory.writeTable().consoleLines().forEach(console);
            return givenUp.isEmpty();
        }
    }

    /** Makes {@link #run} end its hunts and return. Any thread may call it. */
    public void stop() {
        isStopped = true;
    }

    private void runJobs(DetectionDirectory directory, int jobs) throws IOException, InterruptedException {
        ExecutorService threads = Executors.newFixedThreadPool(jobs);
        try {
            List<Callable<Boolean>> work = IntStream.range(0, jobs)
                    .<Callable<Boolean>>mapToObj(job -> () -> work(directory))
                    .toList();
            for (Future<Boolean> job : threads.invokeAll(work)) {
                job.get();
            }
        } catch (ExecutionException e) {
            throw e.getCause() instanceof IOException cause ? cause : new IOException(e.getCause());
        } finally {
            threads.shutdownNow();
        }
    }

    private boolean work(DetectionDirectory directory) throws IOException, InterruptedException {
        try {
            for (Optional<HuntLedger> next = take(directory); next.isPresent(); next = take(directory)) {
                console.accept(next.get().subject().title() + ": hunting");
                release(
                        new HuntSession(
                                        launcher,
                                        directory,
                                        next.get(),
                                        timeouts,
                                        ledger -> isWanted(directory, ledger))
                                .run(plan.timeLimit()),
                        directory);
            }
            return true;
        } finally {
            stop(); // Either nothing is left to do, or this job has failed and the others must not wait for it.
        }
    }

    /** Waits while other jobs are busy, since what they find may call for a control. */
    private synchronized Optional<HuntLedger> take(DetectionDirectory directory) throws InterruptedException {
        while (!isStopped) {
            Optional<HuntLedger> next = plan.due(directory.ledgers()).stream()
                    .filter(ledger -> !busy.contains(ledger.directory()) && !givenUp.contains(ledger.directory()))
                    .findFirst();
            if (next.isPresent() || busy.isEmpty()) {
                next.ifPresent(ledger -> busy.add(ledger.directory()));
                return next;
            }
            wait(Math.max(1, timeouts.poll().toMillis()));
        }
        return Optional.empty();
    }

    private boolean isWanted(DetectionDirectory directory, HuntLedger current) {
        List<HuntLedger> ledgers = new ArrayList<>(directory.ledgers());
        ledgers.replaceAll(ledger -> ledger.directory().equals(current.directory()) ? current : ledger);
        return !isStopped && plan.due(ledgers).contains(current);
    }

    private synchronized void release(HuntLedger ledger, DetectionDirectory directory) {
        busy.remove(ledger.directory());
        String title = ledger.subject().title();
        if (!ledger.problem().isEmpty()) {
            givenUp.add(ledger.directory());
            console.accept(title + ": given up, because " + ledger.problem());
            return;
        }
        List<String> found = new DetectionScores(plan.method(), directory.ledgers())
                .all().stream()
                        .filter(score ->
                                score.found() != null && score.found().subject().equals(title))
                        .map(BugScore::bug)
                        .toList();
        console.accept(title + ": " + Quantity.of(ledger.runs().size(), "run") + " in "
                + DetectionTable.minutes(ledger.huntedMillis()) + " min; found "
                + (found.isEmpty() ? "no bug that is sought" : String.join(", ", found)));
    }
}
