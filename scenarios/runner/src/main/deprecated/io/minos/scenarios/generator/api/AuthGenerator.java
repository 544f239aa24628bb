package io.minos.scenarios.generator.api;

import io.minos.client.Outcome;
import io.minos.client.operation.Answer;
import io.minos.client.operation.Operation;
import io.minos.scenarios.generator.Audit;
import io.minos.scenarios.generator.Generator;
import java.util.List;
import java.util.function.Predicate;
import java.util.random.RandomGenerator;

/** @deprecated use {@link io.minos.scenarios.scenario.Workload.Operating#generator} */
@Deprecated
public final class AuthGenerator implements Generator {
    public record Options(int users, int roles, int keys, int changePercent, boolean rangesInWrites) {}

    private final Generator moved;

    public AuthGenerator(Options options) {
        moved = new io.minos.scenarios.etcd.internal.api.AuthGenerator(
                new io.minos.scenarios.etcd.internal.api.AuthGenerator.Options(options.users(), options.roles(),
                        options.keys(), options.changePercent(), options.rangesInWrites()));
    }

    @Override
    public Step next(RandomGenerator random) {
        return moved.next(random);
    }

    @Override
    public List<Audit> audits(Predicate<Operation> supported) {
        return moved.audits(supported);
    }

    @Override
    public Generator observe(Operation operation, Outcome<Answer> outcome) {
        return moved.observe(operation, outcome);
    }
}
