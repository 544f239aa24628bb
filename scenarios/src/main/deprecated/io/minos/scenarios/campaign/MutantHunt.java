package io.minos.scenarios.campaign;

import io.minos.scenarios.sim.SimulatedScenario;
import io.minos.scenarios.sim.search.MutantSearch;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.LongFunction;

/** @deprecated Use {@link MutantSearch}. */
@Deprecated
public final class MutantHunt {
    private final MutantSearch search;

    public record Quarry(String id, String bug) {}

    public record Outcome(Quarry quarry, Tally tally) {
        public Optional<Tally.Found> caught() {
            return tally.violations().values().stream().min(Comparator.comparingLong(Tally.Found::seed));
        }
    }

    public MutantHunt(Campaign.Plan plan, LongFunction<SimulatedScenario> scenarios, Player player) {
        search = new MutantSearch(plan.current(), scenarios, player);
    }

    public static List<Quarry> catalogue() {
        return MutantSearch.catalogue().stream().map(known -> new Quarry(known.id(), known.bug())).toList();
    }

    public Outcome hunt(Quarry quarry) throws InterruptedException {
        return new Outcome(quarry, Tally.of(search.search(new MutantSearch.KnownBug(quarry.id(), quarry.bug())).tally()));
    }
}
