package io.minos.node.proxy;

import io.minos.node.front.Bytes;
import io.minos.node.front.http.Answers;
import io.minos.node.front.http.RequestBody;
import java.io.IOException;
import java.net.URI;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeoutException;
import java.util.regex.Pattern;
import org.eclipse.jetty.client.HttpClient;
import org.eclipse.jetty.http.HttpField;
import org.eclipse.jetty.http.HttpHeader;
import org.eclipse.jetty.http.HttpStatus;
import org.eclipse.jetty.http.HttpURI;
import org.eclipse.jetty.io.EofException;
import org.eclipse.jetty.proxy.ProxyHandler;
import org.eclipse.jetty.server.Request;
import org.eclipse.jetty.server.Response;
import org.eclipse.jetty.util.Callback;
import org.jspecify.annotations.Nullable;

/** Forwards a request to the first endpoint that responds. It buffers the request, and streams the response. */
final class FailoverProxyHandler extends ProxyHandler {
    private static final Pattern BAD_ESCAPE = Pattern.compile("%(?!\\p{XDigit}{2})");

    private final UpstreamClient http;
    private final ProxyEndpoints endpoints;
    private final ProxyMetrics metrics;
    private final ProxyCors cors;
    private final int bodyBytesMax;

    FailoverProxyHandler(
            UpstreamClient http, ProxyEndpoints endpoints, ProxyMetrics metrics, ProxyCors cors, int bodyBytesMax) {
        this.http = http;
        this.endpoints = endpoints;
        this.metrics = metrics;
        this.cors = cors;
        this.bodyBytesMax = bodyBytesMax;
        setViaHost("minos"); // Jetty would look up the machine's name.
    }

    @Override
    public boolean handle(Request request, Response response, Callback callback) {
        metrics.received(request);
        RequestBody.collect(request, bodyBytesMax, new RequestBody.Collector() {
            @Override
            public void whole(Bytes body) {
                forward(request, body, response, callback);
            }

            @Override
            public void tooLarge(long bytes) {
                error(response, HttpStatus.PAYLOAD_TOO_LARGE_413, "request exceeds --max-request-bytes", callback);
            }

            @Override
            public void broken(Throwable failure) {
                callback.failed(failure);
            }
        });
        return true;
    }

    private void forward(Request request, Bytes body, Response response, Callback callback) {
        if (BAD_ESCAPE.matcher(request.getHttpURI().getPathQuery()).find()) {
            error(response, HttpStatus.BAD_REQUEST_400, "invalid URL escape", callback);
            return;
        }
        List<URI> available = endpoints.available();
        if (available.isEmpty()) {
            metrics.dropped(request, "zero_endpoints");
            error(response, HttpStatus.SERVICE_UNAVAILABLE_503, "zero endpoints currently available", callback);
            return;
        }
        request.addIdleTimeoutListener(timeout -> false); // A watch may be silent for any time.
        super.handle(new ForwardingAttempt(request, body, available, 1), response, callback);
    }

    @Override
    protected HttpClient newHttpClient() {
        return http;
    }

    /** The attempt selects the endpoint. */
    @Override
    protected HttpURI rewriteHttpURI(Request attempt) {
        return attempt.getHttpURI();
    }

    @Override
    protected org.eclipse.jetty.client.Request newProxyToServerRequest(Request attempt, HttpURI uri) {
        return ((ForwardingAttempt) attempt)
                .upstream(http)
                .onResponseHeaders(response -> metrics.handled(attempt, response.getStatus()));
    }

    @Override
    protected org.eclipse.jetty.client.Request.Content newProxyToServerRequestContent(
            Request attempt, Response response, org.eclipse.jetty.client.Request upstream) {
        return ((ForwardingAttempt) attempt).content();
    }

    @Override
    protected org.eclipse.jetty.client.Response.CompleteListener newServerToProxyResponseListener(
            Request attempt, org.eclipse.jetty.client.Request upstream, Response response, Callback callback) {
        upstream.onResponseHeaders(received -> cors.addMembers(received.getHeaders(), response));
        return super.newServerToProxyResponseListener(attempt, upstream, response, callback);
    }

    /** Neither the date nor the CORS headers may occur twice, so they are not simply copied. */
    @Override
    protected @Nullable HttpField filterServerToProxyResponseField(HttpField field) {
        return field.getHeader() == HttpHeader.DATE || ProxyCors.isHeader(field) ? null : field;
    }

    @Override
    protected void onServerToProxyResponseFailure(
            Request request,
            org.eclipse.jetty.client.Request upstream,
            org.eclipse.jetty.client.Response received,
            Response response,
            Callback callback,
            Throwable failure) {
        var attempt = (ForwardingAttempt) request;
        if (attempt.isAbandoned() || response.isCommitted()) {
            callback.failed(new EofException(failure));
        } else if (!attempt.hasResponse()) {
            failOver(attempt, response, callback, failure);
        } else if (attempt.isRead() && !response.getHeaders().contains(HttpHeader.CONTENT_LENGTH)) {
            callback.succeeded(); // As in etcd, a broken watch ends with an empty body, so its client polls again.
        } else {
            List<HttpField> corsHeaders =
                    response.getHeaders().stream().filter(ProxyCors::isHeader).toList();
            response.reset();
            corsHeaders.forEach(response.getHeaders()::add);
            error(response, HttpStatus.BAD_GATEWAY_502, "the endpoint's response was cut off", callback);
        }
    }

    private void failOver(ForwardingAttempt attempt, Response response, Callback callback, Throwable failure) {
        metrics.dropped(attempt, "failed_sending_request");
        if (failure instanceof IOException || failure instanceof TimeoutException) {
            endpoints.failed(attempt.endpoint(), failure); // Other failures can be the request's fault.
        }
        Optional<ForwardingAttempt> next = attempt.next(failure);
        if (next.isPresent()) {
            super.handle(next.get(), response, callback);
        } else {
            metrics.dropped(attempt, "failed_getting_response");
            error(
                    response,
                    HttpStatus.BAD_GATEWAY_502,
                    "unable to get response from " + attempt.number() + " endpoint(s)",
                    callback);
        }
    }

    private static void error(Response response, int status, String message, Callback callback) {
        Answers.page(response, status, "{\"message\":\"httpproxy: " + message + "\"}", callback);
    }
}
