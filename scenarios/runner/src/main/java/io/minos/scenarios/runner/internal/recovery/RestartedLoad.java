package io.minos.scenarios.runner.internal.recovery;

import io.minos.checker.history.Action;
import io.minos.checker.history.F;
import io.minos.checker.history.ObjectAction;
import io.minos.checker.workload.CustomWorkload;
import io.minos.checker.workload.WorkloadDefinition;
import io.minos.scenarios.cluster.SystemUnderTest;
import io.minos.scenarios.runner.LoadDriver;
import io.minos.scenarios.scenario.Scenario;
import io.minos.scenarios.scenario.Workload;
import io.minos.scenarios.workload.internal.FinalOperations;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** The requests to a cluster that was restarted on a crash state. Its load is over, and is known from the history. */
public final class RestartedLoad implements LoadDriver {
    private final NodeRecovery recovery;
    private final FinalState finals;
    private final List<FinalOperations> ofOwnWorkloads = new ArrayList<>();
    private final Duration settle;
    private final Optional<Runnable> restart;

    public RestartedLoad(Scenario scenario, SystemUnderTest system, NodeRecovery recovery, List<Action> earlier,
            Duration settle, Optional<Runnable> restart) {
        this.recovery = recovery;
        this.settle = settle;
        this.restart = restart;
        finals = new FinalState(system, recovery, prefixesAfter(earlier, scenario, system), scenario);
        for (WorkloadDefinition workload : scenario.definitions()) {
            if (workload instanceof CustomWorkload custom) ofOwnWorkloads.add(new FinalOperations(custom));
        }
        alsoReadBack(earlier);
    }

    /** An adapter is asked for accounts by name, so it must not be asked for a bank that was opened only later. */
    private static List<String> prefixesAfter(List<Action> earlier, Scenario scenario, SystemUnderTest system) {
        List<String> prefixes = new ArrayList<>(scenario.writtenPrefixes());
        if (!system.answers(F.GUARDED_TXN)) {
            scenario.workloads(Workload.Bank.class).forEach(bank -> prefixes.remove(bank.prefix()));
            earlier.stream().filter(ObjectAction.OpenAccounts.class::isInstance).map(Action::firstKey)
                    .map(account -> account.substring(0, account.lastIndexOf('/') + 1)).distinct()
                    .forEach(prefixes::add);
        }
        return prefixes;
    }

    @Override
    public boolean awaitRecovery() throws InterruptedException {
        return recovery.awaitRecovery() && (restart.isEmpty() || recovery.writeAcross(restart.get()));
    }

    @Override
    public void alsoReadBack(List<Action> responses) {
        ofOwnWorkloads.forEach(operations -> responses.forEach(operations::observe));
    }

    @Override
    public void readFinalState(boolean recovered) throws InterruptedException {
        Thread.sleep(settle.toMillis());
        finals.readFinalState(recovered);
        for (FinalOperations operations : ofOwnWorkloads) finals.perform(operations);
    }
}
