package io.minos.junit;

import io.minos.junit.port.OpenCall;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;

/** Tells the history how a call of the user's own client ended, before anybody else learns of it. */
record RecordedCall(OpenCall open) {
    <T, E extends Exception> T of(OwnCall<T, E> call) throws E {
        T result;
        try {
            result = call.call();
        } catch (Exception | Error e) {
            open.failed(e);
            throw e;
        }
        return ended(result);
    }

    @SuppressWarnings("unchecked") // what comes after a CompletableFuture is one
    private <T> T ended(T result) {
        if (result instanceof CompletableFuture<?> coming) {
            return (T) coming.whenComplete((value, failure) -> {
                if (failure == null) {
                    open.answered(value);
                } else {
                    open.failed(failure);
                }
            });
        }
        if (result instanceof Future<?> coming && !coming.isDone()) {
            var unknowable = new IllegalArgumentException("the call returned before it ended, with a "
                    + result.getClass().getSimpleName() + ": end it with get(), or return a CompletableFuture");
            open.failed(unknowable);
            throw unknowable;
        }
        open.answered(result);
        return result;
    }
}
