package io.minos.scenarios.store.etcd;

import com.google.protobuf.ByteString;
import io.minos.checker.history.Action;
import io.minos.client.EtcdClient;
import io.minos.client.Outcome;
import io.minos.client.Rpc;
import io.minos.client.operation.Answer;
import io.minos.client.operation.EtcdStore;
import io.minos.client.operation.Operation;
import io.minos.etcd.api.DeleteRangeRequest;
import io.minos.nemesis.threads.Deadline;
import io.minos.nemesis.threads.Waits;
import io.minos.scenarios.store.Journal;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** Does by hand what etcd's operators do when a disk was full: makes room, and takes the alarms back. Thread-safe. */
record Operator(EtcdNodes nodes, Journal journal) {
    private static final Duration RECOVER_SPACE_WITHIN = Duration.ofSeconds(28);

    /** The nodes for which the cluster has raised NOSPACE. */
    Set<String> noSpaceAlarms() {
        return alarms().orElse(List.of()).stream()
                .filter(alarm -> alarm.kind().equals(Action.Alarm.NOSPACE))
                .map(alarm -> nodes.nodeOf(Long.parseUnsignedLong(alarm.member(), 16)))
                .collect(Collectors.toCollection(TreeSet::new));
    }

    /** As the first node that answers says; alarms are the cluster's, not a node's. Empty: no node answers. */
    private Optional<List<Action.Alarm>> alarms() {
        return nodes.running().flatMap(member -> ask(member, member.status(), Operation.request(new Action.Administration.Alarms())).success().stream()).findFirst()
                .map(answer -> ((Action.Administration.Alarms) answer.told()).alarms());
    }

    /**
     * Deletes what is under the prefix, compacts, defragments, disarms; again and again until all of it worked.
     *
     * @throws IOException it did not within half a minute
     */
    void recoverSpace(String prefix) throws IOException {
        var ballast = ByteString.copyFromUtf8(prefix);
        var delete = DeleteRangeRequest.newBuilder().setKey(ballast).setRangeEnd(EtcdStore.prefixEnd(ballast)).build();
        Deadline deadline = Deadline.after(RECOVER_SPACE_WITHIN);
        while (true) {
            Optional<String> problem = freeSpace(delete);
            if (problem.isEmpty()) {
                return;
            }
            if (deadline.hasPassed()) {
                throw new IOException("the cluster's space could not be freed: " + problem.get());
            }
            Waits.sleepBriefly();
        }
    }

    /** In etcd's order. Empty when all worked, else the first problem. */
    private Optional<String> freeSpace(DeleteRangeRequest ballast) {
        Optional<Member> serving = nodes.running().filter(member -> nodes.serves(member.name())).findFirst();
        if (serving.isEmpty()) {
            return Optional.of("no node serves");
        }
        Member member = serving.get();
        var deleted = member.operator().await(Rpc.DELETE, ballast);
        if (deleted.problem().isPresent()) {
            return deleted.problem().map(error -> "delete: " + error);
        }
        long revision = deleted.orElseThrow().getHeader().getRevision();
        Optional<String> notCompacted = compact(member, revision);
        if (notCompacted.isPresent()) {
            return notCompacted;
        }
        // Each member deletes old revisions at its own pace, and a defragmentation before that frees nothing. It answers
        // a physical compaction, even a repeated one, only once it has finished. One that cannot is defragmented anyway.
        nodes.running().filter(other -> !other.equals(member) && nodes.serves(other.name()))
                .forEach(other -> compact(other, revision));
        return defragment().or(() -> disarm(member));
    }

    private Optional<String> compact(Member member, long revision) {
        return ask(member, member.operator(), Operation.request(new Action.Compact(revision, true))).problem()
                .filter(error -> !error.name().equals("compacted"))
                .map(error -> "compact: " + error);
    }

    private Optional<String> defragment() {
        return nodes.running()
                .flatMap(member -> ask(member, member.operator(), Operation.request(new Action.Administration.Defragment()))
                        .problem().map(error -> "defragment " + member.name() + ": " + error).stream())
                .findFirst();
    }

    private Optional<String> disarm(Member member) {
        Optional<List<Action.Alarm>> alarms = alarms();
        if (alarms.isEmpty()) {
            return Optional.of("no node lists its alarms");
        }
        return alarms.get().stream()
                .flatMap(alarm -> ask(member, member.operator(), Operation.request(new Action.Administration.Disarm(alarm))).problem().map(error -> "disarm: " + error).stream())
                .findFirst();
    }

    /** What may take long. */
    Outcome<Answer> ask(String node, Operation operation) {
        Member member = nodes.member(node);
        return ask(member, member.operator(), operation);
    }

    private Outcome<Answer> ask(Member member, EtcdClient client, Operation operation) {
        return journal.perform(member.name(), nodes.counted(client), operation).join();
    }
}
