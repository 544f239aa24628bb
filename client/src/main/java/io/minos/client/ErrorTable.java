package io.minos.client;

import static io.minos.client.Failure.Cause.REFUSED;
import static io.minos.client.Failure.Cause.TIMEOUT;
import static io.minos.client.Failure.Stage.ANSWERING;
import static io.minos.client.Failure.Stage.NOT_SENT;
import static io.minos.client.Failure.Stage.SENT;

import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/**
 * What each failure means, as data: an error is definite only where the server or the connection proves that nothing was
 * applied and nothing will be; whatever no row proves is indefinite. The first row that matches decides.
 *
 * <p>The reasons name places in etcd's source; they were read in its versions 3.4 to 3.7, and hold in all of them unless they
 * say otherwise. The texts are those of its package {@code rpctypes}. Only a text proves that nothing was applied, no code
 * does: gRPC answers with the same codes of its own accord, after the fact too (ResourceExhausted: the answer is too large). What
 * a row proves is proved of a request that a member proposes once; of the others, see {@link Rpc#failed}.
 */
public final class ErrorTable {
    /**
     * @param name as it appears in histories and reports
     * @param condition what is seen
     * @param definite whether it proves that the request has no effect
     * @param reason why so
     */
    record Row(String name, Predicate<Failure> condition, boolean definite, String reason) {}

    private static final int DEADLINE_EXCEEDED = 4;
    private static final int UNIMPLEMENTED = 12;
    /** As grpc-go says it, and as grpc-java does. */
    private static final Pattern NO_HANDLER =
            Pattern.compile("unknown (service|method) .*|method \\w+ not implemented|Method not found: .*|Method \\S+ is unimplemented");
    private static final String LOOKS_FIRST = "auth/store.go: every change of users and roles looks first, and writes last";

    static final List<Row> ROWS = List.of(
            definite("connection-refused", broken(NOT_SENT, REFUSED), "nothing was listening, so no byte was sent"),
            definite("connect-timeout", broken(NOT_SENT, TIMEOUT), "time ran out before there was a connection to send on"),
            definite("not-sent", stage(NOT_SENT), "the connection failed before the first byte of the request"),
            indefinite("timeout", f -> f instanceof Failure.Broken b && b.cause() == TIMEOUT, "the request was sent, and its response may be in flight"),
            indefinite("connection-lost", stage(SENT), "a request that may have been written may have been read"),
            indefinite("answer-cut", stage(ANSWERING), "the server had begun to respond, and the response is unknown"),

            definite("too-many-requests", text("etcdserver: too many requests"), "v3_server.go, processInternalRaftRequestOnce: refused before it is proposed"),
            definite("request-too-large", text("etcdserver: request is too large"), "v3_server.go, processInternalRaftRequestOnce: refused before it is proposed"),
            definite("proposal-dropped", text("raft proposal dropped"),
                    "raft.go, stepLeader, stepFollower, stepCandidate: returned before the entry is appended or forwarded"),
            definite("not-leader", text("etcdserver: not leader"), "maintenance.go, MoveLeader: returned instead of acting"),
            definite("not-capable", text("etcdserver: not capable"), "interceptor.go, newUnaryInterceptor: said before the handler runs"),
            definite("learner", text("etcdserver: rpc not supported for learner"), "interceptor.go, newUnaryInterceptor: said before the handler runs"),
            definite("compacted", text("etcdserver: mvcc: required revision has been compacted"),
                    "apply.go, checkRequests (since 3.6 txn.go, checkTxn): a transaction's ranges are looked at before its first write. "
                            + "That other members apply the writes all the same is a bug before 3.7 (issue 18667), not an outcome. "
                            + "kvstore.go, updateCompactRev: a compaction that says so changed nothing"),
            definite("future-revision", text("etcdserver: mvcc: required revision is a future revision"), "as for a compacted revision"),
            definite("lease-not-found", text("etcdserver: requested lease not found"),
                    "apply.go, Put and checkRequestPut (since 3.6 in the package txn): looked up before the first write. lessor.go, Revoke: there is nothing to revoke"),
            definite("lease-exists", text("etcdserver: lease already exists"), "lessor.go, Grant: nothing is granted under an id in use"),
            definite("lease-ttl", text("etcdserver: too large lease TTL"), "lessor.go, Grant: looked at first"),
            definite("empty-key", text("etcdserver: key is not provided"), "key.go, checkRangeRequest and its kin: refused before it is proposed"),
            definite("value-provided", text("etcdserver: value is provided"), "key.go, checkPutRequest: refused before it is proposed"),
            definite("lease-provided", text("etcdserver: lease is provided"), "key.go, checkPutRequest: refused before it is proposed"),
            definite("too-many-operations", text("etcdserver: too many operations in txn request"), "key.go, checkTxnRequest: refused before it is proposed"),
            definite("duplicate-key", text("etcdserver: duplicate key given in txn request"), "key.go, checkIntervals: refused before it is proposed"),
            definite("invalid-argument", text("etcdserver: invalid sort option",
                    "etcdserver: invalid client api version", "etcdserver: given member URLs are invalid"),
                    "key.go, checkRangeRequest; interceptor.go; member.go: refused before it is proposed"),
            definite("key-not-found", text("etcdserver: key not found"),
                    "apply.go, Put and checkRequestPut (since 3.6 in the package txn): a put that keeps the value or the lease looks for them before the first write"),
            definite("permission-denied", text("etcdserver: permission denied"), "apply_auth.go (since 3.6 apply/auth.go): checked before anything is applied"),
            definite("auth-revision-old", text("etcdserver: revision of auth store is old"), "auth/store.go, isOpPermitted: checked with the permission"),
            definite("user-name-empty", text("etcdserver: user name is empty"), "auth/store.go, isOpPermitted: checked with the permission"),
            definite("invalid-token", text("etcdserver: invalid auth token"),
                    "v3_server.go, processInternalRaftRequestOnce, requireAuthInfo: checked before the proposal"),
            definite("login-failed", text("etcdserver: authentication failed, invalid user ID or password",
                    "auth: authentication failed, password was given for no password user"), "v3_server.go, Authenticate: no token was given out"),
            definite("user-exists", text("etcdserver: user name already exists"), LOOKS_FIRST),
            definite("user-not-found", text("etcdserver: user name not found"), LOOKS_FIRST),
            definite("role-exists", text("etcdserver: role name already exists"), LOOKS_FIRST),
            definite("role-not-found", text("etcdserver: role name not found"), LOOKS_FIRST),
            definite("role-not-granted", text("etcdserver: role is not granted to the user"), LOOKS_FIRST),
            definite("permission-not-granted", text("etcdserver: permission is not granted to the role"), LOOKS_FIRST),
            definite("users-and-roles", text("etcdserver: root user does not exist", "etcdserver: root user does not have root role",
                    "etcdserver: role name is empty", "etcdserver: permission not given",
                    "etcdserver: authentication is not enabled", "etcdserver: invalid auth management"), LOOKS_FIRST),
            definite("unsafe-change", text("etcdserver: unhealthy cluster", "etcdserver: re-configuration failed due to not enough started members"),
                    "server.go, mayAddMember, mayRemoveMember: refused before the change is proposed"),
            definite("members", text("etcdserver: member ID already exist", "etcdserver: Peer URLs already exists", "etcdserver: member not found",
                    "etcdserver: too many learner members in cluster"),
                    "server.go, applyConfChange: what ValidateConfigurationChange refuses is applied by no member"),
            definite("unimplemented", f -> f instanceof Failure.Refusal r && r.grpcCode() == UNIMPLEMENTED && NO_HANDLER.matcher(r.text()).matches(),
                    "grpc-go's server.go, handleStream, and the stubs that protoc generates: no handler took the request"),

            definite("election-no-leader", text("election: no leader"), "concurrency/election.go, Leader: the election has no key"),
            definite("election-not-leader", text("election: not leader"), "concurrency/election.go, Proclaim: the comparison failed"),
            indefinite("session-expired", text("mutex: session is expired"), "concurrency/mutex.go, Lock: said after the key was created"),
            indefinite("message-too-large", prefix("grpc: received message larger than max"),
                    "grpc-go's rpc_util.go, recvMsg: a server says so before its handler runs, but a gateway or proxy says the same of a response. "
                            + "Rpc.failed makes it definite if the size in the text is the request's"),
            indefinite("no-leader", text("etcdserver: no leader"),
                    "v3_server.go, waitLeader: said after others were asked to act and did not answer; interceptor.go says the same before anything was tried"),
            indefinite("not-promoted", text("etcdserver: can only promote a learner member", "etcdserver: can only promote a learner member which is in sync with leader"),
                    "server.go, PromoteMember: leaders are asked until one answers, and an earlier one may have promoted it"),
            indefinite("no-space", text("etcdserver: mvcc: database space exceeded"),
                    "apply.go, quotaApplierV3 (3.7: apply/quota.go): the write that trips the quota is applied and yet answered so, with the same text as a refusal"),
            indefinite("request-timed-out", prefix("etcdserver: request timed out"), "server.go, parseProposeCtxErr: said after the proposal, which may commit later"),
            indefinite("leader-changed", text("etcdserver: leader changed"),
                    "v3_server.go, requestCurrentIndex (3.7: read/read.go): said to reads, of which it proves nothing that their kind does not"),
            indefinite("server-stopped", text("etcdserver: server stopped", "raft: stopped"),
                    "v3_server.go, processInternalRaftRequestOnce; server.go, configure; node.go, stepWait: said to requests whose proposal may be out"),
            indefinite("cancelled", text("etcdserver: request cancelled", "etcdserver: request canceled", "context canceled"),
                    "server.go, parseProposeCtxErr; node.go, stepWait: said after the proposal was handed over"),
            indefinite("corrupt", text("etcdserver: corrupt cluster"),
                    "apply.go, applierV3Corrupt (since 3.6 apply/corrupt.go): members that differ need not all refuse"),
            indefinite("deadline-exceeded", code(DEADLINE_EXCEEDED).or(text("context deadline exceeded")), "node.go, stepWait, and the gateway: whoever waited gave up, not who acts"),

            definite("no-such-path", f -> f instanceof Failure.Gibberish g && (g.httpStatus() == 404 || g.httpStatus() == 405), "no handler took the request"),
            indefinite("unexpected-answer", f -> f instanceof Failure.Gibberish, "some other server or a proxy may have answered after passing the request on"),
            indefinite("unknown-error", f -> true, "the default when in doubt"));

    private ErrorTable() {}

    /** Total: the last row matches everything. */
    public static CallError classify(Failure failure) {
        for (Row row : ROWS) {
            if (row.condition().test(failure)) {
                return new CallError(row.name(), row.definite(), failure.detail());
            }
        }
        throw new IllegalStateException("no row matches " + failure);
    }

    /** Returns whether the error proves that no byte of the request has left. */
    public static boolean provesNotSent(CallError error) {
        return Set.of("connection-refused", "connect-timeout", "not-sent").contains(error.name());
    }

    private static Row definite(String name, Predicate<Failure> condition, String reason) {
        return new Row(name, condition, true, reason);
    }

    private static Row indefinite(String name, Predicate<Failure> condition, String reason) {
        return new Row(name, condition, false, reason);
    }

    private static Predicate<Failure> broken(Failure.Stage stage, Failure.Cause cause) {
        return f -> f instanceof Failure.Broken b && b.stage() == stage && b.cause() == cause;
    }

    private static Predicate<Failure> stage(Failure.Stage stage) {
        return f -> f instanceof Failure.Broken b && b.stage() == stage;
    }

    private static Predicate<Failure> text(String... texts) {
        Set<String> any = Set.of(texts);
        return f -> f instanceof Failure.Refusal r && any.contains(r.text());
    }

    private static Predicate<Failure> prefix(String prefix) {
        return f -> f instanceof Failure.Refusal r && r.text().startsWith(prefix);
    }

    private static Predicate<Failure> code(int code) {
        return f -> f instanceof Failure.Refusal r && r.grpcCode() == code;
    }
}
