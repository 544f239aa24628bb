package io.minos.scenarios.generator;

import java.util.random.RandomGenerator;

/**
 * Its components hold only the state at the start. The generators that it returns have the later states.
 *
 * @deprecated use {@link io.minos.scenarios.scenario.Workload.Operating#generator}
 */
@Deprecated
public record ListAppendGenerator(String prefix, int keysPerGroup, int maxTxnLength, int transactionsPerGroup,
        long issued) implements Generator {
    private Generator moved() {
        return Generator.of(new io.minos.checker.internal.workload.listappend.ListAppendGenerator(
                prefix, keysPerGroup, maxTxnLength, transactionsPerGroup, issued));
    }

    @Override
    public Step next(RandomGenerator random) {
        return moved().next(random);
    }
}
