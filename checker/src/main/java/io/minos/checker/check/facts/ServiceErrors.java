package io.minos.checker.check.facts;

import io.minos.checker.history.Operation;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Tells the errors that show an outage from those that answer the request, such as a conflict or a missing lease. */
public final class ServiceErrors {

    /** A stream refused a request, and did not answer when the client repeated it there. */
    public static final String UNANSWERED_REPEAT = "unanswered-after-refusal";

    private static final Set<String> TIMEOUTS = Set.of("timeout", "request-timed-out", "deadline-exceeded");
    private static final Set<String> REFUSALS = Set.of(
            "temporarily-unavailable",
            "unavailable",
            "no-leader",
            "leader-changed",
            "too-many-requests",
            "proposal-dropped",
            "server-stopped");
    /** A store that serves gives these responses to some requests, and a client may also give up by itself. */
    private static final Set<String> CAUSED_BY_REQUEST = Set.of(
            "compacted",
            "future-revision",
            "continue-expired",
            "not-in-history",
            "lease-not-found",
            "lease-exists",
            "key-not-found",
            "key-does-not-exist",
            "key-already-exists",
            "precondition-failed",
            "conflict",
            "txn-conflict",
            "serialization-failure",
            "deadlock",
            "record-changed",
            "transaction-rollback",
            "constraint-violation",
            "client-rollback",
            "client-vanished");

    private ServiceErrors() {}

    /** Returns whether an error says nothing against the service. An error that this version does not know does. */
    public static boolean isCausedByRequest(String error) {
        return CAUSED_BY_REQUEST.contains(error);
    }

    public static boolean isTimeout(Operation operation) {
        return isTimeout(operation.error());
    }

    public static boolean isTimeout(@Nullable String error) {
        return error != null && TIMEOUTS.contains(error);
    }

    /** Returns whether the request timed out, or the node said that it cannot serve now. */
    public static boolean isOutage(Operation operation) {
        return isOutage(operation.error());
    }

    public static boolean isOutage(@Nullable String error) {
        return error != null && (TIMEOUTS.contains(error) || REFUSALS.contains(error));
    }
}
