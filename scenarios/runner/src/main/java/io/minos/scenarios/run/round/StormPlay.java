package io.minos.scenarios.run.round;

import io.minos.checker.measure.state.GeneralState;
import io.minos.nemesis.fault.Moment;
import io.minos.scenarios.cluster.node.NodeInspection;
import io.minos.scenarios.run.episode.EpisodeStage;
import io.minos.scenarios.run.schedule.FaultScheduler;
import io.minos.scenarios.run.schedule.ScheduledFault;
import io.minos.scenarios.run.schedule.Sensor;
import io.minos.scenarios.run.schedule.StateSensors;
import io.minos.scenarios.run.storm.StormSchedule;
import io.minos.scenarios.run.storm.StormSetup;
import io.minos.scenarios.run.storm.StormSigns;
import io.minos.scenarios.run.storm.StormState;
import io.minos.scenarios.run.storm.StormStep;
import io.minos.scenarios.scenario.section.StormTable;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;

/**
 * Performs the steps of a {@link StormSchedule} on a cluster, and reads its signs. It decides nothing. For one lane.
 */
final class StormPlay {
    /**
     * How a round has ended.
     *
     * @param kept the outage that stays in force until the caller releases it, if there is one
     * @param stale the node that the outage before it has hit; empty if there is none
     */
    record Ending(List<ScheduledFault> kept, String stale) {}

    private final EpisodeStage stage;
    private final FaultScheduler scheduler;
    private final List<String> nodes;
    private final Optional<Sensor> elections;
    /** The faults whose heal the schedule has not seen yet, by their numbers. */
    private final Map<Integer, ScheduledFault> faults = new HashMap<>();

    private final Map<StormStep.Watch, Sensor> watches = new HashMap<>();
    private StormState state;

    StormPlay(StormTable table, EpisodeStage stage, RandomGenerator random, boolean mayLoseMajority) {
        this.stage = stage;
        scheduler = stage.scheduler();
        nodes = Stream.concat(stage.cluster().nodes().stream(), stage.backends().stream())
                .toList();
        StateSensors sensors = stage.sensors();
        elections = sensors.declared(GeneralState.JUST_ELECTED.text(), nodes);
        boolean hasLogs = stage.cluster().capability(NodeInspection.class).isPresent();
        state = StormSchedule.initial(
                new StormSetup(
                        table,
                        stage.cluster().nodes(),
                        stage.backends(),
                        mayLoseMajority,
                        elections.isPresent(),
                        hasLogs ? sensors.loggedInStorms() : List.of(),
                        hasLogs ? sensors.loggedUnderLoad() : List.of()),
                random.nextLong());
    }

    /**
     * Injects faults for this long, and returns when they are healed.
     *
     * @param keepsOutage whether the round ends by taking the leader away, which stays away after the other heals
     */
    Ending perform(Duration length, boolean keepsOutage) {
        state = StormSchedule.beginRound(state, scheduler.nanos(), length, keepsOutage);
        StormSigns signs = look(List.of());
        while (true) {
            StormSchedule.Transition transition = StormSchedule.next(state, signs);
            state = transition.state();
            for (StormStep step : transition.steps()) {
                if (step instanceof StormStep.BeginCalm calm) {
                    return new Ending(calm.kept().map(faults::get).stream().toList(), calm.stale());
                }
                signs = perform(step, signs);
            }
        }
    }

    /** Returns for how long Minos itself has held the storm up. */
    long stalledNanos() {
        return state.stalledNanos();
    }

    /** Returns the signs that hold after the step. */
    private StormSigns perform(StormStep step, StormSigns signs) {
        if (step instanceof StormStep.Wait wait) {
            watches.keySet().retainAll(wait.watches());
            wait.watches()
                    .forEach(watch -> watches.computeIfAbsent(
                            watch,
                            absent -> stage.sensors()
                                    .declared(watch.state(), nodes)
                                    .orElseThrow()));
            scheduler.rest(wait.time());
            return look(wait.watches());
        } else if (step instanceof StormStep.AskLeaders) {
            return answered(signs, StormSigns.Answers.ofLeaders(stage.cluster().leadingNodes()));
        } else if (step instanceof StormStep.AskTarget ask) {
            return answered(signs, signs.answers().withTarget(ask.fault(), scheduler.hasTarget(ask.fault())));
        } else if (step instanceof StormStep.Inject inject) {
            faults.put(inject.number(), stage.begin(inject.fault()));
        } else if (step instanceof StormStep.Heal heal) {
            faults.get(heal.number()).release();
        } else if (step instanceof StormStep.AwaitHeals heals) {
            scheduler.awaitHeals(heals.numbers().stream().map(faults::get).toList());
        } else if (step instanceof StormStep.ScaleWrites scale) {
            stage.clients().scale(scale.factor());
        } else if (step instanceof StormStep.RestoreWrites) {
            stage.clients().pace(OptionalDouble.empty());
        } else if (step instanceof StormStep.ReadAt read) {
            stage.clients().readAt(read.node());
        } else {
            throw new IllegalArgumentException("a storm cannot perform the step " + step);
        }
        return signs;
    }

    private StormSigns answered(StormSigns signs, StormSigns.Answers answers) {
        return signs.answered(scheduler.nanos(), scheduler.awaitsSteadyState(), answers);
    }

    private StormSigns look(List<StormStep.Watch> watched) {
        Optional<String> elected = elections.flatMap(Sensor::look).flatMap(Moment.Seen::node);
        Map<StormStep.Watch, String> sightings = new HashMap<>();
        for (StormStep.Watch watch : watched) {
            watches.get(watch).look().flatMap(Moment.Seen::node).ifPresent(node -> sightings.put(watch, node));
        }
        Map<Integer, StormSigns.Progress> progress = new HashMap<>();
        faults.forEach((number, fault) -> progress.put(number, progress(fault)));
        faults.keySet().removeIf(number -> progress.get(number).isHealed());
        return new StormSigns(
                scheduler.nanos(),
                stage.clients().writes(),
                scheduler.isStopped(),
                scheduler.awaitsSteadyState(),
                progress,
                elected,
                sightings,
                StormSigns.Answers.NONE);
    }

    /** The fault's lane goes on meanwhile, so its stages are read before the values that those stages set. */
    private static StormSigns.Progress progress(ScheduledFault fault) {
        boolean isHealed = fault.isHealed();
        boolean isInjected = fault.isInjected();
        List<String> targets = fault.targets();
        return new StormSigns.Progress(
                targets, targets.stream().filter(fault::isOutageOf).toList(), isInjected, isHealed, fault.restart());
    }
}
