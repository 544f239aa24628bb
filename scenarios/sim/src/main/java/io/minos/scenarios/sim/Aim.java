package io.minos.scenarios.sim;

import io.minos.nemesis.fault.Target;
import io.minos.scenarios.hunt.draw.Dice;
import java.util.List;
import java.util.stream.IntStream;

/** Whom seeds aim a kind of fault at. */
enum Aim {
    /** One, several or all, and often the leader: who dies or sleeps. */
    LIVES,
    /** One, several or all: what each has for itself, such as a disk or a clock. */
    BELONGINGS,
    /** One, and what connects it with the others. */
    LINKS,
    /** One at a time, whose place others take. */
    ONE,
    /** Nobody else. */
    LEADER;

    private static final Target ANY = new Target.Any();
    private static final Target LEADING = new Target.Leader();

    /** One member alone has no peers, and nobody that could take its place. */
    boolean isPossible(int members) {
        return members > 1 || this == LIVES || this == BELONGINGS;
    }

    /** Never several at once, whatever a scenario says. */
    boolean isForOne() {
        return this == ONE || this == LEADER;
    }

    Target drawn(Dice dice, int members) {
        return switch (this) {
            case LIVES ->
                dice.oneOf(ANY, ANY, LEADING, LEADING, new Target.Follower(), several(dice, members), new Target.All());
            case BELONGINGS -> dice.oneOf(ANY, ANY, LEADING, several(dice, members), new Target.All());
            case LINKS -> dice.oneOf(ANY, LEADING, LEADING, new Target.Follower());
            case ONE -> dice.oneOf(ANY, ANY, ANY, LEADING);
            case LEADER -> LEADING;
        };
    }

    private static Target several(Dice dice, int members) {
        return members == 1 ? ANY : new Target.Named(some(dice, members));
    }

    /** Some but not all of those that the cluster begins with. */
    static List<String> some(Dice dice, int members) {
        return dice.some(names(members), dice.between(1, members - 1));
    }

    static List<String> names(int members) {
        return IntStream.rangeClosed(1, members).mapToObj(SimulatedSystem::name).toList();
    }
}
