package io.minos.scenarios.launch.doctor;

import io.minos.checker.history.Action;
import io.minos.checker.history.F;
import io.minos.client.Outcome;
import io.minos.client.operation.Answer;
import io.minos.client.operation.Operation;
import io.minos.nemesis.fault.ActiveFault;
import io.minos.nemesis.fault.Evidence;
import io.minos.nemesis.fault.FaultKind;
import io.minos.nemesis.fault.FaultSpec;
import io.minos.nemesis.fault.Nemesis;
import io.minos.nemesis.fault.Target;
import io.minos.nemesis.threads.Deadline;
import io.minos.scenarios.cluster.SystemUnderTest;
import io.minos.scenarios.store.ClusterShape;
import io.minos.scenarios.store.StoreProgram;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/** Injects a kill, a partition and the operator actions, and looks whether each takes effect and the store recovers. */
final class FaultTrials {
    private static final Duration RECOVERS_WITHIN = Duration.ofSeconds(30);
    /** An action may need another leader than writes do, and the slowest built-in store takes 9 s to elect one. */
    private static final Duration ELECTED_WITHIN = Duration.ofSeconds(12);
    /** An idle store may send nothing to its peers for a while, and the cut shows only in what they send. */
    private static final Duration FELT_WITHIN = Duration.ofSeconds(10);

    private final SystemUnderTest cluster;
    private final Nemesis nemesis;
    private final Clients clients;
    private final Remedies remedies;
    private final StoreProgram program;
    private final String victim;

    FaultTrials(SystemUnderTest cluster, Nemesis nemesis, Clients clients, Remedies remedies, StoreProgram program) {
        this.program = program;
        this.cluster = cluster;
        this.nemesis = nemesis;
        this.clients = clients;
        this.remedies = remedies;
        victim = cluster.nodes().get(cluster.nodes().size() - 1);
    }

    Diagnosis kill() throws InterruptedException {
        ActiveFault kill = nemesis.inject(FaultSpec.of(FaultKind.KILL, Target.parse(victim)));
        if (!kill.effective()) {
            nemesis.healAll();
            return Diagnosis.failed("kill", objection(kill), remedies.start());
        }
        nemesis.heal(kill);
        Optional<String> failure = kill.healed()
                ? clients.awaitWrite(victim, RECOVERS_WITHIN)
                : Optional.of(kill.evidence().get(kill.evidence().size() - 1).detail());
        return failure.map(seen -> Diagnosis.failed(
                        "kill", "after a kill, " + seen, remedies.restart() + "; see nodes/" + victim + ".log."))
                .orElse(Diagnosis.ok("kill", victim + " died of SIGKILL, started again and accepts writes"));
    }

    Diagnosis partition() throws InterruptedException {
        if (cluster.nodes().size() == 1 && program.backends(1) == 0) {
            return Diagnosis.skipped("partition", "the cluster has one node");
        }
        String other = cluster.nodes().get(0);
        ActiveFault cut = nemesis.inject(FaultSpec.of(FaultKind.PARTITION, Target.parse(victim)));
        Optional<String> crossed;
        try {
            crossed = Clients.retry(FELT_WITHIN, () -> crossing(other), seen -> seen.isPresent() || isDecided(cut));
        } finally {
            nemesis.healAll();
        }
        boolean bypassed = cut.evidence().stream().anyMatch(seen -> seen.what().equals("bypass"));
        if (crossed.isPresent() && !bypassed) {
            return Diagnosis.failed(
                    "partition",
                    crossed.get(),
                    remedies.ownNode()
                            + ", and the nodes must share no files; if they use UDP, set hosts: namespaces."
                            + " If the client chooses the node on purpose, declare clientRouting.");
        } else if (!cut.effective()) {
            return Diagnosis.failed(
                    "partition",
                    objection(cut),
                    bypassed
                            ? ""
                            : "Give the nodes only the addresses of " + remedies.peers()
                                    + ", or set hosts: namespaces in the cluster.");
        }
        for (String node : cluster.nodes()) {
            Optional<String> failure = clients.awaitWrite(node, RECOVERS_WITHIN);
            if (failure.isPresent()) {
                return Diagnosis.failed(
                        "partition",
                        "after the partition was healed, " + failure.get(),
                        "See nodes/" + node + ".log for why the node does not join the others again.");
            }
        }
        return Diagnosis.ok(
                "partition",
                "nothing passed between " + victim + " and the others while they were cut,"
                        + " and all accept writes again");
    }

    /** Injects and heals a fault that is made of operator actions. */
    Diagnosis operate(FaultKind kind) throws InterruptedException {
        // A node that returns from the partition may force an election seconds later, during which actions fail.
        ActiveFault fault = injectAndHeal(kind);
        Deadline deadline = Deadline.after(ELECTED_WITHIN);
        while (!fault.effective()
                && fault.healed()
                && !deadline.hasPassed()
                && clients.awaitWrite(victim, RECOVERS_WITHIN).isEmpty()) {
            TimeUnit.SECONDS.sleep(1);
            fault = injectAndHeal(kind);
        }
        Optional<String> failure = !fault.effective()
                ? Optional.of(objection(fault))
                : !fault.healed()
                        ? Optional.of(fault.evidence()
                                .get(fault.evidence().size() - 1)
                                .detail())
                        : clients.awaitWrite(victim, RECOVERS_WITHIN);
        return failure.map(seen -> Diagnosis.failed(kind.text(), seen, "Correct the operator action."))
                .orElse(Diagnosis.ok(kind.text(), "it took effect, and the store accepts writes"));
    }

    private ActiveFault injectAndHeal(FaultKind kind) throws InterruptedException {
        ActiveFault fault = nemesis.inject(FaultSpec.of(kind, kind.usualTarget()));
        nemesis.healAll();
        return fault;
    }

    /** Returns whether the nodes' own traffic has met the cut, or something speaks against it. */
    private boolean isDecided(ActiveFault cut) {
        nemesis.observe();
        return cut.evidence().stream()
                .anyMatch(seen -> seen.weight() == Evidence.Weight.AGAINST
                        || seen.weight() == Evidence.Weight.FOR && !seen.what().equals("probe"));
    }

    /** Writes on each side of the cut and reads on the other. Returns how a value crossed it, if one did. */
    private Optional<String> crossing(String other) {
        var outwards = CompletableFuture.supplyAsync(() -> crossing(victim, other), task -> new Thread(task).start());
        Optional<String> inwards = crossing(other, victim);
        return outwards.join().or(() -> inwards);
    }

    private Optional<String> crossing(String from, String to) {
        if (!cluster.answers(F.READ) || ClusterShape.of(program).clientRouting()) {
            clients.tryWrite(from); // It makes the nodes send to each other, which the cut must stop.
            return Optional.empty();
        }
        Action.Write write = clients.write("cut-" + from);
        Optional<String> writer = answeredBy(clients.send(from, Operation.request(write)), from);
        if (writer.isEmpty()) {
            return Optional.empty();
        }
        Outcome<Answer> read = clients.send(to, Operation.request(new Action.Read(write.key())));
        return answeredBy(read, to)
                .filter(reader -> reader.equals(victim) != writer.get().equals(victim))
                .filter(reader -> Clients.saw(read, write.value()))
                .map(reader -> reader + " returned a value that was written at " + writer.get() + " during the cut");
    }

    private static Optional<String> answeredBy(Outcome<Answer> outcome, String asked) {
        return outcome.success().map(answer -> answer.answeredBy() == null ? asked : answer.answeredBy());
    }

    private static String objection(ActiveFault fault) {
        List<Evidence> against = fault.evidence().stream()
                .filter(seen -> seen.weight() == Evidence.Weight.AGAINST)
                .toList();
        return against.isEmpty()
                ? "nothing showed that the fault took effect"
                : against.get(0).detail();
    }
}
