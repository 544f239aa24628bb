package io.minos.scenarios.sim.search;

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
public final class MutantSearch {
    private final SeedSearch.Plan plan;
    private final LongFunction<SimulatedScenario> scenarios;
    private final Simulator player;

    /** A bug of the catalogue, see {@link Mutant}. */
    public record KnownBug(String id, String bug) {}

    /** @param tally of the seeds that were played with it */
    public record Outcome(KnownBug knownBug, SearchResult tally) {
        /** The smallest seed that broke a promise, and which; empty: the bug went unseen. */
        public Optional<SearchResult.Found> caught() {
            return tally.violations().values().stream().min(Comparator.comparingLong(SearchResult.Found::seed));
        }
    }

    /** @param plan for each bug; always ends with the first violation */
    public MutantSearch(SeedSearch.Plan plan, LongFunction<SimulatedScenario> scenarios, Simulator player) {
        this.plan = new SeedSearch.Plan(plan.first(), plan.last(), plan.jobs(), true);
        // Only a pass needs evidence, and the next seed is likelier to show the bug than an extension without faults.
        this.scenarios = seed ->
                ScenarioCopies.with(scenarios.apply(seed), "extensionsMax", 0).orElseThrow();
        this.player = player;
    }

    /** Returns the bugs that are not set aside, in their order. */
    public static List<KnownBug> catalogue() {
        return bugs(false);
    }

    /** Returns the bugs of the blind test, in their order; see {@link Mutant#setAside}. */
    public static List<KnownBug> setAside() {
        return bugs(true);
    }

    private static List<KnownBug> bugs(boolean setAside) {
        return Mutant.all().stream()
                .filter(mutant -> mutant.setAside() == setAside)
                .map(mutant -> new KnownBug(mutant.id(), mutant.bug()))
                .toList();
    }

    /** @throws IllegalArgumentException the catalogue has no such bug */
    public Outcome search(KnownBug knownBug) throws InterruptedException {
        Mutant mutant = Mutant.find(knownBug.id())
                .orElseThrow(() -> new IllegalArgumentException("no mutant " + knownBug.id()));
        try (Planted planted = Planted.plant(mutant)) {
            return new Outcome(knownBug, new SeedSearch(plan, scenarios, player, found -> {}).run(() -> false));
        }
    }
}
