package io.minos.checker.judge;

import io.minos.checker.check.Check;
import io.minos.checker.check.ExcusingCheck;
import io.minos.checker.check.Guarantees;
import io.minos.checker.history.Event;
import io.minos.checker.history.F;
import io.minos.checker.history.History;
import io.minos.checker.history.HistoryReader;
import io.minos.checker.history.Operation;
import io.minos.checker.history.Quantity;
import io.minos.checker.internal.custom.CustomChecks;
import io.minos.checker.internal.etcd.api.HeldBackRequests;
import io.minos.checker.internal.events.EmptiedNodes;
import io.minos.checker.internal.events.EventIndex;
import io.minos.checker.internal.events.RecordedFault;
import io.minos.checker.internal.evidence.MissingEvidence;
import io.minos.checker.internal.excuse.Excuse;
import io.minos.checker.internal.liveness.RecoveryCheck;
import io.minos.checker.internal.plan.ArrivalAccount;
import io.minos.checker.internal.plan.PlanAccounting;
import io.minos.checker.internal.profile.StoreProfile;
import io.minos.checker.internal.relaxation.RelaxationSearch;
import io.minos.checker.internal.service.ServiceSummary;
import io.minos.checker.internal.state.PlayedEpisode;
import io.minos.checker.internal.state.PlayedRound;
import io.minos.checker.internal.state.StateReach;
import io.minos.checker.known.Circumstances;
import io.minos.checker.known.KnownBugs;
import io.minos.checker.linear.Budget;
import io.minos.checker.registry.CheckContext;
import io.minos.checker.registry.CheckSelection;
import io.minos.checker.verdict.ApiCoverage;
import io.minos.checker.verdict.CheckResult;
import io.minos.checker.verdict.Experiment.Abort;
import io.minos.checker.verdict.Judgement;
import io.minos.checker.verdict.Judgement.Counts;
import io.minos.checker.verdict.Judgement.FaultRecord;
import io.minos.checker.verdict.SkippedCheck;
import io.minos.checker.verdict.Verdict;
import io.minos.checker.workload.WorkloadDefinition;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Supplier;
import java.util.stream.Collectors;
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

    private static final int ERROR_TEXTS_MAX = 3;
    private static final int OPERATIONS_PER_BUDGET = 100_000;
    /** For the cache of one search: half a GiB, or a quarter of a small heap, since two searches may run at a time. */
    private static final long WORDS_MAX = Math.min(64L << 20, Runtime.getRuntime().maxMemory() / Long.BYTES / 4);

    private final Executor executor;
    private final Duration timePerCheck;
    private final long wordsMax;
    private final boolean growing;
    private final List<String> proofs;
    private final List<WorkloadDefinition> workloads;

    /**
     * @param executor where checks run; {@code Runnable::run} runs them one after the other on the caller's thread
     * @param timePerCheck after which a check says UNKNOWN
     */
    public Judge(Executor executor, Duration timePerCheck) {
        this(executor, timePerCheck, WORDS_MAX);
    }

    /** @param wordsMax for the cache of one search, in words of 8 bytes */
    public Judge(Executor executor, Duration timePerCheck, long wordsMax) {
        this(executor, timePerCheck, wordsMax, false, List.of(), List.of());
    }

    private Judge(Executor executor, Duration timePerCheck, long wordsMax, boolean growing, List<String> proofs,
            List<WorkloadDefinition> workloads) {
        this.executor = executor;
        this.timePerCheck = timePerCheck;
        this.wordsMax = wordsMax;
        this.growing = growing;
        this.proofs = proofs;
        this.workloads = workloads;
    }

    /** Returns a judge that gives each check this one's time for every 100,000 operations that a history has begun. */
    public Judge growing() {
        return new Judge(executor, timePerCheck, wordsMax, true, proofs, workloads);
    }

    /** Returns a judge for which each of these checks is UNKNOWN if it only finds no anomaly, or does not run. */
    public Judge requiringProofs(List<String> checks) {
        return new Judge(executor, timePerCheck, wordsMax, growing, List.copyOf(checks), workloads);
    }

    /** Returns a judge that takes models and checkers from these workloads, and not from a history's description. */
    public Judge withWorkloads(List<WorkloadDefinition> definitions) {
        return new Judge(executor, timePerCheck, wordsMax, growing, proofs, List.copyOf(definitions));
    }

    /** The verdict is the gravest of the checks'; no check at all, a history without operations, or a run that was aborted, is UNKNOWN. */
    public Judgement judge(History history, List<Check> checks) {
        return judge(history, checks, Map.of(), List.of());
    }

    /** Judges a recorded run by the checks that the registry chooses for it. */
    public Judgement judgeRun(History history, CheckContext context) {
        Judgement run = judgeUnnamed(history, context);
        if (run.verdict() != Verdict.INVALID) return run;
        List<CheckResult> named;
        try {
            named = RelaxationSearch.name(run.checks(), history, budget(history),
                    result -> Preludes.addedTo(List.of(Calls.of(result, history)), history, context.logs()).get(0));
        } catch (RuntimeException | StackOverflowError | OutOfMemoryError e) {
            // The violations stand, and no baseline passes them.
            named = Stream.concat(run.checks().stream(), Stream.of(crashed("relaxations", e))).toList();
        }
        return new Judgement(run.formatVersion(), run.verdict(), run.reason(), run.run(), named, run.faults(),
                run.availability(), run.counts(), run.performance(), run.experiment(), run.skipped(), run.coverage());
    }

    private Budget budget(History history) {
        long parts = growing ? 1 + history.operations().size() / OPERATIONS_PER_BUDGET : 1;
        return new Budget(System::nanoTime, (long) Math.min(Long.MAX_VALUE / 2.0, (double) timePerCheck.toNanos() * parts), wordsMax);
    }

    private Judgement judgeUnnamed(History history, CheckContext context) {
        CheckSelection builtIn = CheckSelection.forRun(history, context);
        return judge(history, CustomChecks.addTo(builtIn, history, workloads, timePerCheck), context.logs());
    }

    /**
     * Judges a run that is still going on as {@link #judgeRun} would judge it if it were interrupted now, but without the
     * nodes' logs, and returns the first check that is INVALID.
     */
    public Optional<CheckResult> firstViolation(History soFar) {
        return judgeUnnamed(soFar, CheckContext.NONE).checks().stream().filter(check -> check.verdict() == Verdict.INVALID).findFirst();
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
        Judgement judgement = judgeAsRecorded(recorded, checks, logs, notRun);
        if (judgement.verdict() != Verdict.INVALID) return judgement;
        // A violation must also stand if the faults whose heals are unconfirmed have stayed in force.
        return EventIndex.withUnconfirmedFailed(recorded).map(failed -> judgeAsRecorded(failed, checks, logs, notRun)).orElse(judgement);
    }

    private Judgement judgeAsRecorded(History history, List<Check> checks, Map<String, Supplier<Stream<String>>> logs, List<SkippedCheck> notRun) {
        History main = HeldBackRequests.without(history);
        List<CompletableFuture<CheckResult>> running = checks.stream()
                .map(check -> CompletableFuture.supplyAsync(() -> run(check, check instanceof HeldBackRequests ? history : main), executor)).toList();
        List<CheckResult> counted = new ArrayList<>();
        List<String> excused = new ArrayList<>();
        List<SkippedCheck> skipped = new ArrayList<>(notRun);
        for (int i = 0; i < checks.size(); i++) {
            CheckResult result = running.get(i).join();
            Optional<String> skipReason = result.verdict() == Verdict.VALID ? checks.get(i).skipReason(history) : Optional.empty();
            if (result.facts().get(ExcusingCheck.EXCUSED) instanceof String sentence) excused.add(result.check() + ": " + sentence);
            if (result.verdict() == Verdict.VALID && result.facts().containsKey(ExcusingCheck.WHOLLY_EXCUSED)) skipReason = Optional.of(result.reason());
            List<Object> excuses = result.facts().get(Excuse.FACT) instanceof List<?> granted ? List.copyOf(granted) : List.of();
            skipReason.ifPresentOrElse(why -> skipped.add(new SkippedCheck(result.check(), why, excuses)), () -> counted.add(result));
        }
        if (history.run().has(HistoryReader.CUT_OFF_LINE)) counted.replaceAll(MissingEvidence::unproved);
        proofs.stream().distinct().forEach(check -> requireProof(check, counted));
        counted.replaceAll(CheckResult::withPassed);
        // Reports begin with the first violation, which is to be the cause and not what a probe saw of it afterwards.
        counted.sort(Comparator.comparing(result -> !result.anomalies().isEmpty() && result.anomalies().get(0).onProbeKey()));
        if (!EmptiedNodes.of(history).isEmpty()) { // That is why the other checks lack a node.
            counted.sort(Comparator.comparing(result -> !result.check().equals(RecoveryCheck.NAME)));
        }
        List<CheckResult> results = counted.stream().allMatch(result -> result.anomalies().isEmpty()) ? counted
                : known(history).namedIn(Preludes.addedTo(counted, history, logs), new Circumstances(() -> history, logs));
        Verdict verdict = results.stream().map(CheckResult::verdict).reduce(Verdict.VALID, Verdict::and);
        boolean nothing = results.isEmpty() || history.operations().isEmpty();
        if (nothing) verdict = verdict.and(Verdict.UNKNOWN);
        List<FaultRecord> injected = EventIndex.of(main).records();
        Judgement.Availability availability = ServiceSummary.of(main).availability();
        Counts counts = counts(history);
        String reason = reason(verdict, results, counts, injected);
        Optional<FailFastNote> failFast = FailFastNote.in(history);
        if (failFast.isPresent()) {
            reason = failFast.get().explain(verdict, reason);
            if (failFast.get().endedLoad()) verdict = verdict.and(Verdict.UNKNOWN);
        }
        Experiments experiments = new Experiments(history);
        Abort abort = experiments.abort();
        if (abort != null) {
            verdict = verdict.and(Verdict.UNKNOWN);
            reason = verdict == Verdict.INVALID ? reason + " " + abort.sentence() : abort.sentence();
        }
        Map<String, Object> facts = new LinkedHashMap<>(run(history, excused));
        long excusedCount = running.stream().map(result -> result.join().facts().get(ExcusingCheck.EXCUSED_COUNT))
                .mapToLong(count -> count instanceof Number number ? number.longValue() : 0).sum();
        if (excusedCount > 0) facts.put(ExcusingCheck.EXCUSED_COUNT, excusedCount);
        if (!logs.isEmpty() && history.run().has("started")) facts.put(StateReach.FACT, StateReach.fact(history, logs));
        PlayedEpisode.addFacts(history, facts);
        PlayedRound.describeStorm(history).ifPresent(storm -> facts.put(PlayedRound.FACT, storm));
        PlanAccounting.of(main, results.stream().anyMatch(result -> result.check().equals(RecoveryCheck.NAME)))
                .ifPresent(account -> account.addTo(facts));
        List<String> failures = harnessFailures(history, results);
        if (!failures.isEmpty()) {
            facts.put(Judgement.HARNESS_FAILURES, failures);
            verdict = verdict.and(Verdict.UNKNOWN);
            reason = verdict == Verdict.INVALID ? reason : failures.get(0);
        }
        List<FaultRecord> faults =
                Stream.concat(injected.stream(), EventIndex.of(history).neverInjected().stream()).toList();
        return new Judgement(Judgement.FORMAT_VERSION, verdict, reason, facts, results, faults, availability, counts, Performances.of(history),
                experiments.of(verdict, reason, results), skipped, coverage(history));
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

    private static List<String> harnessFailures(History history, List<CheckResult> results) {
        return Stream.of(EventIndex.of(history).faults(RecordedFault.Stage.UNHEALED).stream()
                        .flatMap(fault -> fault.warning().stream()),
                history.notes(F.HARNESS_FAILURE).stream().map(Event::value).filter(Objects::nonNull)
                        .map(note -> "The run ended early: " + note.path("reason").asText()),
                results.stream().filter(CheckResult::crashed)
                        .map(result -> "In " + result.check() + ", " + result.reason())).flatMap(all -> all).toList();
    }

    private static ApiCoverage coverage(History history) {
        return ApiCoverage.merge(history.notes(F.COVERAGE).stream().map(Event::value).filter(Objects::nonNull)
                .map(ApiCoverage::ofEventValue).toList());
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

    private static KnownBugs known(History history) {
        // Reading the profiles takes longer than checking a small history, and none describes a store without a name.
        if (!history.run().has("target") && !history.run().has(StoreProfile.FIELD)) return KnownBugs.among(List.of(), List.of());
        List<String> versions = new ArrayList<>(List.of(history.run().path("targetVersion").asText()));
        history.run().path("upgradedTo").forEach(version -> versions.add(version.asText()));
        return KnownBugs.among(StoreProfile.of(history).currentBugs(history.run().path("target").asText()), versions);
    }

    private static String at(Throwable e) {
        return e.getStackTrace().length == 0 ? "" : " at " + e.getStackTrace()[0];
    }

    static String reason(Verdict verdict, List<CheckResult> results, Counts counts, List<FaultRecord> faults) {
        if (counts.operations() == 0 && verdict != Verdict.INVALID) return "The history has no operations.";
        if (results.isEmpty()) return "Nothing was checked.";
        List<CheckResult> deciding = results.stream().filter(result -> result.verdict() == verdict).toList();
        if (verdict == Verdict.VALID) {
            return Quantity.of(deciding.size(), "check") + " held over " + Quantity.of(counts.operations(), "operation")
                    + " and " + Quantity.of(faults.stream().filter(fault -> !fault.missed()).count(), "fault") + ".";
        }
        String more = deciding.size() == 1 ? "" : " (and " + (deciding.size() - 1) + " more)";
        return deciding.get(0).check() + ": " + deciding.get(0).reason() + more;
    }

    private static Map<String, Object> run(History history, List<String> excused) {
        if (!history.run().isObject()) return Map.of();
        Map<String, Object> run = PlainJson.map(history.run());
        run.remove(StoreProfile.FIELD);
        run.putAll(BuildNote.facts(history));
        ArrivalAccount.copy(history, run);
        history.notes(F.RATE).stream().findFirst().map(Event::value).ifPresent(rate -> run.put(RATE_REACHED, rate.path("reached").asDouble()));
        List<String> weaknesses = Guarantees.of(history).weaknesses();
        if (!weaknesses.isEmpty()) run.put(WEAKER_PROMISES, String.join("; ", weaknesses));
        FailFastNote.in(history).ifPresent(note -> run.put(FAIL_FAST, note.sentence()));
        if (!excused.isEmpty()) run.put(EXCUSED_VIOLATIONS, excused);
        history.notes(F.MESSAGES).stream().map(Event::value).filter(counts -> counts != null && counts.isObject())
                .forEach(counts -> run.putAll(PlainJson.map(counts)));
        return run;
    }

    private static Counts counts(History history) {
        List<Operation> operations = history.operations().stream().filter(operation -> !operation.f().equals(F.WATCH)).toList();
        Map<String, Long> byError = new TreeMap<>();
        for (Operation operation : operations) if (operation.error() != null) byError.merge(operation.error(), 1L, Long::sum);
        return new Counts(operations.size(), operations.stream().filter(Operation::ok).count(), operations.stream().filter(Operation::failed).count(), operations.stream().filter(Operation::indefinite).count(), byError,
                errorTexts(operations));
    }

    private static Map<String, List<String>> errorTexts(List<Operation> operations) {
        Map<String, List<String>> texts = new TreeMap<>();
        operations.stream().filter(operation -> operation.error() != null && operation.errorText() != null)
                .collect(Collectors.groupingBy(Operation::error,
                        Collectors.groupingBy(Operation::errorText, LinkedHashMap::new, Collectors.counting())))
                .forEach((error, counts) -> texts.put(error, counts.keySet().stream()
                        .sorted(Comparator.comparing(text -> -counts.get(text))).limit(ERROR_TEXTS_MAX).toList()));
        return texts;
    }
}
