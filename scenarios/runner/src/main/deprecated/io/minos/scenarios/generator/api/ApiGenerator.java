package io.minos.scenarios.generator.api;

import com.google.protobuf.Message;
import io.minos.client.Outcome;
import io.minos.client.operation.Answer;
import io.minos.client.operation.Operation;
import io.minos.scenarios.generator.Generator;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/** @deprecated use {@link io.minos.scenarios.scenario.Workload.Operating#generator} */
@Deprecated
public record ApiGenerator(Options options, Observations seen, long serial, @Nullable Message followUp)
        implements Generator {
    public record Options(int keys, boolean largeValues, boolean revisionsInWrites, boolean putAndDelete) {}

    public static ApiGenerator of(Options options) {
        return new ApiGenerator(options, Observations.NONE, 0, null);
    }

    private Generator moved() {
        var moved = new io.minos.scenarios.etcd.internal.api.ApiGenerator.Options(options.keys(), options.largeValues(),
                options.revisionsInWrites(), options.putAndDelete());
        return new io.minos.scenarios.etcd.internal.api.ApiGenerator(moved, seen.moved(), serial, followUp);
    }

    @Override
    public Step next(RandomGenerator random) {
        return moved().next(random);
    }

    @Override
    public Generator observe(Operation operation, Outcome<Answer> outcome) {
        return moved().observe(operation, outcome);
    }
}
