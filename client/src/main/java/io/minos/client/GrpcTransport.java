package io.minos.client;

import io.grpc.ManagedChannel;
import io.grpc.netty.shaded.io.grpc.netty.InternalNettyChannelBuilder;
import io.grpc.netty.shaded.io.grpc.netty.NettyChannelBuilder;
import io.grpc.netty.shaded.io.netty.channel.EventLoop;
import io.grpc.netty.shaded.io.netty.channel.EventLoopGroup;
import io.grpc.netty.shaded.io.netty.channel.nio.NioEventLoopGroup;
import io.grpc.netty.shaded.io.netty.channel.socket.nio.NioSocketChannel;
import io.grpc.netty.shaded.io.netty.handler.ssl.ApplicationProtocolConfig;
import io.grpc.netty.shaded.io.netty.handler.ssl.ClientAuth;
import io.grpc.netty.shaded.io.netty.handler.ssl.IdentityCipherSuiteFilter;
import io.grpc.netty.shaded.io.netty.handler.ssl.JdkSslContext;
import io.grpc.netty.shaded.io.netty.handler.ssl.SslContext;
import io.grpc.netty.shaded.io.netty.util.concurrent.DefaultThreadFactory;
import java.io.Closeable;
import java.net.InetSocketAddress;
import java.net.URI;
import java.security.NoSuchAlgorithmException;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.logging.Level;
import java.util.logging.Logger;
import javax.net.ssl.SSLContext;
import org.jspecify.annotations.Nullable;

/** The threads that many {@link GrpcEndpoint}s share, and who they say they are. Thread-safe. */
public final class GrpcTransport implements Closeable {
    private static final int THREADS =
            Math.max(1, Math.min(4, Runtime.getRuntime().availableProcessors() / 2));
    /** A connection without a call or stream ends after this time, and the next call makes a new one. */
    private static final int IDLE_SECONDS = 20;
    /** gRPC logs broken connections, which are outcomes here. The field keeps the logger from being collected. */
    private static final Logger GRPC_LOG = Logger.getLogger("io.grpc");

    static {
        GRPC_LOG.setLevel(Level.SEVERE);
    }

    private final EventLoopGroup loops;
    private final Set<GrpcConnection> connections;
    private final @Nullable SSLContext tls;
    private final Supplier<String> token;
    private final BooleanSupplier requiresLeader;

    private GrpcTransport(
            EventLoopGroup loops,
            Set<GrpcConnection> connections,
            @Nullable SSLContext tls,
            Supplier<String> token,
            BooleanSupplier requiresLeader) {
        this.requiresLeader = requiresLeader;
        this.loops = loops;
        this.connections = connections;
        this.tls = tls;
        this.token = token;
    }

    /** Its threads are daemons whose names start with {@code name}. */
    public static GrpcTransport start(String name) {
        var loops = new NioEventLoopGroup(THREADS, new DefaultThreadFactory(name + "-grpc", true));
        return new GrpcTransport(loops, ConcurrentHashMap.newKeySet(), null, () -> "", () -> false);
    }

    /** Returns a transport on the same threads that uses this context for {@code https} endpoints. */
    public GrpcTransport withTls(SSLContext context) {
        return new GrpcTransport(loops, connections, context, token, requiresLeader);
    }

    /** Returns a transport on the same threads that sends this token, looked up for each call; empty means none. */
    public GrpcTransport withToken(Supplier<String> current) {
        return new GrpcTransport(loops, connections, tls, current, requiresLeader);
    }

    /**
     * Returns a transport on the same threads that asks, for each call and stream, whether it is to require a leader.
     * A member without one then refuses it at once, and ends such a stream when it has had none for some time.
     */
    public GrpcTransport withRequireLeader(BooleanSupplier decision) {
        return new GrpcTransport(loops, connections, tls, token, decision);
    }

    boolean nextRequiresLeader() {
        return requiresLeader.getAsBoolean();
    }

    String token() {
        return token.get();
    }

    EventLoop nextLoop() {
        return loops.next();
    }

    /** Returns the connections that {@link #close} must end. */
    Set<GrpcConnection> connections() {
        return connections;
    }

    /**
     * Returns a channel to exactly one address: without a name resolver there is no proxy detection, no service
     * config and no balancing. {@code disableRetry} also turns transparent retries off.
     */
    ManagedChannel channel(URI endpoint, EventLoop loop, int windowBytes) {
        boolean secure = "https".equals(endpoint.getScheme());
        int port = port(endpoint);
        var builder = NettyChannelBuilder.forAddress(new InetSocketAddress(endpoint.getHost(), port))
                .overrideAuthority(endpoint.getHost() + ":" + port)
                .eventLoopGroup(loop)
                .channelType(NioSocketChannel.class)
                .directExecutor()
                .offloadExecutor(Runnable::run)
                .disableRetry()
                .idleTimeout(IDLE_SECONDS, TimeUnit.SECONDS)
                .flowControlWindow(windowBytes)
                .maxInboundMessageSize(Integer.MAX_VALUE); // as etcd's own client
        // For these two, every new channel would search all jars for OpenCensus.
        InternalNettyChannelBuilder.setStatsEnabled(builder, false);
        InternalNettyChannelBuilder.setTracingEnabled(builder, false);
        return (secure ? builder.sslContext(http2Tls()) : builder.usePlaintext()).build();
    }

    static int port(URI endpoint) {
        if (endpoint.getPort() >= 0) {
            return endpoint.getPort();
        }
        return "https".equals(endpoint.getScheme()) ? 443 : 80;
    }

    private SslContext http2Tls() {
        var http2 = new ApplicationProtocolConfig(
                ApplicationProtocolConfig.Protocol.ALPN,
                ApplicationProtocolConfig.SelectorFailureBehavior.NO_ADVERTISE,
                ApplicationProtocolConfig.SelectedListenerFailureBehavior.ACCEPT,
                "h2");
        try {
            return new JdkSslContext(
                    tls == null ? SSLContext.getDefault() : tls,
                    true,
                    null,
                    IdentityCipherSuiteFilter.INSTANCE,
                    http2,
                    ClientAuth.NONE,
                    null,
                    false);
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("this Java has no TLS", e);
        }
    }

    /** Ends all calls and connections, as {@link #close} does, but lets later calls connect again. */
    void hangUp() {
        connections.forEach(GrpcConnection::hangUp);
    }

    /** Ends all calls and connections, also those of the transports that share its threads. */
    @Override
    public void close() {
        connections.forEach(GrpcConnection::close);
        loops.shutdownGracefully(0, 1, TimeUnit.SECONDS);
    }
}
