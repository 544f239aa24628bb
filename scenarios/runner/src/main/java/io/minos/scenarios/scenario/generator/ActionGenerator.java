package io.minos.scenarios.scenario.generator;

import io.minos.checker.history.Action;
import io.minos.checker.history.F;
import io.minos.checker.workload.OperationGenerator;
import io.minos.checker.workload.OperationGenerator.Completion;
import io.minos.checker.workload.UserFailure;
import io.minos.client.Outcome;
import io.minos.client.operation.Answer;
import io.minos.client.operation.Operation;
import java.util.Optional;
import java.util.random.RandomGenerator;

/** Turns a workload's requests into the client's operations, and their outcomes into completions. */
record ActionGenerator(OperationGenerator actions, String prefix, long number) implements Generator {
    @Override
    public Step next(RandomGenerator random) {
        return next(random, 0);
    }

    @Override
    public Step next(RandomGenerator random, long nowNanos) {
        return next(random, nowNanos, 0).orElseThrow();
    }

    @Override
    public Optional<Step> next(RandomGenerator random, long nowNanos, int client) {
        var context = new OperationGenerator.Context(random, nowNanos, client, prefix + 0, number);
        return UserFailure.inGenerator(prefix, () -> actions.next(context))
                .map(step -> new Step(
                        operation(step.f(), step.request()), new ActionGenerator(step.next(), prefix, number + 1)));
    }

    private static Operation operation(String f, Action request) {
        if (f.equals(F.ADD) && request instanceof Action.Write add) {
            return new Operation.Add(add.key(), add.value());
        }
        return f.equals(F.MEMBERS) ? new Operation.Members(request.firstKey()) : Operation.request(request);
    }

    @Override
    public Generator observe(Operation operation, Outcome<Answer> outcome) {
        var completion = new Completion(
                operation.asked(), outcome.success().map(Answer::told).orElse(null), outcome instanceof Outcome.Fail);
        return new ActionGenerator(UserFailure.inGenerator(prefix, () -> actions.observe(completion)), prefix, number);
    }
}
