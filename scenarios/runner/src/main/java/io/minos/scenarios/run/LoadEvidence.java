package io.minos.scenarios.run;

import io.minos.checker.check.Ruling;
import io.minos.checker.check.facts.ServiceErrors;
import io.minos.checker.history.Event;
import io.minos.checker.history.History;
import io.minos.checker.judge.Judge;
import io.minos.checker.measure.assertion.TestCommandsWorkload;
import io.minos.checker.measure.evidence.EnoughEvidence;
import io.minos.checker.measure.evidence.LoadTally;
import io.minos.checker.measure.evidence.WorkloadAnswers;
import io.minos.checker.registry.CheckContext;
import io.minos.checker.registry.CheckSelection;
import io.minos.checker.verdict.CheckResult;
import io.minos.checker.verdict.Verdict;
import io.minos.checker.workload.WorkloadDefinition;
import io.minos.scenarios.run.load.AbortWatch;
import io.minos.scenarios.run.load.Phase;
import io.minos.scenarios.scenario.Scenario;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Resumes a load after the recovery until it has the evidence that a pass needs. All faults are healed by then, so
 * none lasts longer for it. For the thread of the run.
 */
final class LoadEvidence {
    static final Duration WITHIN = Duration.ofSeconds(30);
    /** What a store that answers has not shown by then, it is not going to show. Leases add to this time. */
    private static final Duration PATIENCE = Duration.ofSeconds(10);
    /** A busy machine can take most of a load that is shorter than this. */
    private static final Duration SHORT_LOAD = Duration.ofSeconds(5);
    /** The rest of the time is for the final reads, which may show a loss. */
    private static final Duration WHEN_TIME_IS_UP = Duration.ofSeconds(5);

    private static final int REQUESTS_FEW = 50;
    private static final int REQUESTS_MANY = 500;
    /** The checks are asked only if a workload has fewer reads or writes than this, or the whole load is small. */
    private static final int ANSWERS_AMPLE = 20;

    private static final int SUCCESSES_AMPLE = 1_000;
    /** A longer history takes too long to judge more than once. */
    private static final int REQUESTS_JUDGED_MAX = 5_000;

    private static final Duration TIME_PER_CHECK = Duration.ofSeconds(1);

    private final Scenario scenario;
    private final RunContext run;
    private final TimedLoad load;
    private final LoadTally tally;
    /** The checks that had too little load when they were last asked. A workload's own check is named as it is. */
    private Set<String> lackingChecks = Set.of();

    private Set<String> unread = Set.of();
    private Set<String> favoured = Set.of();
    /** Whether no request has succeeded since one met an outage. */
    private volatile boolean isFailing;

    /** The load begins now. */
    LoadEvidence(Scenario scenario, RunContext run, TimedLoad load) {
        this.scenario = scenario;
        this.run = run;
        this.load = load;
        tally = new LoadTally(run.facts);
        run.recorder.tell(tally::observe);
        run.recorder.tell(event ->
                isFailing = event.type() != Event.Type.OK && (isFailing || ServiceErrors.isOutage(event.error())));
    }

    /** After faults the load always resumes once, to show that the healed cluster works. */
    void complete() throws InterruptedException {
        var extension = new Extension();
        if (!scenario.allFaults().isEmpty() || scenario.majorityFirst()) {
            extension.playRound("each workload needs answers after the faults");
        }
        while (!extension.isOver()) {
            Optional<String> lack = tally.lacking().stream()
                    .findFirst()
                    .map(kind -> kind + " has no answers")
                    .or(extension::lackOfService)
                    .or(extension::lackOfRequests)
                    .or(this::lackOfChecks);
            if (lack.isEmpty()) return;
            extension.playRound(lack.get());
        }
    }

    private boolean hasWorkloads() {
        return WorkloadAnswers.areAwaited(run.facts);
    }

    private boolean hasTestCommands() {
        return TestCommandsWorkload.in(scenario.workloads()).isPresent();
    }

    /** Returns whether every workload has answers, and turns the load to those that lack evidence. */
    private boolean hasAnswers() {
        Set<String> lacking = tally.lacking();
        Set<String> wanted = !lacking.isEmpty() ? lacking : lackingChecks.isEmpty() ? unread : lackingChecks;
        if (!wanted.equals(favoured)) load.favour(wanted);
        favoured = wanted;
        return lacking.isEmpty();
    }

    /** Asks the checks of a small history what they lack. A violation needs no further evidence. */
    private Optional<String> lackOfChecks() {
        boolean ample = tally.fewestAnswers() >= ANSWERS_AMPLE && tally.successes() >= SUCCESSES_AMPLE;
        if (ample || !hasWorkloads() || tally.requests() > REQUESTS_JUDGED_MAX) return Optional.empty();
        run.recorder.flush();
        History soFar = run.historySoFar();
        List<CheckResult> results = new Judge(Runnable::run, TIME_PER_CHECK)
                .judge(soFar, CheckSelection.forRun(soFar, CheckContext.NONE).checks())
                .checks();
        if (results.stream().anyMatch(result -> result.verdict() == Verdict.INVALID)) return Optional.empty();
        lackingChecks = results.stream()
                .filter(result -> result.facts().containsKey(Ruling.TOO_LITTLE_LOAD))
                .map(CheckResult::check)
                .collect(Collectors.toSet());
        unread = tally.withoutReads();
        return EnoughEvidence.lackInLoad(soFar)
                .or(() -> lackingChecks.stream().findAny().map(check -> check + " has too little to judge"));
    }

    /** The rounds of load that follow the recovery. */
    private final class Extension {
        private final long startNanos = System.nanoTime();
        private final long requestsBefore = tally.requests();
        private final long successesBefore = tally.successes();
        private final long writesBefore = tally.writes();
        private final AbortWatch abort = new AbortWatch(scenario.experiment().abort(), startNanos);
        private final Duration patience = scenario.workloads().stream()
                .map(WorkloadDefinition::leases)
                .max(Comparator.naturalOrder())
                .orElse(Duration.ZERO)
                .multipliedBy(2)
                .plus(PATIENCE);
        private int rounds;
        private boolean succeeds = successesBefore > 0;
        private boolean aborted;

        /** Leases and locks may run out between two rounds, so a round waits for the answers, and each is longer. */
        void playRound(String lack) throws InterruptedException {
            run.phases.enter(Phase.RESUMED); // The pause between two rounds must not count as load.
            run.progress.because("the load goes on: " + lack);
            long successes = tally.successes();
            rounds++;
            if (hasWorkloads()) {
                long earliestNanos =
                        System.nanoTime() + Duration.ofSeconds(rounds).toNanos();
                load.workUntil(
                        startNanos + WITHIN.toNanos(),
                        () -> (hasAnswers() && System.nanoTime() - earliestNanos >= 0) || isOver());
                load.drain();
            }
            // Other loads, and test commands, end their requests only in this way.
            if (!hasWorkloads() || hasTestCommands()) load.resume();
            succeeds = tally.successes() > successes;
        }

        /** A history must not end in failures just because the clients were slow to reconnect. */
        Optional<String> lackOfService() {
            if (isFailing && scenario.hasLimits()) return Optional.of("the limits need the end of an outage");
            boolean served = hasWorkloads() ? tally.writes() > writesBefore : tally.successes() > successesBefore;
            return served || tally.requests() == requestsBefore
                    ? Optional.empty()
                    : Optional.of("no write has succeeded since the recovery");
        }

        /** This covers checks that do not say what they lack: those of users, and those of Maelstrom's workloads. */
        Optional<String> lackOfRequests() {
            double half = scenario.rate() * scenario.duration().toMillis() / 2_000;
            int wanted =
                    hasWorkloads() && !hasLasted(SHORT_LOAD.minus(scenario.duration())) ? REQUESTS_MANY : REQUESTS_FEW;
            boolean lacks =
                    succeeds && !hasLasted(PATIENCE) && tally.requests() < Math.min(half, wanted) && !hasTestCommands();
            return lacks ? Optional.of("it has sent less than half of its requests") : Optional.empty();
        }

        boolean isOver() {
            aborted |= run.isAborted()
                    || run.tooFar(abort).isPresent()
                    || (run.progress.isTimeUp() && hasLasted(WHEN_TIME_IS_UP));
            long sent = tally.requests() - requestsBefore;
            boolean hadItsChance = sent == 0 || (sent >= REQUESTS_MANY && tally.writes() > writesBefore);
            return aborted || hasLasted(WITHIN) || (hadItsChance && hasLasted(patience));
        }

        private boolean hasLasted(Duration time) {
            return System.nanoTime() - startNanos >= time.toNanos();
        }
    }
}
