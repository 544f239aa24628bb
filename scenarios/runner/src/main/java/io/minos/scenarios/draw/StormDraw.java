package io.minos.scenarios.draw;

import io.minos.checker.internal.durability.BallastWorkload;
import io.minos.checker.internal.workload.register.RegisterWorkload;
import io.minos.checker.workload.WorkloadDefinition;
import io.minos.nemesis.fault.FaultKind;
import io.minos.nemesis.fault.FaultSpec;
import io.minos.nemesis.fault.Target;
import io.minos.nemesis.fault.Trigger;
import io.minos.scenarios.scenario.Workload;
import io.minos.scenarios.scenario.internal.Odds;
import io.minos.scenarios.scenario.internal.StormTable;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Draws the storm of a run. Each run leaves some kinds out, so that those which hide a bug do not always come. */
final class StormDraw {
    /** Five rounds fit, and so one long calm. */
    private static final int SECONDS = 72;
    private static final double USUAL_NODES = 3;
    private static final Duration ROUND = Duration.ofSeconds(12);
    private static final int KEYS_MAX = 3;
    private static final double RATE = 20;
    /** The weight of a kind that only a workload asks for. */
    private static final int GUEST_WEIGHT = 1;

    /**
     * @param chance that a run has the kind
     * @param direction replaces the drawn one, unless it is empty
     */
    private record Row(FaultKind kind, double chance, int weight, String direction) {
        Row(FaultKind kind, double chance, int weight) {
            this(kind, chance, weight, "");
        }
    }

    /** These kinds are injected and healed within milliseconds. */
    private static final List<Row> TABLE = List.of(
            new Row(FaultKind.PARTITION, 1, 8),
            new Row(FaultKind.PAUSE, 0.9, 6),
            new Row(FaultKind.KILL, 1, 24),
            new Row(FaultKind.POWER_CUT, 1, 14),
            new Row(FaultKind.PARTITION_ONE_WAY, 0.5, 2, "in"),
            new Row(FaultKind.PARTITION_ONE_WAY, 0.5, 2, "out"),
            new Row(FaultKind.CLOG, 0.6, 3),
            new Row(FaultKind.CLOG, 0.6, 3, "in"),
            new Row(FaultKind.CLOG, 0.6, 3, "out"),
            new Row(FaultKind.LATENCY, 0.7, 5),
            new Row(FaultKind.RESET, 0.4, 2),
            new Row(FaultKind.CLIENT_RESET, 0.2, 1),
            new Row(FaultKind.COMPACT, 0.2, 1),
            new Row(FaultKind.DEFRAGMENT, 0.2, 1));

    private StormDraw() {}

    static boolean applies(Setup setup) {
        return setup.has(FaultKind.PARTITION, FaultKind.PAUSE, FaultKind.KILL);
    }

    static boolean slowsRestarts(Workload workload) {
        return workload.definition() instanceof BallastWorkload;
    }

    static boolean suits(Workload workload) {
        return !slowsRestarts(workload) && !needsCalm(workload);
    }

    /** Each election lets every lease begin anew. */
    static boolean needsCalm(Workload workload) {
        return workload.definition().traits().contains(WorkloadDefinition.Trait.NEEDS_MANY_OPERATIONS);
    }

    /** Leaves the processors to elections and restarts. Few registers are soon used up, so each round has fresh ones. */
    static Workload lean(Workload workload) {
        if (workload.definition() instanceof RegisterWorkload registers) {
            return Workload.of(new RegisterWorkload(registers.share(), Math.min(KEYS_MAX, registers.keys()),
                    registers.operationsPerKey(), 0, registers.lastingKeys()));
        }
        return WorkloadDraw.slowed(workload, 3);
    }

    /** @param threats the kinds that the run's workloads are to meet */
    static FaultDraw of(Dice dice, Setup setup, List<FaultKind> threats) {
        List<Row> possible = TABLE.stream().filter(row -> setup.has(row.kind())).toList();
        List<Row> rows = new ArrayList<>(possible);
        // A failing sync takes a second, which only a storm without elections can spare.
        if (!setup.isReplicated()) rows.add(new Row(FaultKind.DISK_ERROR, 1, 4));
        rows.removeIf(row -> !dice.chance(row.chance()) && !row.equals(possible.get(0)));
        for (FaultKind kind : threats) {
            if (StormTable.allows(kind) && rows.stream().noneMatch(row -> row.kind() == kind)) {
                rows.add(new Row(kind, 1, GUEST_WEIGHT));
            }
        }
        List<FaultSpec> entries = rows.stream().flatMap(row -> setup.recipesOf(row.kind()).stream()
                .map(recipe -> entry(row, recipe, dice, setup))).toList();
        // A fault costs more in a larger cluster, whose links grow with the square of its nodes, and on recorded disks.
        double share = !setup.isReplicated() ? 0
                : Math.min(setup.has(FaultKind.POWER_CUT) ? 0.5 : 1, Math.pow(USUAL_NODES / setup.nodes(), 2));
        long seconds = Math.max(ROUND.toSeconds(), Math.round(SECONDS * share));
        return new FaultDraw(List.of(), entries, Duration.ofSeconds(seconds), false);
    }

    /**
     * On loopback, a round of messages is over before a fault can react, so latency holds for all nodes and for long.
     * A node that has crashed stays away for its start too.
     */
    private static FaultSpec entry(Row row, FaultRecipe recipe, Dice dice, Setup setup) {
        Trigger.Storm usual = StormTable.DEFAULTS;
        boolean slows = row.kind() == FaultKind.LATENCY;
        Map<String, String> parameters = new TreeMap<>(
                row.direction().isEmpty() ? recipe.draw(dice, setup) : Map.of("direction", row.direction()));
        if (slows && dice.chance(Odds.STORM_WITH_JITTER)) parameters.put("jitter", parameters.get("latency"));
        return new FaultSpec(row.kind(), slows ? new Target.All() : new Target.Any(),
                parameters,
                new Trigger.Storm(row.weight(), usual.shortest(), RATE, ROUND, usual.calm()),
                slows ? ROUND : Duration.ofMillis(
                        setup.electionMillis() * (recipe.restarts() ? 1 : StormTable.ELECTIONS_MAX)), true);
    }
}
