package io.minos.checker.measure.service;

import io.minos.checker.check.facts.ServiceErrors;
import io.minos.checker.history.Effects;
import io.minos.checker.history.Event;
import io.minos.checker.history.Operation;
import io.minos.checker.measure.plan.ArrivalAccount;
import io.minos.checker.rule.etcd.ApiErrors;

/**
 * A request of the load, as its user feels it: one point of a curve.
 *
 * @param arrivedNanos when the user began to wait, which for a scheduled or repeated request is before its invocation
 * @param endNanos when the user stopped waiting
 */
record Request(long arrivedNanos, long endNanos, Kind kind, Result result, Operation operation) {

    /**
     * A conditional write whose condition failed is a read, because a store that takes no writes can still answer it.
     */
    enum Kind {
        READ,
        WRITE,
        OTHER
    }

    enum Result {
        SUCCESS,
        /** The store has answered with a refusal that the request caused, such as a conflict. */
        REFUSAL,
        ERROR,
        /** The history ends before the response. */
        OPEN;

        static Result of(Event.Type outcome, String error) {
            if (outcome == Event.Type.OK) return SUCCESS;
            if (outcome == Event.Type.INFO && error.isEmpty()) return OPEN;
            return ServiceErrors.isCausedByRequest(error) || ApiErrors.contains(error) ? REFUSAL : ERROR;
        }
    }

    static Request of(Operation operation) {
        Result result = Result.of(operation.outcome(), operation.error() == null ? "" : operation.error());
        long endNanos = result == Result.OPEN
                ? operation.invokedNanos()
                : Math.max(operation.invokedNanos(), operation.completedNanos());
        return new Request(operation.arrivedNanos(), endNanos, kind(operation.effects()), result, operation);
    }

    private static Kind kind(Effects effects) {
        if (effects.mayChange()) return Kind.WRITE;
        return effects.change() == Effects.Change.READ_ONLY || !effects.writes().isEmpty() ? Kind.READ : Kind.OTHER;
    }

    /** Returns the node that the client turned to, or an empty text if the history does not say. */
    String node() {
        return operation.node() == null ? "" : operation.node();
    }

    boolean succeeded() {
        return result == Result.SUCCESS;
    }

    boolean isError() {
        return result == Result.ERROR;
    }

    boolean isRefusal() {
        return result == Result.REFUSAL;
    }

    Request asError() {
        return new Request(arrivedNanos, endNanos, kind, Result.ERROR, operation);
    }

    /** Returns whether Minos had no free client for the request, so that the store never saw it. */
    boolean isTurnedAway() {
        return ArrivalAccount.NO_FREE_CLIENT.equals(operation.error());
    }

    /** Returns from when on the store can be blamed for the latency. A first attempt may wait for Minos until then. */
    long blamedFromNanos() {
        return operation.attempt() > 1 ? arrivedNanos : operation.invokedNanos();
    }

    /** Returns whether the client gave up, so that the latency is only a lower bound. */
    boolean timedOut() {
        return ServiceErrors.isTimeout(operation);
    }

    /** Returns whether the request counts in a percentile however quickly it ended. */
    boolean hasLatency() {
        return result == Result.SUCCESS || result == Result.REFUSAL || timedOut();
    }

    long latencyNanos() {
        return endNanos - arrivedNanos;
    }
}
