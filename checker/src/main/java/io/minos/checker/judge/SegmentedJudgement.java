package io.minos.checker.judge;

import com.fasterxml.jackson.core.type.TypeReference;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.minos.checker.check.excuse.Excuse;
import io.minos.checker.check.profile.StoreProfile;
import io.minos.checker.history.F;
import io.minos.checker.history.HarnessFailure;
import io.minos.checker.history.History;
import io.minos.checker.history.Operation;
import io.minos.checker.history.SegmentEnd;
import io.minos.checker.measure.logs.RunClues;
import io.minos.checker.measure.plan.PlanAccount;
import io.minos.checker.verdict.ApiCoverage;
import io.minos.checker.verdict.CheckResult;
import io.minos.checker.verdict.Distribution;
import io.minos.checker.verdict.Experiment;
import io.minos.checker.verdict.Experiment.Hypothesis;
import io.minos.checker.verdict.Judgement;
import io.minos.checker.verdict.Judgement.Availability;
import io.minos.checker.verdict.Judgement.Counts;
import io.minos.checker.verdict.Judgement.FaultRecord;
import io.minos.checker.verdict.Judgement.LeaderChange;
import io.minos.checker.verdict.Judgement.Recovery;
import io.minos.checker.verdict.Judgement.Window;
import io.minos.checker.verdict.Measure;
import io.minos.checker.verdict.Performance;
import io.minos.checker.verdict.Segment;
import io.minos.checker.verdict.ServiceLevels;
import io.minos.checker.verdict.ServiceLevels.LongestOutage;
import io.minos.checker.verdict.SkippedCheck;
import io.minos.checker.verdict.Verdict;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Composes the judgement of a long run from those of its segments, and keeps none of their operations. The verdict is
 * the gravest of theirs, and is not VALID before every planned segment has been added. For one thread.
 */
public final class SegmentedJudgement {
    /** The fact of a run with a sentence for each figure that grows steadily. */
    public static final String GROWTH = "growth";

    private static final String DURATION = "durationMillis";
    private static final int EXCUSED_MAX = 20;
    private static final List<String> SHARED_FACTS =
            List.of("command", "target", "targetSha256", "scenarioSha256", SegmentEnd.SEGMENTS);
    /** The wall clock may be set back during a run. */
    private static final Duration CLOCK_STEP_MAX = Duration.ofHours(1);

    private final Map<String, Object> run;
    private final JsonNode first;
    private final int planned;
    private final long segmentMillis;
    private final List<Segment> segments = new ArrayList<>();
    private final Map<String, SegmentedCheck> checks = new LinkedHashMap<>();
    private final Map<String, SkippedCheck> skipped = new LinkedHashMap<>();
    private final Map<String, SegmentedPerformance> performance = new TreeMap<>();
    private final List<FaultRecord> faults = new ArrayList<>();
    private final List<Window> windows = new ArrayList<>();
    private final List<Recovery> recoveries = new ArrayList<>();
    private final List<LeaderChange> leaderChanges = new ArrayList<>();
    private final Map<String, Long> errors = new TreeMap<>();
    private final List<String> excused = new ArrayList<>();
    private final List<String> failures = new ArrayList<>();
    private final Map<Measure, LongestOutage> longest = new EnumMap<>(Measure.class);
    private final List<Window> writeOutages = new ArrayList<>();
    /** Those of the first segment in which the store stayed degraded, or else of the last segment. */
    private @Nullable ServiceLevels levels;

    private final List<ServiceLevels.Period> loads = new ArrayList<>();

    private ApiCoverage coverage = ApiCoverage.NONE;
    private Experiment experiment = Experiment.NONE;
    private Verdict gravest = Verdict.VALID;
    private double sumOfRates;
    private long excusedCount;
    private String problem = "";

    /** @param first the run event of the first segment */
    public SegmentedJudgement(JsonNode first) {
        run = new ObjectMapper().convertValue(first, new TypeReference<LinkedHashMap<String, Object>>() {});
        this.first = first.deepCopy();
        run.remove(SegmentEnd.SEGMENT);
        run.remove(StoreProfile.FIELD);
        planned = first.path(SegmentEnd.SEGMENTS).asInt();
        segmentMillis = first.path(DURATION).asLong();
    }

    /**
     * Adds the next segment, and returns its figures.
     *
     * @throws HarnessFailure if it is not the next one
     */
    public Segment add(History history, Judgement judgement) {
        int number = segments.size() + 1;
        long start = startNanos(history);
        difference(number, history, start).ifPresent(difference -> {
            throw new HarnessFailure(
                    "Segment " + number + " does not belong in this place of the run: " + difference + ".");
        });
        for (CheckResult result : judgement.checks()) {
            checks.computeIfAbsent(result.check(), absent -> new SegmentedCheck(result))
                    .add(number, result);
        }
        judgement.skipped().forEach(check -> skipped.putIfAbsent(check.check(), check));
        addFaults(number, start, judgement);
        addOperations(history, judgement);
        addFacts(number, judgement);
        run.putAll(BuildNote.facts(history));
        if (gravest == Verdict.VALID || judgement.experiment().abort() != null) {
            experiment = judgement.experiment();
        }
        gravest = gravest.and(judgement.verdict());
        Optional<SegmentEnd> end = SegmentEnd.of(history);
        if (problem.isEmpty()) {
            problem = end.map(SegmentEnd::problem).orElse("segment " + number + " was cut off");
        }
        segments.add(new Segment(
                number,
                start,
                judgement.verdict(),
                judgement.reason(),
                judgement.counts().operations(),
                judgement.effectiveFaults().size(),
                nodes(history, end),
                end.map(SegmentEnd::driverHeapBytes).orElse(0L)));
        return segments.get(number - 1);
    }

    private Optional<String> difference(int number, History history, long startNanos) {
        if (history.run().path(SegmentEnd.SEGMENT).asInt() != number) {
            return Optional.of("its history is that of segment "
                    + history.run().path(SegmentEnd.SEGMENT).asInt());
        } else if (number > planned) {
            return Optional.of("the first segment plans only " + planned);
        } else if (number > 1 && startNanos < segments.get(number - 2).startNanos() - CLOCK_STEP_MAX.toNanos()) {
            return Optional.of("it started before the segment that precedes it");
        }
        return SHARED_FACTS.stream()
                .filter(name -> !history.run()
                        .path(name)
                        .asText()
                        .equals(first.path(name).asText()))
                .findFirst()
                .map(name -> "its field " + name + " differs from the first segment's");
    }

    private long startNanos(History history) {
        try {
            return Duration.between(
                            Instant.parse(String.valueOf(run.get("started"))),
                            Instant.parse(history.run().path("started").asText()))
                    .toNanos();
        } catch (DateTimeException | ArithmeticException e) {
            throw new HarnessFailure("Segment " + (segments.size() + 1) + " does not say when it started.", e);
        }
    }

    /** Times count from the start of the run. The segment's own result has all evidence of each fault. */
    private void addFaults(int number, long start, Judgement judgement) {
        for (FaultRecord fault : judgement.faults()) {
            faults.add(new FaultRecord(
                    number + "/" + fault.id(),
                    fault.kind(),
                    fault.target(),
                    fault.parameters(),
                    start + fault.injectedNanos(),
                    fault.healedNanos() == null ? null : start + fault.healedNanos(),
                    fault.effective(),
                    fault.evidence().stream().limit(1).toList(),
                    fault.when(),
                    fault.missed(),
                    fault.tookEffectNanos() == null ? null : start + fault.tookEffectNanos()));
        }
        Availability seen = judgement.availability();
        seen.windows().forEach(window -> windows.add(new Window(start + window.fromNanos(), start + window.toNanos())));
        seen.recoveries()
                .forEach(recovery -> recoveries.add(new Recovery(
                        number + "/" + recovery.fault(),
                        recovery.newLeaderMillis(),
                        recovery.firstSuccessMillis(),
                        recovery.afterHealMillis(),
                        recovery.writesMillis())));
        seen.leaderChanges()
                .forEach(change ->
                        leaderChanges.add(new LeaderChange(start + change.timeNanos(), change.node(), change.term())));
        ServiceLevels service = seen.service();
        if (service == null) return;
        service.longest().forEach((measure, outage) -> longest.merge(measure, outage, LongestOutage::or));
        service.writeOutages()
                .forEach(one -> writeOutages.add(new Window(start + one.fromNanos(), start + one.toNanos())));
        if (levels == null || levels.degraded() == null) levels = service;
        if (service.load() != null) loads.add(service.load());
    }

    private Availability availability() {
        return new Availability(
                windows,
                recoveries,
                leaderChanges,
                levels == null
                        ? null
                        : new ServiceLevels(
                                longest,
                                writeOutages,
                                levels.before(),
                                levels.during(),
                                levels.after(),
                                levels.degraded(),
                                levels.unrecovered(),
                                levels.degradedExcuse(),
                                load()));
    }

    /** Percentiles cannot be added up, so they are those of the slowest segment. */
    private ServiceLevels.@Nullable Period load() {
        return loads.stream()
                .reduce((some, next) -> new ServiceLevels.Period(
                        some.nanos() + next.nanos(),
                        some.requests() + next.requests(),
                        some.errors() + next.errors(),
                        some.successes() + next.successes(),
                        some.reads() + next.reads(),
                        some.writes() + next.writes(),
                        Math.max(some.p50Nanos(), next.p50Nanos()),
                        Math.max(some.p99Nanos(), next.p99Nanos()),
                        Map.of(),
                        Map.of()))
                .orElse(null);
    }

    private void addOperations(History history, Judgement judgement) {
        judgement.counts().byError().forEach((error, count) -> errors.merge(error, count, Long::sum));
        judgement
                .performance()
                .forEach(kind -> performance
                        .computeIfAbsent(kind.f(), SegmentedPerformance::new)
                        .add(kind));
        answered(history)
                .forEach(operation -> performance
                        .computeIfAbsent(operation.f(), SegmentedPerformance::new)
                        .addLatency(latency(operation)));
        coverage = ApiCoverage.merge(List.of(coverage, judgement.coverage()));
    }

    private void addFacts(int number, Judgement judgement) {
        // Each segment has recorded all files that the nodes have used so far.
        for (String fact : List.of("targetBuild", "finalTargetBuild", "mixedVersions")) {
            Optional.ofNullable(judgement.run().get(fact)).ifPresent(value -> run.put(fact, value));
        }
        if (judgement.run().get(Judge.RATE_REACHED) instanceof Number reached) {
            sumOfRates += reached.doubleValue();
            run.put(Judge.RATE_REACHED, Math.round(sumOfRates * 10 / number) / 10.0);
        }
        PlanAccount.in(judgement.run())
                .ifPresent(account -> PlanAccount.in(run)
                        .map(earlier -> earlier.plus(
                                account, !judgement.effectiveFaults().isEmpty()))
                        .orElse(account)
                        .addTo(run));
        Optional.ofNullable(judgement.run().get(RunClues.FACT))
                .ifPresent(clues -> run.putIfAbsent(RunClues.FACT, clues));
        Optional.ofNullable(judgement.run().get(Judge.WEAKER_PROMISES))
                .ifPresent(weaker -> run.put(Judge.WEAKER_PROMISES, weaker));
        Optional.ofNullable(judgement.run().get(Judge.FAIL_FAST))
                .ifPresent(sentence -> run.put(Judge.FAIL_FAST, "In segment " + number + ", " + sentence));
        judgement.harnessFailures().stream()
                .limit(EXCUSED_MAX - failures.size())
                .forEach(text -> failures.add("In segment " + number + ": " + text));
        if (!failures.isEmpty()) {
            run.put(Judgement.HARNESS_FAILURES, List.copyOf(failures));
        }
        if (judgement.run().get(Judge.EXCUSED_VIOLATIONS) instanceof Collection<?> sentences) {
            sentences.stream()
                    .limit(EXCUSED_MAX - excused.size())
                    .forEach(text -> excused.add("Segment " + number + ", " + text));
            run.put(Judge.EXCUSED_VIOLATIONS, List.copyOf(excused));
        }
        if (judgement.run().get(Excuse.EXCUSED_COUNT) instanceof Number count) {
            excusedCount += count.longValue();
            run.put(Excuse.EXCUSED_COUNT, excusedCount);
        }
    }

    private static Stream<Operation> answered(History history) {
        return history.operations().stream()
                .filter(operation -> operation.ok() && !operation.f().equals(F.WATCH));
    }

    private static long latency(Operation operation) {
        return operation.completedNanos() - operation.arrivedNanos();
    }

    private static Map<String, Segment.Node> nodes(History history, Optional<SegmentEnd> end) {
        Map<String, Segment.Node> nodes = new LinkedHashMap<>();
        for (JsonNode name : history.run().path("nodes")) {
            String node = name.asText();
            long[] latencies = answered(history)
                    .filter(operation -> node.equals(operation.node()))
                    .mapToLong(SegmentedJudgement::latency)
                    .sorted()
                    .toArray();
            SegmentEnd.Usage usage = end.map(note -> note.usage().get(node)).orElse(new SegmentEnd.Usage(0, 0));
            nodes.put(
                    node,
                    new Segment.Node(
                            usage.memoryBytes(),
                            usage.diskBytes(),
                            Distribution.rank(latencies, 0.5),
                            Distribution.rank(latencies, 0.99)));
        }
        return nodes;
    }

    public List<Segment> segments() {
        return List.copyOf(segments);
    }

    public int planned() {
        return planned;
    }

    /** Returns the gravest verdict of the segments so far. */
    public Verdict soFar() {
        return gravest;
    }

    /** Returns the judgement of the run, as far as its segments have been added. */
    public Judgement judgement() {
        List<CheckResult> results = Stream.concat(
                        checks.values().stream().map(SegmentedCheck::result), Stream.of(completeness()))
                .toList();
        Verdict verdict = results.stream().map(CheckResult::verdict).reduce(gravest, Verdict::and);
        List<Performance> kinds = performance.values().stream()
                .map(kind -> kind.over(segments.size()))
                .sorted(Comparator.comparingLong(Performance::operations).reversed())
                .toList();
        var counts = new Counts(
                kinds.stream().mapToLong(Performance::operations).sum(),
                kinds.stream().mapToLong(Performance::ok).sum(),
                kinds.stream().mapToLong(Performance::fail).sum(),
                kinds.stream().mapToLong(Performance::info).sum(),
                errors);
        boolean aCheckDecides =
                checks.values().stream().anyMatch(check -> check.result().verdict() == verdict);
        String reason = verdict == Verdict.VALID || aCheckDecides
                ? RunVerdict.reason(verdict, results, counts, faults)
                : segments.stream()
                        .filter(segment -> segment.verdict() == verdict)
                        .findFirst()
                        .map(segment -> "In segment " + segment.number() + ": " + segment.reason())
                        .orElse(completeness().reason());
        Map<String, Object> facts = new LinkedHashMap<>(run);
        facts.put(DURATION, segmentMillis * segments.size());
        Optional.of(Growth.of(segments))
                .filter(growth -> !growth.isEmpty())
                .ifPresent(growth -> facts.put(GROWTH, growth));
        Hypothesis stated = experiment.hypothesis();
        return new Judgement(
                Judgement.FORMAT_VERSION,
                verdict,
                reason,
                facts,
                results,
                faults,
                availability(),
                counts,
                kinds,
                new Experiment(
                        stated == null ? null : new Hypothesis(stated.text(), verdict, reason),
                        experiment.abort(),
                        experiment.blastRadius(),
                        experiment.driver()),
                skipped.values().stream()
                        .filter(check -> !checks.containsKey(check.check()))
                        .toList(),
                coverage);
    }

    private CheckResult completeness() {
        boolean complete = segments.size() == planned && problem.isEmpty();
        String reason = complete
                ? planned + " of " + planned + " segments ran"
                : segments.size() == planned
                        ? problem
                        : segments.size() + " of " + planned + " segments have been checked"
                                + (problem.isEmpty() ? "" : "; " + problem);
        return new CheckResult(
                SegmentEnd.SEGMENTS,
                "Every segment of the run has been recorded and checked.",
                complete ? Verdict.VALID : Verdict.UNKNOWN,
                reason,
                List.of(),
                0,
                Map.of(),
                0);
    }
}
