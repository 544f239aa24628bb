package io.minos.scenarios.draw;

import io.minos.checker.internal.events.FaultTrait;
import io.minos.nemesis.fault.FaultKind;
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

    /** What a fault does for a run, which decides how it is placed among the others. */
    enum Role {
        /** It takes nodes or links away for about as long as an election takes. Several may overlap. */
        OUTAGE,
        /** It makes the cluster slow or lopsided, and lasts while outages come and go. */
        CONDITION,
        /** An operator asks for it, and it is over when the store has answered. */
        OPERATION,
        /** It changes the members or needs all other nodes, so nothing overlaps with it. */
        EXCLUSIVE
    }

    interface Parameters {
        Parameters NONE = (dice, setup) -> Map.of();

        Map<String, String> draw(Dice dice, Setup setup);
    }

    FaultRecipe(FaultKind kind, Role role, double weight, Aim... aims) {
        this(kind, role, weight, List.of(aims), Parameters.NONE, setup -> true);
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

    boolean isExclusive() {
        return role == Role.EXCLUSIVE;
    }

    FaultRecipe with(Parameters others) {
        return new FaultRecipe(kind, role, weight, aims, others, applies);
    }

    /** Returns this recipe with one parameter, which has one of these values. */
    FaultRecipe with(String parameter, String... values) {
        return with((dice, setup) -> Map.of(parameter, dice.oneOf(values)));
    }

    FaultRecipe onlyIf(Predicate<Setup> condition) {
        return new FaultRecipe(kind, role, weight, aims, parameters, condition);
    }
}
