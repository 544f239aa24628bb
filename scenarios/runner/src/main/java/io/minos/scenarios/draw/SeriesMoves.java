package io.minos.scenarios.draw;

import static io.minos.nemesis.internal.Aim.ALL;
import static io.minos.nemesis.internal.Aim.FOLLOWER;
import static io.minos.nemesis.internal.Aim.RANDOM;

import io.minos.checker.internal.events.FaultTrait;
import io.minos.nemesis.cluster.Capability;
import io.minos.nemesis.fault.FaultKind;
import io.minos.nemesis.fault.Moment;
import io.minos.nemesis.fault.Target;
import io.minos.nemesis.internal.Aim;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/** The moves of exclusive faults. They come in a series, so that some hit a member that has only just joined. */
final class SeriesMoves {
    private static final int FAULTS = 4;
    private static final int LASTING_MAX = 2;
    private static final Optional<Moment> RECOVERED = Optional.of(new Moment.Recovered());

    private SeriesMoves() {}

    static boolean isDamage(FaultRecipe recipe) {
        return !recipe.isOwn() && recipe.kind().definition().has(FaultTrait.DAMAGES_FILES);
    }

    static boolean isOperation(FaultRecipe recipe) {
        return !recipe.isOwn() && recipe.isExclusive() && !isDamage(recipe);
    }

    /** Members change, restart in turn or run out of space. One crash in a change stays within the guarantees. */
    static void operations(FaultTimetable faults, Dice dice, Setup setup) {
        boolean crashes = dice.chance(0.5);
        // A restored node would demand a login, and Minos has none for it.
        boolean hasUsers = setup.subject().scenario().with(setup.workloads()).hasUsers();
        List<FaultRecipe> series = FaultRecipes.some(dice, FAULTS,
                setup.recipes(recipe -> isOperation(recipe) && !(hasUsers && recipe.kind() == FaultKind.RESTORE)));
        for (FaultRecipe recipe : series) {
            Aim aim = dice.pick(recipe.aims());
            faults.add(recipe, faults.targets(aim), faults.end() + dice.scaled(200, 1_500),
                    dice.scaled(800, 3_000) * (aim == ALL ? setup.nodes() : 1), RECOVERED);
        }
        List<MomentRecipe> moments = series.stream()
                .flatMap(recipe -> MomentRecipe.causedBy(recipe.kind(), setup).stream()).toList();
        // In a failover the store has already lost its primary.
        if (crashes && !moments.isEmpty() && series.stream().noneMatch(one -> one.kind() == FaultKind.FAILOVER)) {
            faults.crash(faults.targets(RANDOM), 0, Optional.of(dice.pick(moments).draw().apply(dice)));
        }
    }

    /** Damage that the store guarantees to detect comes first and stays. Other nodes then lose files and rejoin. */
    static void damage(FaultTimetable faults, Dice dice, Setup setup) {
        List<FaultRecipe> series = new ArrayList<>(dice.some(setup.recipes(FaultRecipe::lasting), LASTING_MAX));
        // The sooner a bit flips, the less likely it is that a snapshot covers its record.
        series.sort(Comparator.comparing(recipe -> !recipe.kind().definition().has(FaultTrait.CORRUPTS_FILES)));
        series.addAll(FaultRecipes.some(dice, FAULTS - 1 - series.size(),
                setup.recipes(recipe -> isDamage(recipe) && !recipe.lasting())));
        // Files are damaged only once the other nodes accept a write, which standbys never do.
        boolean sparesPrimary = setup.offer().lacks(Capability.STANDBYS).isEmpty();
        // If a later fault replaced a node, the final reads would not see its damage.
        List<String> nodes = dice.shuffled(setup.dataNodes());
        for (int index = 0; index < series.size(); index++) {
            List<Target> node = FaultTimetable.named(List.of(nodes.get(index % nodes.size())));
            faults.add(series.get(index), sparesPrimary ? faults.targets(FOLLOWER) : node, faults.end() + 1_000, 500,
                    RECOVERED);
        }
    }
}
