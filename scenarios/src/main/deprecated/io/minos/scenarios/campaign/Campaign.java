package io.minos.scenarios.campaign;

import io.minos.scenarios.sim.Played;
import io.minos.scenarios.sim.SimulatedScenario;
import io.minos.scenarios.sim.search.SeedSearch;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.LongFunction;

/** @deprecated Use {@link SeedSearch}. */
@Deprecated
public final class Campaign {
    private final SeedSearch search;

    public record Plan(long first, long last, int jobs, boolean untilFailure) {
        public Plan {
            new SeedSearch.Plan(first, last, jobs, untilFailure); // validates
        }

        SeedSearch.Plan current() {
            return new SeedSearch.Plan(first, last, jobs, untilFailure);
        }
    }

    public Campaign(Plan plan, LongFunction<SimulatedScenario> scenarios, Player player, Consumer<Played> onViolation) {
        search = new SeedSearch(plan.current(), scenarios, player, onViolation);
    }

    public Tally tally() {
        return Tally.of(search.tally());
    }

    public Tally run(BooleanSupplier outOfTime) throws InterruptedException {
        return Tally.of(search.run(outOfTime));
    }
}
