package io.minos.scenarios.hunt.draw;

import io.minos.checker.history.index.FaultTrait;
import io.minos.nemesis.fault.FaultKind;
import io.minos.nemesis.fault.FaultSpec;
import io.minos.nemesis.fault.Moment;
import io.minos.nemesis.fault.Target;
import io.minos.nemesis.fault.Trigger;
import io.minos.nemesis.fault.definition.Aim;
import io.minos.nemesis.fault.definition.DrawRule;
import io.minos.nemesis.fault.definition.DrawRule.Role;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * How one kind of fault is drawn.
 *
 * @param weight how likely a run has it, against the other recipes of its role
 * @param aims one of these is drawn; one that is listed twice is twice as likely
 * @param parameters draws those of the scenario file
 * @param applies whether the store's guarantees hold under it in a run with this setup
 * @param own the fault of the subject's file that it repeats, with that fault's target
 * @param lasting whether it damages files and leaves them so
 */
record FaultRecipe(
        FaultKind kind,
        Role role,
        double weight,
        List<Aim> aims,
        Parameters parameters,
        Predicate<Setup> applies,
        Optional<FaultSpec> own,
        boolean lasting) {
    FaultRecipe(
            FaultKind kind, Role role, double weight, List<Aim> aims, Parameters parameters, Predicate<Setup> applies) {
        this(kind, role, weight, aims, parameters, applies, Optional.empty(), false);
    }

    interface Parameters {
        Map<String, String> draw(Dice dice, Setup setup);
    }

    private record Choices(Dice dice, Setup setup) implements DrawRule.Choices {
        @Override
        public String oneOf(String... values) {
            return dice.oneOf(values);
        }

        @Override
        public String scaled(long min, long max, String unit) {
            return dice.scaled(min, max) + unit;
        }

        @Override
        public String ofElection(int percentMin, int percentMax) {
            return Math.max(1, dice.scaled(percentMin, percentMax) * setup.electionMillis() / 100) + "ms";
        }
    }

    static FaultRecipe of(FaultKind kind, DrawRule rule) {
        return new FaultRecipe(
                kind,
                rule.role(),
                rule.weight(),
                rule.aims(),
                (dice, setup) -> rule.parameters().apply(new Choices(dice, setup)),
                setup -> setup.nodes() >= rule.nodesMin() && (rule.withLargeValues() || !setup.hasLargeValues()));
    }

    /** Draws the parameters of one fault. A store that cannot promote a learner is not asked to. */
    Map<String, String> draw(Dice dice, Setup setup) {
        var fault = new FaultSpec(
                kind, new Target.Any(), parameters.draw(dice, setup), new Trigger.After(Duration.ZERO), Duration.ZERO);
        return fault.promotingParameter()
                .filter(name -> !setup.offer().promotesLearners())
                .map(name -> fault.with(name, "false"))
                .orElse(fault)
                .parameters();
    }

    boolean has(FaultTrait... traits) {
        return kind.definition().has(traits);
    }

    /** Returns whether it is an outage after which a node has to start again. */
    boolean restarts() {
        return !isExclusive()
                && kind.definition()
                        .has(
                                FaultTrait.ENDS_PROCESS,
                                FaultTrait.FAILS_DISK,
                                FaultTrait.CONDITIONAL,
                                FaultTrait.SETS_FAILPOINT);
    }

    /** Returns this recipe with one parameter, which has one of these values. */
    FaultRecipe with(String parameter, String... values) {
        return new FaultRecipe(
                kind, role, weight, aims, (dice, setup) -> Map.of(parameter, dice.oneOf(values)), applies);
    }

    /** Returns the kinds that the cluster must allow and the guarantees must cover. */
    Stream<FaultKind> kinds() {
        return own.map(fault -> Stream.concat(fault.kindsToCover().stream(), fault.includedKinds().stream()))
                .orElseGet(() -> kind == FaultKind.DISK_ERROR ? Stream.of(kind, FaultKind.KILL) : Stream.of(kind));
    }

    /** Returns the trigger that the file gives it. An exclusive fault has none, since it must not come late. */
    Optional<Moment> ownMoment() {
        return own.filter(fault -> !isExclusive())
                .flatMap(fault -> fault.trigger().moment());
    }

    boolean isOwn() {
        return own.isPresent();
    }

    /** Returns whether it has an episode to itself. An episode's other faults could last until its steps time out. */
    boolean isExclusive() {
        return role == Role.EXCLUSIVE || role == Role.PROCEDURE;
    }
}
