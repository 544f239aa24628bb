package io.minos.scenarios.run.round;

import io.minos.checker.history.Event;
import io.minos.checker.history.HistoryWriter;
import io.minos.checker.history.index.PlayedRound;
import io.minos.checker.measure.state.PlayedEpisode;
import io.minos.nemesis.fault.ClusterState;
import io.minos.nemesis.fault.Trigger;
import io.minos.scenarios.os.terminal.PlainText;
import io.minos.scenarios.run.episode.EpisodePlay;
import io.minos.scenarios.run.episode.EpisodeStage;
import io.minos.scenarios.run.episode.NodeComparison;
import io.minos.scenarios.run.schedule.FaultScheduler;
import io.minos.scenarios.scenario.section.Episode;
import io.minos.scenarios.scenario.section.StormTable;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.function.BooleanSupplier;
import java.util.random.RandomGenerator;

/**
 * Plays rounds beside the load, on one lane at a time. An election or a restart cures most hangs and many differences
 * between nodes, so no fault follows a round that ends with one. The run's last phases find the cluster as it is.
 */
public final class RoundSeries {
    /** The load first gives the store something to lose. A store that cannot be probed also gets this to recover. */
    private static final Duration LEAD = Duration.ofSeconds(1);

    private static final int LEAD_WRITES = 100;
    /** A cluster that a burst has overloaded would never work off its queues under the full load. */
    private static final Duration EASED_AFTER = Duration.ofSeconds(2);

    public static final double EASED_RATE = 10;
    private static final long PROBE_MILLIS = 30;
    private static final Duration SHORT_CALM = Duration.ofMillis(300);
    /** The checks for hangs have what they need by then. */
    private static final Duration SUSPICIOUS_CALM = Duration.ofSeconds(16);

    private static final int ROUNDS_PER_LONG_CALM = 4;

    private final EpisodeStage stage;
    private final FaultScheduler scheduler;
    private final HistoryWriter history;
    private final RandomGenerator random;
    private final boolean canProbe;
    private volatile Runnable afterRound = () -> {};
    private volatile Optional<MajorityCalm> majority = Optional.empty();
    private volatile boolean healthy = true;
    private volatile boolean nodesDiffer;

    public RoundSeries(EpisodeStage stage, HistoryWriter history, RandomGenerator random) {
        this.stage = stage;
        this.scheduler = stage.scheduler();
        this.history = history;
        this.random = random;
        canProbe = !stage.state().equals(ClusterState.UNKNOWN);
    }

    /** Sets a step that follows each round, on its lane. */
    public void afterEachRound(Runnable step) {
        afterRound = step;
    }

    /** Lets every other calm of a storm begin with a bare majority. */
    public void healFirst(MajorityCalm calm) {
        majority = Optional.of(calm);
    }

    /** Returns whether the nodes have recovered and agreed after every round so far. */
    public boolean isHealthy() {
        return healthy;
    }

    /** Returns whether the nodes differ. Further writes could cover that up. */
    public boolean nodesDiffer() {
        return nodesDiffer;
    }

    private boolean goesOn() {
        return healthy && !scheduler.isStopped();
    }

    public void playEpisodes(List<Episode> episodes) {
        scheduler.until(LEAD, PROBE_MILLIS, () -> stage.clients().writes() >= LEAD_WRITES);
        for (int number = 1; number <= episodes.size(); number++) {
            Episode episode = episodes.get(number - 1);
            int played = 0;
            for (; played < episode.repeat() && goesOn(); played++) {
                scheduler.show("episode " + number + " of " + episodes.size() + ": " + PlainText.line(episode.name())
                        + (played == 0 ? "" : ", again"));
                long began = history.timeNanos();
                var play = new EpisodePlay(episode, stage, random);
                String missed = play.perform();
                boolean recovered = endRound(0, began, () -> {
                    if (stage.cluster().nodes().contains(play.node())) {
                        stage.clients().readBack(play.node());
                    }
                });
                record(number, episode, began, play.signs(), missed, recovered);
            }
            if (played < episode.repeat() && !episode.optional()) {
                record(number, episode, history.timeNanos(), List.of(), "the load ended before its turn", false);
            }
        }
    }

    private void record(
            int number,
            Episode episode,
            long began,
            List<PlayedEpisode.Sighting> seen,
            String missed,
            boolean recovered) {
        var played = new PlayedEpisode(
                number,
                episode.name(),
                episode.optional(),
                began,
                history.timeNanos(),
                episode.states(),
                seen,
                missed,
                recovered);
        history.record(Event.RUNNER, null, Event.Type.INFO, PlayedEpisode.EVENT, played.json(), null, null);
    }

    /**
     * Plays at least one round of a storm, and more until the load is to end. It makes up for its stalls.
     *
     * @param mayLoseMajority whether the storm may take a majority of the nodes away for a moment
     */
    public void playStorm(StormTable table, long endNanos, boolean mayLoseMajority) {
        Trigger.Storm settings = table.settings();
        var storm = new StormPlay(table, stage, random, mayLoseMajority);
        var requests = new FailingRequests();
        history.tell(requests::observe);
        scheduler.until(LEAD, PROBE_MILLIS, () -> stage.clients().writes() >= LEAD_WRITES);
        for (int number = 1; goesOn(); number++) {
            Duration left = Duration.ofNanos(endNanos + storm.stalledNanos() - scheduler.nanos())
                    .minus(LEAD);
            boolean isLate = left.compareTo(LEAD) < 0;
            if (isLate && number > 1) return;
            long began = history.timeNanos();
            scheduler.show("storm " + number);
            Duration length = isLate ? settings.round() : Collections.min(List.of(settings.round(), left));
            boolean isBare = majority.isPresent() && mayLoseMajority && number % 2 == 1;
            StormPlay.Ending ending = storm.perform(length, isBare);
            scheduler.show("calm " + number);
            boolean served = !isBare || servesWithMajority(ending);
            boolean isLong =
                    number % ROUNDS_PER_LONG_CALM == 0 && scheduler.nanos() + 2 * LEAD.toNanos() - endNanos < 0;
            Duration calm = isLong ? settings.calm() : SHORT_CALM;
            endRound(settings.rate(), began, () -> {
                requests.countFrom(history.timeNanos());
                scheduler.rest(calm);
                scheduler.until(SUSPICIOUS_CALM.minus(calm), PROBE_MILLIS, () -> !requests.any(history.timeNanos()));
            });
            if (!served) healthy = false;
        }
    }

    private boolean servesWithMajority(StormPlay.Ending ending) {
        stage.clients().pace(OptionalDouble.of(EASED_RATE));
        boolean served = majority.orElseThrow().perform(stage, ending);
        stage.clients().pace(OptionalDouble.empty());
        return served;
    }

    /** Waits for the recovery, lets the calm pass, and compares the nodes. Returns whether every node served. */
    private boolean endRound(double rate, long beganNanos, Runnable calm) {
        long healedNanos = history.timeNanos();
        boolean recovered = awaitRecovery();
        if (recovered) calm.run();
        NodeComparison.Result compared = recovered ? stage.clients().compareNodes(scheduler) : NodeComparison.NONE;
        new PlayedRound(
                        rate,
                        beganNanos,
                        healedNanos,
                        history.timeNanos(),
                        recovered,
                        compared.keys(),
                        compared.difference())
                .recordIn(history);
        nodesDiffer = !compared.difference().isEmpty();
        healthy = (recovered || !canProbe) && !nodesDiffer;
        afterRound.run();
        return recovered;
    }

    private boolean awaitRecovery() {
        BooleanSupplier serves =
                () -> canProbe && !scheduler.isStopped() && stage.state().hasRecovered();
        boolean recovered = scheduler.until(canProbe ? EASED_AFTER : LEAD, PROBE_MILLIS, serves);
        if (recovered || !canProbe) return recovered;
        stage.clients().pace(OptionalDouble.of(EASED_RATE));
        long sinceNanos = System.nanoTime();
        recovered = scheduler.until(
                stage.cluster().recoveryBound(), PROBE_MILLIS, () -> stage.hasDeadNode() || serves.getAsBoolean());
        stage.clients().pace(OptionalDouble.empty());
        if (!recovered && !scheduler.hasFault()) stage.clients().probedInVain(sinceNanos);
        return recovered && !stage.hasDeadNode();
    }
}
