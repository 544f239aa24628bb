package io.minos.scenarios.shrink;

import io.minos.checker.measure.state.PlayedEpisode;
import io.minos.checker.verdict.Judgement;
import io.minos.checker.verdict.Verdict;
import io.minos.nemesis.internal.threads.Daemons;
import io.minos.nemesis.internal.threads.Waits;
import io.minos.scenarios.scenario.ScenarioException;
import io.minos.scenarios.shrink.ShrinkSearch.Attempt;
import io.minos.scenarios.shrink.ShrinkSearch.Job;
import io.minos.scenarios.shrink.ShrinkSearch.Outcome;
import io.minos.scenarios.shrink.ShrinkSearch.Purpose;
import io.minos.scenarios.shrink.ShrinkSearch.Stint;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.IntPredicate;
import java.util.function.LongSupplier;

/** Performs the runs that a search asks for, each on a thread of its own, until the search or the time is over. */
final class ShrinkLoop {
    private static final long POLL_MILLIS = 250;
    /** An interrupted run only has to kill its nodes, and judge its history. */
    private static final Duration ABANDONED_WITHIN = Duration.ofMinutes(1);
    private static final int FAILURES_IN_ROW_MAX = 3;

    private record Begun(int number, Job<FailingRun> job, Thread thread) {}

    /** A run has either a judgement, or the reason why it has none. */
    private record Ended(int number, Attempt<FailingRun> attempt, Optional<Judgement> judgement, String problem) {}

    private final FailingRun original;
    private final ShrinkSearch<FailingRun> search;
    private final ShrinkDirectory directory;
    private final ScenarioRunner runner;
    private final LongSupplier nanos;
    private final Map<Integer, Begun> running = new TreeMap<>();
    private final BlockingQueue<Ended> ended = new LinkedBlockingQueue<>();
    /** The runs that were stopped to make room for the measurement. */
    private final Set<Integer> stopped = new HashSet<>();
    private int begun;
    private int failuresInRow;

    ShrinkLoop(FailingRun original, ShrinkDirectory directory, ScenarioRunner runner, LongSupplier nanos) {
        this.original = original;
        this.directory = directory;
        this.runner = runner;
        this.nanos = nanos;
        search = new ShrinkSearch<>(original.scenario(), original, directory.timeLeft());
    }

    /** @param hasRoom says whether a cluster may start beside so many others */
    void perform(IntPredicate hasRoom) {
        directory.save(search.state());
        try {
            boolean mayHaveJob = true;
            while (directory.timeLeft().compareTo(Duration.ZERO) > 0) {
                while (mayHaveJob && (running.isEmpty() || hasRoom.test(running.size()))) {
                    Optional<Job<FailingRun>> job = search.next(directory.timeLeft(), running.size());
                    job.ifPresent(this::begin);
                    mayHaveJob = job.isPresent();
                }
                if (running.isEmpty()) break;
                running.values().stream().filter(one -> search.isInTheWay(one.job(), directory.timeLeft()))
                        .filter(one -> stopped.add(one.number())).forEach(one -> one.thread().interrupt());
                Ended run = ended.poll(POLL_MILLIS, TimeUnit.MILLISECONDS);
                if (run != null && directory.isStopped()) {
                    ended.add(run);
                } else if (run != null) {
                    record(run, true);
                    mayHaveJob = true;
                }
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } finally {
            abandon();
        }
        directory.save(search.state());
    }

    private void begin(Job<FailingRun> job) {
        int number = ++begun;
        Path file = directory.prepare(number, job.scenario());
        running.put(number, new Begun(number, job, Daemons.start("shrink-" + number, () -> {
            Ended run = unjudged(number, Outcome.INCONCLUSIVE, "its thread has died");
            try {
                run = perform(number, job, file);
            } finally {
                ended.add(run);
            }
        })));
    }

    private Ended perform(int number, Job<FailingRun> job, Path file) {
        long beganNanos = nanos.getAsLong();
        try {
            Path run = directory.run(number);
            Judgement judgement = runner.run(file, run, job.failFast());
            Thread.interrupted(); // A run that was interrupted may have found the violation, whose files are read now.
            Optional<FailingRun> failing = original.recurrenceIn(run, job.scenario(), judgement);
            boolean isInvalid = judgement.verdict() == Verdict.INVALID;
            boolean endsEarly = job.failFast() || job.scenario().hasStorm() || !job.scenario().episodes().isEmpty();
            Outcome outcome = failing.isPresent() ? Outcome.RECURRED
                    : isInvalid && endsEarly ? Outcome.DISPLACED : Outcome.MISSED;
            Optional<FailingRun> ending = outcome == Outcome.DISPLACED ? FailingRun.ofAny(run, job.scenario(), judgement)
                    : failing;
            return new Ended(number, new Attempt<>(outcome, failing, stints(job, judgement, ending),
                    Duration.ofNanos(nanos.getAsLong() - beganNanos)), Optional.of(judgement), "");
        } catch (RuntimeException e) {
            return unjudged(number, e instanceof ScenarioException ? Outcome.REFUSED : Outcome.INCONCLUSIVE,
                    String.valueOf(e.getMessage()).lines().findFirst().orElse(""));
        }
    }

    private static Ended unjudged(int number, Outcome outcome, String problem) {
        return new Ended(number, new Attempt<>(outcome, Optional.empty(), List.of(), Duration.ZERO), Optional.empty(),
                problem);
    }

    /** Divides a run among its scripts. The violation arose between the last right and the first wrong observation. */
    private static List<Stint> stints(Job<FailingRun> job, Judgement judgement, Optional<FailingRun> violation) {
        if (!job.trials().get(0).isScript) {
            Duration whole = job.scenario().expectedLoadTime();
            return List.of(violation.map(run -> new Stint(0, 1, run.observation().seen()
                    .filter(seen -> seen.compareTo(whole) < 0).orElse(whole))).orElse(new Stint(1, 0, whole)));
        }
        FailingRun.Onset onset = violation.map(FailingRun::onset)
                .orElse(new FailingRun.Onset(Long.MAX_VALUE, Long.MAX_VALUE));
        List<PlayedEpisode> plays = PlayedEpisode.in(judgement.run()).stream()
                .filter(play -> play.beganNanos() <= onset.wrongNanos()).toList();
        int missed = (int) plays.stream().takeWhile(play -> play.endedNanos() < onset.rightNanos()).count();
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

    /** @param counts false if the user has ended the search */
    private void record(Ended run, boolean counts) {
        Job<FailingRun> job = running.remove(run.number()).job();
        if (stopped.contains(run.number()) && run.attempt().failure().isEmpty()) {
            directory.abandon(run.number(), job, counts, true);
            if (counts) search.record(job, unjudged(0, Outcome.INCONCLUSIVE, "").attempt(), directory.timeLeft());
            return;
        }
        Outcome outcome = run.attempt().outcome();
        failuresInRow = outcome == Outcome.INCONCLUSIVE ? failuresInRow + 1
                : outcome == Outcome.REFUSED ? failuresInRow : 0;
        if (failuresInRow >= FAILURES_IN_ROW_MAX || (outcome == Outcome.REFUSED && (job.purpose() == Purpose.MEASUREMENT
                || job.scenario().equals(original.scenario())))) {
            directory.fail(run.problem());
        }
        directory.note(run.number(), job, run.attempt(), run.judgement(), run.problem());
        search.record(job, run.attempt(), directory.timeLeft());
        directory.save(search.state());
    }

    /** A run that the time limit cuts off counts against the rate, unless it has shown the violation by then. */
    private void abandon() {
        boolean counts = !directory.isStopped();
        boolean interrupted = Thread.interrupted();
        stopped.addAll(running.keySet());
        running.values().forEach(run -> run.thread().interrupt());
        for (Begun run : running.values()) {
            Waits.unlessInterrupted(() -> run.thread().join(ABANDONED_WITHIN.toMillis()));
        }
        interrupted |= Thread.interrupted();
        for (Ended run = ended.poll(); run != null; run = ended.poll()) record(run, counts);
        running.values().forEach(run -> directory.abandon(run.number(), run.job(), counts, false));
        if (interrupted) Thread.currentThread().interrupt();
    }
}
