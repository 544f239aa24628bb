package io.minos.checker.rule.etcd.auth;

import io.minos.checker.history.ApiCall;
import io.minos.checker.history.AuthCall;
import io.minos.checker.history.ByteText;
import io.minos.checker.history.History;
import io.minos.checker.history.Operation;
import io.minos.checker.model.etcd.KeyRange;
import io.minos.checker.model.etcd.Request;
import io.minos.checker.rule.etcd.api.ModelledCall;
import io.minos.checker.rule.etcd.auth.RequiredRight.Kind;
import io.minos.checker.verdict.Shapes;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Says which rights a request needs. Whatever it can reveal needs READ: ranges, compares, previous values, watches and
 * a lease's keys. Whatever it can change needs WRITE, and that includes all keys of a lease that it revokes or attaches
 * a key to. A transaction needs the rights of both branches, at any depth.
 */
final class RequiredRights {
    private final AttachedKeys attached;

    RequiredRights(History history) {
        attached = new AttachedKeys(history);
    }

    /** @param from the oldest index whose state the member can have used */
    List<RequiredRight> of(Operation operation, long from) {
        Stream<RequiredRight> rights = operation.action() instanceof ApiCall
                ? of(ModelledCall.of(operation).request(), operation, 0)
                : of((AuthCall) operation.action(), operation, from);
        return Stream.concat(rights, Stream.of(RequiredRight.KNOWN_USER))
                .distinct()
                .toList();
    }

    private Stream<RequiredRight> of(AuthCall call, Operation operation, long from) {
        KeyRange range = AuthStore.range(call.request());
        return switch (call.rpc()) {
            case "Range" -> Stream.of(RequiredRight.to(Kind.READ, range));
            case "Watch" ->
                range.end().equals("\0")
                        ? Stream.of(
                                RequiredRight.to(Kind.READ, KeyRange.of(range.key())),
                                RequiredRight.to(Kind.READ, range).shaped(Shapes.OPEN_ENDED_WATCH))
                        : Stream.of(RequiredRight.to(Kind.READ, range));
            case "LeaseTimeToLive" -> ofLeaseKeys(call, operation, from);
            case "UserGet" -> Stream.of(RequiredRight.named(Kind.BE_USER, call.user()));
            case "RoleGet" -> Stream.of(RequiredRight.named(Kind.HAVE_ROLE, call.role()));
            default -> Stream.of(RequiredRight.ROOT);
        };
    }

    /** The member checks the keys that it knows, and the leader lists them, so only keys that both have are certain. */
    private Stream<RequiredRight> ofLeaseKeys(AuthCall call, Operation operation, long from) {
        if (!call.request().path("keys").asBoolean()) {
            return Stream.empty();
        }
        Set<String> listed = new HashSet<>();
        if (call.response() != null) {
            call.response().path("keys").forEach(key -> listed.add(ByteText.expand(key.asText())));
        }
        return attached.rights(Kind.READ, call.request().path("ID").asLong(), from, operation)
                .map(right -> !operation.ok() || listed.contains(right.range().key()) ? right : right.uncertain())
                .map(right -> right.shaped(Shapes.LISTED_LEASE_KEYS));
    }

    /** @param depth how many transactions enclose the request */
    private Stream<RequiredRight> of(Request request, Operation operation, int depth) {
        if (request instanceof Request.Range range) {
            return Stream.of(RequiredRight.to(Kind.READ, range.range()));
        } else if (request instanceof Request.DeleteRange delete) {
            return Stream.of(Kind.WRITE, Kind.READ)
                    .limit(delete.prevKv() ? 2 : 1)
                    .map(kind -> RequiredRight.to(kind, delete.range()));
        } else if (request instanceof Request.Put put) {
            return Stream.concat(
                    Stream.of(RequiredRight.to(Kind.WRITE, KeyRange.of(put.key()))),
                    ofOptions(put, operation)
                            .map(right -> depth > 0 ? right.shaped(Shapes.PUT_OPTIONS_IN_TXN) : right));
        } else if (request instanceof Request.LeaseRevoke revoke) {
            return attached.rights(Kind.WRITE, revoke.id(), operation.index(), operation);
        } else if (request instanceof Request.Txn txn) {
            return Stream.concat(
                            txn.compares().stream().map(compare -> RequiredRight.to(Kind.READ, compare.range())),
                            Stream.concat(txn.success().stream(), txn.failure().stream())
                                    .flatMap(part -> of(part, operation, depth + 1)))
                    .map(right -> depth > 0 ? right.shaped(Shapes.NESTED_TXN) : right);
        }
        return Stream.empty();
    }

    private Stream<RequiredRight> ofOptions(Request.Put put, Operation operation) {
        List<RequiredRight> rights =
                new ArrayList<>(attached.rights(Kind.WRITE, put.lease(), operation.index(), operation)
                        .toList());
        if (put.prevKv()) {
            rights.add(RequiredRight.to(Kind.READ, KeyRange.of(put.key())));
        }
        return rights.stream();
    }
}
