package io.minos.node.replica;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import io.minos.etcd.api.AuthDisableRequest;
import io.minos.etcd.api.AuthEnableRequest;
import io.minos.etcd.api.AuthRoleAddRequest;
import io.minos.etcd.api.AuthRoleGrantPermissionRequest;
import io.minos.etcd.api.AuthUserGrantRoleRequest;
import io.minos.etcd.api.AuthUserRevokeRoleRequest;
import io.minos.etcd.api.AuthenticateResponse;
import io.minos.etcd.api.Permission;
import io.minos.etcd.api.PutResponse;
import io.minos.etcd.api.RangeRequest;
import io.minos.etcd.api.WatchCreateRequest;
import io.minos.etcd.api.WatchRequest;
import io.minos.etcd.api.WatchResponse;
import io.minos.node.apply.Authenticate;
import io.minos.node.apply.Command;
import io.minos.node.apply.UserAdd;
import io.minos.node.apply.UserChangePassword;
import io.minos.node.auth.Claim;
import io.minos.node.auth.Identity;
import io.minos.node.outcome.EtcdError;
import io.minos.node.replica.Effects.Outcome;
import io.minos.node.sim.SimulatedMember;
import io.minos.node.sim.WatchSink;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Whole replicas that know their callers. Authentication is on; alice may do what she likes with a, and nothing else. */
class CallersTest extends ClusterStory {
    private final List<WatchResponse> watched = new ArrayList<>();

    @BeforeEach
    void authentication_is_on() {
        Permission a = Permission.newBuilder()
                .setPermType(Permission.Type.READWRITE)
                .setKey(key("a"))
                .build();
        change(Command.newBuilder().setUserAdd(UserAdd.newBuilder().setName("root")), Claim.NOBODY);
        change(
                Command.newBuilder()
                        .setUserGrantRole(AuthUserGrantRoleRequest.newBuilder()
                                .setUser("root")
                                .setRole("root")),
                Claim.NOBODY);
        change(Command.newBuilder().setUserAdd(UserAdd.newBuilder().setName("alice")), Claim.NOBODY);
        change(Command.newBuilder().setRoleAdd(AuthRoleAddRequest.newBuilder().setName("r")), Claim.NOBODY);
        change(
                Command.newBuilder()
                        .setRoleGrantPermission(AuthRoleGrantPermissionRequest.newBuilder()
                                .setName("r")
                                .setPerm(a)),
                Claim.NOBODY);
        change(
                Command.newBuilder()
                        .setUserGrantRole(AuthUserGrantRoleRequest.newBuilder()
                                .setUser("alice")
                                .setRole("r")),
                Claim.NOBODY);
        change(Command.newBuilder().setAuthEnable(AuthEnableRequest.getDefaultInstance()), Claim.NOBODY);
        run(SECOND);
    }

    @Test
    void every_member_knows_a_token_that_the_log_gave_out() {
        Claim alice = token("alice");
        run(SECOND);
        for (SimulatedMember member : cluster.members().values()) {
            assertDone(put(member, "a", alice));
            assertRefused(put(member, "b", alice), EtcdError.PERMISSION_DENIED);
            assertRefused(put(member, "a", Claim.NOBODY), EtcdError.USER_EMPTY);
        }
    }

    @Test
    void a_token_that_nobody_gave_out_is_refused_at_once() {
        for (String text : List.of("made-up", "made.up", "abcdefgh.1")) {
            Claim madeUp = new Claim.Token(text);
            assertRefused(put(leader(), "a", madeUp), EtcdError.INVALID_AUTH_TOKEN);
            assertRefused(call(leader(), call -> new Event.Read(call, madeUp)), EtcdError.INVALID_AUTH_TOKEN);
            assertRefused(localRead(leader(), madeUp), EtcdError.INVALID_AUTH_TOKEN);
        }
        assertRefused(put(leader(), "a", new Claim.Invalid()), EtcdError.INVALID_AUTH_TOKEN);
    }

    /** Race: a client takes its token to a member that has not applied the entry which gave it out. */
    @Test
    void a_member_that_lags_waits_for_the_entry_of_a_token() {
        SimulatedMember lagging = follower();
        isolate(lagging);
        Claim alice = token("alice");
        long read = localRead(lagging, alice);
        long write = put(lagging, "a", alice);
        watch(lagging, alice, "a");
        run(SECOND);
        assertThat(outcomes).doesNotContainKeys(read, write);
        assertThat(watched).isEmpty();
        reconnect(lagging);
        run(2 * SECOND);
        granted(read);
        assertDone(write);
        assertThat(watched)
                .first()
                .satisfies(created -> assertThat(created.getCanceled()).isFalse());
    }

    @Test
    void but_not_longer_than_any_call_waits() {
        SimulatedMember lagging = follower();
        isolate(lagging);
        Claim alice = token("alice");
        long read = localRead(lagging, alice);
        watch(lagging, alice, "a");
        run(8 * SECOND);
        assertRefused(read, EtcdError.INVALID_AUTH_TOKEN);
        assertThat(watched)
                .singleElement()
                .satisfies(refused -> assertThat(refused.getCancelReason())
                        .isEqualTo("rpc error: code = Unauthenticated desc = etcdserver: invalid auth token"));
    }

    @Test
    void a_flood_of_made_up_tokens_waits_for_nothing() {
        Claim ofTheFuture = new Claim.Token("abcdefgh.999999999");
        for (int i = 0; i < 1_200; i++) {
            send(leader(), call -> new Event.LocalRead(call, ofTheFuture));
        }
        outcomes.clear();
        run(SECOND);
        assertThat(outcomes).hasSizeGreaterThanOrEqualTo(1_000);
    }

    /** A lagging member may let through what is forbidden elsewhere by now, as etcd's may: a serializable read is of its state. */
    @Test
    void a_read_is_judged_by_the_state_it_shows() {
        Claim alice = token("alice");
        run(SECOND);
        SimulatedMember lagging = follower();
        isolate(lagging);
        change(
                Command.newBuilder()
                        .setUserRevokeRole(AuthUserRevokeRoleRequest.newBuilder()
                                .setName("alice")
                                .setRole("r")),
                token("root"));
        assertThat(refusalOfRange(localRead(lagging, alice))).isEmpty();
        assertThat(refusalOfRange(localRead(leader(), alice))).contains(EtcdError.PERMISSION_DENIED);
        reconnect(lagging);
        run(2 * SECOND);
        assertThat(refusalOfRange(call(lagging, call -> new Event.Read(call, alice))))
                .contains(EtcdError.PERMISSION_DENIED);
    }

    @Test
    void tokens_end_with_their_users_password_with_a_restart_and_when_authentication_is_off() {
        Claim alice = token("alice");
        Claim root = token("root");
        run(SECOND);
        change(
                Command.newBuilder()
                        .setUserChangePassword(UserChangePassword.newBuilder().setName("alice")),
                root);
        run(SECOND);
        for (SimulatedMember member : cluster.members().values()) {
            assertRefused(localRead(member, alice), EtcdError.INVALID_AUTH_TOKEN);
            granted(localRead(member, root));
        }
        SimulatedMember restarted = follower();
        restarted.powerCut();
        restarted.start();
        run(3 * SECOND); // the log is applied once more
        assertRefused(localRead(restarted, root), EtcdError.INVALID_AUTH_TOKEN);
        change(Command.newBuilder().setAuthDisable(AuthDisableRequest.getDefaultInstance()), root);
        assertRefused(localRead(leader(), root), EtcdError.INVALID_AUTH_TOKEN);
        assertDone(put(leader(), "z", Claim.NOBODY));
    }

    @Test
    void a_certificates_name_and_a_token_that_proves_itself_need_no_entry() {
        assertDone(put(leader(), "a", new Claim.CommonName("alice")));
        assertRefused(put(leader(), "b", new Claim.CommonName("alice")), EtcdError.PERMISSION_DENIED);
        assertRefused(put(leader(), "a", new Claim.CommonName("")), EtcdError.PERMISSION_DENIED);
        long revision = leader().state().auth().revision();
        assertDone(put(leader(), "a", new Claim.Proven(new Identity("alice", revision))));
        assertRefused(
                put(leader(), "a", new Claim.Proven(new Identity("alice", revision - 1))), EtcdError.AUTH_OLD_REVISION);
    }

    @Test
    void a_watch_is_allowed_or_not_when_it_is_created_each_for_itself() {
        Claim alice = token("alice");
        watch(leader(), alice, "a", "b");
        watch(leader(), Claim.NOBODY, "a");
        assertThat(watched).hasSize(3);
        assertThat(watched.get(0).getCanceled()).isFalse();
        assertThat(watched.subList(1, 3)).allSatisfy(refused -> {
            assertThat(refused.getWatchId()).isEqualTo(-1);
            assertThat(refused.getCreated() && refused.getCanceled()).isTrue();
        });
        assertThat(watched)
                .extracting(WatchResponse::getCancelReason)
                .containsExactly(
                        "",
                        "rpc error: code = PermissionDenied desc = etcdserver: permission denied",
                        "rpc error: code = InvalidArgument desc = etcdserver: user name is empty");
        assertDone(put(leader(), "a", alice));
        assertThat(watched)
                .hasSize(4)
                .last()
                .satisfies(event -> assertThat(event.getEventsList()).hasSize(1));
    }

    // ------------------------------------------------------------------

    private Claim token(String user) {
        Command request = Command.newBuilder()
                .setAuthenticate(Authenticate.newBuilder()
                        .setName(user)
                        .setTokenPrefix("prefix")
                        .setCheckedRevision(leader().state().auth().revision()))
                .build();
        return new Claim.Token(
                answer(propose(leader(), request), AuthenticateResponse.class).getToken());
    }

    private void change(Command.Builder command, Claim claim) {
        answer(call(leader(), call -> new Event.Propose(call, command.build(), claim)), Message.class);
    }

    private long put(SimulatedMember member, String key, Claim claim) {
        return call(member, call -> new Event.Propose(call, put(key), claim));
    }

    private long localRead(SimulatedMember member, Claim claim) {
        return call(member, call -> new Event.LocalRead(call, claim));
    }

    private void assertDone(long put) {
        answer(put, PutResponse.class);
    }

    private Outcome.Granted granted(long read) {
        assertThat(outcome(read)).isInstanceOf(Outcome.Granted.class);
        return (Outcome.Granted) outcome(read);
    }

    private Optional<EtcdError> refusalOfRange(long read) {
        return granted(read)
                .access()
                .range(RangeRequest.newBuilder().setKey(key("a")).build());
    }

    /** On one stream. */
    private void watch(SimulatedMember member, Claim claim, String... keys) {
        long stream = member.openWatch(
                        new WatchSink() {
                            @Override
                            public void response(WatchResponse response) {
                                watched.add(response);
                            }

                            @Override
                            public void ended() {}
                        },
                        claim)
                .orElseThrow();
        for (String key : keys) {
            member.requestWatch(
                    stream,
                    WatchRequest.newBuilder()
                            .setCreateRequest(WatchCreateRequest.newBuilder().setKey(key(key)))
                            .build());
        }
        run(200 * MILLI);
    }

    private static ByteString key(String text) {
        return ByteString.copyFromUtf8(text);
    }
}
