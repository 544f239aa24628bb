package io.minos.scenarios.store.zookeeper;

import io.minos.client.CallError;
import io.minos.client.CallFailedException;
import io.minos.client.Outcome;
import io.minos.nemesis.threads.Daemons;
import io.minos.scenarios.store.PrefixWatch;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.EnumSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.apache.zookeeper.AsyncCallback.MultiCallback;
import org.apache.zookeeper.KeeperException.Code;
import org.apache.zookeeper.Op;
import org.apache.zookeeper.OpResult;
import org.apache.zookeeper.Watcher;
import org.apache.zookeeper.Watcher.Event.KeeperState;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.client.StaticHostProvider;
import org.apache.zookeeper.client.ZKClientConfig;
import org.apache.zookeeper.proto.ReplyHeader;
import org.apache.zookeeper.proto.RequestHeader;
import org.jspecify.annotations.Nullable;

/**
 * A session with one server, for one user at a time. Nothing is sent twice: what had no answer when a connection broke, ZooKeeper's client gives up, though it opens the
 * next connection by itself.
 */
final class Session {
    private static final int TIMEOUT_MILLIS = 4_000;
    private static final int RESPONSE_BYTES_MAX = 64 << 20;
    private static final int LEAVE_ATTEMPTS = 20;
    /** The client's thread sleeps for 100 ms as it ends. */
    private static final long LEAVE_MILLIS = 500;

    private static final String TIMEOUT = "timeout";
    private static final CallError NO_SESSION = new CallError("no-session", true, "");
    /** Why changes are refused that suppose something else than what is there. */
    private static final Set<Code> MISFITS = EnumSet.of(Code.NONODE, Code.NODEEXISTS, Code.BADVERSION);

    /** What a client needs to take a session over. The id 0 asks for a new one. */
    record Identity(long id, String password, int timeoutMillis) {
        static Identity ofNew(int timeoutMillis) {
            return new Identity(0, "00".repeat(16), timeoutMillis);
        }
    }

    /** Exposes what ZooKeeper's client knows and can do, but does not offer. */
    private static final class Client extends ZooKeeper {
        Client(InetSocketAddress server, Identity session, Watcher watcher, ZKClientConfig settings)
                throws IOException {
            super(
                    server.getAddress().getHostAddress() + ":" + server.getPort(),
                    session.timeoutMillis(),
                    watcher,
                    session.id(),
                    HexFormat.of().parseHex(session.password()),
                    false,
                    new StaticHostProvider(List.of(server)),
                    settings);
        }

        /** Ends the connection and leaves the session alive. */
        void leave() {
            cnxn.disconnect();
        }

        /** Closes the session as {@link #close} does, which would not say whether that worked. */
        ReplyHeader closeSession() {
            var request = new RequestHeader();
            request.setType(ZooDefs.OpCode.closeSession);
            try {
                return cnxn.submitRequest(request, null, null, null);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                return new ReplyHeader(0, 0, Code.CONNECTIONLOSS.intValue());
            }
        }

        long zxid() {
            return cnxn.getLastZxid();
        }
    }

    private final CompletableFuture<KeeperState> begun = new CompletableFuture<>();
    private final Client client;
    private long deadlineNanos;
    private boolean silent;

    Session(InetSocketAddress server) {
        this(server, Identity.ofNew(TIMEOUT_MILLIS));
    }

    Session(InetSocketAddress server, Identity identity) {
        var settings = new ZKClientConfig();
        settings.setProperty(ZKClientConfig.JUTE_MAXBUFFER, Integer.toString(RESPONSE_BYTES_MAX));
        settings.setProperty(ZKClientConfig.ENABLE_CLIENT_SASL_KEY, "false");
        try {
            client = new Client(server, identity, event -> begun.complete(event.getState()), settings);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** For its next user, who has so much time. */
    Session within(Duration timeout) {
        deadlineNanos = System.nanoTime() + timeout.toNanos();
        return this;
    }

    /** Asks for what changes no key: without an answer, nothing has happened. */
    Outcome<List<OpResult>> ask(List<Op> requests) {
        return send(requests, Outcome.of(new CallError(TIMEOUT, true, "")), Session::answered);
    }

    /** Asks for changes, of which all are made or none: {@link Code#OK}, or that they do not fit what is there. */
    Outcome<Code> change(List<Op> requests) {
        return send(requests, Outcome.of(new CallError(TIMEOUT, false, "")), Session::changed);
    }

    private interface Reading<T> {
        Outcome<T> read(int code, @Nullable List<OpResult> results);
    }

    private <T> Outcome<T> send(List<Op> requests, Outcome<T> unanswered, Reading<T> reading) {
        if (!awaitBeginning()) {
            return Outcome.of(NO_SESSION);
        }
        var answer = new CompletableFuture<Outcome<T>>();
        MultiCallback callback = (code, path, context, results) -> answer.complete(reading.read(code, results));
        client.multi(requests, callback, null);
        Outcome<T> outcome = answer.completeOnTimeout(unanswered, leftNanos(), TimeUnit.NANOSECONDS)
                .join();
        silent |= outcome.equals(unanswered);
        return outcome;
    }

    private boolean awaitBeginning() {
        return awaitFirstState() == KeeperState.SyncConnected;
    }

    /** Returns whether the session could not be taken over because it has expired. */
    boolean wasExpired() {
        return awaitFirstState() == KeeperState.Expired;
    }

    private KeeperState awaitFirstState() {
        return begun.completeOnTimeout(KeeperState.Disconnected, leftNanos(), TimeUnit.NANOSECONDS)
                .join();
    }

    /** Returns the client, for the requests of a watch. */
    ZooKeeper client() {
        if (!awaitBeginning()) {
            throw new CallFailedException(NO_SESSION);
        }
        return client;
    }

    /** Returns the session's identity, with the timeout that the server has granted. */
    Identity identity() {
        return new Identity(
                client().getSessionId(),
                HexFormat.of().formatHex(client.getSessionPasswd()),
                client.getSessionTimeout());
    }

    /** Closes the session, and returns the zxid at which its ephemeral nodes were deleted. */
    Outcome<Long> close() {
        if (!awaitBeginning()) {
            return Outcome.of(NO_SESSION);
        }
        return CompletableFuture.supplyAsync(client::closeSession, PrefixWatch::inBackground)
                .<Outcome<Long>>thenApply(reply ->
                        reply.getErr() == 0 ? Outcome.ok(reply.getZxid()) : Outcome.of(error(reply.getErr(), false)))
                .completeOnTimeout(Outcome.of(new CallError(TIMEOUT, false, "")), leftNanos(), TimeUnit.NANOSECONDS)
                .join();
    }

    /** Disconnects in the background. The session then expires, unless another client takes it over. */
    void leave() {
        leave(LEAVE_ATTEMPTS);
    }

    /**
     * ZooKeeper's client forgets that it was closed if its handshake completes just then (ClientCnxn.changeZkState). It
     * would renew the session for good, so it is closed again until its thread has ended.
     */
    private void leave(int attempts) {
        CompletableFuture.runAsync(client::leave, PrefixWatch::inBackground)
                .orTimeout(LEAVE_MILLIS, TimeUnit.MILLISECONDS)
                .whenComplete((left, late) -> {
                    if (late != null && attempts > 1) {
                        leave(attempts - 1);
                    }
                });
    }

    private long leftNanos() {
        return Math.max(0, deadlineNanos - System.nanoTime());
    }

    /** @param results null: there is no answer but the code; otherwise those of reads, each for itself */
    static Outcome<List<OpResult>> answered(int code, @Nullable List<OpResult> results) {
        return results == null ? Outcome.of(error(code, true)) : Outcome.ok(results);
    }

    /**
     * @param code of the first change that was refused, if one was
     * @param results null: there is no answer but the code, which proves nothing
     */
    static Outcome<Code> changed(int code, @Nullable List<OpResult> results) {
        Code said = Code.get(code);
        if (results != null && (said == Code.OK || MISFITS.contains(said))) {
            return Outcome.ok(said);
        }
        return Outcome.of(error(code, results != null));
    }

    private static CallError error(int code, boolean definite) {
        Code known = Code.get(code);
        return new CallError(known == null ? "error" + code : known.name().toLowerCase(Locale.ROOT), definite, "");
    }

    /** The last change that the server had made when it gave its last answer; its own, if that was about a change. */
    long zxid() {
        return client.zxid();
    }

    /** Whether it can serve another user. */
    boolean isUsable() {
        return !silent
                && begun.getNow(KeeperState.Disconnected) == KeeperState.SyncConnected
                && client.getState().isConnected();
    }

    /** Returns at once; the server is told in the background, and may not answer. */
    void end() {
        Daemons.start("zookeeper-close", () -> {
            try {
                client.close();
            } catch (InterruptedException e) {
                // nobody interrupts it
            }
        });
    }
}
