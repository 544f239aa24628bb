package io.minos.client;

import java.io.Closeable;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import javax.net.ssl.SSLContext;

/**
 * Makes the clients of one cluster, for either protocol, on threads that they share. The HTTP client starts only when
 * it is first needed, since most runs never use it. Thread-safe.
 */
public final class EtcdConnector implements Closeable {
    /** One HTTP client for each TLS context, because Jetty's has exactly one. */
    private static final class HttpTransports {
        private final String name;
        private final Map<Optional<SSLContext>, HttpTransport> started = new HashMap<>();
        private boolean closed;

        HttpTransports(String name) {
            this.name = name;
        }

        synchronized HttpTransport of(Optional<SSLContext> tls) {
            return started.computeIfAbsent(tls, absent -> {
                HttpTransport http = tls.map(context -> HttpTransport.start(name, context, () -> ""))
                        .orElseGet(() -> HttpTransport.start(name));
                if (closed) {
                    http.close(); // so that a late request fails, and leaves no threads behind
                }
                return http;
            });
        }

        synchronized void close() {
            closed = true;
            started.values().forEach(HttpTransport::close);
        }
    }

    private final GrpcTransport grpc;
    private final HttpTransports http;
    private final Optional<SSLContext> tls;
    private final Supplier<String> token;

    private EtcdConnector(GrpcTransport grpc, HttpTransports http, Optional<SSLContext> tls, Supplier<String> token) {
        this.grpc = grpc;
        this.http = http;
        this.tls = tls;
        this.token = token;
    }

    /** Its threads are daemons whose names start with {@code name}. */
    public static EtcdConnector start(String name) {
        return new EtcdConnector(GrpcTransport.start(name), new HttpTransports(name), Optional.empty(), () -> "");
    }

    /** Returns a connector on the same threads that uses this context for {@code https} endpoints. */
    public EtcdConnector withTls(SSLContext context) {
        return new EtcdConnector(grpc.withTls(context), http, Optional.of(context), token);
    }

    /** Returns a connector on the same threads that sends this token, looked up for each call; empty means none. */
    public EtcdConnector withToken(Supplier<String> current) {
        return new EtcdConnector(grpc.withToken(current), http, tls, current);
    }

    /** Returns a client with a connection of its own, which is made at its first call and ended by its close. */
    public EtcdClient client(Protocol protocol, String url, Duration timeout) {
        return new EtcdClient(
                () -> http.of(tls).withAuthorization(token),
                url,
                timeout,
                protocol == Protocol.GRPC ? new GrpcEndpoint(grpc, url, timeout) : null);
    }

    GrpcTransport grpc() {
        return grpc;
    }

    /** Ends all gRPC calls and connections. Later calls connect again. */
    public void hangUp() {
        grpc.hangUp();
    }

    /** Ends all calls and connections, also those of the connectors that share its threads. */
    @Override
    public void close() {
        grpc.close();
        http.close();
    }
}
