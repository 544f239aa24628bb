package io.minos.node.front;

import io.minos.node.config.ClientConnections;
import io.minos.node.front.connection.Connectors;
import io.minos.node.tls.Tls;
import io.minos.node.transport.ConnectionLimits;
import java.io.Closeable;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.TimeUnit;
import org.eclipse.jetty.server.Connector;
import org.eclipse.jetty.server.Handler;
import org.eclipse.jetty.server.Request;
import org.eclipse.jetty.server.Server;
import org.eclipse.jetty.server.ServerConnector;
import org.eclipse.jetty.util.IO;
import org.eclipse.jetty.util.thread.QueuedThreadPool;

/** The addresses where clients are served, over HTTP/2 and HTTP/1.1, in cleartext or over TLS, and those with metrics alone. */
public final class Front implements AutoCloseable {
    private static final int THREADS_MAX = 32;
    /** etcd never closes an idle connection; a client that vanished without a word has to be forgotten at some time. */
    private static final long IDLE_MILLIS = TimeUnit.MINUTES.toMillis(10);

    private static final long STOP_MILLIS = 1_000;

    /**
     * @param clientUrls where clients are served
     * @param metricsUrls where only health and metrics are served
     * @param requestBytesMax etcd's {@code --max-request-bytes}
     * @param electionTimeout three of them without a leader, and streams that require one end
     * @param tls for the https URLs
     */
    public record Options(
            List<URI> clientUrls,
            List<URI> metricsUrls,
            int requestBytesMax,
            Duration electionTimeout,
            ClientConnections connections,
            Optional<Tls> tls) {
        public Options {
            clientUrls = List.copyOf(clientUrls);
            metricsUrls = List.copyOf(metricsUrls);
            if (requestBytesMax < 0) {
                throw new IllegalArgumentException("requestBytesMax " + requestBytesMax);
            }
        }
    }

    /**
     * What is served.
     *
     * @param clients answers what clients ask
     * @param metrics answers at the metrics URLs
     * @param errors answers what never reached a handler: a request that is not even HTTP
     * @param streams the responses under way
     * @param answering threads that encode answers; the front ends them
     * @param atEnd ends what is no stream of {@code streams}
     */
    public record Served(
            Handler clients,
            Handler metrics,
            Request.Handler errors,
            OpenStreams streams,
            ExecutorService answering,
            Runnable atEnd) {}

    private final List<Server> servers = new ArrayList<>();
    private final Served served;
    private boolean closed;

    private Front(Options options, Served served) {
        this.served = served;
        Connectors connectors = new Connectors(options.tls(), options.connections(), IDLE_MILLIS);
        servers.add(server(connectors, options.clientUrls(), served.clients(), "front", 0.5));
        if (!options.metricsUrls().isEmpty()) {
            servers.add(server(connectors, options.metricsUrls(), served.metrics(), "front-metrics", 0.125));
        }
    }

    /**
     * Has the addresses at return, and serves health and metrics at their own; clients wait in the connection until
     * {@link #serve}, as etcd's do. An IOException says which address could not be had.
     */
    public static Front bind(Options options, Served served) throws IOException {
        Front front = new Front(options, served);
        try {
            for (Connector connector : front.clients().getConnectors()) {
                if (connector instanceof ServerConnector port) {
                    port.open(); // a Unix socket is there when it serves
                }
            }
            for (Server metrics : front.servers.subList(1, front.servers.size())) {
                metrics.start();
            }
            return front;
        } catch (Exception e) {
            front.close();
            throw unavailable(e);
        }
    }

    /** To be called once; of no effect on a front that is closed. */
    public synchronized void serve() throws IOException {
        if (closed) {
            return;
        }
        try {
            clients().start();
        } catch (Exception e) {
            throw unavailable(e);
        }
    }

    private static IOException unavailable(Exception e) {
        Throwable cause = e.getCause() == null ? e : e.getCause();
        return new IOException(e.getMessage() + ": " + cause.getMessage(), e);
    }

    private Server clients() {
        return servers.get(0);
    }

    /** Streams that are open and gRPC calls that are not answered yet. */
    public int streamCount() {
        return served.streams().count();
    }

    /** Connections of clients, whatever they are used for. */
    public int connectionCount() {
        return Arrays.stream(servers.get(0).getConnectors())
                .mapToInt(connector -> connector.getConnectedEndPoints().size())
                .sum();
    }

    /** Of answers and events that were given to streams and gRPC calls, and whose clients have not read them yet. */
    public long unsentBytes() {
        return served.streams().unsent().bytes();
    }

    /** As bound, in the order of the URLs, but for Unix sockets; useful with port 0. */
    public List<InetSocketAddress> clientAddresses() {
        return addresses(clients());
    }

    /** Likewise for the metrics URLs. */
    public List<InetSocketAddress> metricsAddresses() {
        return servers.size() < 2 ? List.of() : addresses(servers.get(1));
    }

    /** Ends the streams, stops listening, cuts off what is not answered by then. Waits for a second or two at most. */
    @Override
    public synchronized void close() {
        closed = true;
        try {
            served.atEnd().run();
            served.streams().endAll(STOP_MILLIS);
            served.answering().shutdown();
            served.answering().awaitTermination(STOP_MILLIS, TimeUnit.MILLISECONDS);
            for (Server server : servers) {
                server.stop();
            }
            for (Connector connector : clients().getConnectors()) {
                IO.close((Closeable)
                        connector.getTransport()); // one that never served: Jetty leaves it open when it has no thread
                // of its own
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } catch (Exception e) {
            throw new IllegalStateException("the client port does not stop", e);
        }
    }

    private static List<InetSocketAddress> addresses(Server server) {
        List<InetSocketAddress> addresses = new ArrayList<>();
        for (Connector connector : server.getConnectors()) {
            if (connector instanceof ServerConnector bound) {
                addresses.add(new InetSocketAddress(bound.getHost(), bound.getLocalPort()));
            }
        }
        return addresses;
    }

    private Server server(Connectors connectors, List<URI> urls, Handler handler, String name, double shareOfFiles) {
        QueuedThreadPool threads = new QueuedThreadPool(THREADS_MAX, 1);
        threads.setName(name);
        threads.setDaemon(true);
        Server server = new Server(threads);
        connectors.at(urls, server).forEach(server::addConnector);
        ConnectionLimits.serve(server, handler, shareOfFiles);
        server.setErrorHandler(served.errors());
        return server;
    }
}
