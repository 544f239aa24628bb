package io.minos.scenarios.draw;

import io.minos.checker.internal.events.FaultTrait;
import io.minos.nemesis.fault.FaultKind;
import io.minos.nemesis.internal.Aim;
import io.minos.nemesis.internal.DrawRule;
import io.minos.nemesis.internal.DrawRule.Role;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;

/**
 * How one kind of fault is drawn.
 *
 * @param weight how likely a run has it, against the other recipes of its role
 * @param aims one of these is drawn; one that is listed twice is twice as likely
 * @param parameters draws those of the scenario file
 * @param applies whether the store's guarantees hold under it in a run with this setup
 */
record FaultRecipe(FaultKind kind, Role role, double weight, List<Aim> aims, Parameters parameters,
        Predicate<Setup> applies) {

    interface Parameters {
        Map<String, String> draw(Dice dice, Setup setup);
    }

    private record Choices(Dice dice, Setup setup) implements DrawRule.Choices {
        @Override
        public String oneOf(String... values) {
            return dice.oneOf(values);
        }

        @Override
        public String ofElection(int percentMin, int percentMax) {
            return Math.max(1, dice.scaled(percentMin, percentMax) * setup.electionMillis() / 100) + "ms";
        }
    }

    static FaultRecipe of(FaultKind kind, DrawRule rule) {
        return new FaultRecipe(kind, rule.role(), rule.weight(), rule.aims(),
                (dice, setup) -> rule.parameters().apply(new Choices(dice, setup)),
                setup -> setup.nodes() >= rule.nodesMin() && (rule.withLargeValues() || !setup.hasLargeValues()));
    }

    /** Returns about how long it takes to inject and to heal. */
    long overheadMillis() {
        return role == Role.EXCLUSIVE ? 2_500 : restarts() ? 1_000 : kind.isBetweenNodes() ? 600 : 300;
    }

    /** Returns whether it is an outage after which a node has to start again. */
    boolean restarts() {
        return !isExclusive()
                && kind.definition().has(FaultTrait.ENDS_PROCESS, FaultTrait.FAILS_DISK, FaultTrait.CONDITIONAL);
    }

    /** Returns this recipe with one parameter, which has one of these values. */
    FaultRecipe with(String parameter, String... values) {
        return new FaultRecipe(kind, role, weight, aims, (dice, setup) -> Map.of(parameter, dice.oneOf(values)), applies);
    }

    boolean isExclusive() {
        return role == Role.EXCLUSIVE;
    }
}
