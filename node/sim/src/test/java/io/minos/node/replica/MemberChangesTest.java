package io.minos.node.replica;

import static org.assertj.core.api.Assertions.assertThat;

import io.minos.etcd.api.MemberAddResponse;
import io.minos.etcd.api.MemberPromoteResponse;
import io.minos.etcd.api.MemberRemoveResponse;
import io.minos.etcd.api.MemberUpdateResponse;
import io.minos.etcd.api.PutResponse;
import io.minos.node.apply.Command;
import io.minos.node.apply.MemberAdd;
import io.minos.node.apply.MemberPromote;
import io.minos.node.apply.MemberRemove;
import io.minos.node.apply.MemberUpdate;
import io.minos.node.auth.Claim;
import io.minos.node.outcome.EtcdError;
import io.minos.node.raft.Membership;
import io.minos.node.raft.Role;
import io.minos.node.raft.SnapshotMark;
import io.minos.node.replica.Effects.Outcome;
import io.minos.node.sim.Observer;
import io.minos.node.sim.SimulatedCluster;
import io.minos.node.sim.SimulatedMember;
import io.minos.node.sim.WorldOptions;
import io.minos.node.sim.Worlds;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.LongFunction;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Whole replicas whose cluster changes; refusals as etcd 3.4 words them. */
class MemberChangesTest extends ClusterStory {
    private static final int SNAPSHOT_COUNT = 30;
    private static final WorldOptions QUIET = WorldOptions.quiet(3);
    private static final WorldOptions WORLD = Worlds.withSnapshots(QUIET, SNAPSHOT_COUNT, 20);

    MemberChangesTest() {
        begin(WORLD);
    }

    // ------------------------------------------------------------------ adding

    @Test
    void a_member_that_joins_with_an_empty_disk_gets_all_there_is() {
        puts(100);
        SimulatedMember fourth = join(4);
        assertThat(answer(change(add(4, false)), MemberAddResponse.class).getMembersList())
                .extracting(io.minos.etcd.api.Member::getID)
                .containsExactly(1L, 2L, 3L, 4L);
        run(2 * SECOND);
        assertThat(fourth.published().revision()).isEqualTo(101);
        assertThat(fourth.published().members())
                .isEqualTo(leader().published().members())
                .containsOnlyKeys(1L, 2L, 3L, 4L);
        assertThat(fourth.status().membership()).isEqualTo(Membership.ofVoters(List.of(1L, 2L, 3L, 4L)));
    }

    @Test
    void a_voter_that_was_added_counts() {
        join(4);
        change(add(4, false));
        run(2 * SECOND);
        follower().powerCut();
        assertAcknowledged();
        follower().powerCut();
        assertThat(outcomes).as("two of four").doesNotContainKey(propose(leader(), put("k")));
    }

    @Test
    void a_learner_counts_for_nothing_and_never_leads() {
        SimulatedMember learner = join(4);
        change(add(4, true));
        run(2 * SECOND);
        assertThat(learner.status().applied()).isEqualTo(leader().status().applied());
        SimulatedMember leader = leader();
        voters().stream().filter(member -> member != leader).forEach(SimulatedMember::powerCut);
        long write = send(leader, number -> new Event.Propose(number, put("k")));
        long read = send(leader, Event.Read::new);
        for (int i = 0; i < 100; i++) {
            run(50 * MILLI);
            assertThat(learner.status().role()).isEqualTo(Role.FOLLOWER);
        }
        assertThat(outcomes).doesNotContainKeys(write, read);
        assertThat(leader.status().role()).as("it hears of no majority").isNotEqualTo(Role.LEADER);
    }

    @Test
    void a_learner_is_promoted_once_it_has_caught_up() {
        SimulatedMember learner = join(4);
        isolate(learner);
        change(add(4, true));
        puts(100);
        assertRefused(change(promote(4)), EtcdError.LEARNER_NOT_READY);
        reconnect(learner);
        run(3 * SECOND);
        assertThat(answer(change(promote(4)), MemberPromoteResponse.class).getMembersList())
                .noneMatch(io.minos.etcd.api.Member::getIsLearner);
        run(SECOND);
        assertThat(learner.status().membership().voters()).containsExactly(1L, 2L, 3L, 4L);
        leader().powerCut();
        run(5 * SECOND);
        assertAcknowledged();
    }

    @Test
    void where_a_member_is_may_change() {
        assertThat(answer(change(update(2)), MemberUpdateResponse.class)
                        .getMembers(1)
                        .getPeerURLsList())
                .containsExactly("http://moved");
        run(SECOND);
        assertThat(cluster.members().values())
                .allMatch(member ->
                        member.published().members().get(2L).getPeerURLs(0).equals("http://moved"));
        assertThat(leader().status().membership().voters()).containsExactly(1L, 2L, 3L);
    }

    // ------------------------------------------------------------------ who may, and when

    @Test
    void only_the_leader_changes_members() {
        long call = call(follower(), number -> new Event.ChangeMembers(number, add(4, true)));
        assertThat(outcome(call)).isEqualTo(new Outcome.AskLeader(leader().id()));
        SimulatedMember alone = follower();
        cluster.members().values().stream().filter(member -> member != alone).forEach(SimulatedMember::powerCut);
        run(5 * SECOND);
        assertRefused(call(alone, number -> new Event.ChangeMembers(number, add(4, true))), EtcdError.NO_LEADER);
    }

    @Test
    void while_a_change_is_pending_another_is_refused_and_never_happens() {
        SimulatedMember leader = leader();
        long first = send(leader, number -> new Event.ChangeMembers(number, add(4, false)));
        long second = send(leader, number -> new Event.ChangeMembers(number, add(5, false)));
        run(3 * SECOND);
        assertRefused(second, EtcdError.TOO_MANY_REQUESTS);
        answer(first, MemberAddResponse.class);
        assertThat(leader.published().members()).containsOnlyKeys(1L, 2L, 3L, 4L);
        assertThat(leader.status().membership().voters()).containsExactly(1L, 2L, 3L, 4L);
    }

    /** Committed by the two others, but not applied by the leader, whose disk is slow: what it would judge by is old. */
    @Test
    void a_change_is_pending_until_the_leader_has_applied_it() {
        SimulatedMember leader = leader();
        leader.fill(true);
        long first = send(leader, number -> new Event.ChangeMembers(number, update(2)));
        run(500 * MILLI);
        assertThat(leader.status().commit()).isGreaterThan(leader.status().applied());
        assertThat(outcomes).doesNotContainKey(first);
        assertRefused(change(add(4, true)), EtcdError.TOO_MANY_REQUESTS);
    }

    @Test
    void a_change_that_could_cost_the_quorum_is_refused() {
        SimulatedMember down = follower();
        down.powerCut();
        run(3 * SECOND);
        assertRefused(change(add(4, false)), EtcdError.UNHEALTHY);
        assertRefused(change(add(4, true)), EtcdError.UNHEALTHY);
        assertRefused(change(remove(follower().id())), EtcdError.UNHEALTHY);
        answer(change(remove(down.id())), MemberRemoveResponse.class);
        assertAcknowledged();
    }

    @Test
    void voters_that_never_started_count_as_none() {
        cluster.newcomer(4);
        answer(change(add(4, false)), MemberAddResponse.class);
        run(SECOND);
        answer(change(remove(follower().id())), MemberRemoveResponse.class);
        assertRefused(change(remove(follower().id())), EtcdError.MEMBER_NOT_ENOUGH_STARTED);
        answer(change(remove(4)), MemberRemoveResponse.class);
    }

    // ------------------------------------------------------------------ removing

    @Test
    void a_follower_that_is_removed_learns_it_and_serves_nobody() {
        SimulatedMember gone = follower();
        gone.pause(); // so that these calls find it alive: it ends when it has answered them
        answer(change(remove(gone.id())), MemberRemoveResponse.class);
        List<Long> calls = Stream.<LongFunction<Event>>of(
                        Event.Read::new,
                        number -> new Event.LocalRead(number, Claim.NOBODY),
                        number -> new Event.Propose(number, put("k")),
                        number -> new Event.ChangeMembers(number, remove(1)),
                        number -> new Event.RenewLease(number, 7),
                        Event.Defragment::new,
                        Event.Capture::new)
                .map(event -> send(gone, event))
                .toList();
        gone.resume();
        run(SECOND);
        assertThat(gone.isRemoved()).isTrue();
        calls.forEach(call -> assertRefused(call, EtcdError.STOPPED));
        assertAcknowledged();
    }

    @Test
    void a_member_that_was_down_when_it_was_removed_learns_it_from_the_others() {
        SimulatedMember gone = follower();
        gone.powerCut();
        run(3 * SECOND);
        answer(change(remove(gone.id())), MemberRemoveResponse.class);
        gone.start();
        assertThat(gone.isRemoved()).isFalse();
        long term = leader().status().term();
        run(5 * SECOND);
        assertThat(gone.isRemoved()).isTrue();
        assertThat(leader().status().term()).as("it disturbs nobody").isEqualTo(term);
    }

    @Test
    void a_leader_that_removes_itself_answers_and_the_rest_go_on() {
        SimulatedMember gone = leader();
        long call = send(gone, number -> new Event.ChangeMembers(number, remove(gone.id())));
        run(SECOND);
        assertThat(answer(call, MemberRemoveResponse.class).getMembersList()).hasSize(2);
        assertThat(gone.isRemoved()).isTrue();
        run(5 * SECOND);
        assertThat(leader()).isNotSameAs(gone);
        assertAcknowledged();
    }

    @Test
    void a_removed_id_never_comes_back_though_all_that_is_left_of_it_is_in_snapshots() {
        long gone = follower().id();
        change(remove(gone));
        puts(3 * SNAPSHOT_COUNT);
        List<SimulatedMember> left = voters();
        left.forEach(SimulatedMember::powerCut);
        left.forEach(SimulatedMember::start);
        run(5 * SECOND);
        assertRefused(change(add(gone, false)), EtcdError.MEMBER_NOT_FOUND);
        assertThat(leader().published().members()).hasSize(2).doesNotContainKey(gone);
    }

    @Test
    void members_survive_snapshots_and_restarts() {
        join(4);
        change(add(4, true));
        puts(3 * SNAPSHOT_COUNT);
        cluster.members().values().forEach(SimulatedMember::powerCut);
        cluster.members().values().forEach(SimulatedMember::start);
        run(5 * SECOND);
        puts(1);
        run(SECOND);
        for (SimulatedMember member : cluster.members().values()) {
            assertThat(member.published().members())
                    .as("members at %d", member.id())
                    .containsOnlyKeys(1L, 2L, 3L, 4L);
            assertThat(member.published().members().get(4L).getIsLearner()).isTrue();
            assertThat(member.status().membership().learners()).containsExactly(4L);
        }
    }

    @Test
    void once_a_snapshot_is_installed_the_log_before_it_is_released() {
        Map<Long, List<SnapshotMark>> releases = new HashMap<>();
        cluster = new SimulatedCluster(WORLD, 1, List.of(new Observer() {
            @Override
            public void stepped(SimulatedMember member, Effects effects) {
                releases.computeIfAbsent(member.id(), id -> new ArrayList<>()).addAll(effects.releases());
            }
        }));
        run(5 * SECOND);
        SimulatedMember behind = follower();
        isolate(behind);
        puts(3 * SNAPSHOT_COUNT);
        long before = behind.status().lastIndex();
        reconnect(behind);
        run(3 * SECOND);
        assertThat(behind.status().firstIndex()).isGreaterThan(before);
        assertThat(releases.get(behind.id())).isNotEmpty().allMatch(mark -> mark.index() > before);
    }

    // ------------------------------------------------------------------ a disk that takes nothing

    /** It would go on committing by the others' disks, and apply nothing: not even the alarm that its disk is full. */
    @Test
    void a_leader_whose_disk_takes_nothing_steps_aside() {
        SimulatedMember stuck = leader();
        stuck.fill(true);
        long write = send(stuck, number -> new Event.Propose(number, put("k")));
        run(4 * SECOND);
        assertThat(leader()).isNotSameAs(stuck);
        assertThat(outcomes).doesNotContainKey(write);
        assertRefused(propose(stuck, put("k")), EtcdError.NO_SPACE);
        stuck.fill(false);
        run(3 * SECOND);
        assertThat(stuck.status().applied()).isEqualTo(leader().status().applied());
    }

    @Test
    void a_leader_whose_disk_is_only_short_of_reserve_stays() {
        begin(Worlds.with(QUIET, new WorldOptions.Disk(MILLI, 32 << 10)));
        long term = leader().status().term();
        puts(400);
        assertThat(leader().published().alarms()).isNotEmpty();
        assertThat(leader().status().term()).as("nobody else was elected").isEqualTo(term);
    }

    // ------------------------------------------------------------------

    private SimulatedMember join(long id) {
        SimulatedMember member = cluster.newcomer(id);
        member.start();
        return member;
    }

    private void puts(int count) {
        for (int i = 0; i < count; i++) {
            send(leader(), number -> new Event.Propose(number, put("k")));
            run(20 * MILLI);
        }
        run(SECOND);
    }

    private void assertAcknowledged() {
        answer(propose(leader(), put("k")), PutResponse.class);
    }

    private long change(Command change) {
        return call(leader(), number -> new Event.ChangeMembers(number, change));
    }

    private static Command add(long id, boolean learner) {
        return Command.newBuilder()
                .setMemberAdd(
                        MemberAdd.newBuilder().setId(id).setIsLearner(learner).addPeerUrls("http://n" + id))
                .build();
    }

    private static Command update(long id) {
        return Command.newBuilder()
                .setMemberUpdate(MemberUpdate.newBuilder().setId(id).addPeerUrls("http://moved"))
                .build();
    }

    private static Command remove(long id) {
        return Command.newBuilder()
                .setMemberRemove(MemberRemove.newBuilder().setId(id))
                .build();
    }

    private static Command promote(long id) {
        return Command.newBuilder()
                .setMemberPromote(MemberPromote.newBuilder().setId(id))
                .build();
    }
}
