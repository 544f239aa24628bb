package io.minos.checker.rule.objects;

import io.minos.checker.check.Guarantees;
import io.minos.checker.history.F;
import io.minos.checker.history.ObjectAction;
import io.minos.checker.model.Phenomenon;
import io.minos.checker.workload.OperationGenerator;
import io.minos.checker.workload.shape.draw.ShapedWorkload;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/** A workload of lists, counters or accounts. On a store with guarded transactions, Minos builds them from keys. */
public interface ObjectWorkload extends ShapedWorkload, ReadThenWrite.Encoding {
    /** Returns the generator of its {@link ObjectAction}s. */
    OperationGenerator objects();

    @Override
    default OperationGenerator generator(Predicate<String> supports) {
        return supports.test(F.GUARDED_TXN) ? new ReadThenWrite(this, objects(), List.of(), List.of(), 1) : objects();
    }

    @Override
    default List<String> missing(Predicate<String> supports) {
        return supports.test(F.GUARDED_TXN) ? List.of() : ShapedWorkload.super.missing(supports);
    }

    @Override
    default KeyModel keyModel() {
        return KeyModel.TRANSACTIONS;
    }

    @Override
    default Optional<String> whyUnjudged(
            Guarantees guarantees, Collection<String> notJudged, Predicate<String> supports) {
        return supports.test(F.GUARDED_TXN) && !guarantees.isolation().forbids(Phenomenon.LOST_UPDATE)
                ? Optional.of("its updates are built from reads and writes, which the store may lose")
                : Optional.empty();
    }
}
