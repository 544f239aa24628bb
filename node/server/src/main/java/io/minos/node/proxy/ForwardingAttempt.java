package io.minos.node.proxy;

import io.minos.node.front.Bytes;
import io.minos.node.front.http.ClientProbe;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import javax.net.ssl.SSLHandshakeException;
import org.eclipse.jetty.client.ByteBufferRequestContent;
import org.eclipse.jetty.http.HttpFields;
import org.eclipse.jetty.http.HttpHeader;
import org.eclipse.jetty.http.HttpMethod;
import org.eclipse.jetty.server.Request;

/** A client's request on its way to one endpoint, and how far it has come. */
final class ForwardingAttempt extends Request.Wrapper {
    private final Bytes body;
    private final List<URI> endpoints;
    private final int number;
    private final HttpFields headers;
    private volatile boolean mayHaveArrived;
    private volatile boolean hasResponse;
    private volatile boolean isAbandoned;

    /** @param number counts from 1, and selects the endpoint */
    ForwardingAttempt(Request request, Bytes body, List<URI> endpoints, int number) {
        super(request);
        this.body = body;
        this.endpoints = endpoints;
        this.number = number;
        // The proxy has already read the body, so the member need not ask for it.
        HttpFields.Mutable forwarded = HttpFields.build(request.getHeaders()).remove(HttpHeader.EXPECT);
        if (request.getConnectionMetaData().getRemoteSocketAddress() instanceof InetSocketAddress client) {
            List<String> hops = new ArrayList<>(forwarded.getValuesList(HttpHeader.X_FORWARDED_FOR));
            hops.add(client.getAddress().getHostAddress());
            forwarded.put(HttpHeader.X_FORWARDED_FOR, String.join(", ", hops));
        }
        this.headers = forwarded;
    }

    @Override
    public HttpFields getHeaders() {
        return headers;
    }

    @Override
    public long getLength() {
        return body.size();
    }

    /** Creates the request to the member, which is aborted if the client leaves. */
    org.eclipse.jetty.client.Request upstream(UpstreamClient http) {
        var upstream = http.request(endpoint(), getHttpURI().getPathQuery()).method(getMethod());
        Consumer<Throwable> abandon = gone -> {
            isAbandoned = true;
            upstream.abort(gone);
        };
        addFailureListener(abandon);
        ClientProbe probe = ClientProbe.start(this, () -> true, abandon);
        return upstream.onRequestBegin(begun -> mayHaveArrived = true)
                .onResponseHeaders(response -> {
                    hasResponse = true;
                    if (response.getHeaders().contains(HttpHeader.CONTENT_LENGTH)) {
                        probe.stop(); // The client may send its next request as soon as it has that many bytes.
                    }
                })
                .onResponseSuccess(response -> probe.stop())
                .onComplete(result -> probe.stop());
    }

    ByteBufferRequestContent content() {
        return new ByteBufferRequestContent(
                headers.get(HttpHeader.CONTENT_TYPE), ByteBuffer.wrap(body.array(), 0, body.size()));
    }

    /** Unlike etcd, the proxy never repeats a write that may have arrived, because it could take effect twice. */
    Optional<ForwardingAttempt> next(Throwable failure) {
        boolean isSafe = isRead() || !mayHaveArrived || failure instanceof SSLHandshakeException;
        return isSafe && number < endpoints.size()
                ? Optional.of(new ForwardingAttempt(getWrapped(), body, endpoints, number + 1))
                : Optional.empty();
    }

    boolean isRead() {
        return HttpMethod.GET.is(getMethod()) || HttpMethod.HEAD.is(getMethod());
    }

    URI endpoint() {
        return endpoints.get(number - 1);
    }

    int number() {
        return number;
    }

    boolean hasResponse() {
        return hasResponse;
    }

    boolean isAbandoned() {
        return isAbandoned;
    }
}
