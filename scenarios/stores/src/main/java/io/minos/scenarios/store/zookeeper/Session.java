package io.minos.scenarios.store.zookeeper;

import io.minos.client.CallError;
import io.minos.client.Outcome;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.EnumSet;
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
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.client.ZKClientConfig;
import org.jspecify.annotations.Nullable;

/**
 * A session with one server, for one user at a time. Nothing is sent twice: what had no answer when a connection broke, ZooKeeper's client gives up, though it opens the
 * next connection by itself.
 */
final class Session {
    private static final int TIMEOUT_MILLIS = 10_000;
    private static final String TIMEOUT = "timeout";
    /** Why changes are refused that suppose something else than what is there. */
    private static final Set<Code> MISFITS = EnumSet.of(Code.NONODE, Code.NODEEXISTS, Code.BADVERSION);

    /** Knows one thing more than its callers are told. */
    private static final class Client extends ZooKeeper {
        Client(InetSocketAddress server, Watcher watcher, ZKClientConfig settings) throws IOException {
            super(server.getAddress().getHostAddress() + ":" + server.getPort(), TIMEOUT_MILLIS, watcher, settings);
        }

        long zxid() {
            return cnxn.getLastZxid();
        }
    }

    private final CompletableFuture<Boolean> begun = new CompletableFuture<>();
    private final Client client;
    private long deadlineNanos;
    private boolean silent;

    Session(InetSocketAddress server) {
        var settings = new ZKClientConfig();
        settings.setProperty(ZKClientConfig.ENABLE_CLIENT_SASL_KEY, "false");
        try {
            client = new Client(server, event -> begun.complete(event.getState() == KeeperState.SyncConnected), settings);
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
        if (!begun.completeOnTimeout(false, leftNanos(), TimeUnit.NANOSECONDS).join()) {
            return Outcome.of(new CallError("no-session", true, ""));
        }
        var answer = new CompletableFuture<Outcome<T>>();
        MultiCallback callback = (code, path, context, results) -> answer.complete(reading.read(code, results));
        client.multi(requests, callback, null);
        Outcome<T> outcome = answer.completeOnTimeout(unanswered, leftNanos(), TimeUnit.NANOSECONDS).join();
        silent |= outcome.equals(unanswered);
        return outcome;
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
        return !silent && begun.getNow(false) && client.getState().isConnected();
    }

    /** Returns at once; the server is told in the background, and may not answer. */
    void end() {
        var closing = new Thread(() -> {
            try {
                client.close();
            } catch (InterruptedException e) {
                // nobody interrupts it
            }
        }, "zookeeper-close");
        closing.setDaemon(true);
        closing.start();
    }
}
