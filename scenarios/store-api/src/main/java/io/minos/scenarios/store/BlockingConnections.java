package io.minos.scenarios.store;

import io.minos.client.CallError;
import io.minos.client.Outcome;
import io.minos.nemesis.threads.Daemons;
import io.minos.nemesis.threads.Deadline;
import io.minos.scenarios.store.support.LeaderRedirect;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Holds the connections of a {@link SimpleStore} to one cluster, and ends their calls in time. Thread-safe. */
final class BlockingConnections<C> implements AutoCloseable {
    static final String TIMEOUT = "timeout";
    private static final Logger log = LoggerFactory.getLogger(BlockingConnections.class);
    private static final int CLOSE_SECONDS_MAX = 3;
    /** How long a login may go on after its request has timed out. */
    private static final int LATE_LOGIN_SECONDS_MAX = 10;

    /** Code of the store that uses a connection. */
    interface Request<C, T> {
        T send(C connection) throws Exception;
    }

    private final SimpleStore<C> store;
    private final ExecutorService threads;
    private final Set<Connection> open = ConcurrentHashMap.newKeySet();
    /** The kinds of exceptions whose stack traces are in the log. */
    private final Set<Class<?>> logged = ConcurrentHashMap.newKeySet();

    private final List<NodePlace> cluster;
    private volatile Map<String, String> flags = Map.of();
    private volatile boolean resolves;

    BlockingConnections(SimpleStore<C> store, List<NodePlace> cluster) {
        this.cluster = cluster;
        this.store = store;
        threads = Executors.newCachedThreadPool(task -> {
            Thread thread = Daemons.named("store-client").newThread(task);
            thread.setContextClassLoader(store.getClass().getClassLoader());
            return thread;
        });
    }

    void useFlags(Map<String, String> ofRun) {
        flags = Map.copyOf(ofRun);
    }

    /** Makes each new connection look up the address of a node that is known only by its name. */
    void resolveNames() {
        resolves = true;
    }

    private InetSocketAddress current(InetSocketAddress address) throws UnknownHostException {
        return resolves && address.isUnresolved()
                ? new InetSocketAddress(InetAddress.getByName(address.getHostString()), address.getPort())
                : address;
    }

    /** Returns a client that connects when it is first used, and again after it has lost its connection. */
    Session to(String node, InetSocketAddress address) {
        return new Session(node, address);
    }

    /** One client of one node. Calls that overlap get a connection each. */
    final class Session {
        private final String node;
        private final InetSocketAddress address;
        private final Queue<Connection> idle = new ConcurrentLinkedQueue<>();
        private volatile CompletableFuture<?> latest = CompletableFuture.completedFuture(null);
        private volatile boolean lost;
        private volatile boolean disconnected;

        private Session(String node, InetSocketAddress address) {
            this.node = node;
            this.address = address;
        }

        /** The future completes within the timeout, and exceptionally only if the store's code throws an Error. */
        <T> CompletableFuture<Outcome<T>> call(Duration timeout, Request<C, T> request) {
            disconnected = false;
            Connection connection = Objects.requireNonNullElseGet(idle.poll(), Connection::new);
            var response = new CompletableFuture<T>();
            latest = response;
            Future<?> running = threads.submit(() -> {
                try {
                    response.complete(request.send(connection.openedFor(this)));
                } catch (Exception | Error e) {
                    response.completeExceptionally(e);
                }
            });
            Deadline deadline = Deadline.after(timeout);
            // Callers may block in what follows, and the JDK has only one thread for all timeouts.
            return response.orTimeout(timeout.toNanos(), TimeUnit.NANOSECONDS)
                    .handleAsync(
                            (value, thrown) -> {
                                if (thrown == null || thrown instanceof RefusedException) {
                                    idle.add(connection);
                                    return thrown == null
                                            ? Outcome.ok(value)
                                            : Outcome.of(new CallError(LeaderRedirect.REFUSED, true, message(thrown)));
                                } else if (thrown instanceof RequestException failed && !failed.connectionLost()) {
                                    idle.add(connection);
                                    return Outcome.of(failed.error());
                                }
                                boolean wasOpen = connection.close();
                                if (wasOpen) {
                                    running.cancel(true);
                                    lost = true;
                                } else {
                                    CompletableFuture.delayedExecutor(
                                                    LATE_LOGIN_SECONDS_MAX, TimeUnit.SECONDS, Runnable::run)
                                            .execute(() -> running.cancel(true));
                                }
                                return Outcome.of(
                                        deadline.hasPassed() && thrown instanceof TimeoutException
                                                ? new CallError(
                                                        TIMEOUT,
                                                        !wasOpen,
                                                        "no response within " + timeout.toMillis() + " ms")
                                                : error(thrown, !wasOpen));
                            },
                            BlockingConnections.this::inBackground);
        }

        /** Ends the call under way as its timeout would, and returns whether there was one. */
        boolean abort() {
            return latest.completeExceptionally(new TimeoutException("the client was aborted"));
        }

        boolean hasLostConnection() {
            return lost;
        }

        /** Saves a connection for the next request, or logins that outlast the timeout would never serve one. */
        private synchronized void adopt(C late) {
            var connection = new Connection();
            if (!disconnected && idle.isEmpty() && connection.keep(late)) {
                idle.add(connection);
            } else {
                release(late);
            }
        }

        synchronized void disconnect() {
            disconnected = true;
            Stream.generate(idle::poll).takeWhile(Objects::nonNull).forEach(Connection::close);
        }
    }

    private CallError error(Throwable thrown, boolean definite) {
        if (thrown instanceof Error) {
            throw new CompletionException(thrown);
        } else if (thrown instanceof RequestException classified) {
            return classified.error();
        } else if (logged.add(thrown.getClass())) {
            log.info("{} threw its first {}", store.name(), thrown.getClass().getName(), thrown);
        }
        return new CallError(thrown.getClass().getName().replaceFirst(".*\\.", ""), definite, message(thrown));
    }

    private static String message(Throwable thrown) {
        return Objects.toString(thrown.getMessage(), "");
    }

    /** A connection of the store, which may be closed while it is still being opened. */
    private final class Connection {
        private volatile @Nullable C opened;
        private boolean closed;

        C openedFor(Session session) throws Exception {
            C known = opened;
            if (known != null) {
                return known;
            }
            var endpoint = new SimpleStore.Endpoint(session.node, current(session.address), flags, cluster);
            C connection = Objects.requireNonNull(store.connect(endpoint), "connect returned null");
            if (!keep(connection)) {
                session.adopt(connection);
                throw new TimeoutException("the request was recorded as failed, so it must not be sent");
            }
            return connection;
        }

        /** Returns false if it is too late for that. */
        synchronized boolean keep(C connection) {
            if (closed || threads.isShutdown()) {
                return false;
            }
            opened = connection;
            open.add(this);
            return true;
        }

        /** Returns whether it was open. If it was not, no request has been sent on it, and none will be. */
        synchronized boolean close() {
            closed = true;
            if (open.remove(this)) {
                release(opened);
            }
            return opened != null;
        }
    }

    /** Closing may block as long as the request does. */
    private void release(@Nullable C connection) {
        if (connection instanceof AutoCloseable closeable) {
            inBackground(() -> {
                try {
                    closeable.close();
                } catch (Exception e) {
                    log.debug("a connection of {} could not be closed", store.name(), e);
                }
            });
        }
    }

    private void inBackground(Runnable task) {
        try {
            threads.execute(task);
        } catch (RejectedExecutionException afterClose) {
            Daemons.start("store-client", task);
        }
    }

    @Override
    public void close() {
        open.forEach(Connection::close);
        threads.shutdown();
        try {
            threads.awaitTermination(CLOSE_SECONDS_MAX, TimeUnit.SECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } finally {
            threads.shutdownNow();
        }
    }
}
