package io.minos.scenarios.runner.internal.round;

import io.minos.nemesis.fault.FaultSpec;
import io.minos.scenarios.runner.internal.episode.EpisodeStage;
import io.minos.scenarios.runner.internal.schedule.ScheduledFault;
import io.minos.scenarios.runner.internal.schedule.Sensor;
import io.minos.scenarios.scenario.internal.Odds;
import io.minos.scenarios.scenario.internal.StormTable;
import java.util.List;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.random.RandomGenerator;

/**
 * An outage that lasts until its node has missed some writes. At times the leader leaves as that node returns, so that
 * the other nodes must defend those writes against a stale candidate, in whichever state they are. For one lane.
 */
final class Burst {
    private static final int WRITES_MAX = 48;
    private static final double RATE_FACTOR = 6;

    private final EpisodeStage stage;
    private final StormTargets targets;
    private final ScheduledFault outage;
    private final RandomGenerator dice;
    private final long endWrites;
    private final Optional<FaultSpec> ofLeader;
    private boolean hasWritten;
    private Optional<Sensor> state = Optional.empty();

    /** Raises the rate of the writes. */
    Burst(EpisodeStage stage, StormTargets targets, StormTable outages, ScheduledFault outage, RandomGenerator dice) {
        this.stage = stage;
        this.targets = targets;
        this.outage = outage;
        this.dice = dice;
        ofLeader = Odds.BURST_ENDS_WITH_LEADER.draw(dice) ? Optional.of(middling(outages.pick(dice))) : Optional.empty();
        endWrites = stage.clients().writes() + dice.nextInt(WRITES_MAX / 4, WRITES_MAX / (ofLeader.isPresent() ? 2 : 1));
        stage.clients().scale(RATE_FACTOR);
    }

    /** The middle of a fault's range is by default enough for an election. */
    private static FaultSpec middling(FaultSpec longest) {
        return longest.lasting(longest.duration().plus(StormTable.trigger(longest).shortest()).dividedBy(2));
    }

    boolean hitsLeader() {
        return ofLeader.isPresent();
    }

    /** Ends the burst if its time has come, and returns whether it goes on. */
    boolean advance() {
        if (!hasWritten && stage.clients().writes() >= endWrites) {
            hasWritten = true;
            stage.clients().pace(OptionalDouble.empty());
            List<String> states = stage.sensors().loggedUnderLoad();
            if (ofLeader.isPresent() && !states.isEmpty()) {
                state = stage.sensors().declared(states.get(dice.nextInt(states.size())), targets.nodes());
            }
        }
        boolean isDue = hasWritten && state.map(sign -> sign.look().isPresent()).orElse(true);
        if (!isDue && !outage.isHealed()) return true;
        ofLeader.filter(any -> isDue).ifPresent(fault -> targets.leaders().stream()
                .filter(leader -> !outage.targets().contains(leader)).findFirst()
                .ifPresent(leader -> targets.hit(fault, leader, dice)));
        end();
        return false;
    }

    void end() {
        outage.release();
        stage.clients().pace(OptionalDouble.empty());
    }
}
