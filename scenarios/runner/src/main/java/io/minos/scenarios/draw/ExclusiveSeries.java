package io.minos.scenarios.draw;

import io.minos.checker.internal.events.FaultTrait;
import io.minos.nemesis.fault.FaultKind;
import io.minos.nemesis.fault.FaultSpec;
import io.minos.nemesis.fault.Target;
import io.minos.nemesis.internal.Aim;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Set;

/**
 * Draws a run in which members are damaged, removed and replaced one after the other. An ordinary run has at most one
 * such fault, so it never hits a member that has joined, and a short hunt would leave most kinds untried.
 */
final class ExclusiveSeries {
    /** A set's elements are never overwritten, so the final reads still show damage to an old record. */
    static final Set<String> WORKLOADS = Set.of("set");
    private static final int FAULTS = 4;
    private static final int DETECTED_MAX = 2;
    /** The nodes' files have some contents by then. */
    private static final long FIRST_MILLIS = 2_000;
    private static final long LENGTH_MILLIS = 500;

    private ExclusiveSeries() {}

    /**
     * Returns no faults if the cluster can have no exclusive one.
     *
     * @param allowed the recipes whose faults the cluster can have and the store's guarantees cover
     * @param detected the recipes for damage that the store guarantees to detect. Such a guarantee is always tested.
     */
    static List<FaultSpec> of(Dice dice, Setup setup, List<FaultRecipe> allowed, List<FaultRecipe> detected) {
        List<FaultRecipe> left = new ArrayList<>(allowed.stream()
                .filter(recipe -> recipe.isExclusive() && recipe.own().isEmpty() && recipe.applies().test(setup))
                .toList());
        List<FaultRecipe> series = new ArrayList<>(dice.some(left.stream().filter(detected::contains).toList(), DETECTED_MAX));
        // The sooner a bit flips, the less likely it is that a snapshot covers its record.
        series.sort(Comparator.comparing(recipe -> !recipe.kind().definition().has(FaultTrait.CORRUPTS_FILES)));
        int lasting = series.size();
        left.removeAll(detected);
        while (series.size() < FAULTS && !left.isEmpty()) {
            series.add(left.remove(left.indexOf(dice.weighted(left, FaultRecipe::weight))));
        }
        if (series.isEmpty()) {
            return List.of();
        }
        var faults = new FaultTimetable(dice, setup, allowed);
        long at = FIRST_MILLIS;
        List<String> undamaged = new ArrayList<>(setup.names());
        for (int i = 0; i < series.size(); i++) {
            // Nodes are named, because an optional fault that waits for a leader could overlap with the next one.
            String node = dice.pick(undamaged);
            if (i < lasting) {
                undamaged.remove(node); // If a later fault replaced it, the final reads would not see the damage.
            }
            Target usual = series.get(i).kind().usualTarget(); // A failover can hit only the leader.
            faults.add(series.get(i), List.of(usual.needsLeader() ? usual : new Target.Named(List.of(node))),
                    FaultTimetable.after(at), LENGTH_MILLIS);
            at += LENGTH_MILLIS + faults.elections(100, 150);
            faults.awaitRecovery(at);
        }
        // The nodes then have to read the membership and the data that the series has left on their disks.
        faults.add(Aim.ALL, at, 100, FaultKind.KILL, FaultKind.KILL, FaultKind.POWER_CUT);
        return faults.before(Long.MAX_VALUE);
    }
}
