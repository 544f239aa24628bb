package io.minos.scenarios.draw;

import io.minos.nemesis.fault.Moment;
import java.time.Duration;
import java.util.List;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * How a moment is drawn for which an outage waits.
 *
 * @param aim the node that the moment is about
 * @param applies whether the moment can come in a run with this setup
 */
record MomentRecipe(double weight, Aim aim, Function<Dice, Moment> draw, Predicate<Setup> applies) {
    /** These can come when an outage has begun or ended, so a fault waits for them from then on. */
    static final List<MomentRecipe> RECIPES = List.of(
            new MomentRecipe(5, Aim.LEADER, dice -> new Moment.LeaderElected(Duration.ofMillis(200)),
                    setup -> setup.nodes() > 1),
            new MomentRecipe(1.5, Aim.FOLLOWER, dice -> new Moment.FollowerLags(dice.oneOf(20, 100)),
                    setup -> setup.nodes() > 1),
            new MomentRecipe(1.5, Aim.FOLLOWER, dice -> new Moment.SnapshotOnItsWay(), setup -> setup.nodes() > 1),
            new MomentRecipe(2, Aim.LEADER, dice -> new Moment.LeaseEnds(Duration.ofMillis(500)), Setup::hasLeases));

    /** Returns one of its moments, by which a store is asked whether it reveals them. */
    Moment example() {
        return draw.apply(Dice.of(0, "example"));
    }
}
