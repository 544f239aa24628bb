package io.minos.scenarios.generator;

import io.minos.checker.history.Action;
import io.minos.checker.history.ObjectAction;
import io.minos.checker.internal.workload.bank.BankWorkload;
import io.minos.checker.internal.workload.counter.CounterWorkload;
import io.minos.checker.internal.workload.listappend.ListAppendWorkload;
import io.minos.checker.internal.workload.objects.ObjectWorkload;
import io.minos.client.Outcome;
import io.minos.client.operation.Answer;
import io.minos.client.operation.Operation;
import java.util.List;
import java.util.function.Function;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Its components hold only the state at the start. The generators that it returns have the later states.
 *
 * @deprecated use {@link io.minos.scenarios.scenario.Workload.Operating#generator}
 */
@Deprecated
public record ReadThenWrite(Generator objects, List<Sent> sent, List<Action.Txn> ready, long nextTag)
        implements Generator {
    record Sent() {}

    /** Builds each operation as the workload does that it belongs to. */
    private record AnyObjects() implements io.minos.checker.internal.workload.objects.ReadThenWrite.Encoding {
        private static ObjectWorkload of(ObjectAction operation) {
            return Stream.of(new BankWorkload(), new CounterWorkload(), new ListAppendWorkload())
                    .map(ObjectWorkload.class::cast).filter(workload -> workload.asks().contains(operation.f()))
                    .findFirst().orElseThrow();
        }

        @Override
        public List<Action.Micro> firstRequest(ObjectAction operation) {
            return of(operation).firstRequest(operation);
        }

        @Override
        public List<Action.Micro> changes(ObjectAction operation, Function<String, @Nullable String> values, long tag) {
            return of(operation).changes(operation, values, tag);
        }
    }

    public static ReadThenWrite of(Generator objects) {
        return new ReadThenWrite(objects, List.of(), List.of(), 1);
    }

    private Generator moved() {
        return Generator.of(new io.minos.checker.internal.workload.objects.ReadThenWrite(
                new AnyObjects(), new ReleasedGenerator(objects), List.of(), ready, nextTag));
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
