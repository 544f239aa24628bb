package io.minos.scenarios.runner.internal.episode;

import io.minos.checker.internal.liveness.RecoveryCheck;
import io.minos.checker.internal.state.PlayedEpisode;
import io.minos.nemesis.fault.ClusterState;
import io.minos.nemesis.internal.Deadline;
import io.minos.nemesis.internal.threads.Daemons;
import io.minos.scenarios.logs.internal.PlainText;
import io.minos.scenarios.runner.internal.schedule.RunningFaults;
import io.minos.scenarios.scenario.internal.Episode;
import java.time.Duration;
import java.util.List;
import java.util.OptionalDouble;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;

/**
 * Plays episodes one after the other, beside the load. An election or a restart cures most hangs, so the series ends
 * when the cluster does not recover from an episode, and leaves the cluster as it is for the run's recovery phase.
 */
public final class EpisodeSeries implements RunningFaults {
    /** The load first gives the store something to lose. A store that cannot be probed also gets this to recover. */
    private static final Duration LEAD = Duration.ofSeconds(1);
    /** A cluster that a burst has overloaded would never work off its queues under the full load. */
    private static final Duration EASED_AFTER = Duration.ofSeconds(2);
    private static final double EASED_RATE = 10;
    private static final Duration END_WITHIN = Duration.ofMinutes(11);
    private static final long PROBE_MILLIS = 30;
    private static final long OBSERVE_MILLIS = 1_000;

    private final EpisodeStage stage;
    private final RandomGenerator random;
    private final DeclaredSigns signs;
    private final Consumer<String> display;
    private final CompletableFuture<Boolean> series;
    private volatile boolean aborted;
    private volatile boolean playing;

    /** Begins to play. */
    public EpisodeSeries(List<Episode> episodes, EpisodeStage stage, RandomGenerator random, Consumer<String> display) {
        this.stage = stage;
        this.random = random;
        this.display = display;
        signs = new DeclaredSigns(stage.cluster());
        series = CompletableFuture.supplyAsync(() -> playAll(episodes), task -> Daemons.start("episodes", task));
        Daemons.start("episode-evidence", () -> {
            while (Deadline.pause(OBSERVE_MILLIS) && !series.isDone()) {
                if (playing) stage.faults().observe();
            }
        });
    }

    private boolean playAll(List<Episode> episodes) {
        Deadline.await(LEAD, () -> aborted || stage.clients().writes() >= 100);
        boolean recovered = true;
        for (int number = 1; number <= episodes.size(); number++) {
            Episode episode = episodes.get(number - 1);
            int played = 0;
            for (; played < episode.repeat() && recovered && !aborted; played++) {
                display.accept("episode " + number + " of " + episodes.size() + ": " + PlainText.line(episode.name())
                        + (played == 0 ? "" : ", again"));
                recovered = play(number, episode);
            }
            if (played < episode.repeat() && !episode.optional()) {
                record(number, episode, stage.historyNanos().getAsLong(), List.of(),
                        "the load ended before its turn", false);
            }
        }
        display.accept("");
        return recovered && !aborted;
    }

    private boolean play(int number, Episode episode) {
        long began = stage.historyNanos().getAsLong();
        var play = new EpisodePlay(episode, stage, signs, random, () -> aborted);
        String missed = "";
        playing = true;
        try {
            play.perform();
        } catch (EpisodePlay.Missed e) {
            missed = String.valueOf(e.getMessage());
        } finally {
            playing = false;
        }
        boolean canProbe = !stage.state().equals(ClusterState.UNKNOWN);
        BooleanSupplier serves = () -> canProbe && !aborted && stage.state().hasRecovered();
        boolean recovered = play.until(canProbe ? EASED_AFTER : LEAD, PROBE_MILLIS, serves);
        if (canProbe && !recovered) {
            stage.clients().pace(OptionalDouble.of(EASED_RATE));
            // Only the run's recovery phase starts a node that has died by itself.
            BooleanSupplier hasDeadNode = () -> stage.cluster().nodes().stream().anyMatch(stage.cluster()::isCrashed);
            recovered = play.until(RecoveryCheck.BOUND, PROBE_MILLIS,
                    () -> hasDeadNode.getAsBoolean() || serves.getAsBoolean()) && !hasDeadNode.getAsBoolean();
            stage.clients().pace(OptionalDouble.empty());
        }
        if (recovered && stage.cluster().nodes().contains(play.node())) stage.clients().readBack(play.node());
        record(number, episode, began, play.signs(), missed, recovered);
        return recovered || !canProbe;
    }

    private void record(int number, Episode episode, long began, List<PlayedEpisode.Sighting> seen, String missed,
            boolean recovered) {
        stage.journal().accept(new PlayedEpisode(number, episode.name(), episode.optional(), began,
                stage.historyNanos().getAsLong(), episode.states(), seen, missed, recovered));
    }

    public boolean isThrough() {
        return series.isDone();
    }

    @Override
    public boolean hasFault() {
        return playing;
    }

    @Override
    public boolean awaitsRecovery() {
        return !playing;
    }

    @Override
    public void abort() {
        aborted = true;
    }

    /** Ends the series with all faults healed, and returns whether the cluster has recovered from every episode. */
    public boolean end() throws InterruptedException {
        abort();
        try {
            return series.get(END_WITHIN.toSeconds(), TimeUnit.SECONDS);
        } catch (ExecutionException | TimeoutException e) {
            throw new IllegalStateException("the nemesis failed: " + e.getMessage(), e);
        }
    }
}
