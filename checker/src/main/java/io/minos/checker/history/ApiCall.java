package io.minos.checker.history;

import com.fasterxml.jackson.databind.JsonNode;
import io.minos.checker.history.Effects.Change;
import io.minos.checker.history.Effects.Subject;
import java.util.List;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Any request of etcd's KV service, or a grant or revocation of a lease, with its whole response. Both are JSON with the
 * field names of {@code rpc.proto}, without fields at their defaults, and with bytes as {@link ByteText}. The response's
 * own header is in the event's facts. The JSON must not be changed once it is here.
 *
 * @param space the prefix of every key that it can read or change, and no other kind of operation touches these keys;
 *     if it does not end with a slash, it is the only key
 * @param rpc the method's name in {@code rpc.proto}, such as {@code DeleteRange}
 * @param as null if Minos itself sends it, and no user of the workload {@code auth}
 */
@Action.Name({ApiCall.RANGE, ApiCall.PUT, ApiCall.DELETE_RANGE, ApiCall.TXN, ApiCall.LEASE_GRANT, ApiCall.LEASE_REVOKE})
public record ApiCall(
        String space,
        String rpc,
        JsonNode request,
        @Flag @Nullable Credentials as,
        @Answer(required = true) @Nullable JsonNode response)
        implements Action {
    public static final String RANGE = "api-range";
    public static final String PUT = "api-put";
    public static final String DELETE_RANGE = "api-delete-range";
    public static final String TXN = "api-txn";
    public static final String LEASE_GRANT = "api-lease-grant";
    public static final String LEASE_REVOKE = "api-lease-revoke";
    /** The names of all these calls in the history. */
    public static final List<String> NAMES = List.of(RANGE, PUT, DELETE_RANGE, TXN, LEASE_GRANT, LEASE_REVOKE);

    private static final List<String> BRANCHES = List.of("success", "failure");

    public ApiCall(String space, String rpc, JsonNode request) {
        this(space, rpc, request, null);
    }

    public ApiCall(String space, String rpc, JsonNode request, @Nullable JsonNode response) {
        this(space, rpc, request, null, response);
    }

    /** Returns this request as one of a user. */
    public ApiCall by(Credentials user) {
        return new ApiCall(space, rpc, request, user, response);
    }

    /** Returns this request with its response. */
    public ApiCall answered(JsonNode with) {
        return new ApiCall(space, rpc, request, as, with);
    }

    @Override
    public String f() {
        return switch (rpc) {
            case "Range" -> RANGE;
            case "Put" -> PUT;
            case "DeleteRange" -> DELETE_RANGE;
            case "LeaseGrant" -> LEASE_GRANT;
            case "LeaseRevoke" -> LEASE_REVOKE;
            default -> TXN;
        };
    }

    @Override
    public String firstKey() {
        return space;
    }

    /** A transaction is serializable if all its operations are serializable ranges, even if it has none (IsTxnSerializable). */
    @Override
    public boolean serializable() {
        return allRanges(range -> range.path("serializable").asBoolean());
    }

    @Override
    public boolean readOnly() {
        return allRanges(range -> true);
    }

    private boolean allRanges(Predicate<JsonNode> condition) {
        if (!rpc.equals("Txn")) {
            return rpc.equals("Range") && condition.test(request);
        }
        for (String branch : BRANCHES) {
            for (JsonNode operation : request.path(branch)) {
                if (!operation.has("request_range") || !condition.test(operation.get("request_range"))) {
                    return false;
                }
            }
        }
        return true;
    }

    /** Returns whether the response shows that the call changed a key, and so made the revision in its header. */
    public boolean madeRevision() {
        return response != null && (rpc.equals("Put") || changedKeys(response) || putsWithoutResponse(response));
    }

    /** kine answers the transaction on {@code compact_rev_key} with nothing but {@code succeeded}. */
    private boolean putsWithoutResponse(JsonNode response) {
        return response.path("succeeded").asBoolean()
                && !response.has("responses")
                && request.path("success").path(0).has("request_put");
    }

    private static boolean changedKeys(JsonNode response) {
        for (JsonNode result : response.path("responses")) {
            if (result.has("response_put")
                    || changedKeys(result.path("response_delete_range"))
                    || changedKeys(result.path("response_txn"))) {
                return true;
            }
        }
        return response.path("deleted").asLong() > 0;
    }

    /** Returns whether the call can make a revision. The response to a revocation does not say whether it did. */
    public boolean mayMakeRevision() {
        return response == null
                ? !readOnly() && !rpc.equals("LeaseGrant")
                : rpc.equals("LeaseRevoke") || madeRevision();
    }

    @Override
    public Effects effects() {
        Change change = madeRevision()
                ? Change.CERTAIN
                : mayMakeRevision() ? Change.POSSIBLE : readOnly() ? Change.READ_ONLY : Change.NONE;
        return rpc.startsWith("Lease")
                ? new Effects(Subject.LEASE, List.of(), List.of(), change, false, List.of(), false)
                : Effects.onKeySpace(change, false);
    }

    @Override
    public String says() {
        return (as == null ? "" : as + ": ")
                + ApiWords.request(rpc, request, response)
                + (response == null ? "" : " → " + ApiWords.response(rpc, response));
    }
}
