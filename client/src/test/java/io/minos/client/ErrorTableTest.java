package io.minos.client;

import static io.minos.client.Failure.Cause.BROKEN;
import static io.minos.client.Failure.Cause.REFUSED;
import static io.minos.client.Failure.Cause.TIMEOUT;
import static io.minos.client.Failure.Stage.ANSWERING;
import static io.minos.client.Failure.Stage.NOT_SENT;
import static io.minos.client.Failure.Stage.SENT;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class ErrorTableTest {
    /** One sample a row, written down apart from the table: what is seen, the row it must meet, and what may be concluded. */
    private record Sample(Failure seen, String name, boolean definite) {}

    private static List<Sample> samples() {
        return List.of(
                new Sample(new Failure.Broken(NOT_SENT, REFUSED, "Connection refused"), "connection-refused", true),
                new Sample(new Failure.Broken(NOT_SENT, TIMEOUT, "Connect Timeout"), "connect-timeout", true),
                new Sample(new Failure.Broken(NOT_SENT, BROKEN, "unresolved"), "not-sent", true),
                new Sample(new Failure.Broken(SENT, TIMEOUT, "Total timeout 3000 ms elapsed"), "timeout", false),
                new Sample(new Failure.Broken(ANSWERING, TIMEOUT, "Total timeout 3000 ms elapsed"), "timeout", false),
                new Sample(new Failure.Broken(SENT, BROKEN, "Connection reset"), "connection-lost", false),
                new Sample(new Failure.Broken(SENT, REFUSED, "refused later"), "connection-lost", false),
                new Sample(new Failure.Broken(ANSWERING, BROKEN, "early EOF"), "answer-cut", false),
                refused(503, 14, "etcdserver: request timed out", "request-timed-out", false),
                refused(503, 14, "etcdserver: request timed out, possibly due to previous leader failure", "request-timed-out", false),
                refused(503, 14, "etcdserver: request timed out, possibly due to connection lost", "request-timed-out", false),
                refused(503, 14, "etcdserver: request timed out, waiting for the applied index took too long", "request-timed-out", false),
                refused(503, 8, "etcdserver: too many requests", "too-many-requests", true),
                refused(400, 3, "etcdserver: request is too large", "request-too-large", true),
                refused(500, 2, "raft proposal dropped", "proposal-dropped", true),
                refused(503, 14, "etcdserver: no leader", "no-leader", false),
                refused(412, 9, "etcdserver: not leader", "not-leader", true),
                refused(503, 14, "etcdserver: not capable", "not-capable", true),
                refused(503, 14, "etcdserver: rpc not supported for learner", "learner", true),
                refused(400, 11, "etcdserver: mvcc: required revision has been compacted", "compacted", true),
                refused(400, 11, "etcdserver: mvcc: required revision is a future revision", "future-revision", true),
                refused(404, 5, "etcdserver: requested lease not found", "lease-not-found", true),
                refused(412, 9, "etcdserver: lease already exists", "lease-exists", true),
                refused(400, 11, "etcdserver: too large lease TTL", "lease-ttl", true),
                refused(429, 8, "etcdserver: mvcc: database space exceeded", "no-space", false),
                refused(500, 2, "election: no leader", "election-no-leader", true),
                refused(500, 2, "election: not leader", "election-not-leader", true),
                refused(500, 2, "mutex: session is expired", "session-expired", false),
                refused(503, 14, "etcdserver: leader changed", "leader-changed", false),
                refused(503, 14, "etcdserver: server stopped", "server-stopped", false),
                refused(500, 2, "raft: stopped", "server-stopped", false),
                refused(500, 2, "etcdserver: request cancelled", "cancelled", false),
                refused(499, 1, "etcdserver: request canceled", "cancelled", false),
                refused(408, 1, "context canceled", "cancelled", false),
                refused(503, 14, "etcdserver: unhealthy cluster", "unsafe-change", true),
                refused(400, 9, "etcdserver: re-configuration failed due to not enough started members", "unsafe-change", true),
                refused(400, 9, "etcdserver: Peer URLs already exists", "members", true),
                refused(404, 5, "etcdserver: member not found", "members", true),
                refused(400, 9, "etcdserver: can only promote a learner member", "not-promoted", false),
                refused(400, 9, "etcdserver: can only promote a learner member which is in sync with leader", "not-promoted", false),
                refused(500, 15, "etcdserver: corrupt cluster", "corrupt", false),
                refused(504, 4, "context deadline exceeded", "deadline-exceeded", false),
                refused(400, 3, "etcdserver: key is not provided", "empty-key", true),
                refused(400, 3, "etcdserver: value is provided", "value-provided", true),
                refused(400, 3, "etcdserver: lease is provided", "lease-provided", true),
                refused(400, 3, "etcdserver: too many operations in txn request", "too-many-operations", true),
                refused(400, 3, "etcdserver: invalid sort option", "invalid-argument", true),
                refused(400, 3, "etcdserver: duplicate key given in txn request", "duplicate-key", true),
                refused(400, 3, "etcdserver: key not found", "key-not-found", true),
                refused(403, 7, "etcdserver: permission denied", "permission-denied", true),
                refused(400, 3, "etcdserver: revision of auth store is old", "auth-revision-old", true),
                refused(400, 9, "etcdserver: role name not found", "role-not-found", true),
                refused(400, 3, "etcdserver: user name is empty", "user-name-empty", true),
                refused(400, 3, "etcdserver: authentication failed, invalid user ID or password", "login-failed", true),
                refused(400, 9, "etcdserver: user name already exists", "user-exists", true),
                refused(400, 9, "etcdserver: user name not found", "user-not-found", true),
                refused(400, 9, "etcdserver: role name already exists", "role-exists", true),
                refused(400, 9, "etcdserver: role is not granted to the user", "role-not-granted", true),
                refused(400, 9, "etcdserver: permission is not granted to the role", "permission-not-granted", true),
                refused(400, 3, "etcdserver: invalid auth management", "users-and-roles", true),
                refused(401, 16, "etcdserver: invalid auth token", "invalid-token", true),
                new Sample(new Failure.Gibberish(404, "404 page not found"), "no-such-path", true),
                new Sample(new Failure.Gibberish(405, "Method Not Allowed"), "no-such-path", true),
                new Sample(new Failure.Gibberish(502, "Bad Gateway"), "unexpected-answer", false),
                new Sample(new Failure.Gibberish(200, "<html>"), "unexpected-answer", false),
                refused(503, 14, "transport is closing", "unknown-error", false),
                refused(503, 14, "error reading from server: EOF", "unknown-error", false),
                refused(500, 2, "not a primary lessor", "unknown-error", false),
                refused(500, 13, "something new", "unknown-error", false),
                // the text decides only when it is exactly etcd's: an error that merely mentions it proves nothing
                refused(503, 14, "upstream said: etcdserver: too many requests", "unknown-error", false),
                // nor does a code: the gateway asks its own server, and gives the same codes to what it missed of the answer
                refused(429, 8, "grpc: received message larger than max (5000000 vs. 4194304)", "message-too-large", false),
                refused(0, 12, "unknown service etcdserverpb.KV", "unimplemented", true),
                refused(0, 12, "the second half of this transaction is not supported", "unknown-error", false),
                refused(0, 2, "context deadline exceeded", "deadline-exceeded", false),
                refused(400, 3, "something that a version to come says after the proposal", "unknown-error", false),
                refused(403, 7, "a proxy's own opinion", "unknown-error", false));
    }

    private static Sample refused(int status, int code, String text, String name, boolean definite) {
        return new Sample(new Failure.Refusal(status, code, text), name, definite);
    }

    @ParameterizedTest
    @MethodSource("samples")
    void each_failure_meets_its_row(Sample sample) {
        CallError error = ErrorTable.classify(sample.seen());

        assertThat(Map.entry(error.name(), error.definite())).isEqualTo(Map.entry(sample.name(), sample.definite()));
        assertThat(error.detail()).isEqualTo(sample.seen().detail());
    }

    @Test
    void every_row_is_met_by_a_sample_and_gives_its_reason() {
        assertThat(samples()).extracting(Sample::name).containsAll(ErrorTable.ROWS.stream().map(ErrorTable.Row::name).toList());
        assertThat(ErrorTable.ROWS).allSatisfy(row -> assertThat(row.reason()).isNotBlank());
        assertThat(ErrorTable.ROWS).extracting(ErrorTable.Row::name).doesNotHaveDuplicates();
    }

    @Test
    void the_last_row_takes_everything_and_concludes_nothing() {
        ErrorTable.Row last = ErrorTable.ROWS.getLast();

        assertThat(last.definite()).isFalse();
        assertThat(samples()).allSatisfy(sample -> assertThat(last.condition().test(sample.seen())).isTrue());
    }
}
