package io.minos.scenarios.draw;

import io.minos.nemesis.fault.FaultKind;
import io.minos.nemesis.internal.Aim;
import io.minos.nemesis.internal.DrawRule.Role;
import io.minos.scenarios.plan.DetectedDamage;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The faults that a hunt draws, and the reasons why it does not draw the others, as their definitions state them. */
final class FaultRecipes {
    /** Published seeds depend on this order. A new kind needs no entry, and comes after these. */
    private static final List<String> ORDER = List.of("""
            kill partition pause power-cut partition-one-way clog flapping stall-thread failpoint disk-error latency
            slow-disk client-partition cpu-throttle slow-link reset loss duplicate reorder clock-jump clock-drift
            transfer-leader defragment compact snapshot member-replace member-remove member-add-learner wipe bit-flip
            torn-end roll-back rolling-restart disk-full read-only-disk restore""".split("\\s+"));

    static final List<FaultRecipe> RECIPES = Stream.concat(ORDER.stream().map(FaultKind::parse),
                    Stream.of(FaultKind.values())).distinct()
            .flatMap(kind -> kind.definition().drawRule().map(rule -> FaultRecipe.of(kind, rule)).stream()).toList();

    /** Why a kind has no recipe. */
    static final Map<FaultKind, String> NOT_DRAWN = Stream.of(FaultKind.values())
            .filter(kind -> !kind.definition().whyNotDrawn().isEmpty())
            .collect(Collectors.toUnmodifiableMap(kind -> kind, kind -> kind.definition().whyNotDrawn()));

    private FaultRecipes() {}

    /** Returns a recipe for each damage that the store promises to detect. The damaged node stays a member. */
    static List<FaultRecipe> damage(Subject subject) {
        return subject.program().map(program -> DetectedDamage.of(subject.scenario(), program)).orElse(List.of())
                .stream().map(damage -> FaultRecipe.of(FaultKind.parse(damage.kind()),
                        Role.EXCLUSIVE.of(1, Aim.LEADER, Aim.FOLLOWER).ifNodeCanBeLost()
                                .with(dice -> Map.of("files", damage.files(), "stays", "true")))).toList();
    }
}
