package io.minos.scenarios.run.etcd;

import io.minos.checker.history.Action;
import io.minos.checker.history.Action.Administration;
import io.minos.checker.history.ElectionAction;
import io.minos.checker.history.F;
import io.minos.checker.history.MaintenanceAction;
import io.minos.checker.history.MemberAttributes;
import io.minos.client.Outcome;
import io.minos.client.operation.Answer;
import io.minos.client.operation.Operation;
import io.minos.client.operation.RecordedStore;
import io.minos.nemesis.threads.Deadline;
import io.minos.scenarios.cluster.SystemUnderTest;
import io.minos.scenarios.run.load.FinalReads;
import io.minos.scenarios.run.load.LoadPlan;
import io.minos.scenarios.run.recovery.FinalState;
import io.minos.scenarios.run.recovery.NodeRecovery;
import io.minos.scenarios.run.recovery.ProbeClient;
import io.minos.scenarios.scenario.Scenario;
import io.minos.scenarios.scenario.generator.Audit;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;

/** The requests after the heal that only etcd's API has: users, elections, hashes, learners and lists. */
public final class EtcdFinalRequests {
    /** These peer URLs are for learners that never start. */
    private static final String LEARNER_URL = "http://127.0.0.1:1";

    private static final String SECOND_LEARNER_URL = "http://127.0.0.1:2";
    /** etcd takes no change of members before each of them has been connected for five seconds. */
    private static final Duration HEALTHY_WITHIN = Duration.ofSeconds(20);

    private final SystemUnderTest system;
    private final NodeRecovery recovery;
    private final ProbeClient client;

    public EtcdFinalRequests(SystemUnderTest system, NodeRecovery recovery) {
        this.system = system;
        this.recovery = recovery;
        this.client = recovery.client();
    }

    /** Sends what follows the final reads. A store gets only the requests that it supports. */
    public void afterFinalReads(Scenario scenario, boolean recovered) throws InterruptedException {
        readKeySpaces(scenario.keySpaces());
        if (recovered) {
            if (scenario.comparesHashes()) endMaintenance();
            changeMembers();
            list();
        }
    }

    /** Sends new audits to each node that has recovered, by the way clients go, where users have their certificates. */
    public void audit(Supplier<List<Audit>> audits) throws InterruptedException {
        for (String node : system.nodes().stream()
                .filter(node -> !recovery.down().contains(node))
                .toList()) {
            for (Audit audit : audits.get()) {
                var store = client.connect(node);
                try {
                    perform(audit, store);
                } finally {
                    store.disconnect();
                }
            }
        }
    }

    /** Gives the audit up if one of its requests stays undecided. The check then has its doubts. */
    private void perform(Audit audit, RecordedStore store) throws InterruptedException {
        long deadline = System.nanoTime() + ProbeClient.READ_WITHIN.toNanos();
        while (audit.pending().isPresent() && System.nanoTime() - deadline < 0) {
            if (LoadPlan.advance(
                    audit,
                    store.perform(client.nextProcess(), audit.pending().get()).join())) {
                deadline = System.nanoTime() + ProbeClient.READ_WITHIN.toNanos();
            } else {
                Thread.sleep(ProbeClient.REST_MILLIS);
            }
        }
    }

    /** Reads the holder of a lock or an election until there is none, or for longer than its leases may last. */
    public void awaitNoLeader(String name, Duration timeToLive) throws InterruptedException {
        Deadline deadline = Deadline.after(timeToLive.plus(FinalState.LEASES_END_WITHIN));
        Operation read = Operation.request(new ElectionAction.Leader(name, null));
        for (String node : system.nodes()) {
            while (client.attempt(node, read).isPresent() && !deadline.hasPassed()) {
                Thread.sleep(FinalState.LOOK_MILLIS);
            }
        }
    }

    /** Reads all keys of each key space from every node. */
    public void readKeySpaces(List<String> spaces) throws InterruptedException {
        Deadline deadline = Deadline.after(ProbeClient.READ_WITHIN);
        for (String node : system.nodes()) {
            for (String space : spaces) {
                while (client.askDirectly(node, FinalReads.ofKeySpace(space)).isEmpty()
                        && !recovery.down().contains(node)
                        && !deadline.hasPassed()) {
                    Thread.sleep(ProbeClient.REST_MILLIS);
                }
            }
        }
    }

    /** Asks every node for its status and its hash, and removes any learner that the workload {@code maintenance} has left. */
    private void endMaintenance() {
        for (String node : system.nodes()) {
            client.askDirectly(node, Operation.request(new MaintenanceAction.Status()));
            client.askDirectly(node, Operation.request(new MaintenanceAction.HashKv(0)));
            client
                    .askDirectly(node, Operation.request(new Administration.MemberList()))
                    .map(list -> ((Administration.MemberList) list.told()).attributes())
                    .orElse(List.of())
                    .stream()
                    .filter(MemberAttributes::neverStarts)
                    .forEach(learner ->
                            client.askDirectly(node, Operation.request(new Administration.MemberRemove(learner.id()))));
        }
    }

    /**
     * A learner that never starts comes and goes, twice, each time asked of other nodes. It has no vote, so it makes no
     * difference to anybody; that its id is new each time, and nothing else changes, is for the check of members to see.
     */
    private void changeMembers() throws InterruptedException {
        if (!List.of(F.MEMBER_LIST, F.MEMBER_ADD, F.MEMBER_REMOVE).stream().allMatch(system::answers)) {
            return;
        }
        List<String> nodes = system.nodes();
        Deadline deadline = Deadline.after(HEALTHY_WITHIN);
        for (int turn = 0; turn < 2; turn++) {
            listed(Operation.request(new Administration.MemberList()));
            Optional<Answer> added = addLearner(nodes.get(turn % nodes.size()));
            while (added.isEmpty() && !deadline.hasPassed()) {
                Thread.sleep(ProbeClient.REST_MILLIS);
                added = addLearner(nodes.get(turn % nodes.size()));
            }
            listed(Operation.request(new Administration.MemberList()));
            String remover = nodes.get((turn + 1) % nodes.size());
            added.map(answer -> ((Administration.MemberAdd) answer.told()).id())
                    .ifPresent(
                            id -> client.askDirectly(remover, Operation.request(new Administration.MemberRemove(id))));
        }
    }

    private Optional<Answer> addLearner(String node) {
        Outcome<Answer> added = addLearner(node, LEARNER_URL);
        // etcd derives the id from the URL and the second, and rightly refuses that of the learner that has just left.
        boolean idIsTaken = added.problem()
                .filter(error -> error.definite() && error.name().equals("members"))
                .isPresent();
        return (idIsTaken ? addLearner(node, SECOND_LEARNER_URL) : added).success();
    }

    private Outcome<Answer> addLearner(String node, String url) {
        return client.sendDirectly(node, new Operation.Administration.MemberAdd(url, true));
    }

    /**
     * What the nodes list besides keys, asked until all say the same, or for longer than the check of convergence allows; whether
     * it was too late is for the check to say.
     */
    private void list() throws InterruptedException {
        Deadline deadline = Deadline.after(FinalState.ALIKE_WITHIN);
        for (Operation list : List.of(
                Operation.request(new Administration.MemberList()),
                Operation.request(new Administration.Alarms()),
                Operation.request(new Administration.Leases()))) {
            while (system.answers(list.f()) && listed(list).size() > 1 && !deadline.hasPassed()) {
                Thread.sleep(ProbeClient.REST_MILLIS);
            }
        }
    }

    /** The different answers of all nodes; one that has none counts as different. */
    private Set<Optional<Set<?>>> listed(Operation list) {
        Set<Optional<Set<?>>> answers = new HashSet<>();
        for (String node : system.nodes()) {
            answers.add(
                    client.askDirectly(node, list).flatMap(answer -> ((Action.Administration) answer.told()).listed()));
        }
        return answers;
    }
}
