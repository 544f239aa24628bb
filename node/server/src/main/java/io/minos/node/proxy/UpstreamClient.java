package io.minos.node.proxy;

import io.minos.node.config.ProxyOptions;
import io.minos.node.tls.Tls;
import io.minos.node.transport.UnixUrls;
import java.net.URI;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.regex.Pattern;
import org.eclipse.jetty.client.DuplexConnectionPool;
import org.eclipse.jetty.client.HttpClient;
import org.eclipse.jetty.client.Request;
import org.eclipse.jetty.io.Transport;

/** The HTTP client with which a proxy reaches members, within its dial, write and read timeouts. */
final class UpstreamClient extends HttpClient {
    /** Every watch holds a connection. */
    private static final int CONNECTIONS_MAX = 16_384;
    /** Members accept these characters unescaped, but Jetty's client needs a valid URI. */
    private static final Pattern NOT_IN_URI = Pattern.compile("[^\\w.~!$&'()*+,;=:@/?%-]+");

    private final long writeTimeoutMillis;

    UpstreamClient(ProxyOptions options, Tls tls) {
        this.writeTimeoutMillis = options.writeTimeoutMillis();
        setSslContextFactory(tls.dialer());
        addBean(tls.doorkeeperOfDialed());
        setConnectTimeout(options.dialTimeoutMillis() == 0 ? Integer.MAX_VALUE : options.dialTimeoutMillis());
        setIdleTimeout(options.readTimeoutMillis());
        setMaxConnectionsPerDestination(CONNECTIONS_MAX);
        setMaxRequestsQueuedPerDestination(CONNECTIONS_MAX);
        setFollowRedirects(false);
        setUserAgentField(null);
        setDefaultRequestContentType(null);
        if (writeTimeoutMillis > 0 || options.readTimeoutMillis() > 0) {
            // As in etcd, each request dials. An unreachable member is thus noticed before anything is sent to it.
            getHttpClientTransport().setConnectionPoolFactory(destination -> {
                var pool = new DuplexConnectionPool(destination, CONNECTIONS_MAX);
                pool.setMaxUsage(1);
                return pool;
            });
        }
    }

    Request request(URI member, String pathAndQuery) {
        String address = member.getAuthority();
        Request request = UnixUrls.isOne(member)
                ? newRequest("http://" + address).transport(new Transport.TCPUnix(Path.of(address)))
                : newRequest(member);
        if (writeTimeoutMillis > 0) {
            limitWriting(request);
        }
        // Jetty would take the segment after two leading slashes for a host, and drop it.
        return request.path(NOT_IN_URI
                .matcher(pathAndQuery.replaceFirst("^/+", "/"))
                .replaceAll(raw -> URLEncoder.encode(raw.group(), StandardCharsets.UTF_8)));
    }

    private void limitWriting(Request request) {
        var written = new CompletableFuture<Boolean>();
        written.exceptionally(late -> {
            request.abort(new TimeoutException("the request was not sent within " + writeTimeoutMillis + " ms"));
            return false;
        });
        request.onRequestBegin(begun -> written.orTimeout(writeTimeoutMillis, TimeUnit.MILLISECONDS))
                .onRequestSuccess(sent -> written.complete(true))
                .onRequestFailure((unsent, failure) -> written.complete(false));
    }
}
