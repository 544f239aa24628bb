package io.minos.scenarios.run.recovery;

import io.minos.checker.check.Guarantees;
import io.minos.checker.history.Kv;
import io.minos.client.operation.Answer;
import io.minos.client.operation.Operation;
import io.minos.scenarios.scenario.Scenario;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiFunction;

/** Tells a divergence from a lag, so that nothing waits for nodes that cannot come to agree lawfully. */
public final class LastingDifference {
    private LastingDifference() {}

    /** Returns whether every node has to show every acknowledged write at once. */
    public static boolean isProvable(Scenario scenario) {
        Guarantees promises = scenario.promises();
        return promises.reads() == Guarantees.Reads.LINEARIZABLE
                && promises.replicas().isEmpty()
                && promises.waitBeforeFinalReads().isZero()
                && scenario.checks().isEmpty()
                && scenario.allFaults().stream()
                        .flatMap(fault -> fault.kindsToCover().stream())
                        .allMatch(kind -> promises.covers(kind.text()));
    }

    /**
     * Returns whether linearizable reads differ between nodes at one revision, in the same way twice in a row. A write
     * that takes effect late could explain only the first time.
     */
    public static boolean isShown(
            Collection<String> nodes, String prefix, BiFunction<String, Operation.FinalRead, Optional<Answer>> ask) {
        Set<List<Set<Kv>>> passes = new HashSet<>();
        for (int pass = 0; pass < 2; pass++) {
            List<Answer> answers = nodes.stream()
                    .flatMap(node -> ask.apply(node, new Operation.FinalRead(prefix, false)).stream())
                    .toList();
            List<Set<Kv>> copies = answers.stream()
                    .map(answer -> Set.copyOf(FinalState.kvs(answer.told())))
                    .toList();
            if (answers.size() < nodes.size()
                    || Set.copyOf(copies).size() < 2
                    || answers.stream()
                                    .map(answer -> answer.facts().revision())
                                    .distinct()
                                    .count()
                            > 1) {
                return false;
            }
            passes.add(copies);
        }
        return passes.size() == 1;
    }
}
