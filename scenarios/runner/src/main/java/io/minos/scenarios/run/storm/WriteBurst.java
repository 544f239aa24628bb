package io.minos.scenarios.run.storm;

import io.minos.nemesis.fault.FaultSpec;
import io.minos.scenarios.scenario.section.Odds;
import io.minos.scenarios.scenario.section.StormTable;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.random.RandomGenerator;

/**
 * An outage that lasts until its node has missed some writes. At times the leader leaves as that node returns, so that
 * the other nodes must defend those writes against a stale candidate, in whichever state they are.
 *
 * @param ofLeader the fault that hits the leader at the end, if one does
 * @param watch the state in which that fault is to find some node; it is watched only after the writes
 */
record WriteBurst(
        StormFault outage,
        long endWrites,
        Optional<FaultSpec> ofLeader,
        boolean hasWritten,
        Optional<StormStep.Watch> watch,
        long seed) {
    private static final int WRITES_MAX = 48;
    private static final double RATE_FACTOR = 6;

    /** Raises the rate of the writes while this outage is in force. */
    static void begin(StormTurn turn, StormFault outage, RandomGenerator dice) {
        Optional<FaultSpec> ofLeader = Odds.BURST_ENDS_WITH_LEADER.draw(dice)
                ? Optional.of(middling(turn.setup().outages().pick(dice)))
                : Optional.empty();
        long endWrites =
                turn.signs().writes() + dice.nextInt(WRITES_MAX / 4, WRITES_MAX / (ofLeader.isPresent() ? 2 : 1));
        turn.setBurst(
                Optional.of(new WriteBurst(outage, endWrites, ofLeader, false, Optional.empty(), dice.nextLong())));
        turn.add(new StormStep.ScaleWrites(RATE_FACTOR));
        if (ofLeader.isPresent()) turn.skipGap(dice);
    }

    /** The middle of a fault's range is by default enough for an election. */
    private static FaultSpec middling(FaultSpec longest) {
        return longest.lasting(
                longest.duration().plus(StormTable.trigger(longest).shortest()).dividedBy(2));
    }

    /** Ends the burst that is under way, if there is one. */
    static void end(StormTurn turn) {
        turn.state().burst().ifPresent(burst -> {
            turn.heal(burst.outage);
            turn.add(new StormStep.RestoreWrites());
        });
        turn.setBurst(Optional.empty());
    }

    /** Ends the burst if its sign has come or its outage is over. */
    void advance(StormTurn turn) {
        var dice = new SplittableRandom(seed);
        boolean isWritten = turn.signs().writes() >= endWrites;
        Optional<StormStep.Watch> state = isWritten && ofLeader.isPresent()
                ? WaitingFault.watchOneOf(turn.setup().statesUnderLoad(), dice)
                : Optional.empty();
        StormFault current = outage.updated(turn.signs());
        boolean isDue =
                isWritten && state.map(turn.signs().sightings()::containsKey).orElse(true);
        if (!isDue && !turn.faults().isHealed(outage)) {
            if (isWritten && !hasWritten) turn.add(new StormStep.RestoreWrites());
            turn.setBurst(Optional.of(new WriteBurst(current, endWrites, ofLeader, isWritten, state, seed)));
            return;
        }
        if (isDue && ofLeader.isPresent()) {
            turn.leaders().stream()
                    .filter(leader -> !current.targets().contains(leader))
                    .findFirst()
                    .flatMap(leader -> new StormTargets(turn).at(ofLeader.get(), leader, dice))
                    .ifPresent(turn::inject);
        }
        end(turn);
    }
}
