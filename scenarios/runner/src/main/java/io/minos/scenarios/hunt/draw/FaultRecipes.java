package io.minos.scenarios.hunt.draw;

import io.minos.checker.history.index.FaultTrait;
import io.minos.nemesis.fault.FaultKind;
import io.minos.nemesis.fault.FaultSpec;
import io.minos.nemesis.fault.Moment;
import io.minos.nemesis.fault.Target;
import io.minos.nemesis.fault.definition.Aim;
import io.minos.nemesis.fault.definition.DrawRule;
import io.minos.nemesis.fault.definition.DrawRule.Role;
import io.minos.scenarios.scenario.plan.DetectedDamage;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The faults that a hunt draws, and the reasons why it does not draw the others, as their definitions state them. */
final class FaultRecipes {
    static final List<FaultRecipe> RECIPES = Stream.of(FaultKind.values())
            .flatMap(kind -> kind.definition().drawRule().map(rule -> FaultRecipe.of(kind, rule)).stream())
            .toList();

    /** Why a kind has no recipe. */
    static final Map<FaultKind, String> NOT_DRAWN = Stream.of(FaultKind.values())
            .filter(kind -> !kind.definition().whyNotDrawn().isEmpty())
            .collect(Collectors.toUnmodifiableMap(
                    kind -> kind, kind -> kind.definition().whyNotDrawn()));

    private FaultRecipes() {}

    /** Draws up to {@code count} different recipes by their weights. */
    static List<FaultRecipe> some(Dice dice, int count, List<FaultRecipe> recipes) {
        List<FaultRecipe> left = new ArrayList<>(recipes);
        List<FaultRecipe> chosen = new ArrayList<>();
        while (chosen.size() < count && !left.isEmpty()) {
            chosen.add(left.remove(left.indexOf(dice.weighted(left, FaultRecipe::weight))));
        }
        return chosen;
    }

    /**
     * Returns a recipe for each fault of the subject's file. Those of a role weigh as much together as all its other
     * recipes. Upgrades are left to {@link MixedVersions}, which keeps them apart from changes of the members.
     */
    static List<FaultRecipe> own(List<FaultSpec> faults) {
        return faults.stream()
                .filter(fault -> !fault.facts().has(FaultTrait.CHANGES_VERSION))
                .map(fault -> {
                    Role role = role(fault);
                    double weight = RECIPES.stream()
                                    .filter(recipe -> recipe.role() == role)
                                    .mapToDouble(FaultRecipe::weight)
                                    .sum()
                            / faults.stream()
                                    .filter(other -> role(other) == role)
                                    .count();
                    return new FaultRecipe(
                            fault.kind(),
                            role,
                            weight,
                            List.of(Aim.RANDOM),
                            (dice, setup) -> fault.parameters(),
                            setup -> fits(fault, setup),
                            Optional.of(fault),
                            false);
                })
                .toList();
    }

    /** Minos does not know what a command does, and so not which other faults the store can bear meanwhile. */
    private static Role role(FaultSpec fault) {
        return fault.kind().definition().drawRule().map(DrawRule::role).orElse(Role.EXCLUSIVE);
    }

    private static boolean fits(FaultSpec fault, Setup setup) {
        return (setup.nodes() > 1 || !(fault.target() instanceof Target.Follower))
                && fault.target().missingGroup(setup.nodes()).isEmpty()
                && RECIPES.stream()
                        .allMatch(recipe -> recipe.kind() != fault.kind()
                                || recipe.applies().test(setup))
                && fault.trigger().moment().stream()
                        .allMatch(moment -> setup.offer().reveals(moment)
                                && (setup.hasLeases() || !(moment instanceof Moment.LeaseEnds)));
    }

    /** Returns a recipe for each damage that the store promises to detect. The damaged node stays a member. */
    static List<FaultRecipe> damage(Subject subject) {
        return subject
                .program()
                .map(program -> DetectedDamage.of(subject.scenario(), program))
                .orElse(List.of())
                .stream()
                .map(damage -> new FaultRecipe(
                        FaultKind.parse(damage.kind()),
                        Role.EXCLUSIVE,
                        1,
                        List.of(Aim.RANDOM),
                        (dice, setup) -> Map.of("files", damage.files(), "stays", "true"),
                        setup -> setup.dataNodes().size() >= 3,
                        Optional.empty(),
                        true))
                .toList();
    }
}
