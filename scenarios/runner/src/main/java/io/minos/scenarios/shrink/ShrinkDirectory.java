package io.minos.scenarios.shrink;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.minos.checker.check.Guarantees;
import io.minos.checker.check.origin.Suspects;
import io.minos.checker.measure.liveness.RecoveryCheck;
import io.minos.checker.verdict.Anomaly;
import io.minos.checker.verdict.Judgement;
import io.minos.checker.verdict.Verdict;
import io.minos.nemesis.fault.FaultKind;
import io.minos.reports.Headline;
import io.minos.reports.Reports;
import io.minos.reports.finding.RunFinding;
import io.minos.scenarios.os.FileTrees;
import io.minos.scenarios.process.GracePeriod;
import io.minos.scenarios.scenario.Scenario;
import io.minos.scenarios.scenario.ScenarioCopy;
import io.minos.scenarios.scenario.ScenarioFile;
import io.minos.scenarios.shrink.ShrinkSearch.Attempt;
import io.minos.scenarios.shrink.ShrinkSearch.Job;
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
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;

/** Keeps the runs of a search in {@code runs/}, and the files of its result up to date. For one thread. */
final class ShrinkDirectory implements AutoCloseable {
    private static final int FORMAT_VERSION = 1;
    private static final ObjectMapper JSON = new ObjectMapper();

    private final Path directory;
    private final FailingRun original;
    private final Duration budget;
    private final LongSupplier nanos;
    private final long startNanos;
    private final Consumer<String> progress;
    private final ArrayNode attempts = JSON.createArrayNode();
    private final List<Path> failingRuns = new ArrayList<>();
    private final GracePeriod grace;
    private final PassingLogs passing = new PassingLogs();
    private final Map<Path, LogExcerpt> excerpts = new HashMap<>();
    private final Guarantees documented;
    private final Optional<FirstSign> firstSign;
    private State<FailingRun> state;
    private Optional<String> failure = Optional.empty();
    private int judged;
    /** This much time is kept for saving the last run, whose logs may be long. */
    private long saveNanosMax;

    private boolean timedOut;

    ShrinkDirectory(
            Path directory,
            FailingRun original,
            Duration budget,
            LongSupplier nanos,
            long startNanos,
            Consumer<String> progress) {
        this.directory = directory;
        this.original = original;
        this.budget = budget;
        this.nanos = nanos;
        this.startNanos = startNanos;
        this.progress = progress;
        this.state = new State<>(original.scenario(), original, RepeatRate.NONE, false, false, List.of());
        this.documented = GuaranteeBounds.documented(original.scenario());
        original.beyond(documented)
                .ifPresent(why -> progress.accept("This may be no bug: the store documents that " + why
                        + ", and the scenario's promises demand more."));
        firstSign = FirstSign.of(original);
        firstSign.ifPresent(sign -> progress.accept("Each run stops when the outage has lasted for "
                + sign.outage().toSeconds() + " s. Only the result is given the "
                + sign.bound().toSeconds()
                + " s that prove a violation."));
        grace = GracePeriod.open();
    }

    Optional<FirstSign> firstSign() {
        return firstSign;
    }

    /** Returns the sign at which this job stops, if any. Any thread may ask. */
    Optional<FirstSign> signOf(Job<FailingRun> job) {
        return job.purpose() == Purpose.CONFIRMATION ? Optional.empty() : firstSign;
    }

    boolean isStopped() {
        return GracePeriod.hasBegun() || Thread.currentThread().isInterrupted();
    }

    /** Returns zero once the search has to stop. */
    Duration timeLeft() {
        return isStopped() || failure.isPresent()
                ? Duration.ZERO
                : budget.minusNanos(nanos.getAsLong() - startNanos + saveNanosMax);
    }

    /** Ends the search, because Minos cannot perform its runs. */
    void fail(String reason) {
        failure = Optional.of(reason);
    }

    /** Any thread may ask for the directory of a run. */
    Path run(int number) {
        return directory.resolve("runs").resolve(Integer.toString(number));
    }

    /** Returns the file of a run's scenario. The report names that file, so it stays. */
    Path prepare(int number, Scenario scenario) {
        try {
            Path file = Files.createDirectories(run(number)).resolveSibling(number + ".yaml");
            Reports.replace(file, ScenarioCopy.text(scenario));
            return file;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Lists a run that has ended, and keeps its files if they show the violation or a failure of Minos. */
    void note(
            int number,
            Job<FailingRun> job,
            Attempt<FailingRun> attempt,
            Optional<Judgement> judgement,
            String problem) {
        judged += judgement.isPresent() ? 1 : 0;
        judgement.filter(any -> any.verdict() != Verdict.INVALID).ifPresent(any -> passing.add(run(number)));
        if (attempt.failure().isPresent()) {
            failingRuns.add(run(number));
        } else if (attempt.outcome() != Outcome.INCONCLUSIVE) {
            discard(run(number));
        }
        ObjectNode row = list(number, job, attempt.outcome().name().toLowerCase(Locale.ROOT));
        (attempt.failure().isPresent()
                        ? Optional.<String>empty()
                        : judgement.map(other -> instead(job, other)).orElse(Optional.of(problem)))
                .ifPresent(summary -> {
                    row.put("instead", summary);
                    progress.accept("        instead: " + summary);
                });
    }

    /** Returns what a run has shown in place of the violation, if it was no pass. */
    private Optional<String> instead(Job<FailingRun> job, Judgement judgement) {
        Optional<FirstSign> sign = signOf(job);
        if (sign.isPresent()
                && judgement.checks().stream()
                        .filter(check -> check.verdict() == Verdict.INVALID)
                        .anyMatch(check -> check.check().equals(RecoveryCheck.NAME))) {
            return Optional.of("another outage, of which Minos waited for "
                    + sign.get().outage().toSeconds() + " s");
        }
        return new Symptom(original.fingerprint(), "")
                .exampleIn(judgement)
                .map(Anomaly::summary)
                .filter(any -> !original.symptom().message().isEmpty())
                .or(() ->
                        Optional.of(Headline.of(judgement).line()).filter(any -> judgement.verdict() != Verdict.VALID));
    }

    /**
     * @param forTime whether the lack of time has ended the run, and not the user
     * @param isJudged whether the run has ended, so that its history was judged
     */
    void abandon(int number, Job<FailingRun> job, boolean forTime, boolean isJudged) {
        if (forTime) list(number, job, "abandoned");
        if (isJudged) discard(run(number));
    }

    /** A file that cannot be deleted only takes space. */
    private void discard(Path run) {
        try {
            FileTrees.delete(run);
        } catch (IOException e) {
            progress.accept("        " + run + " could not be deleted");
        }
    }

    private ObjectNode list(int number, Job<FailingRun> job, String outcome) {
        ScenarioSize size = ScenarioSize.of(job.scenario());
        long seconds = Duration.ofNanos(nanos.getAsLong() - startNanos).toSeconds();
        progress.accept(String.format(
                Locale.ROOT,
                "%3d:%02d  run %-3d %-12s  %s: %s",
                seconds / 60,
                seconds % 60,
                number,
                outcome,
                job.step(),
                job.shared()
                        ? job.scenario().faultKinds().stream()
                                .map(FaultKind::text)
                                .sorted()
                                .collect(Collectors.joining(", "))
                        : size.line()));
        return attempts.addObject()
                .put("run", number)
                .put("purpose", job.purpose().name().toLowerCase(Locale.ROOT))
                .put("step", job.step())
                .put("outcome", outcome)
                .set("size", JSON.valueToTree(size));
    }

    void save(State<FailingRun> newState) {
        long beganNanos = nanos.getAsLong();
        state = newState;
        ShrinkResult result = result();
        // An interrupt would close the files that are being written.
        boolean interrupted = Thread.interrupted();
        try {
            Files.createDirectories(directory);
            String small = ScenarioCopy.text(ScenarioCopy.carriedTo(directory, state.scenario()));
            if (state.scenario().age().state().isEmpty()) Files.deleteIfExists(directory.resolve(ScenarioCopy.STATE));
            Reports.replace(
                    result.scenario(),
                    "# Violates " + result.fingerprint().toString().replaceAll("\\R", " ")
                            + "\n" + small
                            + (state.rate().runs() == 0 || result.isUnconfirmed()
                                    ? ""
                                    : ScenarioFile.REPEAT_RATE + ": {failed: "
                                            + state.rate().failed() + ", runs: "
                                            + state.rate().runs() + "}\n"));
            for (String page : List.of(Reports.HTML, Reports.TIMELINE)) {
                copy(state.failure().directory().resolve(page), directory.resolve(page));
            }
            excerpts.keySet().retainAll(Set.of(result.failingRun()));
            LogExcerpt logs = excerpts.computeIfAbsent(result.failingRun(), run -> new LogExcerpt(state.failure()));
            Reports.replace(
                    result.issue(),
                    IssueDraft.of(
                            state.failure(),
                            result,
                            new IssueDraft.Context(
                                    logs,
                                    passing,
                                    documented,
                                    Optional.of(budget).filter(limit -> timedOut),
                                    needed())));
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
        return new ShrinkResult(
                state.failure().fingerprint(),
                ScenarioSize.of(original.scenario()),
                ScenarioSize.of(state.scenario()),
                state.repeated(),
                state.finished(),
                state.rate(),
                judged,
                Optional.ofNullable(state.failure().finding().knownBug()),
                failure,
                directory,
                state.failure().directory(),
                state.repeated()
                        ? cause()
                        : firstSign
                                .filter(any -> state.rate().failed() > 0)
                                .map(sign -> sign.sentence(state.rate()))
                                .stream()
                                .toList());
    }

    private List<String> cause() {
        Scenario small = state.scenario();
        List<String> sentences = new ArrayList<>(
                state.faults().stream().map(fault -> fault.sentence(small)).toList());
        if (FaultSelection.kinds(small).isEmpty() && !small.majorityFirst()) sentences.add("It needs no fault.");
        if (original.scenario().aged()) {
            sentences.add(small.aged() ? "The store is still aged." : "It needs no aged store.");
        }
        small.shapes()
                .filter(shapes -> !shapes.isEmpty()
                        && shapes.size() < original.observation().shapes().size())
                .ifPresent(shapes -> sentences.add(
                        "Of the unusual keys and values, only these are left: " + String.join(", ", shapes) + "."));
        RunFinding finding = state.failure().finding();
        if (original.byIdentity() && !original.finding().recursAs(finding)) {
            sentences.add("It now shows as " + finding.id() + ", which explains the original run too.");
        }
        return sentences;
    }

    private List<String> needed() {
        return state.faults().stream()
                .filter(NeededFault::isProved)
                .map(fault -> fault.kind().text())
                .toList();
    }

    private ObjectNode json(ShrinkResult result) {
        ObjectNode json = JSON.createObjectNode()
                .put("formatVersion", FORMAT_VERSION)
                .put("finding", state.failure().finding().id())
                .put("fingerprint", result.fingerprint().toString())
                .put("matching", state.failure().symptom().message())
                .put("timeLimitMillis", budget.toMillis())
                .put("timedOut", timedOut)
                .put("run", relative(original.directory()))
                .put("failingRun", relative(result.failingRun()))
                .put("repeated", result.repeated())
                .put("finished", result.finished())
                .put("runs", result.runs());
        json.set("repeatRate", JSON.valueToTree(result.repeatRate()));
        ArrayNode faults = json.putArray("faults");
        state.faults()
                .forEach(fault -> faults.addObject()
                        .put("kind", fault.kind().text())
                        .put("needed", fault.isProved())
                        .put("millisWith", fault.loadWith().toMillis())
                        .put("millisWithout", fault.loadWithout().toMillis())
                        .<ObjectNode>set("with", JSON.valueToTree(fault.with()))
                        .set("without", JSON.valueToTree(fault.without())));
        state.failure().events().index().faults().stream()
                .filter(fault -> needed().contains(fault.record().kind()))
                .map(Suspects::family)
                .distinct()
                .sorted()
                .forEach(json.putArray("neededFamilies")::add);
        json.set("before", JSON.valueToTree(result.before()));
        json.set("after", JSON.valueToTree(result.after()));
        result.knownBug().ifPresent(bug -> json.set("looksLike", JSON.valueToTree(bug)));
        result.failure().ifPresent(reason -> json.put("failure", reason));
        firstSign.ifPresent(sign -> json.put("firstSignMillis", sign.outage().toMillis()));
        return json.set("attempts", attempts);
    }

    private String relative(Path path) {
        return directory
                .toAbsolutePath()
                .normalize()
                .relativize(path.toAbsolutePath().normalize())
                .toString();
    }

    /** Deletes the failing runs other than the result's, and returns the result. */
    ShrinkResult finish() {
        timedOut = result().isCutShort() && !isStopped();
        save(state);
        failingRuns.stream()
                .filter(run -> !run.equals(state.failure().directory()))
                .forEach(this::discard);
        return result();
    }

    @Override
    public void close() {
        grace.close();
    }
}
