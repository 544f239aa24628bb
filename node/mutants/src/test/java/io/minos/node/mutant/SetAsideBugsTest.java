package io.minos.node.mutant;

import static io.minos.node.mutant.DirectedCluster.MILLI;
import static io.minos.node.mutant.DirectedCluster.SECOND;
import static io.minos.node.mutant.DirectedCluster.SNAPSHOT_COUNT;
import static io.minos.node.mutant.DirectedCluster.bytes;
import static io.minos.node.mutant.DirectedCluster.proposal;
import static io.minos.node.mutant.DirectedCluster.put;
import static org.assertj.core.api.Assertions.assertThat;

import io.minos.etcd.api.AuthEnableRequest;
import io.minos.etcd.api.AuthUserGrantRoleRequest;
import io.minos.etcd.api.AuthenticateResponse;
import io.minos.etcd.api.CompactionRequest;
import io.minos.etcd.api.DeleteRangeRequest;
import io.minos.etcd.api.LeaseGrantRequest;
import io.minos.etcd.api.LeaseRevokeRequest;
import io.minos.etcd.api.RangeRequest;
import io.minos.etcd.api.RequestOp;
import io.minos.etcd.api.TxnRequest;
import io.minos.etcd.api.TxnResponse;
import io.minos.etcd.api.WatchResponse;
import io.minos.node.apply.Authenticate;
import io.minos.node.apply.Command;
import io.minos.node.apply.MemberRemove;
import io.minos.node.apply.UserAdd;
import io.minos.node.apply.UserChangePassword;
import io.minos.node.auth.Claim;
import io.minos.node.outcome.EtcdError;
import io.minos.node.raft.Durable;
import io.minos.node.raft.Entry;
import io.minos.node.replica.Event;
import io.minos.node.sim.BrokenPromise;
import io.minos.node.sim.Network.Link;
import io.minos.node.sim.SimulatedMember;
import io.minos.node.wal.MemoryDisk;
import io.minos.node.wal.MemoryWal;
import io.minos.node.wal.WalOpenException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.function.Supplier;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Plays a short story for each bug that is set aside, without the bug and with it, and checks what is observed. */
class SetAsideBugsTest {
    private static final long LEASE = 7;
    private static final String SERVES = "the member serves reads";

    /** What a story ends with in the correct node, and in the node that has the bug. */
    record Demonstration(String bug, Supplier<Object> story, Object correct, Object broken) {
        @Override
        public String toString() {
            return bug;
        }
    }

    static List<Demonstration> demonstrations() {
        return List.of(
                new Demonstration(
                        "only-voter-answers-before-sync",
                        SetAsideBugsTest::powerCutsLoseAcknowledgedWrite,
                        false,
                        true),
                new Demonstration(
                        "leader-transfer-never-ends", SetAsideBugsTest::writesAfterFailedTransfer, true, false),
                new Demonstration(
                        "lost-snapshot-is-not-resent", SetAsideBugsTest::readsAfterCrashDuringSnapshot, true, false),
                new Demonstration("replaced-entries-return", SetAsideBugsTest::uncommittedKeysAfterRestart, 0, 1),
                new Demonstration(
                        "damaged-log-is-cut-silently",
                        SetAsideBugsTest::openingOfDamagedLog,
                        "refused",
                        "entries are lost"),
                new Demonstration(
                        "orphan-snapshot-is-loaded",
                        SetAsideBugsTest::crashWhileInstallingSnapshot,
                        SERVES,
                        "the log has a gap"),
                new Demonstration(
                        "log-is-released-before-snapshot",
                        SetAsideBugsTest::crashWhileSavingSnapshot,
                        SERVES,
                        "no snapshot fits the log"),
                new Demonstration(
                        "failed-snapshot-counts-as-saved",
                        SetAsideBugsTest::restartAfterFailedSnapshot,
                        SERVES,
                        "no snapshot fits the log"),
                new Demonstration(
                        "defragmentation-stores-old-index", SetAsideBugsTest::versionAfterDefragmentation, 1L, 2L),
                new Demonstration(
                        "removed-member-survives-snapshot", SetAsideBugsTest::membersAfterMissedRemoval, 4, 5),
                new Demonstration(
                        "rejected-write-is-applied",
                        SetAsideBugsTest::writeAtDeposedLeader,
                        "ok, applied",
                        "rejected, applied"),
                new Demonstration("late-read-index-is-accepted", SetAsideBugsTest::keysReadOverSlowLink, 1, 0),
                new Demonstration("token-outlives-password", SetAsideBugsTest::oldTokenIsRefused, true, false),
                new Demonstration(
                        "restore-resets-key-versions", SetAsideBugsTest::versionAfterCompactionAndRestart, 3L, 1L),
                new Demonstration("restore-detaches-leased-keys", SetAsideBugsTest::keysAfterRestartAndRevoke, 0, 1),
                new Demonstration("put-accepts-missing-lease", SetAsideBugsTest::keysPutWithRevokedLease, 0, 1),
                new Demonstration("txn-misses-its-own-writes", SetAsideBugsTest::keysReadAfterPutInTxn, 1, 0),
                new Demonstration("count-stops-at-the-limit", SetAsideBugsTest::countOfFourKeysWithLimitOne, 4L, 2L),
                new Demonstration("watch-skips-snapshot-events", SetAsideBugsTest::eventsAcrossSnapshot, 2, 1),
                new Demonstration(
                        "watch-skips-compacted-events",
                        SetAsideBugsTest::watchFromCompactedRevision,
                        "cancelled, 0 events",
                        "open, 1 events"));
    }

    @ParameterizedTest
    @MethodSource("demonstrations")
    @Tag("long")
    void the_bug_changes_what_is_observed(Demonstration demonstration) {
        assertThat(demonstration.story().get()).as("without the bug").isEqualTo(demonstration.correct());
        try (Planted planted = Planted.plant(Mutant.find(demonstration.bug()).orElseThrow())) {
            assertThat(demonstration.story().get()).as("with the bug").isEqualTo(demonstration.broken());
        }
    }

    @Test
    void every_bug_that_is_set_aside_has_a_demonstration_and_a_description() {
        assertThat(Mutant.all().stream().filter(Mutant::setAside))
                .allSatisfy(mutant -> assertThat(mutant.bug()).isNotBlank())
                .extracting(Mutant::id)
                .containsExactlyInAnyOrderElementsOf(
                        demonstrations().stream().map(Demonstration::bug).toList());
    }

    // Storage and recovery.

    /**
     * A write arrives during the sync of another, and the power fails as soon as it is acknowledged. There are several
     * rounds, because a power cut may spare what was not synced.
     */
    private static boolean powerCutsLoseAcknowledgedWrite() {
        DirectedCluster cluster = new DirectedCluster(1);
        SimulatedMember only = cluster.leader();
        boolean lost = false;
        for (int round = 0; round < 8; round++) {
            only.slowDisk(200);
            cluster.send(only, proposal(put("other")));
            cluster.run(MILLI);
            DirectedCluster.Response write = cluster.send(only, proposal(put("key" + round)));
            for (int millis = 0; millis < 6_000 && !write.isOk(); millis++) {
                cluster.run(MILLI);
            }
            assertThat(write.isOk()).isTrue();
            only.powerCut();
            only.slowDisk(1);
            cluster.restart(only);
            lost |= cluster.read(only).get("key" + round).isEmpty();
        }
        return lost;
    }

    private static int uncommittedKeysAfterRestart() {
        DirectedCluster cluster = new DirectedCluster(3);
        SimulatedMember old = cluster.leader();
        cluster.isolate(old);
        cluster.send(old, proposal(put("uncommitted")));
        cluster.run(4 * SECOND);
        cluster.write(put("committed"));
        cluster.reconnect(old);
        cluster.restart(old);
        return cluster.read(old).get("uncommitted").size();
    }

    private static String openingOfDamagedLog() {
        int entries = 20;
        MemoryDisk disk = new MemoryDisk();
        try {
            MemoryWal wal = disk.open();
            for (int index = 1; index <= entries; index++) {
                Entry entry = new Entry(1, index, Entry.Kind.COMMAND, bytes("value"));
                wal.append(new Durable(Optional.empty(), List.of(entry), Optional.empty()));
                wal.sync();
            }
            assertThat(disk.flip(new SplittableRandom(1))).isTrue();
            return disk.open().recovered().log().size() < entries ? "entries are lost" : "intact";
        } catch (WalOpenException damaged) {
            return "refused";
        } catch (IOException unexpected) {
            throw new UncheckedIOException(unexpected);
        }
    }

    private static String crashWhileInstallingSnapshot() {
        DirectedCluster cluster = new DirectedCluster(3);
        SimulatedMember lagging = cluster.followers().get(0);
        cluster.isolate(lagging);
        cluster.run(3 * SECOND);
        cluster.writeUntilSnapshot();
        cluster.killBefore(
                lagging,
                effects -> effects.persists().stream()
                        .anyMatch(write -> write.durable().snapshot().isPresent()),
                () -> cluster.reconnect(lagging));
        return resultOfRestart(cluster, lagging);
    }

    private static String crashWhileSavingSnapshot() {
        DirectedCluster cluster = new DirectedCluster(1);
        SimulatedMember only = cluster.leader();
        cluster.killAfter(only, effects -> !effects.snapshots().isEmpty());
        for (int i = 0; i < SNAPSHOT_COUNT; i++) {
            cluster.call(only, proposal(put("key")));
        }
        assertThat(only.isUp()).isFalse();
        return resultOfRestart(cluster, only);
    }

    private static String restartAfterFailedSnapshot() {
        DirectedCluster cluster = new DirectedCluster(3);
        SimulatedMember full = cluster.followers().get(0);
        cluster.when(full, effects -> !effects.snapshots().isEmpty(), () -> full.fill(true));
        for (int i = 0; i < SNAPSHOT_COUNT; i++) {
            cluster.call(cluster.leader(), proposal(put("key")));
        }
        full.kill();
        full.fill(false);
        return resultOfRestart(cluster, full);
    }

    /** The simulator throws what a real member logs before it exits. */
    private static String resultOfRestart(DirectedCluster cluster, SimulatedMember member) {
        try {
            cluster.restart(member);
            cluster.write(Command.newBuilder() // a deletion is taken even after a NOSPACE alarm
                    .setDeleteRange(DeleteRangeRequest.newBuilder().setKey(bytes("filler"))));
            return cluster.read(member).isOk() ? SERVES : "the member does not respond";
        } catch (BrokenPromise fatal) {
            assertThat(fatal).hasMessageContaining("no whole snapshot");
            return "no snapshot fits the log";
        } catch (IllegalArgumentException fatal) {
            assertThat(fatal).hasMessageContaining("leaves a gap");
            return "the log has a gap";
        }
    }

    private static long versionAfterDefragmentation() {
        DirectedCluster cluster = new DirectedCluster(3);
        SimulatedMember member = cluster.followers().get(0);
        for (int i = 0; i < 10; i++) {
            cluster.write(put("key" + i));
        }
        assertThat(cluster.call(member, Event.Defragment::new).isOk()).isTrue();
        cluster.restart(member);
        return cluster.read(member).get("key9").get(0).getVersion();
    }

    private static long versionAfterCompactionAndRestart() {
        DirectedCluster cluster = new DirectedCluster(1);
        writeThreeVersionsAndCompact(cluster);
        cluster.writeUntilSnapshot();
        cluster.restart(cluster.leader());
        return cluster.read(cluster.leader()).get("key").get(0).getVersion();
    }

    /** The versions have the revisions 2 to 4, and only the last one is kept. */
    private static void writeThreeVersionsAndCompact(DirectedCluster cluster) {
        for (int i = 0; i < 3; i++) {
            cluster.write(put("key"));
        }
        cluster.write(Command.newBuilder()
                .setCompaction(CompactionRequest.newBuilder().setRevision(4)));
    }

    // Replication, leadership and members.

    private static boolean writesAfterFailedTransfer() {
        DirectedCluster cluster = new DirectedCluster(3);
        SimulatedMember target = cluster.followers().get(0);
        cluster.isolate(target);
        cluster.call(cluster.leader(), call -> new Event.MoveLeader(call, target.id()));
        cluster.reconnect(target);
        cluster.run(20 * SECOND);
        return cluster.call(cluster.leader(), proposal(put("key"))).isOk();
    }

    private static boolean readsAfterCrashDuringSnapshot() {
        DirectedCluster cluster = new DirectedCluster(3);
        SimulatedMember lagging = cluster.followers().get(0);
        cluster.isolate(lagging);
        cluster.run(3 * SECOND);
        cluster.writeUntilSnapshot();
        cluster.killBefore(lagging, effects -> !effects.snapshotParts().isEmpty(), () -> cluster.reconnect(lagging));
        lagging.start();
        cluster.run(20 * SECOND);
        return cluster.read(lagging).isOk();
    }

    private static int membersAfterMissedRemoval() {
        DirectedCluster cluster = new DirectedCluster(5);
        SimulatedMember lagging = cluster.followers().get(0);
        Command removal = Command.newBuilder()
                .setMemberRemove(MemberRemove.newBuilder()
                        .setId(cluster.followers().get(1).id()))
                .build();
        cluster.isolate(lagging);
        cluster.run(3 * SECOND);
        assertThat(cluster.call(cluster.leader(), call -> new Event.ChangeMembers(call, removal))
                        .isOk())
                .isTrue();
        cluster.writeUntilSnapshot();
        cluster.reconnect(lagging);
        return lagging.published().members().size();
    }

    /** The write reaches the followers, but their responses do not reach the leader. */
    private static String writeAtDeposedLeader() {
        DirectedCluster cluster = new DirectedCluster(3);
        SimulatedMember old = cluster.leader();
        cluster.linksTo(old).forEach(cluster.network()::cut);
        DirectedCluster.Response write = cluster.send(old, proposal(put("key")));
        cluster.run(4 * SECOND);
        cluster.reconnect(old);
        String response = write.isRefusedWith(EtcdError.TOO_MANY_REQUESTS) ? "rejected" : "indeterminate";
        return (write.isOk() ? "ok" : response) + (cluster.read(old).get("key").isEmpty() ? ", absent" : ", applied");
    }

    // Reads and transactions.

    /** The first read is requested twice; the second response arrives while a read that follows a write is waiting. */
    private static int keysReadOverSlowLink() {
        DirectedCluster cluster = new DirectedCluster(3);
        SimulatedMember follower = cluster.followers().get(0);
        Link slow = new Link(cluster.leader().id(), follower.id());
        cluster.network().delay(slow, 700 * MILLI, 0);
        cluster.send(follower, Event.Read::new);
        cluster.run(600 * MILLI);
        cluster.write(put("key"));
        DirectedCluster.Response read = cluster.send(follower, Event.Read::new);
        cluster.network().undoDelay(slow, 700 * MILLI, 0);
        cluster.run(3 * SECOND);
        return read.get("key").size();
    }

    private static long countOfFourKeysWithLimitOne() {
        DirectedCluster cluster = new DirectedCluster(1);
        List.of("a", "b", "c", "d").forEach(key -> cluster.write(put(key)));
        return cluster.read(cluster.leader())
                .range(RangeRequest.newBuilder()
                        .setKey(bytes("a"))
                        .setRangeEnd(bytes("z"))
                        .setLimit(1))
                .getCount();
    }

    private static int keysReadAfterPutInTxn() {
        TxnRequest.Builder txn = TxnRequest.newBuilder()
                .addSuccess(RequestOp.newBuilder().setRequestPut(put("key").getPut()))
                .addSuccess(RequestOp.newBuilder()
                        .setRequestRange(RangeRequest.newBuilder().setKey(bytes("key"))));
        return new DirectedCluster(1)
                .write(Command.newBuilder().setTxn(txn))
                .message(TxnResponse.class)
                .getResponses(1)
                .getResponseRange()
                .getKvsCount();
    }

    // Watches.

    private static int eventsAcrossSnapshot() {
        DirectedCluster cluster = new DirectedCluster(3);
        SimulatedMember lagging = cluster.followers().get(0);
        List<WatchResponse> responses = cluster.watch(lagging, "key", 0);
        cluster.isolate(lagging);
        cluster.run(3 * SECOND);
        cluster.write(put("key"));
        cluster.writeUntilSnapshot();
        cluster.reconnect(lagging);
        cluster.write(put("key"));
        return events(responses);
    }

    private static String watchFromCompactedRevision() {
        DirectedCluster cluster = new DirectedCluster(1);
        writeThreeVersionsAndCompact(cluster);
        List<WatchResponse> responses = cluster.watch(cluster.leader(), "key", 2);
        boolean cancelled = responses.stream().anyMatch(WatchResponse::getCanceled);
        return (cancelled ? "cancelled, " : "open, ") + events(responses) + " events";
    }

    private static int events(List<WatchResponse> responses) {
        return responses.stream().mapToInt(WatchResponse::getEventsCount).sum();
    }

    // Leases and users.

    private static int keysAfterRestartAndRevoke() {
        DirectedCluster cluster = new DirectedCluster(3);
        SimulatedMember member = cluster.followers().get(0);
        cluster.write(grant());
        cluster.write(put("key", LEASE));
        cluster.writeUntilSnapshot();
        cluster.restart(member);
        cluster.write(revoke());
        return cluster.read(member).get("key").size();
    }

    private static int keysPutWithRevokedLease() {
        DirectedCluster cluster = new DirectedCluster(1);
        cluster.write(grant());
        cluster.write(revoke());
        cluster.call(cluster.leader(), proposal(put("key", LEASE)));
        return cluster.read(cluster.leader()).get("key").size();
    }

    private static Command.Builder grant() {
        return Command.newBuilder()
                .setLeaseGrant(LeaseGrantRequest.newBuilder().setID(LEASE).setTTL(100));
    }

    private static Command.Builder revoke() {
        return Command.newBuilder()
                .setLeaseRevoke(LeaseRevokeRequest.newBuilder().setID(LEASE));
    }

    private static boolean oldTokenIsRefused() {
        DirectedCluster cluster = new DirectedCluster(1);
        SimulatedMember only = cluster.leader();
        cluster.write(Command.newBuilder().setUserAdd(UserAdd.newBuilder().setName("root")));
        cluster.write(Command.newBuilder()
                .setUserGrantRole(
                        AuthUserGrantRoleRequest.newBuilder().setUser("root").setRole("root")));
        cluster.write(Command.newBuilder().setAuthEnable(AuthEnableRequest.getDefaultInstance()));
        Authenticate.Builder login = Authenticate.newBuilder()
                .setName("root")
                .setTokenPrefix("prefix")
                .setCheckedRevision(only.state().auth().revision());
        Claim token = new Claim.Token(cluster.write(Command.newBuilder().setAuthenticate(login))
                .message(AuthenticateResponse.class)
                .getToken());
        Command change = Command.newBuilder()
                .setUserChangePassword(
                        UserChangePassword.newBuilder().setName("root").setPasswordHash(bytes("new")))
                .build();
        assertThat(cluster.call(only, call -> new Event.Propose(call, change, token))
                        .isOk())
                .isTrue();
        return cluster.call(only, call -> new Event.Propose(call, put("key").build(), token))
                .isRefusedWith(EtcdError.INVALID_AUTH_TOKEN);
    }
}
