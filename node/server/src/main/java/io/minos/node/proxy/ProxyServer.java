package io.minos.node.proxy;

import io.minos.node.config.NodeConfig;
import io.minos.node.config.ProxyOptions;
import io.minos.node.front.connection.Connectors;
import io.minos.node.front.http.Answers;
import io.minos.node.tls.Tls;
import io.minos.node.transport.ConnectionLimits;
import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.eclipse.jetty.http.HttpStatus;
import org.eclipse.jetty.server.Handler;
import org.eclipse.jetty.server.Server;
import org.eclipse.jetty.util.component.LifeCycle;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A running v2 proxy (etcd 3.4, proxy/httpproxy). It forwards over HTTP/1.1, which excludes gRPC. */
public final class ProxyServer implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger("io.minos.node");
    private static final Duration CLIENT_IDLE_MAX = Duration.ofMinutes(10);

    private final Server server = new Server();

    /** The certificates for listening, and for dialing the members' client and peer URLs. */
    public record Certificates(Optional<Tls> listening, Tls clientUrls, Tls peerUrls) {}

    private ProxyServer(NodeConfig config, List<URI> peerUrls, Certificates tls) {
        ProxyOptions options = config.proxy().orElse(ProxyOptions.DEFAULT);
        var endpoints = new ProxyEndpoints(options.failureWaitMillis());
        var metrics = new ProxyMetrics();
        // A form encodes a byte in up to three.
        int bodyBytesMax = 3 * config.requestBytesMax() + (1 << 20);
        server.addBean(new EndpointRefresher(
                new UpstreamClient(options, tls.peerUrls()),
                endpoints,
                new ProxyClusterFile(config.dataDir()),
                peerUrls,
                options.refreshMillis()));
        var http = new UpstreamClient(options, tls.clientUrls());
        var cors = new ProxyCors(config.corsOrigins());
        var pages = new Handler.Sequence(
                new ProxyPages(options.readOnly(), cors, endpoints, metrics),
                new FailoverProxyHandler(http, endpoints, metrics, cors, bodyBytesMax));
        server.setErrorHandler((request, response, callback) -> {
            int status = response.getStatus();
            cors.addOwn(request, response);
            Answers.textError(response, status, status + " " + HttpStatus.getMessage(status), callback);
            return true;
        });
        new Connectors(tls.listening(), config.clientConnections(), CLIENT_IDLE_MAX.toMillis())
                .at(config.listenClientUrls(), server)
                .forEach(server::addConnector);
        // Each request takes a second file for its member.
        ConnectionLimits.serve(server, pages, 0.4);
    }

    /** Serves at return, even if no member is reachable yet. */
    public static ProxyServer start(NodeConfig config, List<URI> peerUrls, Certificates tls) throws IOException {
        var proxy = new ProxyServer(config, peerUrls, tls);
        try {
            proxy.server.start();
        } catch (Exception failed) { // Jetty declares no narrower type.
            proxy.close();
            Throwable cause = failed.getCause() == null ? failed : failed.getCause();
            throw new IOException("cannot listen on " + config.listenClientUrls() + ": " + cause.getMessage(), failed);
        }
        LOG.info("v2 proxy started listening on client requests on {}", config.listenClientUrls());
        return proxy;
    }

    @Override
    public void close() {
        LifeCycle.stop(server);
    }
}
