package io.minos.scenarios.sim;

import io.minos.node.sim.Randomness;
import io.minos.node.sim.WorldOptions;
import io.minos.scenarios.hunt.draw.Dice;
import io.minos.scenarios.scenario.RunOptions;
import io.minos.scenarios.scenario.Scenario;
import java.time.Duration;

/** Draws from a seed what a simulation is like: the world, the load, and every fault with its time. */
public final class Swarm {
    private static final int EXTENSIONS_MAX = 2;
    private static final Duration SETTLE_WITHIN = Duration.ofSeconds(60);

    /** What a seed spends its processor time on. */
    enum Focus {
        /** A heavy load, with any election timeout. */
        OPERATIONS,
        /** A light load, with bursts of faults, quick elections and frequent snapshots. */
        FAULTS,
        /** The same faults, with only the cheapest workload, and enough clients to reach every short-lived leader. */
        CONSENSUS
    }

    private Swarm() {}

    public static SimulatedScenario draw(long seed) {
        return draw(seed, RunOptions.NONE);
    }

    /** What is overridden changes nothing else that is drawn, but for the faults, which fit the size and the duration. */
    public static SimulatedScenario draw(long seed, RunOptions overrides) {
        Randomness randomness = new Randomness(seed);
        Dice dice = new Dice(randomness.stream("swarm-focus", 0));
        Focus focus = dice.oneOf(Focus.values());
        int members = overrides.nodes().orElse(DrawnWorld.members(randomness, focus));
        // Several short seeds try more combinations than a long one, but some states take long to build up.
        Duration duration = overrides.duration().orElse(Duration.ofSeconds(dice.chance(0.1) ? 60 : 20));
        Scenario.Cluster cluster = DrawnWorld.cluster(randomness, focus, members);
        WorldOptions world = DrawnWorld.of(randomness, focus, cluster);
        DrawnLoad load = DrawnLoad.of(randomness, focus);
        Scenario scenario = Scenario.plain("swarm-" + seed, "drawn from seed " + seed, cluster, load.workloads(),
                DrawnFaults.of(randomness, focus, world, duration), duration, overrides.rate().orElse(load.rate()),
                overrides.concurrency().orElse(load.concurrency()), load.timeout(), load.compactEvery());
        return new SimulatedScenario(scenario, world, SETTLE_WITHIN,
                load.leases(), load.users(), load.askProgressEvery(), SimulatedScenario.WITHOUT_END,
                overrides.duration().isPresent() ? 0 : EXTENSIONS_MAX);
    }
}
