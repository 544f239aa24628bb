package io.minos.scenarios.sim.search;

import io.minos.scenarios.run.Workers;
import io.minos.scenarios.sim.Played;
import io.minos.scenarios.sim.SimulatedScenario;
import java.util.Collections;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.LongFunction;

/** Simulates a range of seeds in parallel. Each simulation has one thread, so the number of jobs changes no result. */
public final class SeedSearch {
    private final Plan plan;
    private final LongFunction<SimulatedScenario> scenarios;
    private final Simulator player;
    private final Consumer<Played> onViolation;
    private final AtomicLong nextSeed;
    private SearchResult tally = SearchResult.empty();

    /**
     * What to play.
     *
     * @param first seed
     * @param last seed, played as well
     * @param jobs threads
     * @param untilFailure end with the first violation or failure of Minos; seeds that are being played then are played to their end
     */
    public record Plan(long first, long last, int jobs, boolean untilFailure) {
        public Plan {
            if (last < first || jobs < 1) {
                throw new IllegalArgumentException(
                        "a search needs seeds and jobs, not seeds " + first + " to " + last + " and " + jobs + " jobs");
            }
        }
    }

    /**
     * @param scenarios of each seed
     * @param onViolation told of each, one at a time, in no order; should be quick
     */
    public SeedSearch(
            Plan plan, LongFunction<SimulatedScenario> scenarios, Simulator player, Consumer<Played> onViolation) {
        this.plan = plan;
        this.scenarios = scenarios;
        this.player = player;
        this.onViolation = onViolation;
        this.nextSeed = new AtomicLong(plan.first());
    }

    /** So far; from any thread. */
    public synchronized SearchResult tally() {
        return tally;
    }

    /** @param outOfTime asked before each seed; once true, no other is begun */
    public SearchResult run(BooleanSupplier outOfTime) throws InterruptedException {
        try (var workers = new Workers(plan.jobs())) {
            workers.run(Collections.nCopies(plan.jobs(), () -> work(outOfTime)));
        }
        return tally();
    }

    private void work(BooleanSupplier outOfTime) {
        while (!outOfTime.getAsBoolean() && !(plan.untilFailure() && tally().invalid() + tally().failed() > 0)) {
            long seed = nextSeed.getAndIncrement();
            if (seed > plan.last()) {
                return;
            }
            play(seed);
        }
    }

    private void play(long seed) {
        Played played;
        try {
            played = player.play(scenarios.apply(seed), seed);
        } catch (RuntimeException | StackOverflowError e) {
            add(new SearchResult.Failure(seed, e));
            return;
        }
        add(played);
    }

    private synchronized void add(SearchResult.Failure failure) {
        tally = tally.with(failure);
    }

    private synchronized void add(Played played) {
        tally = tally.with(played);
        if (played.violation().isPresent()) {
            onViolation.accept(played);
        }
    }
}
