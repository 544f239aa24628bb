package io.minos.scenarios.hunt.draw;

import io.minos.checker.rule.register.RegisterWorkload;
import io.minos.checker.workload.WorkloadDefinition;
import io.minos.scenarios.scenario.section.Odds;
import java.util.function.Function;

/**
 * The conditions that hold throughout a run. Each has dice of its own, so that every two of them meet, and meet every
 * family of faults.
 *
 * @param valueBytes the size of the registers' values; 0 leaves it to the workload
 * @param contended whether all clients of the registers share one key, at a higher rate
 * @param bareMajority whether some calms return only a bare majority
 */
record Dimensions(boolean aged, int valueBytes, boolean contended, boolean bareMajority) {
    private static final int VALUE_BYTES_MAX = 9_000;
    private static final int CONTENDED_RATE_FACTOR = 2;

    /** The other themes draw the sizes of values, the keys and the way of healing with their workloads and faults. */
    static Dimensions of(Function<String, Dice> dice, RunProfile profile, Subject subject) {
        boolean isStorm = profile == RunProfile.STORM && subject.generatesLoad();
        Dice size = dice.apply("values");
        return new Dimensions(
                profile != RunProfile.LEAKS
                        && subject.generatesLoad()
                        && dice.apply("age").chance(Odds.RUN_ON_AGED_STORE),
                isStorm && size.chance(Odds.STORM_WITH_LARGE_VALUES)
                        ? (int) size.scaled(Condition.USUAL_VALUE_BYTES_MAX * 5L / 4, VALUE_BYTES_MAX)
                        : 0,
                isStorm && dice.apply("contention").chance(Odds.STORM_WITH_CONTENTION),
                isStorm && dice.apply("healing").chance(Odds.STORM_WITH_BARE_MAJORITY));
    }

    WorkloadDefinition applyTo(WorkloadDefinition workload) {
        if (!(workload instanceof RegisterWorkload registers)) return workload;
        return new RegisterWorkload(
                registers.share(),
                contended ? 1 : registers.keys(),
                registers.operationsPerKey(),
                valueBytes > 0 ? valueBytes : registers.valueBytes(),
                registers.lastingKeys());
    }

    /** The history has each value several times over, so large values keep the usual rate. */
    int rateFactor() {
        return contended && valueBytes == 0 ? CONTENDED_RATE_FACTOR : 1;
    }
}
