package io.minos.client;

import com.google.protobuf.Message;
import io.minos.checker.history.Credentials;
import io.minos.etcd.api.WatchCreateRequest;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/** One member of an etcd cluster as one client reaches it, over whatever network there is. */
public interface Endpoint {
    /** Sends the request once. The future always completes normally, at the latest at the client's timeout. */
    <Q extends Message, R extends Message> CompletableFuture<Outcome<R>> call(Rpc<Q, R> rpc, Q request);

    /** Opens a watch on a stream of its own; see {@link WatchListener} for what is reported, and when. */
    OpenWatch watch(WatchCreateRequest request, WatchListener listener);

    /** @param asksProgress whether a request for progress follows at once; an endpoint that cannot send two requests together leaves it out */
    default OpenWatch watch(WatchCreateRequest request, boolean asksProgress, WatchListener listener) {
        return watch(request, listener);
    }

    /**
     * Returns this client with another token, over the same connection.
     *
     * @param token is looked up for each request; empty means none
     * @throws IllegalStateException if this kind of endpoint has no tokens
     */
    default Endpoint withToken(Supplier<String> token) {
        throw new IllegalStateException(getClass().getSimpleName() + " cannot send a token");
    }

    /** Returns this client as one of a user. */
    default Endpoint as(Credentials user) {
        if (user.isCertificate()) {
            throw new IllegalStateException(getClass().getSimpleName() + " has no certificate of " + user.user());
        }
        return withToken(user::token);
    }

    /** Runs a task when the first response of a stream that is opened now is overdue: by default, after a second. */
    default void whenOverdue(Runnable task) {
        CompletableFuture.delayedExecutor(1, TimeUnit.SECONDS, Runnable::run).execute(task);
    }

    /** Returns the way to open streams in both directions; empty if the protocol has none. */
    default Optional<Streams> streams() {
        return Optional.empty();
    }

    /** Returns whether {@link #call} may keep its caller waiting, rather than hand the request to other threads. */
    default boolean mayBlock() {
        return true;
    }

    /** Releases the client's connection. Calls and streams that are under way on it may be ended. */
    default void close() {}
}
