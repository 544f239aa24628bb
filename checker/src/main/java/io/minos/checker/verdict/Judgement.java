package io.minos.checker.verdict;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The judgement on one run, written as {@code result.json}.
 *
 * @param run what the history's first line says: seed, scenario, target, nodes, versions
 * @param faults every fault injected, with its evidence, and then the optional ones that never were
 * @param performance of the store, by kind of operation, most frequent first
 * @param availability windows without success, recovery times, leader changes, and how the times were distributed
 * @param experiment what the run was to show, and what it took
 * @param skipped the checks that could not look; they are not among {@code checks}
 * @param coverage which parts of etcd's API the clients sent; empty if the history does not say
 */
@JsonInclude(JsonInclude.Include.NON_EMPTY)
public record Judgement(int formatVersion, Verdict verdict, String reason, Map<String, Object> run, List<CheckResult> checks,
        @JsonInclude(JsonInclude.Include.ALWAYS) List<FaultRecord> faults, Availability availability, Counts counts,
        List<Performance> performance, Experiment experiment, List<SkippedCheck> skipped, ApiCoverage coverage) {
    public static final int FORMAT_VERSION = 1;

    /** The fact of a run with a sentence for each failure of Minos, such as a check that crashed. */
    public static final String HARNESS_FAILURES = "harnessFailures";

    private static final int HARNESS_FAILED = 255;
    private static final long NANOS_PER_MILLI = 1_000_000;

    public Judgement {
        run = Parts.map(run);
        checks = Parts.list(checks);
        faults = Parts.list(faults);
        performance = Parts.list(performance);
        experiment = Parts.experiment(experiment);
        skipped = Parts.list(skipped);
        coverage = coverage == null ? ApiCoverage.NONE : coverage;
    }

    public Judgement(int formatVersion, Verdict verdict, String reason, Map<String, Object> run,
            List<CheckResult> checks, List<FaultRecord> faults, Availability availability, Counts counts,
            List<Performance> performance, Experiment experiment, List<SkippedCheck> skipped) {
        this(formatVersion, verdict, reason, run, checks, faults, availability, counts, performance, experiment,
                skipped, ApiCoverage.NONE);
    }

    public Judgement(int formatVersion, Verdict verdict, String reason, Map<String, Object> run, List<CheckResult> checks, List<FaultRecord> faults, Availability availability, Counts counts,
            List<Performance> performance, Experiment experiment) {
        this(formatVersion, verdict, reason, run, checks, faults, availability, counts, performance, experiment, List.of());
    }

    public Judgement(int formatVersion, Verdict verdict, String reason, Map<String, Object> run, List<CheckResult> checks, List<FaultRecord> faults, Availability availability, Counts counts) {
        this(formatVersion, verdict, reason, run, checks, faults, availability, counts, List.of());
    }

    public Judgement(int formatVersion, Verdict verdict, String reason, Map<String, Object> run, List<CheckResult> checks, List<FaultRecord> faults, Availability availability, Counts counts,
            List<Performance> performance) {
        this(formatVersion, verdict, reason, run, checks, faults, availability, counts, performance, Experiment.NONE);
    }

    /** Returns what Minos itself did wrong in this run: checks that crashed, and faults that it could not heal. */
    public List<String> harnessFailures() {
        return run.get(HARNESS_FAILURES) instanceof List<?> all ? all.stream().map(String::valueOf).toList() : List.of();
    }

    /** Returns whether Minos failed, and no violation was found that stands in spite of the failure. */
    public boolean failed() {
        return verdict != Verdict.INVALID && !harnessFailures().isEmpty();
    }

    /** Returns the exit code of the verdict, or 255 if the run has {@linkplain #failed failed}. */
    public int exitCode() {
        return failed() ? HARNESS_FAILED : verdict.exitCode();
    }

    /** Returns the exits and hangs that may be bugs, although the history does not prove that. */
    public List<String> toConfirm() {
        return checks.stream().map(check -> check.facts().get(CheckResult.TO_CONFIRM))
                .<String>flatMap(all -> all instanceof List<?> list ? list.stream().map(String::valueOf) : Stream.empty())
                .toList();
    }

    /** Returns the checks that need lost writes to explain the history, which a store that is not durable may have. */
    public List<CheckResult> checksWithLostWrites() {
        return checks.stream().filter(check -> check.lostWriteCount() > 0).toList();
    }

    /** Returns the faults that reached the cluster, which leaves out optional ones that were never injected. */
    public List<FaultRecord> injectedFaults() {
        return faults.stream().filter(fault -> !fault.neverInjected()).toList();
    }

    /** Returns the faults with evidence of an effect, each with its {@code kind()} and its {@code when()}. */
    public List<FaultRecord> effectiveFaults() {
        return faults.stream().filter(FaultRecord::effective).toList();
    }

    /**
     * Times in nanoseconds since the start; {@code healedNanos} null: never healed.
     *
     * @param when the name of the moment that it waited for, such as {@code leaderElected}; null if there is none
     * @param missed whether it is an optional fault that was never injected or showed no effect; it is then not
     *     effective, and does not make the run UNKNOWN
     * @param tookEffectNanos when it first hit a node; null if the history has only the beginning of its injection
     */
    @JsonInclude(JsonInclude.Include.NON_NULL)
    public record FaultRecord(String id, String kind, List<String> target, Map<String, Object> parameters, long injectedNanos, @Nullable Long healedNanos, boolean effective, List<String> evidence,
            @Nullable String when, @JsonInclude(JsonInclude.Include.NON_DEFAULT) boolean missed, @Nullable Long tookEffectNanos) {
        public FaultRecord {
            target = Parts.list(target);
            parameters = Parts.map(parameters);
            evidence = Parts.list(evidence);
        }

        public FaultRecord(String id, String kind, List<String> target, Map<String, Object> parameters,
                long injectedNanos, @Nullable Long healedNanos, boolean effective, List<String> evidence) {
            this(id, kind, target, parameters, injectedNanos, healedNanos, effective, evidence, null, false);
        }

        public FaultRecord(String id, String kind, List<String> target, Map<String, Object> parameters, long injectedNanos,
                @Nullable Long healedNanos, boolean effective, List<String> evidence, @Nullable String when, boolean missed) {
            this(id, kind, target, parameters, injectedNanos, healedNanos, effective, evidence, when, missed, null);
        }

        /** Returns when it took effect, as far as that is known. Whatever orders events or measures from a fault uses this time. */
        public long effectNanos() {
            return tookEffectNanos == null ? injectedNanos : tookEffectNanos;
        }

        /** Returns whether it is an optional fault that reached no node. Its times then mean nothing. */
        public boolean neverInjected() {
            return missed && target.isEmpty();
        }

        /** {@code f1 (kill of n1)}. */
        public String describe() {
            return id + " (" + kind + (target.isEmpty() ? "" : " of " + String.join(", ", target)) + ")";
        }
    }

    /**
     * @param windows the times of a second or more in which requests were tried and none succeeded
     * @param recoveries the longest outages that each fault labels, in order of injection
     * @param service null in the result of a version that did not measure it
     */
    @JsonInclude(JsonInclude.Include.NON_NULL)
    public record Availability(List<Window> windows, List<Recovery> recoveries, List<LeaderChange> leaderChanges,
            @Nullable ServiceLevels service) {
        public Availability(List<Window> windows, List<Recovery> recoveries, List<LeaderChange> leaderChanges) {
            this(windows, recoveries, leaderChanges, null);
        }

        public Availability {
            windows = Parts.list(windows);
            recoveries = Parts.list(recoveries);
            leaderChanges = Parts.list(leaderChanges);
        }

        /** Returns the sentence about a store that has stayed much worse after the last heal. */
        public Optional<String> degradation() {
            return service == null ? Optional.empty() : service.degradation();
        }

        /** Returns the figures of the whole load, which every page shows. */
        public Optional<ServiceLevels.Period> load() {
            return Optional.ofNullable(service).map(ServiceLevels::load);
        }

        /** Returns the times of a second or more in which writes were tried and none succeeded, if they are known. */
        public List<Window> writeOutages() {
            return service == null ? List.of() : service.writeOutages();
        }

        /** Of the windows' lengths and of the recoveries; a measure that was never seen is absent. */
        @JsonProperty(access = JsonProperty.Access.READ_ONLY)
        public Map<Measure, Distribution> distributions() {
            Map<Measure, Distribution> distributions = new EnumMap<>(Measure.class);
            for (Measure measure : Measure.values()) Distribution.of(seen(measure)).ifPresent(distribution -> distributions.put(measure, distribution));
            return distributions;
        }

        private LongStream seen(Measure measure) {
            return switch (measure) {
                case WITHOUT_SUCCESS -> windows.stream().mapToLong(window -> (window.toNanos() - window.fromNanos()) / NANOS_PER_MILLI);
                case NEW_LEADER -> known(Recovery::newLeaderMillis);
                case WRITES_AGAIN -> known(Recovery::writesMillis);
                case ELSEWHERE -> known(Recovery::firstSuccessMillis);
                case EVERYWHERE_AFTER_HEAL -> known(Recovery::afterHealMillis);
            };
        }

        private LongStream known(Function<Recovery, @Nullable Long> part) {
            return recoveries.stream().map(part).filter(Objects::nonNull).mapToLong(Long::longValue);
        }
    }

    public record Window(long fromNanos, long toNanos) {}

    /**
     * Null: not seen, which is not zero.
     *
     * @param newLeaderMillis the time without a leader, if the fault deposed one
     * @param firstSuccessMillis the longest outage of the nodes that the fault did not hit
     * @param afterHealMillis the longest outage of any node after the heal
     * @param writesMillis the longest outage of writes
     */
    @JsonInclude(JsonInclude.Include.NON_NULL)
    public record Recovery(String fault, @Nullable Long newLeaderMillis, @Nullable Long firstSuccessMillis, @Nullable Long afterHealMillis, @Nullable Long writesMillis) {
        /** Of a run whose writes nobody looked at by themselves. */
        public Recovery(String fault, @Nullable Long newLeaderMillis, @Nullable Long firstSuccessMillis, @Nullable Long afterHealMillis) {
            this(fault, newLeaderMillis, firstSuccessMillis, afterHealMillis, null);
        }
    }

    public record LeaderChange(long timeNanos, String node, long term) {}

    /** @param errorTexts the commonest texts of each error that has any */
    public record Counts(long operations, long ok, long fail, long info, Map<String, Long> byError,
            @JsonInclude(JsonInclude.Include.NON_EMPTY) Map<String, List<String>> errorTexts) {
        public Counts {
            byError = Parts.map(byError);
            errorTexts = errorTexts == null ? Map.of() : Parts.map(errorTexts);
        }

        public Counts(long operations, long ok, long fail, long info, Map<String, Long> byError) {
            this(operations, ok, fail, info, byError, Map.of());
        }
    }
}
