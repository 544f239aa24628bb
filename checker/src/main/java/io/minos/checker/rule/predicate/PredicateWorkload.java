package io.minos.checker.rule.predicate;

import io.minos.checker.history.F;
import io.minos.checker.workload.Meaning;
import io.minos.checker.workload.OperationGenerator;
import io.minos.checker.workload.WorkloadBounds;
import io.minos.checker.workload.WorkloadDefinition;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;

/** Transactions that insert rows and select them by a condition, which show phantoms and Adya's G2. */
public record PredicateWorkload(
        int share,

        @Meaning(max = 8, value = "A transaction has at most this many statements.")
        int maxTxnLength,

        @Meaning(min = 2, max = 100, value = "Each group of rows is replaced after this many transactions.")
        int transactionsPerGroup)
        implements WorkloadDefinition {
    public PredicateWorkload {
        WorkloadBounds.positive("share", share);
        // The check's work grows with the square of a group's statements.
        WorkloadBounds.within("maxTxnLength", maxTxnLength, 1, 8);
        WorkloadBounds.within("transactionsPerGroup", transactionsPerGroup, 2, 100);
    }

    public PredicateWorkload() {
        this(3, 4, 12);
    }

    @Override
    public String prefix() {
        return "predicate/";
    }

    @Override
    public List<String> asks() {
        return List.of(F.PREDICATE_TXN);
    }

    /** A store that claims every operation means those on keys, from which no select can be built. */
    @Override
    public List<String> missing(Predicate<String> supports) {
        return supports.test("any-operation") ? asks() : WorkloadDefinition.super.missing(supports);
    }

    @Override
    public OperationGenerator generator(Predicate<String> supports) {
        return new PredicateGenerator(this, 0);
    }

    @Override
    public List<OwnCheck> checks() {
        return List.of(new OwnCheck(new PredicateCheck(), F.PREDICATE_TXN));
    }

    @Override
    public Set<Trait> traits() {
        return Set.of(Trait.NOT_SIMULATED, Trait.DRAWN_ONLY_IF_SUPPORTED);
    }

    @Override
    public boolean isWatchable() {
        return false;
    }

    @Override
    public List<String> threats() {
        return List.of("client-reset", "kill", "power-cut");
    }

    @Override
    public Draw huntDraw() {
        return new Draw(0.3, dice -> new PredicateWorkload(3, dice.between(2, 6), dice.between(6, 24)));
    }
}
