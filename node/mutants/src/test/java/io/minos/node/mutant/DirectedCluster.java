package io.minos.node.mutant;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import io.minos.etcd.api.KeyValue;
import io.minos.etcd.api.PutRequest;
import io.minos.etcd.api.RangeRequest;
import io.minos.etcd.api.RangeResponse;
import io.minos.etcd.api.WatchCreateRequest;
import io.minos.etcd.api.WatchRequest;
import io.minos.etcd.api.WatchResponse;
import io.minos.node.apply.Command;
import io.minos.node.apply.Reads;
import io.minos.node.auth.Claim;
import io.minos.node.outcome.EtcdError;
import io.minos.node.replica.Effects;
import io.minos.node.replica.Effects.Outcome;
import io.minos.node.replica.Event;
import io.minos.node.sim.Network;
import io.minos.node.sim.Network.Link;
import io.minos.node.sim.Observer;
import io.minos.node.sim.SimulatedCluster;
import io.minos.node.sim.SimulatedMember;
import io.minos.node.sim.Waiting;
import io.minos.node.sim.WatchSink;
import io.minos.node.sim.WorldOptions;
import java.util.ArrayList;
import java.util.List;
import java.util.function.LongFunction;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A simulated cluster that a test drives step by step and observes as a client would. It begins with a leader. */
final class DirectedCluster {
    static final long MILLI = 1_000_000L;
    static final long SECOND = 1_000 * MILLI;
    /** The number of entries after which a member takes a snapshot. */
    static final int SNAPSHOT_COUNT = 30;

    private static final int CATCH_UP_ENTRIES = 2;

    private final SimulatedCluster cluster;
    private Predicate<Effects> trigger = effects -> false;
    private Runnable triggered = () -> {};
    private long observedMember;

    /** The response to a request, once it has arrived. */
    static final class Response implements Waiting {
        @Nullable
        Outcome outcome;

        @Override
        public void answered(Outcome answer) {
            outcome = answer;
        }

        @Override
        public void connectionLost() {}

        boolean isOk() {
            return outcome instanceof Outcome.Answer || outcome instanceof Outcome.Granted;
        }

        boolean isRefusedWith(EtcdError error) {
            return new Outcome.Refused(error).equals(outcome);
        }

        <T> T message(Class<T> type) {
            return type.cast(as(Outcome.Answer.class).message());
        }

        /** Evaluates a range on the state that a read was granted. */
        RangeResponse range(RangeRequest.Builder request) {
            Outcome.Granted granted = as(Outcome.Granted.class);
            var evaluated = Reads.range(granted.view(), request.build(), granted.stamp());
            return ((io.minos.node.outcome.Outcome.Done<RangeResponse>) evaluated).response();
        }

        List<KeyValue> get(String key) {
            return range(RangeRequest.newBuilder().setKey(bytes(key))).getKvsList();
        }

        private <T> T as(Class<T> type) {
            assertThat(outcome).isInstanceOf(type);
            return type.cast(outcome);
        }
    }

    /** Interrupts a member's step before its effects are carried out. */
    private static final class InterruptedStep extends RuntimeException {
        private static final long serialVersionUID = 1;
    }

    DirectedCluster(int members) {
        WorldOptions quiet = WorldOptions.quiet(members);
        WorldOptions.Node node = quiet.node();
        WorldOptions world = new WorldOptions(
                members,
                quiet.net(),
                quiet.disk(),
                quiet.clocks(),
                new WorldOptions.Node(
                        node.tick(),
                        node.electionTicks(),
                        node.electionSpreadTicks(),
                        node.heartbeatTicks(),
                        node.requestTimeout(),
                        node.quotaBytes(),
                        SNAPSHOT_COUNT,
                        CATCH_UP_ENTRIES,
                        node.snapshotPartBytes(),
                        node.appendBytesMax(),
                        node.inflightMax(),
                        node.watchFragmentBytes(),
                        node.watchProgress(),
                        node.compactRetention()));
        cluster = new SimulatedCluster(world, 1, List.of(new Observer() {
            @Override
            public void stepped(SimulatedMember member, Effects effects) {
                if (member.id() == observedMember && trigger.test(effects)) {
                    observedMember = 0;
                    triggered.run();
                }
            }
        }));
        run(5 * SECOND);
    }

    void run(long nanos) {
        cluster.agenda().runUntil(cluster.now() + nanos);
    }

    SimulatedMember leader() {
        return cluster.leader().orElseThrow();
    }

    List<SimulatedMember> followers() {
        return cluster.up().stream()
                .filter(member -> member.id() != leader().id())
                .toList();
    }

    // Faults.

    Network network() {
        return cluster.network();
    }

    List<Link> linksTo(SimulatedMember member) {
        return cluster.members().keySet().stream()
                .map(other -> new Link(other, member.id()))
                .toList();
    }

    private Stream<Link> linksOf(SimulatedMember member) {
        return linksTo(member).stream().flatMap(link -> Stream.of(link, new Link(link.to(), link.from())));
    }

    void isolate(SimulatedMember member) {
        linksOf(member).forEach(network()::cut);
    }

    /** Ends the isolation, and leaves the member time to catch up. */
    void reconnect(SimulatedMember member) {
        linksOf(member).forEach(network()::mend);
        run(3 * SECOND);
    }

    void restart(SimulatedMember member) {
        member.kill();
        member.start();
        run(3 * SECOND);
    }

    /** Runs the action once, after the member's first step with such effects and before they are carried out. */
    void when(SimulatedMember member, Predicate<Effects> effects, Runnable action) {
        observedMember = member.id();
        trigger = effects;
        triggered = action;
    }

    /** Kills the member just after such effects have been handed to its disk. */
    void killAfter(SimulatedMember member, Predicate<Effects> effects) {
        when(member, effects, () -> cluster.agenda().after(1, member::kill));
    }

    /** Runs {@code cause} until the member is about to carry out such effects, and kills it there. */
    void killBefore(SimulatedMember member, Predicate<Effects> effects, Runnable cause) {
        when(member, effects, () -> {
            throw new InterruptedStep();
        });
        assertThatThrownBy(cause::run).isInstanceOf(InterruptedStep.class);
        member.kill();
    }

    // Requests.

    /** Sends a request, and lets no time pass. */
    Response send(SimulatedMember member, LongFunction<Event> request) {
        Response response = new Response();
        member.ask(request, response);
        return response;
    }

    /** Sends a request, and waits as long as a healthy cluster needs to respond. */
    Response call(SimulatedMember member, LongFunction<Event> request) {
        Response response = send(member, request);
        run(30 * MILLI);
        return response;
    }

    Response read(SimulatedMember member) {
        return call(member, Event.Read::new);
    }

    /** Proposes a command to the leader, and requires it to succeed. */
    Response write(Command.Builder command) {
        Response response = call(leader(), proposal(command));
        assertThat(response.outcome).isInstanceOf(Outcome.Answer.class);
        return response;
    }

    /** Writes so much that members take a snapshot and drop the log before it. */
    void writeUntilSnapshot() {
        for (int i = 0; i < 3 * SNAPSHOT_COUNT; i++) {
            write(put("filler"));
        }
    }

    /** Opens a watch, and returns the list to which its responses are added. */
    List<WatchResponse> watch(SimulatedMember member, String key, long startRevision) {
        List<WatchResponse> responses = new ArrayList<>();
        long stream = member.openWatch(
                        new WatchSink() {
                            @Override
                            public void response(WatchResponse response) {
                                responses.add(response);
                            }

                            @Override
                            public void ended() {}
                        },
                        Claim.NOBODY)
                .orElseThrow();
        member.requestWatch(
                stream,
                WatchRequest.newBuilder()
                        .setCreateRequest(WatchCreateRequest.newBuilder()
                                .setKey(bytes(key))
                                .setStartRevision(startRevision))
                        .build());
        run(30 * MILLI);
        return responses;
    }

    static LongFunction<Event> proposal(Command.Builder command) {
        return call -> new Event.Propose(call, command.build());
    }

    static Command.Builder put(String key) {
        return put(key, 0);
    }

    static Command.Builder put(String key, long lease) {
        return Command.newBuilder()
                .setPut(PutRequest.newBuilder().setKey(bytes(key)).setLease(lease));
    }

    static ByteString bytes(String text) {
        return ByteString.copyFromUtf8(text);
    }
}
