package io.minos.scenarios.run.recovery;

import io.minos.checker.history.Action;
import io.minos.checker.history.F;
import io.minos.checker.history.ObjectAction;
import io.minos.checker.history.Recorder;
import io.minos.checker.rule.bank.BankWorkload;
import io.minos.checker.workload.CustomWorkload;
import io.minos.checker.workload.WorkloadDefinition;
import io.minos.client.operation.Operation;
import io.minos.scenarios.cluster.ProcessIds;
import io.minos.scenarios.cluster.SystemUnderTest;
import io.minos.scenarios.scenario.Scenario;
import io.minos.scenarios.scenario.workload.FinalOperations;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;

/** The requests to a cluster that was restarted on a crash state. Its load is over, and is known from the history. */
public final class RestartedLoad implements LoadDriver {
    /** No probe writes this key, so a second recovery has to keep what the first one has acknowledged. */
    private static final String AFTER_RECOVERY = SystemUnderTest.OWN_PREFIX + "restart";

    private final SystemUnderTest system;
    private final NodeRecovery recovery;
    private final FinalState finals;
    private final List<FinalOperations> ofOwnWorkloads = new ArrayList<>();
    private final boolean followsRecovery;
    private boolean writesOnceMore;
    private boolean hasGivenUp;
    private Duration took = Duration.ZERO;

    /**
     * @param earlier the operations that may have taken effect before the restart
     * @param settle how long the nodes may catch up before they are read
     */
    public RestartedLoad(
            Scenario scenario,
            SystemUnderTest system,
            Recorder recorder,
            ProcessIds ids,
            List<Action> earlier,
            Duration settle) {
        this.system = system;
        recovery = new NodeRecovery(scenario.timeout(), system, recorder, ids);
        recovery.numberWritesFrom(Integer.parseInt(ids.next())); // Every earlier probe has taken an id.
        followsRecovery = earlier.stream()
                .anyMatch(action ->
                        action instanceof Action.Write write && write.key().equals(AFTER_RECOVERY));
        finals = new FinalState(system, recovery, prefixesAfter(earlier, scenario, system), scenario)
                .settlingFor(settle);
        for (WorkloadDefinition workload : scenario.workloads()) {
            if (workload instanceof CustomWorkload custom) ofOwnWorkloads.add(new FinalOperations(custom));
        }
        alsoReadBack(earlier);
    }

    /** An adapter is asked for accounts by name, so it must not be asked for a bank that was opened only later. */
    private static List<String> prefixesAfter(List<Action> earlier, Scenario scenario, SystemUnderTest system) {
        List<String> prefixes = new ArrayList<>(scenario.writtenPrefixes());
        if (!system.answers(F.GUARDED_TXN)) {
            scenario.workloads(BankWorkload.class).forEach(bank -> prefixes.remove(bank.prefix()));
            earlier.stream()
                    .filter(ObjectAction.OpenAccounts.class::isInstance)
                    .map(Action::firstKey)
                    .map(account -> account.substring(0, account.lastIndexOf('/') + 1))
                    .distinct()
                    .forEach(prefixes::add);
        }
        return prefixes;
    }

    /** Has the recovered cluster acknowledge a write that a later recovery reads back. */
    public void writeOnceMore() {
        writesOnceMore = true;
    }

    /** Ends the wait for the nodes, and skips the final reads, if the condition holds before they serve. */
    public void giveUpWhen(BooleanSupplier seemsStuck) {
        recovery.giveUpWhen(() -> {
            hasGivenUp |= seemsStuck.getAsBoolean();
            return hasGivenUp;
        });
    }

    public boolean hasGivenUp() {
        return hasGivenUp;
    }

    /** Returns how long the wait for the nodes took. */
    public Duration took() {
        return took;
    }

    @Override
    public boolean awaitRecovery() throws InterruptedException {
        long startNanos = System.nanoTime();
        boolean recovered = recovery.awaitRecovery();
        took = Duration.ofNanos(System.nanoTime() - startNanos);
        hasGivenUp &= !recovered;
        if (recovered && (writesOnceMore || followsRecovery)) {
            send(followsRecovery ? new Action.Read(AFTER_RECOVERY) : new Action.Write(AFTER_RECOVERY, "restarted"));
        }
        return recovered;
    }

    private void send(Action request) {
        if (!system.answers(F.READ)) return;
        recovery.client()
                .send(system.nodes().get(0), system::connect, ProbeClient.READ_TIMEOUT, Operation.request(request))
                .join();
    }

    @Override
    public void alsoReadBack(List<Action> responses) {
        ofOwnWorkloads.forEach(operations -> responses.forEach(operations::observe));
    }

    @Override
    public void readFinalState(boolean recovered) throws InterruptedException {
        if (hasGivenUp) return;
        finals.readFinalState(recovered);
        for (FinalOperations operations : ofOwnWorkloads) finals.perform(operations);
    }

    @Override
    public boolean sawNodesDiffer() {
        return finals.sawNodesDiffer();
    }
}
