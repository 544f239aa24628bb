package io.minos.scenarios.generator;

import io.minos.checker.history.Action;
import io.minos.checker.history.F;
import io.minos.checker.workload.OperationGenerator;
import io.minos.checker.workload.OperationGenerator.Completion;
import io.minos.client.Outcome;
import io.minos.client.operation.Answer;
import io.minos.client.operation.Operation;
import java.util.random.RandomGenerator;

/** Turns a workload's requests into the client's operations, and their outcomes into completions. */
record ActionGenerator(OperationGenerator actions) implements Generator {
    @Override
    public Step next(RandomGenerator random) {
        return next(random, 0);
    }

    @Override
    public Step next(RandomGenerator random, long nowNanos) {
        OperationGenerator.Step step = actions.next(random, nowNanos);
        return new Step(operation(step.f(), step.request()), new ActionGenerator(step.next()));
    }

    private static Operation operation(String f, Action request) {
        if (f.equals(F.ADD) && request instanceof Action.Write add) {
            return new Operation.Add(add.key(), add.value());
        }
        return f.equals(F.MEMBERS) ? new Operation.Members(request.firstKey()) : Operation.request(request);
    }

    @Override
    public Generator observe(Operation operation, Outcome<Answer> outcome) {
        return new ActionGenerator(actions.observe(new Completion(operation.asked(),
                outcome.success().map(Answer::told).orElse(null), outcome instanceof Outcome.Fail)));
    }
}
