package io.minos.scenarios.campaign;

import io.minos.node.mutant.Mutant;
import io.minos.node.mutant.Planted;
import io.minos.scenarios.sim.SimulatedScenario;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.LongFunction;

/**
 * Plants a known bug in the node and plays seeds until one breaks a promise: what the simulator and its checks are worth. One at
 * a time in a JVM, since all its nodes have the bug.
 */
public final class MutantHunt {
    private final Campaign.Plan plan;
    private final LongFunction<SimulatedScenario> scenarios;
    private final Player player;

    /** A bug of the catalogue, see {@link Mutant}. */
    public record Quarry(String id, String bug) {}

    /** @param tally of the seeds that were played with it */
    public record Outcome(Quarry quarry, Tally tally) {
        /** The smallest seed that broke a promise, and which; empty: the bug went unseen. */
        public Optional<Tally.Found> caught() {
            return tally.violations().values().stream().min(Comparator.comparingLong(Tally.Found::seed));
        }
    }

    /** @param plan for each bug; always ends with the first violation */
    public MutantHunt(Campaign.Plan plan, LongFunction<SimulatedScenario> scenarios, Player player) {
        this.plan = new Campaign.Plan(plan.first(), plan.last(), plan.jobs(), true);
        this.scenarios = scenarios;
        this.player = player;
    }

    /** The whole catalogue, in its order. */
    public static List<Quarry> catalogue() {
        return Mutant.all().stream().map(mutant -> new Quarry(mutant.id(), mutant.bug())).toList();
    }

    /** @throws IllegalArgumentException the catalogue has no such bug */
    public Outcome hunt(Quarry quarry) throws InterruptedException {
        Mutant mutant = Mutant.find(quarry.id()).orElseThrow(() -> new IllegalArgumentException("no mutant " + quarry.id()));
        try (Planted planted = Planted.plant(mutant)) {
            return new Outcome(quarry, new Campaign(plan, scenarios, player, found -> { }).run(() -> false));
        }
    }
}
