package io.minos.node.replica;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import io.minos.etcd.api.PutRequest;
import io.minos.node.apply.Command;
import io.minos.node.outcome.EtcdError;
import io.minos.node.replica.Effects.Outcome;
import io.minos.node.sim.Network.Link;
import io.minos.node.sim.SimulatedCluster;
import io.minos.node.sim.SimulatedMember;
import io.minos.node.sim.Waiting;
import io.minos.node.sim.WorldOptions;
import io.minos.node.sim.promise.Promises;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.LongFunction;

/** Tests that tell a cluster's story step by step: its disks, network and clocks are simulated, and it has a leader when a test begins. */
abstract class ClusterStory {
    static final long MILLI = 1_000_000L;
    static final long SECOND = 1_000 * MILLI;

    /** By call. */
    final Map<Long, List<Outcome>> outcomes = new HashMap<>();

    SimulatedCluster cluster;
    private long lastCall;

    ClusterStory() {
        begin(WorldOptions.quiet(3));
    }

    /** Another cluster, in this world. */
    final void begin(WorldOptions world) {
        cluster = new SimulatedCluster(world, 1, List.of(new Promises(world)));
        run(5 * SECOND);
    }

    final void run(long nanos) {
        cluster.agenda().runUntil(cluster.now() + nanos);
    }

    // ------------------------------------------------------------------ members

    final SimulatedMember leader() {
        return cluster.leader().orElseThrow();
    }

    /** A voter that is up and does not lead. */
    final SimulatedMember follower() {
        return voters().stream()
                .filter(member -> member.isUp() && member != leader())
                .findFirst()
                .orElseThrow();
    }

    final List<SimulatedMember> voters() {
        return leader().status().membership().voters().stream()
                .map(cluster::member)
                .toList();
    }

    /** From its peers, not from its clients. */
    final void isolate(SimulatedMember member) {
        eachLink(member, cluster.network()::cut);
    }

    final void reconnect(SimulatedMember member) {
        eachLink(member, cluster.network()::mend);
    }

    private void eachLink(SimulatedMember member, Consumer<Link> action) {
        for (long other : cluster.members().keySet()) {
            action.accept(new Link(member.id(), other));
            action.accept(new Link(other, member.id()));
        }
    }

    // ------------------------------------------------------------------ calls

    final long send(SimulatedMember member, LongFunction<Event> event) {
        long number = ++lastCall;
        member.ask(event, new Waiting() {
            @Override
            public void answered(Outcome outcome) {
                outcomes.computeIfAbsent(number, call -> new ArrayList<>()).add(outcome);
            }

            @Override
            public void connectionLost() {}
        });
        return number;
    }

    /** And waits for the answer, but not long. */
    final long call(SimulatedMember member, LongFunction<Event> event) {
        long number = send(member, event);
        run(200 * MILLI);
        return number;
    }

    final long propose(SimulatedMember member, Command command) {
        return call(member, number -> new Event.Propose(number, command));
    }

    final Outcome outcome(long call) {
        assertThat(outcomes.get(call)).as("outcomes of call %d", call).hasSize(1);
        return outcomes.get(call).get(0);
    }

    final <T extends Message> T answer(long call, Class<T> kind) {
        Outcome outcome = outcome(call);
        assertThat(outcome).isInstanceOf(Outcome.Answer.class);
        return kind.cast(((Outcome.Answer) outcome).message());
    }

    final void assertRefused(long call, EtcdError error) {
        assertThat(outcome(call)).isEqualTo(new Outcome.Refused(error));
    }

    static Command put(String key) {
        return Command.newBuilder()
                .setPut(PutRequest.newBuilder().setKey(ByteString.copyFromUtf8(key)))
                .build();
    }
}
