package io.minos.scenarios.shrink;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.minos.checker.check.Guarantees;
import io.minos.checker.internal.origin.Suspects;
import io.minos.checker.verdict.Anomaly;
import io.minos.checker.verdict.Judgement;
import io.minos.checker.verdict.Verdict;
import io.minos.reports.Headline;
import io.minos.reports.Reports;
import io.minos.scenarios.files.FileTrees;
import io.minos.scenarios.process.internal.ShutdownHook;
import io.minos.scenarios.runner.internal.ScenarioCopy;
import io.minos.scenarios.scenario.Passwords;
import io.minos.scenarios.scenario.Scenario;
import io.minos.scenarios.scenario.ScenarioException;
import io.minos.scenarios.shrink.ShrinkSearch.Attempt;
import io.minos.scenarios.shrink.ShrinkSearch.Outcome;
import io.minos.scenarios.shrink.ShrinkSearch.Purpose;
import io.minos.scenarios.shrink.ShrinkSearch.State;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.stream.Stream;

/** Performs the runs of a search in {@code runs/}, and keeps the files of its result up to date. */
final class ShrinkDirectory implements ShrinkSearch.Runs<FailingRun>, AutoCloseable {
    private static final int FORMAT_VERSION = 1;
    private static final int FAILURES_IN_ROW_MAX = 3;
    private static final int CAUSES_MAX = 10;
    private static final ObjectMapper JSON = new ObjectMapper();

    private final Path directory;
    private final FailingRun original;
    private final ScenarioRunner runner;
    private final Duration budget;
    private final LongSupplier nanos;
    private final long startNanos;
    private final Consumer<String> progress;
    private final ArrayNode attempts = JSON.createArrayNode();
    private final List<Path> failingRuns = new ArrayList<>();
    private final ShutdownHook atShutdown;
    private final PassingLogs passing = new PassingLogs();
    private final Map<Path, LogExcerpt> excerpts = new HashMap<>();
    private final Guarantees documented;
    private State<FailingRun> state;
    private Optional<String> failure = Optional.empty();
    /** What the last run showed instead, if it missed the violation and was no pass. */
    private Optional<String> otherCrash = Optional.empty();
    private int failuresInRow;
    private int begun;
    private int judged;
    /** This much time is kept for saving the last run, whose logs may be long. */
    private long saveNanosMax;
    private boolean abandonedRun;
    private boolean timedOut;
    private volatile boolean stopped;

    ShrinkDirectory(Path directory, FailingRun original, ScenarioRunner runner, Duration budget, LongSupplier nanos,
            long startNanos, Consumer<String> progress) {
        this.directory = directory;
        this.original = original;
        this.runner = runner;
        this.budget = budget;
        this.nanos = nanos;
        this.startNanos = startNanos;
        this.progress = progress;
        this.state = new State<>(original.scenario(), original, RepeatRate.NONE, false, false, List.of());
        this.documented = GuaranteeBounds.documented(original.scenario());
        original.beyond(documented).ifPresent(why -> progress.accept(
                "This may be no bug: the store documents that " + why
                + ", and the scenario's promises demand more."));
        atShutdown = new ShutdownHook("shrink-shutdown", this::stop);
    }

    /** The nodes are killed now, so the run under way must not count; and the files must be of one result. */
    private void stop() {
        stopped = true;
        synchronized (this) {
            // Holding the lock is enough: a save that had begun has ended.
        }
    }

    private boolean isStopped() {
        return stopped || abandonedRun || Thread.currentThread().isInterrupted();
    }

    @Override
    public Duration timeLeft() {
        return isStopped() || failure.isPresent() ? Duration.ZERO
                : budget.minusNanos(nanos.getAsLong() - startNanos + saveNanosMax);
    }

    @Override
    public Attempt<FailingRun> run(Scenario scenario, Purpose purpose, String step, boolean failFast) {
        Path run = directory.resolve("runs").resolve(Integer.toString(++begun));
        try {
            Files.createDirectories(run);
            // The report names the file that was run, so that file has to stay.
            Path file = purpose == Purpose.MEASUREMENT ? result().scenario() : run.resolveSibling(begun + ".yaml");
            if (purpose != Purpose.MEASUREMENT) {
                Reports.replace(file, ScenarioCopy.text(scenario));
            }
            Attempt<FailingRun> attempt;
            var deadline = new RunDeadline(timeLeft());
            try (deadline) {
                attempt = attempt(scenario, file, run, purpose, failFast);
            }
            if (deadline.hasExpired()) {
                abandonedRun = true;
                progress.accept("        run " + begun + " was abandoned at the time limit");
            }
            if (isStopped()) {
                if (!stopped) {
                    FileTrees.delete(run); // at a shutdown, its nodes may still be stopping
                }
                return new Attempt<>(Outcome.REFUSED, Optional.empty());
            }
            if (attempt.failure().isPresent()) {
                failingRuns.add(run);
            } else if (failuresInRow == 0 || attempt.outcome() == Outcome.REFUSED) {
                FileTrees.delete(run);
            }
            note(scenario, purpose, step, attempt.outcome());
            return attempt;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private Attempt<FailingRun> attempt(Scenario scenario, Path file, Path run, Purpose purpose, boolean failFast) {
        try {
            Judgement judgement = runner.run(file, run, failFast);
            Optional<FailingRun> failing = original.recurrenceIn(run, scenario, judgement);
            if (judgement.verdict() != Verdict.INVALID) {
                passing.add(run);
            }
            otherCrash = failing.isPresent() ? Optional.empty()
                    : new Symptom(original.fingerprint(), "").exampleIn(judgement).map(Anomaly::summary)
                            .filter(any -> !original.symptom().message().isEmpty())
                            .or(() -> Optional.of(Headline.of(judgement).line())
                                    .filter(any -> judgement.verdict() != Verdict.VALID));
            failuresInRow = 0;
            judged += isStopped() ? 0 : 1;
            boolean endedByAnother = (failFast || scenario.hasStorm()) && judgement.verdict() == Verdict.INVALID;
            return new Attempt<>(failing.isPresent() ? Outcome.RECURRED
                    : endedByAnother ? Outcome.DISPLACED : Outcome.MISSED, failing);
        } catch (RuntimeException e) {
            if (Stream.<Throwable>iterate(e, Objects::nonNull, Throwable::getCause).limit(CAUSES_MAX)
                    .anyMatch(InterruptedException.class::isInstance)) {
                Thread.currentThread().interrupt();
            }
            boolean refused = e instanceof ScenarioException;
            if (!isStopped() && (refused ? purpose != Purpose.CANDIDATE : ++failuresInRow >= FAILURES_IN_ROW_MAX)) {
                failure = Optional.of(Passwords.masked(String.valueOf(e.getMessage()).lines().findFirst().orElse("")));
            }
            return new Attempt<>(refused ? Outcome.REFUSED : Outcome.INCONCLUSIVE, Optional.empty());
        }
    }

    private void note(Scenario scenario, Purpose purpose, String step, Outcome outcome) {
        ScenarioSize size = ScenarioSize.of(scenario);
        String word = outcome.name().toLowerCase(Locale.ROOT);
        ObjectNode attempt = attempts.addObject().put("run", begun).put("purpose", purpose.name().toLowerCase(Locale.ROOT))
                .put("step", step).put("outcome", word).set("size", JSON.valueToTree(size));
        long seconds = Duration.ofNanos(nanos.getAsLong() - startNanos).toSeconds();
        progress.accept(String.format(Locale.ROOT, "%3d:%02d  run %-3d %-12s  %s: %s",
                seconds / 60, seconds % 60, begun, word, step, size.line()));
        otherCrash.map(Passwords::masked).ifPresent(summary -> {
            attempt.put("instead", summary);
            progress.accept("        instead: " + summary);
        });
        otherCrash = Optional.empty();
    }

    @Override
    public synchronized void save(State<FailingRun> newState) {
        if (stopped) {
            return;
        }
        long beganNanos = nanos.getAsLong();
        state = newState;
        ShrinkResult result = result();
        // An interrupt would close the files that are being written.
        boolean interrupted = Thread.interrupted();
        try {
            Files.createDirectories(directory);
            Reports.replace(result.scenario(), "# Violates " + result.fingerprint().toString().replaceAll("\\R", " ")
                    + "\n" + ScenarioCopy.text(state.scenario()));
            for (String page : List.of(Reports.HTML, Reports.TIMELINE)) {
                copy(state.failure().directory().resolve(page), directory.resolve(page));
            }
            excerpts.keySet().retainAll(Set.of(result.failingRun()));
            LogExcerpt logs = excerpts.computeIfAbsent(result.failingRun(), run -> new LogExcerpt(state.failure()));
            Reports.replace(result.issue(), IssueDraft.of(state.failure(), result, new IssueDraft.Context(logs, passing,
                    documented, Optional.of(budget).filter(limit -> timedOut), needed())));
            Reports.replace(directory.resolve(ShrinkResult.FILE), json(result).toPrettyString() + "\n");
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } finally {
            saveNanosMax = Math.max(saveNanosMax, nanos.getAsLong() - beganNanos);
            if (interrupted) {
                Thread.currentThread().interrupt();
            }
        }
    }

    private static void copy(Path from, Path to) throws IOException {
        if (Files.exists(from)) {
            Files.copy(from, to, StandardCopyOption.REPLACE_EXISTING);
        } else {
            Files.deleteIfExists(to);
        }
    }

    private ShrinkResult result() {
        return new ShrinkResult(state.failure().fingerprint(), ScenarioSize.of(original.scenario()),
                ScenarioSize.of(state.scenario()), state.repeated(), state.finished(), state.rate(), judged,
                Optional.ofNullable(state.failure().finding().knownBug()), failure, directory,
                state.failure().directory(), state.repeated() && state.faults().isEmpty()
                        && !state.scenario().majorityFirst() ? List.of("It needs no fault.")
                        : state.faults().stream().map(fault -> fault.sentence(state.scenario())).toList());
    }

    private List<String> needed() {
        return state.faults().stream().filter(NeededFault::isProved).map(fault -> fault.kind().text()).toList();
    }

    private ObjectNode json(ShrinkResult result) {
        ObjectNode json = JSON.createObjectNode().put("formatVersion", FORMAT_VERSION)
                .put("finding", state.failure().finding().id()).put("fingerprint", result.fingerprint().toString())
                .put("matching", Passwords.masked(state.failure().symptom().message()))
                .put("timeLimitMillis", budget.toMillis()).put("timedOut", timedOut)
                .put("run", relative(original.directory())).put("failingRun", relative(result.failingRun()))
                .put("repeated", result.repeated()).put("finished", result.finished()).put("runs", result.runs());
        json.set("repeatRate", JSON.valueToTree(result.repeatRate()));
        ArrayNode faults = json.putArray("faults");
        state.faults().forEach(fault -> faults.addObject().put("kind", fault.kind().text())
                .put("needed", fault.isProved()).<ObjectNode>set("with", JSON.valueToTree(fault.with()))
                .set("without", JSON.valueToTree(fault.without())));
        state.failure().events().index().faults().stream().filter(fault -> needed().contains(fault.record().kind()))
                .map(Suspects::family).distinct().sorted().forEach(json.putArray("neededFamilies")::add);
        json.set("before", JSON.valueToTree(result.before()));
        json.set("after", JSON.valueToTree(result.after()));
        result.knownBug().ifPresent(bug -> json.set("looksLike", JSON.valueToTree(bug)));
        result.failure().ifPresent(reason -> json.put("failure", reason));
        return json.set("attempts", attempts);
    }

    private String relative(Path path) {
        return directory.toAbsolutePath().normalize().relativize(path.toAbsolutePath().normalize()).toString();
    }

    /** Deletes the failing runs other than the result's, and returns the result. */
    ShrinkResult finish() {
        timedOut = result().isCutShort() && !Thread.currentThread().isInterrupted();
        save(state);
        try {
            for (Path run : failingRuns) {
                if (!stopped && !run.equals(state.failure().directory())) {
                    FileTrees.delete(run);
                }
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return result();
    }

    @Override
    public void close() {
        atShutdown.cancel();
    }
}
