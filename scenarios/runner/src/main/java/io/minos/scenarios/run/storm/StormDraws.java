package io.minos.scenarios.run.storm;

import io.minos.checker.history.index.FaultTrait;
import io.minos.nemesis.fault.FaultKind;
import io.minos.nemesis.fault.FaultSpec;
import io.minos.scenarios.scenario.section.StormTable;
import java.util.EnumSet;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.random.RandomGenerator;

/**
 * What a storm has drawn from its table so far.
 *
 * @param seed decides the next draw and all later ones
 * @param countWithoutRestarts how many draws were among the kinds that need no restart
 * @param begun the kinds whose first fault has had its turn
 */
record StormDraws(long seed, long count, long countWithoutRestarts, Set<FaultKind> begun) {
    StormDraws {
        begun = Set.copyOf(begun);
    }

    /** Returns the dice for one draw. However often they are thrown, the later draws stay the same. */
    static RandomGenerator nextDice(StormTurn turn) {
        StormDraws draws = turn.state().draws();
        var seeds = new SplittableRandom(draws.seed);
        turn.set(new StormDraws(seeds.nextLong(), draws.count, draws.countWithoutRestarts, draws.begun));
        return new SplittableRandom(seeds.nextLong());
    }

    /** A store that starts slowly would spend its storm in starting, so each second of that earns another fault. */
    static StormTable nextTable(StormTurn turn) {
        StormDraws draws = turn.state().draws();
        StormTable all = turn.setup().table();
        StormTable withoutRestarts = turn.setup().only(fault -> !fault.facts().has(FaultTrait.ENDS_PROCESS));
        if (draws.count < all.entries().size()
                || withoutRestarts.entries().isEmpty()
                || draws.countWithoutRestarts >= turn.faults().restartSeconds()) {
            return all;
        }
        turn.set(new StormDraws(draws.seed, draws.count, draws.countWithoutRestarts + 1, draws.begun));
        return withoutRestarts;
    }

    StormDraws counted() {
        return new StormDraws(seed, count + 1, countWithoutRestarts, begun);
    }

    StormDraws withBegun(FaultKind kind) {
        Set<FaultKind> kinds = EnumSet.of(kind);
        kinds.addAll(begun);
        return new StormDraws(seed, count, countWithoutRestarts, kinds);
    }

    /** The first fault of each kind between nodes sends probes, which another fault of the links would hold up. */
    boolean sendsProbes(FaultSpec fault) {
        return fault.kind().isBetweenNodes() && !begun.contains(fault.kind());
    }
}
