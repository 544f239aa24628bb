package io.minos.node.replica;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.minos.etcd.api.AlarmMember;
import io.minos.etcd.api.AlarmRequest;
import io.minos.etcd.api.AlarmType;
import io.minos.etcd.api.LeaseGrantRequest;
import io.minos.etcd.api.LeaseGrantResponse;
import io.minos.etcd.api.LeaseKeepAliveResponse;
import io.minos.etcd.api.LeaseTimeToLiveResponse;
import io.minos.etcd.api.PutRequest;
import io.minos.etcd.api.PutResponse;
import io.minos.etcd.api.RequestOp;
import io.minos.etcd.api.TxnRequest;
import io.minos.etcd.api.TxnResponse;
import io.minos.node.apply.Command;
import io.minos.node.apply.LeaseCheckpoint;
import io.minos.node.apply.Validation;
import io.minos.node.lease.LeaseTerms;
import io.minos.node.outcome.EtcdError;
import io.minos.node.replica.Effects.Outcome;
import io.minos.node.sim.SimulatedMember;
import io.minos.node.sim.WorldOptions;
import io.minos.node.sim.Worlds;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Races told step by step; the disks, the network and the clock are simulated. */
class ReplicaTest extends ClusterStory {
    /** etcd issue 15247: a leader sleeps, the lease is renewed at its successor, and the sleeper wakes. */
    @Test
    void a_leader_that_slept_expires_nothing_in_its_successors_term() {
        SimulatedMember sleeper = leader();
        grant(sleeper, 7, 3);
        run(SECOND); // its time is running
        sleeper.pause();
        for (int i = 0; i < 16; i++) {
            run(500 * MILLI);
            cluster.leader().ifPresent(leader -> call(leader, number -> new Event.RenewLease(number, 7)));
        }
        SimulatedMember successor = leader();
        assertThat(successor).isNotSameAs(sleeper);
        sleeper.resume();
        run(SECOND);
        assertThat(answer(call(successor, number -> new Event.RenewLease(number, 7)), LeaseKeepAliveResponse.class)
                        .getTTL())
                .isEqualTo(3);
    }

    @Test
    void a_capture_is_of_the_asked_members_own_state_and_needs_no_leader() {
        SimulatedMember leader = leader();
        grant(leader, 7, 1_000);
        SimulatedMember other = follower();
        run(SECOND);
        cluster.members().values().stream().filter(member -> member != other).forEach(SimulatedMember::pause);
        long call = send(other, Event.Capture::new);
        run(100 * MILLI);
        assertThat(outcome(call))
                .isInstanceOfSatisfying(
                        Outcome.Captured.class,
                        captured -> assertThat(captured.state().leases())
                                .extracting(LeaseTerms::id)
                                .containsExactly(7L));
    }

    /** What a renewal promises must be known to a next leader: not only that the lease lives, but that its old checkpoint is void. */
    @Test
    void a_renewal_is_answered_only_when_the_checkpoint_it_makes_void_is_so_in_the_log() {
        SimulatedMember leader = leader();
        grant(leader, 7, 1_000);
        propose(
                leader,
                Command.newBuilder()
                        .setLeaseCheckpoint(
                                LeaseCheckpoint.newBuilder().setId(7).setRemainingTtlSeconds(2))
                        .build());
        long renewal = send(leader, number -> new Event.RenewLease(number, 7));
        while (!outcomes.containsKey(renewal)) {
            run(MILLI / 10);
        }
        assertThat(answer(renewal, LeaseKeepAliveResponse.class).getTTL()).isEqualTo(1_000);
        leader.powerCut();
        run(5 * SECOND);
        SimulatedMember next = leader();
        assertThat(answer(
                                call(next, number -> new Event.LeaseTimeToLive(number, 7, false)),
                                LeaseTimeToLiveResponse.class)
                        .getTTL())
                .isGreaterThan(900);
    }

    /** As etcd has it: who is refused for want of space, and then asks for alarms, finds the one that is his member's. */
    @Test
    void who_is_refused_at_the_quota_hears_of_it_only_when_his_members_alarm_stands() {
        begin(Worlds.withQuota(WorldOptions.quiet(3), 1_000));
        SimulatedMember follower = follower();
        Command tooMuch = Command.newBuilder()
                .setPut(PutRequest.newBuilder()
                        .setKey(ByteString.copyFromUtf8("k"))
                        .setValue(ByteString.copyFrom(new byte[2_000])))
                .build();
        long refused = send(follower, number -> new Event.Propose(number, tooMuch));
        while (!outcomes.containsKey(refused)) {
            run(MILLI / 10);
        }
        assertRefused(refused, EtcdError.NO_SPACE);
        assertThat(follower.published().alarms())
                .extracting(AlarmMember::getMemberID)
                .containsExactly(follower.id());
    }

    /** One that slept while the alarm was disarmed believes in it still when it wakes: etcd would propose what it is asked for. */
    @Test
    void an_alarm_that_was_disarmed_meanwhile_refuses_nothing() {
        SimulatedMember leader = leader();
        SimulatedMember sleeper = follower();
        propose(leader, alarm(AlarmRequest.AlarmAction.ACTIVATE));
        run(SECOND);
        assertRefused(propose(sleeper, put("k")), EtcdError.NO_SPACE);
        sleeper.pause();
        propose(leader, alarm(AlarmRequest.AlarmAction.DEACTIVATE));
        assertThat(sleeper.published().alarms()).isNotEmpty();
        sleeper.resume();
        long written = propose(sleeper, put("k"));
        assertThat(answer(written, PutResponse.class).getHeader().getRevision()).isPositive();
    }

    @Test
    void transactions_nested_as_deep_as_is_allowed_are_applied_by_everyone() {
        TxnRequest txn = nested(Validation.NESTING_MAX);
        assertThat(Validation.txn(txn, 128)).isEmpty();
        assertThat(Validation.txn(nested(Validation.NESTING_MAX + 1), 1_000)).isPresent();
        long call = propose(leader(), Command.newBuilder().setTxn(txn).build());
        assertThat(answer(call, TxnResponse.class).getSucceeded()).isTrue();
        assertThat(cluster.members().values())
                .extracting(member -> member.published().revision())
                .containsOnly(2L);
    }

    @Test
    void on_a_leader_that_steps_aside_one_that_is_up_takes_over() {
        SimulatedMember leader = leader();
        SimulatedMember down = follower();
        down.powerCut();
        run(2 * SECOND);
        leader.stepAside();
        run(100 * MILLI);
        assertThat(cluster.leader()).isPresent().get().isNotSameAs(leader).isNotSameAs(down);
    }

    @Test
    void every_call_is_answered_once_though_nobody_leads() {
        SimulatedMember alone = leader();
        cluster.members().values().stream().filter(member -> member != alone).forEach(SimulatedMember::powerCut);
        List<Long> calls = new ArrayList<>();
        for (int i = 0; i < 200; i++) {
            calls.add(send(alone, number -> new Event.Propose(number, put("k"))));
            calls.add(send(alone, Event.Read::new));
            calls.add(send(alone, number -> new Event.RenewLease(number, 7)));
            calls.add(send(alone, Event.LeaseLeases::new));
            run(10 * MILLI);
        }
        run(10 * SECOND);
        calls.forEach(this::outcome);
        assertThat(alone.published().proposalsPending()).isZero();
    }

    // ------------------------------------------------------------------

    private void grant(SimulatedMember leader, long id, long ttl) {
        long call = propose(
                leader,
                Command.newBuilder()
                        .setLeaseGrant(LeaseGrantRequest.newBuilder().setID(id).setTTL(ttl))
                        .build());
        assertThat(answer(call, LeaseGrantResponse.class).getTTL()).isEqualTo(ttl);
    }

    private static Command alarm(AlarmRequest.AlarmAction action) {
        return Command.newBuilder()
                .setAlarm(AlarmRequest.newBuilder()
                        .setAction(action)
                        .setMemberID(1)
                        .setAlarm(AlarmType.NOSPACE))
                .build();
    }

    private static TxnRequest nested(int depth) {
        TxnRequest txn = TxnRequest.newBuilder()
                .addSuccess(RequestOp.newBuilder().setRequestPut(put("deep").getPut()))
                .build();
        for (int level = 1; level < depth; level++) {
            txn = TxnRequest.newBuilder()
                    .addSuccess(RequestOp.newBuilder().setRequestTxn(txn))
                    .build();
        }
        return txn;
    }
}
