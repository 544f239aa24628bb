package io.minos.scenarios.run.load;

import io.minos.checker.history.F;
import io.minos.client.operation.Operation;
import io.minos.scenarios.scenario.Scenario;
import java.util.function.Predicate;
import java.util.random.RandomGenerator;

/** Makes plans that begin at time 0, for a store that supports every operation but those that only etcd has. */
public final class LoadPlans {
    private LoadPlans() {}

    public static <C> LoadPlan<C> of(Scenario scenario, LoadPlan.Clients<C> clients, RandomGenerator random) {
        return of(scenario, clients, operation -> true, random);
    }

    /** @param answers whether the store supports a particular request */
    static <C> LoadPlan<C> of(
            Scenario scenario, LoadPlan.Clients<C> clients, Predicate<Operation> answers, RandomGenerator random) {
        return new LoadPlan<>(scenario, clients, f -> !F.ONLY_ETCD.contains(f), answers, random, 0);
    }
}
