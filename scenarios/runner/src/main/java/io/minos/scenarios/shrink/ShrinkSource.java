package io.minos.scenarios.shrink;

import io.minos.checker.measure.state.PlayedEpisode;
import io.minos.checker.verdict.Judgement;
import io.minos.checker.verdict.Verdict;
import io.minos.scenarios.pool.PooledRun;
import io.minos.scenarios.pool.RunOutcome;
import io.minos.scenarios.pool.RunOutcome.Cancellation;
import io.minos.scenarios.pool.RunSource;
import io.minos.scenarios.scenario.ScenarioException;
import io.minos.scenarios.shrink.ShrinkSearch.Attempt;
import io.minos.scenarios.shrink.ShrinkSearch.Job;
import io.minos.scenarios.shrink.ShrinkSearch.Outcome;
import io.minos.scenarios.shrink.ShrinkSearch.Purpose;
import io.minos.scenarios.shrink.ShrinkSearch.Stint;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.IntPredicate;
import java.util.function.LongSupplier;

/** Gives a pool the runs that a search asks for, until the search or the time is over. */
final class ShrinkSource implements RunSource {
    private static final int FAILURES_IN_ROW_MAX = 3;

    /** A run has either a judgement, or the reason why it has none. */
    private record Ended(Attempt<FailingRun> attempt, Optional<Judgement> judgement, String problem) {}

    private final FailingRun original;
    private final ShrinkSearch<FailingRun> search;
    private final ShrinkDirectory directory;
    private final ScenarioRunner runner;
    private final LongSupplier nanos;
    private final IntPredicate hasRoom;
    /** A search that has no run to offer gets a new one only from a result. */
    private boolean mayHaveJob = true;

    private int begun;
    private int failuresInRow;

    /** @param hasRoom says whether a cluster may start beside so many others */
    ShrinkSource(
            FailingRun original,
            ShrinkDirectory directory,
            ScenarioRunner runner,
            LongSupplier nanos,
            IntPredicate hasRoom) {
        this.hasRoom = hasRoom;
        this.original = original;
        this.directory = directory;
        this.runner = runner;
        this.nanos = nanos;
        search = new ShrinkSearch<>(
                original.scenario(),
                original,
                directory.timeLeft(),
                directory.firstSign().map(FirstSign::saved).orElse(Duration.ZERO));
    }

    void save() {
        directory.save(search.state());
    }

    @Override
    public boolean isOver() {
        return !directory.timeLeft().isPositive();
    }

    @Override
    public Optional<PooledRun<?>> next(int running) {
        if (!mayHaveJob || (running > 0 && !hasRoom.test(running))) return Optional.empty();
        Optional<Job<FailingRun>> job = search.next(directory.timeLeft(), running);
        mayHaveJob = job.isPresent();
        return job.map(Begun::new);
    }

    private final class Begun implements PooledRun<Ended> {
        private final int number = ++begun;
        private final Job<FailingRun> job;
        private final Path file;

        Begun(Job<FailingRun> job) {
            this.job = job;
            file = directory.prepare(number, job.scenario());
        }

        @Override
        public Ended perform() {
            return attempt(number, job, file);
        }

        @Override
        public boolean isUnwanted() {
            return search.isInTheWay(job, directory.timeLeft());
        }

        /** A cancelled run counts against the rate, unless it has shown the violation or the user has ended it. */
        @Override
        public void record(RunOutcome<Ended> outcome) {
            mayHaveJob = true;
            boolean counts = !directory.isStopped() && outcome.cancellation() != Cancellation.ABORTED;
            Ended run =
                    outcome.value().orElseGet(() -> unjudged(outcome.failure().orElseThrow()));
            if (run.attempt().failure().isPresent() || (counts && outcome.cancellation() == Cancellation.NONE)) {
                note(number, job, run);
                return;
            }
            directory.abandon(number, job, counts, !outcome.isStuck());
            if (counts && !outcome.isStuck()) {
                search.record(job, withoutPlays(Outcome.INCONCLUSIVE), directory.timeLeft());
            }
        }
    }

    private Ended attempt(int number, Job<FailingRun> job, Path file) {
        long beganNanos = nanos.getAsLong();
        Path run = directory.run(number);
        Judgement judgement = runner.run(
                file, run, new EarlyEnd(job.failFast(), directory.signOf(job).map(FirstSign::outage)));
        Thread.interrupted(); // A run that was interrupted may have found the violation, whose files are read now.
        Optional<FailingRun> failing = original.recurrenceIn(run, job.scenario(), judgement);
        boolean isInvalid = judgement.verdict() == Verdict.INVALID;
        boolean endsEarly = job.failFast()
                || job.scenario().hasStorm()
                || !job.scenario().episodes().isEmpty();
        Outcome outcome =
                failing.isPresent() ? Outcome.RECURRED : isInvalid && endsEarly ? Outcome.DISPLACED : Outcome.MISSED;
        Optional<FailingRun> ending =
                outcome == Outcome.DISPLACED ? FailingRun.ofAny(run, job.scenario(), judgement) : failing;
        return new Ended(
                new Attempt<>(
                        outcome,
                        failing,
                        stints(job, judgement, ending),
                        Duration.ofNanos(nanos.getAsLong() - beganNanos)),
                Optional.of(judgement),
                "");
    }

    private static Ended unjudged(Throwable failure) {
        return new Ended(
                withoutPlays(failure instanceof ScenarioException ? Outcome.REFUSED : Outcome.INCONCLUSIVE),
                Optional.empty(),
                String.valueOf(failure.getMessage()).lines().findFirst().orElse(""));
    }

    private static Attempt<FailingRun> withoutPlays(Outcome outcome) {
        return new Attempt<>(outcome, Optional.empty(), List.of(), Duration.ZERO);
    }

    /** Divides a run among its scripts. The violation arose between the last right and the first wrong observation. */
    private static List<Stint> stints(Job<FailingRun> job, Judgement judgement, Optional<FailingRun> violation) {
        if (!job.trials().get(0).isScript) {
            Duration whole = job.scenario().expectedLoadTime();
            return List.of(violation
                    .map(run -> new Stint(
                            0,
                            1,
                            run.observation()
                                    .seen()
                                    .filter(seen -> seen.compareTo(whole) < 0)
                                    .orElse(whole)))
                    .orElse(new Stint(1, 0, whole)));
        }
        FailingRun.Onset onset =
                violation.map(FailingRun::onset).orElse(new FailingRun.Onset(Long.MAX_VALUE, Long.MAX_VALUE));
        List<PlayedEpisode> plays = PlayedEpisode.in(judgement.run()).stream()
                .filter(play -> play.beganNanos() <= onset.wrongNanos())
                .toList();
        int missed = (int) plays.stream()
                .takeWhile(play -> play.endedNanos() < onset.rightNanos())
                .count();
        if (violation.isPresent()) missed = Math.min(missed, plays.size() - 1);
        List<Stint> stints = new ArrayList<>();
        for (int number = 1; number <= job.trials().size(); number++) {
            int[] counts = new int[2];
            Duration time = Duration.ZERO;
            for (int index = 0; index < plays.size(); index++) {
                PlayedEpisode play = plays.get(index);
                if (play.number() != number) continue;
                counts[index < missed ? 0 : 1]++;
                time = time.plusNanos(play.endedNanos() - play.beganNanos());
            }
            // A run without a play still counts, or the search would ask for it again and again.
            if (plays.isEmpty()) counts[violation.isPresent() ? 1 : 0] = 1;
            stints.add(new Stint(counts[0], counts[1], time));
        }
        return stints;
    }

    private void note(int number, Job<FailingRun> job, Ended run) {
        Outcome outcome = run.attempt().outcome();
        failuresInRow =
                outcome == Outcome.INCONCLUSIVE ? failuresInRow + 1 : outcome == Outcome.REFUSED ? failuresInRow : 0;
        if (failuresInRow >= FAILURES_IN_ROW_MAX
                || (outcome == Outcome.REFUSED
                        && (job.purpose() == Purpose.MEASUREMENT
                                || job.scenario().equals(original.scenario())))) {
            directory.fail(run.problem());
        }
        directory.note(number, job, run.attempt(), run.judgement(), run.problem());
        search.record(job, run.attempt(), directory.timeLeft());
        save();
    }
}
