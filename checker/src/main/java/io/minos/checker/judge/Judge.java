package io.minos.checker.judge;

import io.minos.checker.certificate.RunSearch;
import io.minos.checker.check.Check;
import io.minos.checker.finding.Certification;
import io.minos.checker.finding.relaxation.RelaxationSearch;
import io.minos.checker.history.History;
import io.minos.checker.history.HistoryReader;
import io.minos.checker.history.index.EventIndex;
import io.minos.checker.history.index.RunEnd;
import io.minos.checker.judge.custom.CustomChecks;
import io.minos.checker.linear.Budget;
import io.minos.checker.linear.Engine;
import io.minos.checker.registry.CheckContext;
import io.minos.checker.registry.CheckRegistry;
import io.minos.checker.registry.CheckSelection;
import io.minos.checker.rule.etcd.api.HeldBackRequests;
import io.minos.checker.rule.linear.RegisterCrossCheck;
import io.minos.checker.rule.response.MissingEvidence;
import io.minos.checker.verdict.CheckResult;
import io.minos.checker.verdict.Judgement;
import io.minos.checker.verdict.SkippedCheck;
import io.minos.checker.verdict.Verdict;
import io.minos.checker.workload.WorkloadDefinition;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Executor;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * Runs checks over a history and composes one judgement. The same history and checks give the same judgement, whatever the
 * executor (times aside). Thread-safe.
 */
public final class Judge {
    /** The fact of a run that stands beside the {@code rate} that was asked for. */
    public static final String RATE_REACHED = "rateReached";

    /** Of the run event: what was to stay true, in words. */
    public static final String HYPOTHESIS = "hypothesis";

    /** The fact of a run that says in which ways the store's promises are weaker than the default. */
    public static final String WEAKER_PROMISES = "weakerPromises";

    /** The fact of a run with a sentence for each check whose violations a fault excuses. */
    public static final String EXCUSED_VIOLATIONS = "excusedViolations";

    /**
     * The field of the run event of a history that is judged against other guarantees than its run stated. It holds
     * those that the run stated, as a run event does.
     */
    public static final String RECORDED_WITH = "recordedWith";
    /** The fact of a run with a sentence about what {@code --fail-fast} did to it. */
    public static final String FAIL_FAST = "failFast";

    private static final int OPERATIONS_PER_BUDGET = 100_000;
    private static final Duration CROSS_CHECK_TIME = Duration.ofSeconds(5);
    /** For the cache of one search: half a GiB, or a quarter of a small heap, since two searches may run at a time. */
    private static final long WORDS_MAX = Math.min(64L << 20, Runtime.getRuntime().maxMemory() / Long.BYTES / 4);

    private final Executor executor;
    private final Duration timePerCheck;
    private final long wordsMax;
    /** Returns what one check may spend on a history. */
    private final Function<History, Budget> budgets;
    private final List<String> proofs;
    private final List<WorkloadDefinition> workloads;
    private final Optional<Supplier<Engine>> knossos;

    /**
     * @param executor where checks run; {@code Runnable::run} runs them one after the other on the caller's thread
     * @param timePerCheck after which a check says UNKNOWN
     */
    public Judge(Executor executor, Duration timePerCheck) {
        this(executor, timePerCheck, WORDS_MAX);
    }

    /** @param wordsMax for the cache of one search, in words of 8 bytes */
    public Judge(Executor executor, Duration timePerCheck, long wordsMax) {
        this(executor, timePerCheck, wordsMax, history -> ofTime(timePerCheck, 1, wordsMax), List.of(), List.of(), Optional.empty());
    }

    private Judge(Executor executor, Duration timePerCheck, long wordsMax, Function<History, Budget> budgets, List<String> proofs,
            List<WorkloadDefinition> workloads, Optional<Supplier<Engine>> knossos) {
        this.executor = executor;
        this.timePerCheck = timePerCheck;
        this.wordsMax = wordsMax;
        this.budgets = budgets;
        this.proofs = proofs;
        this.workloads = workloads;
        this.knossos = knossos;
    }

    /** Returns a judge that gives each check this one's time for every 100,000 operations that a history has begun. */
    public Judge growing() {
        return spending(history -> ofTime(timePerCheck, 1 + history.operations().size() / OPERATIONS_PER_BUDGET, wordsMax));
    }

    /** Returns a judge that gives each check so many steps in place of a time, and so decides alike on every machine. */
    public Judge countingSteps(long stepsMax) {
        return spending(history -> Budget.ofSteps(stepsMax, wordsMax));
    }

    private Judge spending(Function<History, Budget> other) {
        return new Judge(executor, timePerCheck, wordsMax, other, proofs, workloads, knossos);
    }

    /** Returns a judge for which each of these checks is UNKNOWN if it only finds no anomaly, or does not run. */
    public Judge requiringProofs(List<String> checks) {
        return new Judge(executor, timePerCheck, wordsMax, budgets, List.copyOf(checks), workloads, knossos);
    }

    /** Returns a judge that takes models and checkers from these workloads, and not from a history's description. */
    public Judge withWorkloads(List<WorkloadDefinition> definitions) {
        return new Judge(executor, timePerCheck, wordsMax, budgets, proofs, List.copyOf(definitions), knossos);
    }

    /**
     * Returns a judge that has Knossos judge the small register histories of a run too, for at most five seconds. A
     * disagreement is a harness failure, so the run is not VALID.
     *
     * @param loader is asked only if a run has such a history; a {@code HarnessFailure} of it is reported, and leaves
     *     the verdict as it is
     */
    public Judge crossCheckedBy(Supplier<Engine> loader) {
        return new Judge(executor, timePerCheck, wordsMax, budgets, proofs, workloads, Optional.of(loader));
    }

    /** The verdict is the gravest of the checks'; no check at all, a history without operations, or a run that was aborted, is UNKNOWN. */
    public Judgement judge(History history, List<Check> checks) {
        return judge(history, checks, Map.of(), List.of());
    }

    /** Judges a recorded run by the checks that the registry chooses for it, and by its certificate. */
    public Judgement judgeRun(History recorded, CheckContext context) {
        History history = RunEnd.withoutProvisionalReads(recorded);
        try {
            CheckedHistory checked = check(history, select(history, context), context.logs(), true);
            List<CheckResult> named = !checked.isViolated() ? checked.results() : guarded("relaxations", checked.results(),
                    results -> RelaxationSearch.name(results, history, budget(history), dated(history, context.logs())));
            List<CheckResult> certified = certified(history, checked, named, context.logs());
            return compose(checked, guarded("cross-check", certified, results -> crossChecked(results, checked.main())),
                    context.logs(), restated -> judgeRun(restated, context));
        } finally {
            RunSearch.release(history);
        }
    }

    private static UnaryOperator<CheckResult> dated(History history, Map<String, Supplier<Stream<String>>> logs) {
        return result -> Preludes.addedTo(List.of(Calls.of(result, history)), history, logs).get(0);
    }

    private List<CheckResult> certified(History history, CheckedHistory checked, List<CheckResult> found,
            Map<String, Supplier<Stream<String>>> logs) {
        return guarded(Certification.NAME, found,
                results -> Certification.addTo(results, history, checked.main(), budget(history), dated(history, logs)));
    }

    private List<CheckResult> crossChecked(List<CheckResult> results, History history) {
        Duration time = timePerCheck.compareTo(CROSS_CHECK_TIME) < 0 ? timePerCheck : CROSS_CHECK_TIME;
        return knossos.map(loader -> RegisterCrossCheck.addTo(results, history, loader, () -> untilInterrupted(time)))
                .orElse(results);
    }

    /** Returns a budget that also ends with an interrupt. */
    private Budget untilInterrupted(Duration time) {
        Thread judging = Thread.currentThread();
        long nanos = time.toNanos();
        return new Budget(() -> System.nanoTime() + (judging.isInterrupted() ? nanos : 0),
                judging.isInterrupted() ? 1 : nanos, wordsMax);
    }

    /** If a stage crashes, the violations stand, and neither the run nor a baseline passes. */
    private static List<CheckResult> guarded(String stage, List<CheckResult> results, UnaryOperator<List<CheckResult>> work) {
        try {
            return work.apply(results);
        } catch (RuntimeException | StackOverflowError | OutOfMemoryError e) {
            Throwable cause = e instanceof CompletionException && e.getCause() != null ? e.getCause() : e;
            return Stream.concat(results.stream(), Stream.of(crashed(stage, cause))).toList();
        }
    }

    private static Budget ofTime(Duration time, long parts, long wordsMax) {
        return new Budget(System::nanoTime, (long) Math.min(Long.MAX_VALUE / 2.0, (double) time.toNanos() * parts), wordsMax);
    }

    private Budget budget(History history) {
        return budgets.apply(history);
    }

    private CheckSelection select(History history, CheckContext context) {
        return CustomChecks.addTo(CheckSelection.forRun(history, context), history, workloads, timePerCheck);
    }

    /**
     * Judges a run that is still going on as {@link #judgeRun} would judge it if it were interrupted now, but without the
     * nodes' logs, and returns the first check that is INVALID.
     */
    public Optional<CheckResult> firstViolation(History soFar) {
        return upToViolation(soFar, select(soFar, CheckContext.NONE)).stream()
                .filter(check -> check.verdict() == Verdict.INVALID).findFirst();
    }

    /** Returns the results of the chosen checks and, unless one has a violation, of the certificate. It names no finding. */
    public List<CheckResult> upToViolation(History history, CheckSelection selection) {
        CheckedHistory checked = check(history, selection, Map.of(), true);
        return checked.isViolated() ? checked.results() : certified(history, checked, checked.results(), Map.of());
    }

    /** Judges a history by the chosen checks, and reports the others as skipped. */
    public Judgement judge(History history, CheckSelection selection, Map<String, Supplier<Stream<String>>> logs) {
        return judge(history, selection.checks(), logs, selection.skipped());
    }

    /**
     * @param logs each node's log, line by line, for the snapshots that came before an anomaly
     * @param notRun the checks that the caller left out although the history concerns them
     */
    public Judgement judge(History recorded, List<Check> checks, Map<String, Supplier<Stream<String>>> logs, List<SkippedCheck> notRun) {
        CheckedHistory checked = check(recorded, new CheckSelection(checks, notRun), logs, false);
        return compose(checked, checked.results(), logs, restated -> judge(restated, checks, logs, notRun));
    }

    /**
     * A violation must also stand if the faults whose heals are unconfirmed have stayed in force.
     *
     * @param searchesFirst whether the certificate will be needed, so that its search can begin before any check asks for it
     */
    private CheckedHistory check(History recorded, CheckSelection selection, Map<String, Supplier<Stream<String>>> logs, boolean searchesFirst) {
        // Whatever fails here fails again for the check that needs the search, and is reported there.
        if (searchesFirst) CompletableFuture.runAsync(() -> RunSearch.of(recorded, budget(recorded)), executor);
        CheckedHistory checked = checkAsRecorded(recorded, recorded, selection, logs);
        return !checked.isViolated() ? checked
                : EventIndex.withUnconfirmedFailed(recorded).map(failed -> checkAsRecorded(recorded, failed, selection, logs)).orElse(checked);
    }

    private CheckedHistory checkAsRecorded(History recorded, History history, CheckSelection selection, Map<String, Supplier<Stream<String>>> logs) {
        History main = HeldBackRequests.without(history);
        RunSearch.share(recorded, main);
        List<Check> checks = selection.checks();
        List<CheckResult> found = checks.stream()
                .map(check -> CompletableFuture.supplyAsync(() -> run(check, check instanceof HeldBackRequests ? history : main), executor))
                .toList().stream().map(CompletableFuture::join).toList();
        List<CheckResult> standing = new ExcusedResults(main, () -> budget(main)).of(checks, found);
        return CheckedHistory.of(history, main, checks, standing, selection.skipped()).explained(logs);
    }

    private Judgement compose(CheckedHistory checked, List<CheckResult> found, Map<String, Supplier<Stream<String>>> logs,
            Function<History, Judgement> judgeAgain) {
        List<CheckResult> results = new ArrayList<>(UnknownOperations.addTo(found, checked.history()));
        if (checked.history().run().has(HistoryReader.CUT_OFF_LINE)) results.replaceAll(MissingEvidence::cutOff);
        // The certificate is UNKNOWN by itself, unless other checks have decided what its search gave up on.
        results.replaceAll(one -> one.check().equals(Certification.NAME) ? one : MissingEvidence.unlessDecided(one));
        proofs.stream().distinct().forEach(check -> requireProof(check, results));
        results.replaceAll(result -> CheckRegistry.isMeasured(result.check()) ? result.withPassed().resting(CheckResult.Basis.MEASURED) : result.withPassed());
        UnstatedGuarantees.doubt(checked, results, judgeAgain);
        return new RunVerdict(checked, results).judgement(logs);
    }

    private static void requireProof(String check, List<CheckResult> results) {
        if (results.stream().noneMatch(result -> result.check().equals(check))) {
            results.add(new CheckResult(check, "", Verdict.UNKNOWN,
                    "a proof is required, and the check did not run on this history", List.of(), 0, Map.of(), 0));
        }
        results.replaceAll(result -> !result.check().equals(check) || result.verdict() != Verdict.VALID || result.proved() ? result
                : new CheckResult(check, result.promise(), Verdict.UNKNOWN, "a proof is required, and the check only found no anomaly: "
                        + result.reason(), List.of(), 0, result.facts(), result.millis()));
    }

    /** A check that crashes has judged nothing; whatever the others found stands. */
    private CheckResult run(Check check, History history) {
        long start = System.nanoTime();
        try {
            return Calls.of(UnwrittenReads.namedIn(check.check(history, budget(history)), history), history)
                    .in((System.nanoTime() - start) / 1_000_000);
        } catch (RuntimeException | StackOverflowError | OutOfMemoryError e) {
            return crashed(check.name(), e).in((System.nanoTime() - start) / 1_000_000);
        }
    }

    private static CheckResult crashed(String check, Throwable e) {
        String reason = "the check itself failed: " + e.getClass().getSimpleName() + (e.getMessage() == null ? "" : ": " + e.getMessage()) + at(e);
        return new CheckResult(check, "", Verdict.UNKNOWN, reason, List.of(), 0, Map.of(CheckResult.CRASHED, true), 0);
    }

    private static String at(Throwable e) {
        return e.getStackTrace().length == 0 ? "" : " at " + e.getStackTrace()[0];
    }
}
