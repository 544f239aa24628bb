package io.minos.scenarios.draw;

import static io.minos.scenarios.draw.Aim.ALL;
import static io.minos.scenarios.draw.Aim.FOLLOWER;
import static io.minos.scenarios.draw.Aim.FOLLOWERS;
import static io.minos.scenarios.draw.Aim.LEADER;
import static io.minos.scenarios.draw.Aim.RANDOM;
import static io.minos.scenarios.draw.FaultRecipe.Role.CONDITION;
import static io.minos.scenarios.draw.FaultRecipe.Role.EXCLUSIVE;
import static io.minos.scenarios.draw.FaultRecipe.Role.OPERATION;
import static io.minos.scenarios.draw.FaultRecipe.Role.OUTAGE;

import io.minos.nemesis.fault.FaultKind;
import io.minos.scenarios.plan.DetectedDamage;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;

/** The faults that a hunt draws, and the reasons why it does not draw the others. */
final class FaultRecipes {
    /** Without one node, a smaller cluster has no majority that holds every acknowledged write. */
    private static final Predicate<Setup> CAN_LOSE_A_NODE = setup -> setup.nodes() >= 3;

    static final List<FaultRecipe> RECIPES = List.of(
            new FaultRecipe(FaultKind.KILL, OUTAGE, 8, LEADER, LEADER, FOLLOWER, RANDOM, ALL, ALL),
            new FaultRecipe(FaultKind.PARTITION, OUTAGE, 14, LEADER, LEADER, LEADER, FOLLOWER, RANDOM),
            new FaultRecipe(FaultKind.PAUSE, OUTAGE, 7, LEADER, LEADER, LEADER, FOLLOWER, RANDOM),
            new FaultRecipe(FaultKind.POWER_CUT, OUTAGE, 4, LEADER, FOLLOWER, ALL, ALL, ALL),
            new FaultRecipe(FaultKind.PARTITION_ONE_WAY, OUTAGE, 2.5, LEADER, LEADER, FOLLOWER)
                    .with("direction", "in", "out"),
            new FaultRecipe(FaultKind.CLOG, OUTAGE, 2, LEADER, LEADER, FOLLOWER, ALL),
            new FaultRecipe(FaultKind.FLAPPING, OUTAGE, 1, LEADER, RANDOM).with((dice, setup) ->
                    Map.of("down", millis(dice, setup, 30, 150), "up", millis(dice, setup, 20, 100))),
            new FaultRecipe(FaultKind.STALL_THREAD, OUTAGE, 2.5, LEADER, LEADER, FOLLOWER),
            new FaultRecipe(FaultKind.FAILPOINT, OUTAGE, 8, LEADER, FOLLOWER).with((dice, setup) ->
                    Map.of("name", "*", "term", dice.oneOf("panic", "panic", "sleep(\"100ms\")", "sleep(\"1s\")"))),
            new FaultRecipe(FaultKind.DISK_ERROR, OUTAGE, 0.7, LEADER, FOLLOWER),

            new FaultRecipe(FaultKind.LATENCY, CONDITION, 5, ALL, ALL, ALL, LEADER, FOLLOWER).with((dice, setup) ->
                    Map.of("latency", millis(dice, setup, 3, 15))),
            new FaultRecipe(FaultKind.SLOW_DISK, CONDITION, 4, FOLLOWERS, FOLLOWERS, LEADER, FOLLOWER, ALL)
                    .with("factor", "10", "30", "50", "80"),
            new FaultRecipe(FaultKind.CLIENT_PARTITION, CONDITION, 3, FOLLOWERS, FOLLOWERS, FOLLOWER, LEADER)
                    .onlyIf(setup -> setup.nodes() > 1),
            new FaultRecipe(FaultKind.CPU_THROTTLE, CONDITION, 2, LEADER, FOLLOWER, FOLLOWER)
                    .with("percent", "2", "5", "10"),
            new FaultRecipe(FaultKind.SLOW_LINK, CONDITION, 1, FOLLOWER, FOLLOWER, LEADER)
                    .with("rate", "64KiB", "256KiB").onlyIf(setup -> !setup.hasLargeValues()),
            new FaultRecipe(FaultKind.RESET, CONDITION, 1, LEADER, RANDOM, ALL).with("interval", "200ms", "1s"),
            new FaultRecipe(FaultKind.LOSS, CONDITION, 1, LEADER, RANDOM, ALL).with("rate", "0.02", "0.1"),
            new FaultRecipe(FaultKind.DUPLICATE, CONDITION, 0.3, RANDOM, ALL),
            new FaultRecipe(FaultKind.REORDER, CONDITION, 0.3, RANDOM, ALL),
            new FaultRecipe(FaultKind.CLOCK_JUMP, CONDITION, 0.7, LEADER, LEADER, RANDOM)
                    .with("by", "-600s", "-5s", "5s", "600s"),
            new FaultRecipe(FaultKind.CLOCK_DRIFT, CONDITION, 0.2, LEADER, RANDOM).with("by", "-50%", "100%"),

            new FaultRecipe(FaultKind.TRANSFER_LEADER, OPERATION, 3, FOLLOWER),
            new FaultRecipe(FaultKind.DEFRAGMENT, OPERATION, 3, LEADER, FOLLOWER, ALL),
            new FaultRecipe(FaultKind.COMPACT, OPERATION, 2, RANDOM).with("keep", "1", "20", "200"),
            new FaultRecipe(FaultKind.SNAPSHOT, OPERATION, 1, RANDOM),

            new FaultRecipe(FaultKind.MEMBER_REPLACE, EXCLUSIVE, 3, LEADER, FOLLOWER).with("learner", "true", "false")
                    .onlyIf(CAN_LOSE_A_NODE),
            new FaultRecipe(FaultKind.MEMBER_REMOVE, EXCLUSIVE, 1.5, LEADER, FOLLOWER).onlyIf(CAN_LOSE_A_NODE),
            new FaultRecipe(FaultKind.MEMBER_ADD_LEARNER, EXCLUSIVE, 1.5, RANDOM).with("promote", "true", "false"),
            new FaultRecipe(FaultKind.WIPE, EXCLUSIVE, 2, LEADER, FOLLOWER).onlyIf(CAN_LOSE_A_NODE),
            new FaultRecipe(FaultKind.BIT_FLIP, EXCLUSIVE, 1.5, LEADER, FOLLOWER).onlyIf(CAN_LOSE_A_NODE),
            new FaultRecipe(FaultKind.TORN_END, EXCLUSIVE, 1, LEADER, FOLLOWER).with("bytes", "7", "64", "600")
                    .onlyIf(CAN_LOSE_A_NODE),
            new FaultRecipe(FaultKind.ROLL_BACK, EXCLUSIVE, 0.5, LEADER, FOLLOWER).with("by", "1s")
                    .onlyIf(CAN_LOSE_A_NODE),
            new FaultRecipe(FaultKind.ROLLING_RESTART, EXCLUSIVE, 1.5, ALL, LEADER),
            new FaultRecipe(FaultKind.DISK_FULL, EXCLUSIVE, 2.5, LEADER, FOLLOWER).with("quota", "true", "true", "false")
                    .onlyIf(setup -> !setup.hasLargeValues()),
            new FaultRecipe(FaultKind.READ_ONLY_DISK, EXCLUSIVE, 0.5, LEADER, FOLLOWER),
            new FaultRecipe(FaultKind.RESTORE, EXCLUSIVE, 0.7, RANDOM));

    /** Why a kind has no recipe. */
    static final Map<FaultKind, String> NOT_DRAWN = Map.of(
            FaultKind.COMMAND, "needs commands of yours, in a scenario file",
            FaultKind.DNS_FAILURE, "is not drawn, since it hits only a node that dials at that moment",
            FaultKind.UPGRADE, "needs several versions in --target");

    private FaultRecipes() {}

    /** Returns a recipe for each damage that the store promises to detect. The damaged node stays a member. */
    static List<FaultRecipe> damage(Subject subject) {
        return subject.program().map(program -> DetectedDamage.of(subject.scenario(), program)).orElse(List.of())
                .stream().map(damage -> new FaultRecipe(FaultKind.parse(damage.kind()), EXCLUSIVE, 1, LEADER, FOLLOWER)
                        .with((dice, setup) -> Map.of("files", damage.files(), "stays", "true"))
                        .onlyIf(CAN_LOSE_A_NODE)).toList();
    }

    /** Draws a time between two percentages of the election timeout. */
    private static String millis(Dice dice, Setup setup, int percentMin, int percentMax) {
        return Math.max(1, dice.scaled(percentMin, percentMax) * setup.electionMillis() / 100) + "ms";
    }
}
