package io.minos.checker.internal.facts;

import io.minos.checker.history.Operation;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Tells the errors that show an outage from those that answer the request, such as a conflict or a missing lease. */
public final class ServiceErrors {

    /** A stream refused a request, and did not answer when the client repeated it there. */
    public static final String UNANSWERED_REPEAT = "unanswered-after-refusal";

    private static final Set<String> TIMEOUTS = Set.of("timeout", "request-timed-out", "deadline-exceeded");
    private static final Set<String> REFUSALS = Set.of("temporarily-unavailable", "unavailable", "no-leader",
            "leader-changed", "too-many-requests", "proposal-dropped", "server-stopped");

    private ServiceErrors() {}

    public static boolean isTimeout(Operation operation) {
        return operation.error() != null && TIMEOUTS.contains(operation.error());
    }

    /** Returns whether the request timed out, or the node said that it cannot serve now. */
    public static boolean isOutage(Operation operation) {
        return isOutage(operation.error());
    }

    public static boolean isOutage(@Nullable String error) {
        return error != null && (TIMEOUTS.contains(error) || REFUSALS.contains(error));
    }
}
