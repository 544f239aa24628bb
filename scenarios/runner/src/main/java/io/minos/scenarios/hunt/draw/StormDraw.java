package io.minos.scenarios.hunt.draw;

import io.minos.checker.measure.state.GeneralState;
import io.minos.checker.rule.durability.BallastWorkload;
import io.minos.checker.rule.register.RegisterWorkload;
import io.minos.checker.workload.WorkloadDefinition;
import io.minos.nemesis.fault.FaultKind;
import io.minos.nemesis.fault.FaultSpec;
import io.minos.nemesis.fault.IoAction;
import io.minos.nemesis.fault.Target;
import io.minos.nemesis.fault.Trigger;
import io.minos.nemesis.fault.definition.DrawRule.Role;
import io.minos.nemesis.fault.definition.FaultDefinition.Mechanism;
import io.minos.scenarios.run.schedule.StateSensors;
import io.minos.scenarios.scenario.section.Odds;
import io.minos.scenarios.scenario.section.StormTable;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * Draws the storm of a run: the usual outages, and a further fault of some families. Each family has dice of its own,
 * so every two of them meet in some runs, and a fault that hides a bug does not always come.
 */
final class StormDraw {
    /** Five rounds fit, and so one long calm. */
    private static final int SECONDS = 72;

    private static final double USUAL_NODES = 3;
    private static final Duration ROUND = Duration.ofSeconds(12);
    private static final int KEYS_MAX = 3;
    /** Faults a second. */
    static final double RATE = 20;
    /** The weights of the kinds that {@link #TABLE} does not have. */
    private static final int FAULT_WEIGHT = 2;

    private static final int ACTION_WEIGHT = 3;
    /** A procedure or a graceful stop may keep a node of a cluster away for seconds, and the round waits for it. */
    private static final int LENGTHY_WEIGHT = 1;
    /** A node without peers has all the time for its own work. */
    private static final int UNREPLICATED_WEIGHT_FACTOR = 3;
    /** Enough for a node to notice a fault of its disk, its clock or its clients. */
    private static final long NOTICED_MILLIS = 1_500;

    private static final long UNREPLICATED_OUTAGE_MILLIS = 200;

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
            new Row(FaultKind.KILL, 1, 32),
            new Row(FaultKind.POWER_CUT, 1, 14),
            new Row(FaultKind.PARTITION_ONE_WAY, 0.5, 2, "in"),
            new Row(FaultKind.PARTITION_ONE_WAY, 0.5, 2, "out"),
            new Row(FaultKind.CLOG, 0.6, 3),
            new Row(FaultKind.CLOG, 0.6, 3, "in"),
            new Row(FaultKind.CLOG, 0.6, 3, "out"),
            new Row(FaultKind.LATENCY, 0.7, 5),
            new Row(FaultKind.RESET, 0.4, 2));

    /** A fault at one system call is brief, and runs the code that handles the call's error. */
    private static final Map<FaultFamily, Set<IoAction>> AT_IO_POINTS = Map.of(
            FaultFamily.KILL, Set.of(IoAction.KILL),
            FaultFamily.POWER_CUT, Set.of(IoAction.POWER_CUT, IoAction.TORN_WRITE),
            FaultFamily.DISK_ERROR, Set.of(IoAction.EIO),
            FaultFamily.FULL_DISK, Set.of(IoAction.ENOSPC));

    private StormDraw() {}

    static boolean applies(Setup setup) {
        return setup.has(FaultKind.PARTITION, FaultKind.PAUSE, FaultKind.KILL);
    }

    static boolean slowsRestarts(WorkloadDefinition workload) {
        return workload instanceof BallastWorkload;
    }

    static boolean suits(WorkloadDefinition workload) {
        return !slowsRestarts(workload) && !needsCalm(workload);
    }

    /** Each election lets every lease begin anew. */
    static boolean needsCalm(WorkloadDefinition workload) {
        return workload.traits().contains(WorkloadDefinition.Trait.NEEDS_MANY_OPERATIONS);
    }

    /** Leaves the processors to elections and restarts. Few registers are soon used up, so each round has fresh ones. */
    static WorkloadDefinition lean(WorkloadDefinition workload) {
        if (workload instanceof RegisterWorkload registers) {
            return new RegisterWorkload(
                    registers.share(),
                    Math.min(KEYS_MAX, registers.keys()),
                    registers.operationsPerKey(),
                    0,
                    registers.lastingKeys());
        }
        // A request of a megabyte outlasts a storm's short election timeouts, and the writes behind it all time out.
        return WorkloadDraw.slowed(WorkloadDraw.withoutLargeRequests(workload), 3);
    }

    /** Returns the conditions that this setup can bring about, in order. */
    static List<Condition> conditions(Setup setup) {
        if (!setup.subject().generatesLoad()) return List.of();
        Set<Condition> all = new TreeSet<>();
        setup.recipes(recipe -> !recipe.isOwn())
                .forEach(recipe -> FaultFamily.of(recipe.kind())
                        .map(FaultFamily::condition)
                        .ifPresent(all::add));
        all.add(Condition.AGED);
        if (setup.workloads().stream().anyMatch(one -> one instanceof RegisterWorkload)) {
            all.addAll(List.of(Condition.LARGE_VALUES, Condition.CONTENTION));
        }
        if (setup.canCrash()) all.add(Condition.STARTING);
        if (setup.isReplicated()) all.add(Condition.CATCHING_UP);
        if (setup.canDepose()) all.add(Condition.JUST_ELECTED);
        if (setup.servesWithMajority()) all.add(Condition.BARE_MAJORITY);
        DrawnState.of(setup).stream()
                .filter(state -> GeneralState.named(state.name()).isEmpty()
                        && state.bytes() == 0
                        && StateSensors.OF_STORMS.contains(state.by()))
                .forEach(state -> all.add(Condition.situation(state.name())));
        return List.copyOf(all);
    }

    /**
     * @param run counts the earlier storms
     * @param threats the kinds that the run's workloads are to meet
     */
    static FaultDraw of(long run, Setup setup, List<FaultKind> threats, boolean bareMajority) {
        Dice dice = Dice.of(run, "storm");
        // A node that crashes all the time never writes enough to flush or compact, unless its peers write for it.
        double rate = setup.isReplicated() ? RATE : Dice.of(run, "storm rate").scaled(1, (long) RATE);
        List<FaultSpec> entries = new ArrayList<>(outages(dice, setup, rate));
        List<FaultRecipe> further = new ArrayList<>();
        Stream.of(FaultFamily.values()).forEach(family -> further.addAll(further(family, run, setup)));
        // No peer makes up for what a single node loses by ignoring a failed sync.
        Stream<FaultKind> wanted =
                Stream.concat(threats.stream(), Stream.of(FaultKind.DISK_ERROR).filter(any -> !setup.isReplicated()));
        setup.recipesOf(wanted.distinct().toArray(FaultKind[]::new)).stream()
                .filter(recipe -> !recipe.isExclusive()
                        && entries.stream().noneMatch(entry -> entry.kind() == recipe.kind())
                        && further.stream().noneMatch(other -> other.kind() == recipe.kind()))
                .forEach(further::add);
        for (FaultRecipe recipe : further) {
            entries.add(entry(new Row(recipe.kind(), 1, weight(recipe, setup)), recipe, dice, setup, rate));
        }
        // A fault costs more in a larger cluster, whose links grow with the square of its nodes, and on recorded disks.
        double share = !setup.isReplicated()
                ? 0
                : Math.min(setup.has(FaultKind.POWER_CUT) ? 0.5 : 1, Math.pow(USUAL_NODES / setup.nodes(), 2));
        long seconds = Math.max(2 * ROUND.toSeconds(), Math.round(SECONDS * share));
        return new FaultDraw(
                List.of(), entries, Duration.ofSeconds(seconds), bareMajority && setup.servesWithMajority());
    }

    private static int weight(FaultRecipe recipe, Setup setup) {
        int usual = recipe.role() == Role.OPERATION ? ACTION_WEIGHT : FAULT_WEIGHT;
        if (!setup.isReplicated()) return usual * UNREPLICATED_WEIGHT_FACTOR;
        return recipe.role() == Role.PROCEDURE || recipe.kind() == FaultKind.ROLLING_RESTART ? LENGTHY_WEIGHT : usual;
    }

    /** Returns the entries of the usual kinds. */
    static List<FaultSpec> outages(Dice dice, Setup setup, double rate) {
        List<Row> possible = TABLE.stream().filter(row -> setup.has(row.kind())).toList();
        List<FaultSpec> entries = new ArrayList<>();
        for (Row row : possible) {
            if (!dice.chance(row.chance()) && !row.equals(possible.get(0))) continue;
            entries.add(entry(row, setup.recipesOf(row.kind()).get(0), dice, setup, rate));
        }
        return entries;
    }

    /** Returns one fault of the family, or none. An operator's requests are cheap, so they all come. */
    private static List<FaultRecipe> further(FaultFamily family, long run, Setup setup) {
        Dice dice = Dice.of(run, "storm " + family.condition().name());
        if (!dice.chance(setup.isReplicated() ? Odds.STORM_WITH_FAMILY : Odds.UNREPLICATED_STORM_WITH_FAMILY)) {
            return List.of();
        } else if (family == FaultFamily.GRACEFUL_STOP) {
            return setup.stops();
        }
        List<FaultRecipe> kinds = setup
                .recipes(recipe -> !recipe.isOwn()
                        && StormTable.allows(recipe.kind())
                        && FaultFamily.of(recipe.kind()).equals(Optional.of(family))
                        && TABLE.stream().noneMatch(row -> row.kind() == recipe.kind()))
                .stream()
                // A full quota refuses the writes of all nodes, and with them the storm's further faults.
                .map(recipe -> recipe.kind() == FaultKind.DISK_FULL ? recipe.with("quota", "false") : recipe)
                .toList();
        Optional<FaultRecipe> atCall = setup.has(FaultKind.IO_POINT)
                ? setup.points().nextCalls(dice, setup, AT_IO_POINTS.getOrDefault(family, Set.of())::contains)
                : Optional.empty();
        if (atCall.isPresent() && (kinds.isEmpty() || dice.chance(Odds.FAMILY_AT_IO_POINT))) {
            return List.of(atCall.get());
        }
        return family == FaultFamily.MAINTENANCE ? kinds : FaultRecipes.some(dice, 1, kinds);
    }

    /**
     * On loopback, a round of messages is over before a fault can react, so latency holds for all nodes and for long.
     * A node that has crashed stays away for its start too.
     */
    private static FaultSpec entry(Row row, FaultRecipe recipe, Dice dice, Setup setup, double rate) {
        Trigger.Storm usual = StormTable.DEFAULTS;
        boolean slows = row.kind() == FaultKind.LATENCY;
        Map<String, String> parameters = new TreeMap<>(
                row.direction().isEmpty() ? recipe.draw(dice, setup) : Map.of("direction", row.direction()));
        if (slows && dice.chance(Odds.STORM_WITH_JITTER)) parameters.put("jitter", parameters.get("latency"));
        return new FaultSpec(
                row.kind(),
                slows ? new Target.All() : new Target.Any(),
                parameters,
                new Trigger.Storm(row.weight(), usual.shortest(), rate, ROUND, usual.calm()),
                slows ? ROUND : Duration.ofMillis(longestMillis(recipe, setup)),
                true);
    }

    private static long longestMillis(FaultRecipe recipe, Setup setup) {
        long outage = setup.electionMillis() * (recipe.restarts() ? 1 : StormTable.ELECTIONS_MAX);
        if (recipe.role() == Role.OPERATION) {
            return StormTable.DEFAULTS.shortest().toMillis();
        }
        // A node without peers serves nobody while it is away, and has no election to outlast.
        if (!setup.isReplicated() && recipe.role() == Role.OUTAGE) return Math.min(outage, UNREPLICATED_OUTAGE_MILLIS);
        return TABLE.stream().anyMatch(row -> row.kind() == recipe.kind())
                        || (recipe.role() == Role.OUTAGE
                                && !recipe.kind().definition().uses(Mechanism.MEMORY_LIMIT))
                ? outage
                : Math.max(outage, NOTICED_MILLIS);
    }
}
