package io.minos.scenarios.generator;

import java.util.Collections;
import java.util.List;
import java.util.random.RandomGenerator;

/**
 * Its components hold only the state at the start. The generators that it returns have the later states.
 *
 * @deprecated use {@link io.minos.scenarios.scenario.Workload.Operating#generator}
 */
@Deprecated
public record TxnGenerator(String prefix, int keysPerGroup, int transactionsPerGroup, List<Group> groups,
        long nextGroup, long nextValue) implements Generator {
    record Group() {}

    public static TxnGenerator of(String prefix, int groups, int keysPerGroup, int transactionsPerGroup) {
        return new TxnGenerator(prefix, keysPerGroup, transactionsPerGroup, Collections.nCopies(groups, new Group()),
                groups, 0);
    }

    private Generator moved() {
        return Generator.of(io.minos.checker.txn.internal.check.TxnGenerator
                .of(prefix, groups.size(), keysPerGroup, transactionsPerGroup));
    }

    @Override
    public Step next(RandomGenerator random) {
        return moved().next(random);
    }
}
