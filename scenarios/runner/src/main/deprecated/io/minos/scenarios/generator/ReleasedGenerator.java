package io.minos.scenarios.generator;

import io.minos.checker.history.Action;
import io.minos.checker.workload.OperationGenerator;
import io.minos.client.CallError;
import io.minos.client.Outcome;
import io.minos.client.operation.Answer;
import io.minos.client.operation.Operation;
import java.util.random.RandomGenerator;

/** Lets a generator of the client's operations stand where a forwarder needs one of actions. */
record ReleasedGenerator(Generator generator) implements OperationGenerator {
    @Override
    public Step next(RandomGenerator random, long nowNanos) {
        Generator.Step step = generator.next(random, nowNanos);
        return new Step(step.operation().f(), step.operation().asked(), new ReleasedGenerator(step.next()));
    }

    @Override
    public OperationGenerator observe(Completion completion) {
        Action response = completion.response();
        return new ReleasedGenerator(generator.observe(Operation.of(completion.request()), response != null
                ? Outcome.ok(new Answer(response)) : Outcome.of(new CallError("error", completion.failed(), ""))));
    }
}
