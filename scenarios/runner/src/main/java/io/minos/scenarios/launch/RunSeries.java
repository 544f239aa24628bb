package io.minos.scenarios.launch;

import io.minos.checker.history.HistoryReader;
import io.minos.checker.history.Quantity;
import io.minos.checker.history.index.EventIndex;
import io.minos.checker.history.index.FaultTrait;
import io.minos.checker.verdict.CheckResult;
import io.minos.checker.verdict.Judgement;
import io.minos.checker.verdict.Verdict;
import io.minos.nemesis.fault.FaultKind;
import io.minos.reports.Headline;
import io.minos.reports.Reports;
import io.minos.reports.finding.Baseline;
import io.minos.reports.finding.RunFinding;
import io.minos.reports.finding.RunFindings;
import io.minos.reports.finding.Triage;
import io.minos.reports.finding.TriageText;
import io.minos.reports.summary.CommandSummary;
import io.minos.scenarios.campaign.Suite;
import io.minos.scenarios.launch.console.FailureLog;
import io.minos.scenarios.launch.console.ProgressLine;
import io.minos.scenarios.launch.console.Screen;
import io.minos.scenarios.os.terminal.PlainText;
import io.minos.scenarios.pool.Ending;
import io.minos.scenarios.pool.PooledRun;
import io.minos.scenarios.pool.RunOutcome;
import io.minos.scenarios.pool.RunPool;
import io.minos.scenarios.process.GracePeriod;
import io.minos.scenarios.scenario.ScenarioException;
import io.minos.scenarios.scenario.SeedRange;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Several runs with one verdict at the end. One that fails does not keep the others from running. */
public final class RunSeries {
    /**
     * @param outcome the ending without the findings that the baseline accepts
     * @param checks the names of those that kept it from being VALID
     * @param position among the planned runs
     */
    private record Ended(Ending ending, Ending outcome, Path directory, String checks, int position, String reason) {}

    /** A run beside others prints its output when it ends, so that it is not mixed with another's. */
    private final class Open implements PooledRun<Judgement> {
        private final int position;
        private final PlannedRun run;
        private final Path directory;
        private final boolean isAlone;
        private final StringWriter output = new StringWriter();
        private final PrintWriter out;

        Open(int position, Path directory, boolean isAlone) {
            this.position = position;
            this.directory = directory;
            this.isAlone = isAlone;
            run = runs.get(position);
            // A brief screen shows only the end of a run in any case.
            out = isAlone || Screen.brief(terminal).isPresent() ? terminal : new PrintWriter(output);
        }

        @Override
        public Judgement perform() {
            return run.perform(directory, out);
        }

        @Override
        public void record(RunOutcome<Judgement> outcome) throws IOException {
            if (!isAlone) {
                Screen.detail(terminal, "");
                Screen.detail(terminal, "run " + (position + 1) + " of " + runs.size() + " has ended: " + run.name());
                output.toString().lines().forEach(terminal::println);
            }
            end(run, directory, position, outcome).ifPresent(ended::add);
        }
    }

    /** A cancelled run may still have to heal an existing cluster. */
    private static final Duration GRACE = Duration.ofMinutes(2);

    private static final DateTimeFormatter STAMP = DateTimeFormatter.ofPattern("yyyyMMdd-HHmmss");
    private static final DateTimeFormatter CLOCK = DateTimeFormatter.ofPattern("EEE HH:mm", Locale.ROOT);

    private final List<? extends PlannedRun> runs;
    private final Function<String, Path> place;
    private final Optional<Duration> budget;
    private Predicate<Ended> endsSeries = run -> false;
    private int jobs = 1;
    private Predicate<PlannedRun> runsAlone = run -> true;
    /** The position of the next run. */
    private int upcoming;

    private boolean isLastAlone;
    private String endedBy = "";
    /** How many runs were not begun because of how an earlier one ended. */
    private int skipped;
    /** How many runs the budget had no room for. */
    private int late;

    private final PrintWriter terminal;
    private final List<Ended> ended = new ArrayList<>();
    private final Map<String, List<RunFinding>> findings = new LinkedHashMap<>();
    private Baseline baseline = Baseline.NONE;
    private final long startNanos = System.nanoTime();
    private Duration foreseen = Duration.ZERO;
    private @Nullable Path summaryDirectory;

    /** @param place makes the directory of the run with this name */
    public RunSeries(
            List<? extends PlannedRun> runs,
            Function<String, Path> place,
            Optional<Duration> budget,
            PrintWriter terminal) {
        this.runs = runs;
        this.place = place;
        this.budget = budget;
        this.terminal = terminal;
    }

    /** @param yes whether the first INVALID ends the series */
    public RunSeries failFast(boolean yes) {
        endsSeries = run -> yes && run.outcome() == Ending.INVALID;
        endedBy = "by --fail-fast";
        return this;
    }

    /** Performs so many runs at once. One that has to run alone waits for the others, and they for it. */
    RunSeries sideBySide(int count, Predicate<PlannedRun> hasToRunAlone) {
        jobs = count;
        runsAlone = hasToRunAlone;
        return this;
    }

    /** Keeps a summary of all runs at the top of this directory, unless it is null. */
    public RunSeries summarizedIn(@Nullable Path directory) {
        summaryDirectory = directory;
        return this;
    }

    /** Ends the series as Maelstrom's {@code --test-count} does. */
    public RunSeries untilOneIsNotValid() {
        endsSeries = run -> run.ending() != Ending.VALID;
        endedBy = "after a run that was not valid";
        return this;
    }

    /**
     * Performs what a command line asks for, and returns the exit code. A single run has the directory to itself.
     *
     * @param out null: a new directory in {@code runs}
     */
    public static int run(
            List<? extends PlannedRun> runs,
            @Nullable Path out,
            Optional<Duration> budget,
            boolean failFast,
            PrintWriter terminal) {
        if (runs.size() == 1) {
            Judgement judgement = runs.get(0).perform(directory(runs.get(0).name(), out), terminal);
            return Baseline.recordedIn(judgement).exitCode(judgement);
        }
        Path parent = out != null ? out : Path.of("runs", stamp());
        return new RunSeries(runs, name -> Destination.fresh(parent, name), budget, terminal)
                .failFast(failFast)
                .summarizedIn(parent)
                .perform()
                .conclude()
                .exitCode();
    }

    /** @throws ScenarioException if they are too many for a series */
    public static List<Long> seeds(SeedRange range) {
        if (range.exceeds(Suite.RUNS_MAX)) {
            throw new ScenarioException("--seeds " + range + " are more than " + Suite.RUNS_MAX + " runs");
        }
        return LongStream.rangeClosed(range.first(), range.last()).boxed().toList();
    }

    /** @param out null: a new directory in {@code runs}, called after the time and the run */
    public static Path directory(String name, @Nullable Path out) {
        return out != null ? Destination.empty(out) : Destination.fresh(Path.of("runs"), stamp() + "-" + name);
    }

    /** Returns the time of day as the names of directories have it. */
    public static String stamp() {
        return LocalDateTime.now(ZoneId.systemDefault()).format(STAMP);
    }

    /** Performs those that fit into the budget. */
    public RunSeries perform() {
        try (var progress = ProgressLine.of("", terminal)) {
            new RunPool("run", GRACE).drain(running -> next(running, progress));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        return this;
    }

    private Optional<PooledRun<?>> next(int running, ProgressLine progress) {
        while (upcoming < runs.size()) {
            PlannedRun run = runs.get(upcoming);
            boolean isAlone = jobs == 1 || runsAlone.test(run);
            if (running >= (isAlone || isLastAlone ? 1 : jobs)) break;
            int position = upcoming++;
            if (!ended.isEmpty() && endsSeries.test(ended.getLast())) {
                skipped++;
            } else if (!fits(run)) {
                late++;
            } else {
                announce(position, progress);
                return begin(position, isAlone);
            }
        }
        return Optional.empty();
    }

    private Optional<PooledRun<?>> begin(int position, boolean isAlone) {
        Path directory = placeFor(runs.get(position));
        if (directory == null) {
            upcoming = runs.size();
            return Optional.empty();
        }
        // A job that is killed must leave neither an earlier command's pass nor no verdict at all.
        summarize(warning -> {});
        isLastAlone = isAlone;
        return Optional.of(new Open(position, directory, isAlone));
    }

    /** Returns null if the disk takes no further run, which must not hide a violation of an earlier one. */
    private @Nullable Path placeFor(PlannedRun run) {
        try {
            return place.apply(run.name());
        } catch (ScenarioException | UncheckedIOException unwritable) {
            if (exitCode() != Verdict.INVALID.exitCode()) throw unwritable;
            terminal.println("minos: " + FailureLog.complaint(unwritable));
            return null;
        }
    }

    /** The end is estimated only once a run has been timed. */
    private void announce(int next, ProgressLine progress) {
        String which = "run " + (next + 1) + " of " + runs.size() + ": "
                + runs.get(next).name();
        String line = foreseen.isZero()
                ? which
                : which + "; the last ends at about "
                        + CLOCK.format(LocalDateTime.now().plus(left(next)));
        Screen.detail(terminal, "");
        progress.step(which, line);
    }

    private Duration spent() {
        return Duration.ofNanos(System.nanoTime() - startNanos);
    }

    private boolean fits(PlannedRun run) {
        return budget.isEmpty() || spent().plus(run.length()).compareTo(budget.get()) <= 0;
    }

    /** What the runs from {@code next} on take, if they keep to their plan as well as those before; no more than the budget leaves. */
    private Duration left(int next) {
        Duration planned =
                runs.subList(next, runs.size()).stream().map(PlannedRun::length).reduce(Duration.ZERO, Duration::plus);
        double factor = (double) spent().toMillis() / foreseen.toMillis();
        Duration left = Duration.ofMillis(Math.round(planned.toMillis() * factor));
        return budget.map(all -> all.minus(spent()))
                .filter(rest -> rest.compareTo(left) < 0)
                .orElse(left);
    }

    /** Returns nothing for a run that a signal or the end of the series has cut off without a violation. */
    private Optional<Ended> end(PlannedRun run, Path directory, int position, RunOutcome<Judgement> outcome)
            throws IOException {
        foreseen = foreseen.plus(run.length());
        try {
            Judgement judgement = outcome.orThrow();
            boolean attached = judgement.run().containsKey("attached");
            if ((attached && !judgement.harnessFailures().isEmpty()) || mayHaveLeftCommand(judgement, directory)) {
                endAfterFault(attached);
            }
            baseline = Baseline.recordedIn(judgement);
            findings.put(String.valueOf(directory.getFileName()), RunFindings.of(judgement));
            return Optional.of(new Ended(
                    Ending.of(judgement),
                    Ending.of(judgement, baseline),
                    directory,
                    judgement.checks().stream()
                            .filter(check -> check.verdict() == judgement.verdict() && check.verdict() != Verdict.VALID)
                            .map(CheckResult::check)
                            .collect(Collectors.joining(", ")),
                    position,
                    TriageText.outcome(judgement)
                            .orElseGet(() -> Headline.of(judgement).sentence())));
        } catch (ScenarioException e) {
            throw e;
        } catch (RuntimeException e) {
            if (GracePeriod.hasBegun() || outcome.cancellation().endsPool()) return Optional.empty();
            Screen.brief(terminal).ifPresent(screen -> screen.show(brief -> brief.outcome("FAILED", run.name())));
            terminal.println("minos: " + FailureLog.complaint(e));
            if (run instanceof AttachedRun attached
                    && !attached.plan().scenario().faults().isEmpty()) {
                endAfterFault(true);
            }
            return Optional.of(
                    new Ended(Ending.FAILED, Ending.FAILED, directory, "", position, FailureLog.complaint(e)));
        }
    }

    private void endAfterFault(boolean attached) {
        endsSeries = any -> true;
        endedBy = "because " + (attached ? "the existing cluster" : "this machine") + " may still have a fault";
    }

    private static boolean mayHaveLeftCommand(Judgement judgement, Path directory) {
        return judgement.verdict() != Verdict.VALID
                && judgement.faults().stream().anyMatch(fault -> fault.kind().equals(FaultKind.COMMAND.text()))
                && Files.exists(Reports.history(directory))
                && EventIndex.of(HistoryReader.read(Reports.history(directory))).faults().stream()
                        .anyMatch(fault -> fault.has(FaultTrait.RUNS_COMMAND)
                                && fault.warning().isPresent());
    }

    /** An INVALID counts before a failure of Minos, since it stands whatever became of the other runs. */
    public int exitCode() {
        return Ending.worst(ended.stream().map(Ended::outcome))
                .orElse(Ending.UNKNOWN)
                .exitCode();
    }

    /** Returns whether Minos failed in one of the runs. */
    public boolean hasFailed() {
        return count(Ending.FAILED) > 0;
    }

    private long count(Ending ending) {
        return ended.stream().filter(run -> run.ending() == ending).count();
    }

    private String word() {
        Stream<Ending> unfinished = Stream.of(Ending.UNKNOWN).filter(_ -> reached() < runs.size());
        return Ending.worst(Stream.concat(ended.stream().map(Ended::ending), unfinished))
                .orElse(Ending.UNKNOWN)
                .name();
    }

    /** Returns how many of the planned runs have ended, or have been skipped. */
    private int reached() {
        return ended.size() + skipped + late;
    }

    private String tally() {
        int reached = reached();
        return String.format(
                        Locale.ROOT,
                        "%s: %d valid, %d invalid, %d unknown",
                        Quantity.of(ended.size(), "run"),
                        count(Ending.VALID),
                        count(Ending.INVALID),
                        count(Ending.UNKNOWN))
                + (hasFailed() ? ", " + count(Ending.FAILED) + " failed" : "")
                + (late == 0 ? "" : "; " + late + " did not fit into the budget")
                + (skipped == 0 ? "" : "; " + skipped + " skipped " + endedBy)
                + (reached == runs.size() ? "" : "; " + (runs.size() - reached) + " did not finish");
    }

    private void summarize(Consumer<String> warn) {
        if (summaryDirectory == null) {
            return;
        }
        var summary = new CommandSummary("run").findings(Triage.of(findings, baseline));
        Map<Integer, Ended> byPosition = ended.stream().collect(Collectors.toMap(Ended::position, run -> run));
        Map<String, Integer> numbers = new HashMap<>();
        for (int i = 0; i < runs.size(); i++) {
            String subject = runs.get(i).subject();
            String name = subject + " run " + numbers.merge(subject, 1, Integer::sum);
            Ended run = byPosition.get(i);
            if (run != null) {
                summary.add(
                        name,
                        run.ending().name(),
                        run.outcome().exitCode(),
                        run.reason(),
                        run.directory().resolve(Reports.HTML));
            } else if (reached() == runs.size()) {
                summary.skip(name, "The series ended without this run.");
            } else {
                summary.add(name, "UNKNOWN", Verdict.UNKNOWN.exitCode(), "The run did not finish.", null);
            }
        }
        summary.write(summaryDirectory, word(), exitCode(), tally() + ".", warn);
    }

    public RunSeries conclude() {
        summarize(warning -> terminal.println("minos: " + PlainText.line(warning)));
        Screen.detail(terminal, "");
        for (Ended run : ended) {
            Screen.detail(
                    terminal,
                    String.format(
                            Locale.ROOT,
                            "%-8s %s%s",
                            run.ending(),
                            run.directory(),
                            run.checks().isEmpty() ? "" : "  " + run.checks()));
        }
        terminal.println();
        TriageText.console(Triage.of(findings, baseline))
                .forEach(line -> Screen.remark(terminal, PlainText.line(line)));
        String sentence = tally();
        String word = word();
        Screen.brief(terminal)
                .ifPresentOrElse(
                        screen -> screen.show(brief -> brief.verdict(word, sentence)),
                        () -> terminal.println(sentence));
        ended.stream()
                .findFirst()
                .map(run -> run.directory().getParent())
                .ifPresent(parent -> Screen.brief(terminal)
                        .ifPresent(screen -> screen.show(brief -> brief.file("reports", parent))));
        return this;
    }
}
