package io.minos.scenarios.draw;

import io.minos.checker.internal.events.FaultTrait;
import io.minos.nemesis.fault.FaultKind;
import io.minos.nemesis.fault.Moment;
import io.minos.nemesis.fault.Moment.Work;
import io.minos.nemesis.internal.Aim;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * How a moment is drawn for which an outage waits.
 *
 * @param aim the node that the moment is about
 * @param applies whether the moment can come in a run with this setup
 * @param causes the kinds of fault whose requests it waits for; empty if it comes of an outage or by itself
 */
record MomentRecipe(double weight, Aim aim, Function<Dice, Moment> draw, Predicate<Setup> applies,
        Set<FaultKind> causes) {
    /** What the logs of most stores say when they do something rare and delicate. */
    private static final List<String> LOG_LINES = List.of("(?i)snapshot", "(?i)compact", "(?i)became leader|leading");
    private static final Set<FaultKind> MEMBER_CHANGES = Stream.of(FaultKind.values())
            .filter(kind -> kind.definition().has(FaultTrait.CHANGES_MEMBERS)).collect(Collectors.toSet());

    /** Those without causes can come when an outage has begun or ended, so a fault waits for them from then on. */
    static final List<MomentRecipe> RECIPES = List.of(
            new MomentRecipe(5, Aim.LEADER, dice -> new Moment.LeaderElected(Duration.ofMillis(200)),
                    setup -> setup.nodes() > 1),
            new MomentRecipe(1.5, Aim.FOLLOWER, dice -> new Moment.FollowerLags((int) dice.scaled(5, 200)),
                    setup -> setup.nodes() > 1),
            new MomentRecipe(1.5, Aim.RANDOM, MomentRecipe::snapshotArrives, setup -> setup.nodes() > 1),
            new MomentRecipe(2, Aim.LEADER, dice -> new Moment.LeaseEnds(Duration.ofMillis(500)), Setup::hasLeases),
            new MomentRecipe(2, Aim.RANDOM, dice -> new Moment.LogLine(dice.pick(LOG_LINES), delay(dice, 300)),
                    setup -> true),
            during(1, Work.COMPACTION, Set.of(FaultKind.COMPACT)),
            after(3, Work.COMPACTION, Set.of(FaultKind.COMPACT)),
            during(2, Work.DEFRAGMENTATION, Set.of(FaultKind.DEFRAGMENT)),
            after(3, Work.DEFRAGMENTATION, Set.of(FaultKind.DEFRAGMENT)),
            during(0.5, Work.SNAPSHOT, Set.of(FaultKind.SNAPSHOT)),
            new MomentRecipe(1, Aim.RANDOM, dice -> new Moment.During(Work.LEADERSHIP_TRANSFER, delay(dice, 5)),
                    Setup::hasRoles, Set.of(FaultKind.TRANSFER_LEADER)),
            during(1, Work.MEMBERSHIP_CHANGE, MEMBER_CHANGES),
            after(1, Work.MEMBERSHIP_CHANGE, MEMBER_CHANGES));

    MomentRecipe(double weight, Aim aim, Function<Dice, Moment> draw, Predicate<Setup> applies) {
        this(weight, aim, draw, applies, Set.of());
    }

    /**
     * Returns the line by which a node logs that it gets a snapshot. {@link Moment.SnapshotOnItsWay} is polled between
     * faults, so it misses a small snapshot, which arrives while the outage that made it necessary is being healed.
     */
    static Moment snapshotArrives(Dice dice) {
        return new Moment.LogLine("(?i)(receiving|received|getting) (a |database )?snapshot", delay(dice, 300));
    }

    /** On a small store such a request takes a few milliseconds. */
    private static MomentRecipe during(double weight, Work work, Set<FaultKind> causes) {
        return new MomentRecipe(weight, Aim.RANDOM, dice -> new Moment.During(work, delay(dice, 2)),
                setup -> true, causes);
    }

    /** Work goes on after the response, and stores such as etcd commit what they have done up to 100 ms later. */
    private static MomentRecipe after(double weight, Work work, Set<FaultKind> causes) {
        return new MomentRecipe(weight, Aim.RANDOM, dice -> new Moment.After(work, delay(dice, 100)),
                setup -> true, causes);
    }

    private static Duration delay(Dice dice, long millisMax) {
        return Duration.ofMillis(dice.scaled(1, millisMax + 1) - 1);
    }

    /** Returns those that a fault of this kind brings about in a run with this setup. */
    static List<MomentRecipe> causedBy(FaultKind kind, Setup setup) {
        return RECIPES.stream().filter(moment -> moment.causes.contains(kind) && moment.canCome(setup)).toList();
    }

    boolean canCome(Setup setup) {
        return applies.test(setup) && setup.offer().reveals(example());
    }

    /** Returns one of its moments, by which a store is asked whether it reveals them. */
    Moment example() {
        return draw.apply(Dice.of(0, "example"));
    }
}
