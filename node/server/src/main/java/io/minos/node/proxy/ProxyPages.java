package io.minos.node.proxy;

import io.minos.node.front.go.GoJson;
import io.minos.node.front.http.Answers;
import io.minos.node.outcome.EtcdError.Code;
import java.io.IOException;
import java.net.URI;
import org.eclipse.jetty.http.HttpHeader;
import org.eclipse.jetty.http.HttpMethod;
import org.eclipse.jetty.http.HttpStatus;
import org.eclipse.jetty.server.Handler;
import org.eclipse.jetty.server.Request;
import org.eclipse.jetty.server.Response;
import org.eclipse.jetty.util.Callback;

/** Responds to the requests that a proxy does not forward, in etcd's order of precedence. */
final class ProxyPages extends Handler.Abstract {
    private final boolean readOnly;
    private final ProxyCors cors;
    private final ProxyEndpoints endpoints;
    private final ProxyMetrics metrics;

    ProxyPages(boolean readOnly, ProxyCors cors, ProxyEndpoints endpoints, ProxyMetrics metrics) {
        this.readOnly = readOnly;
        this.cors = cors;
        this.endpoints = endpoints;
        this.metrics = metrics;
    }

    @Override
    public boolean handle(Request request, Response response, Callback callback) throws IOException {
        String path = request.getHttpURI().getPath();
        boolean isGet = request.getMethod().equals("GET");
        if ("/metrics".equals(path)) {
            Answers.metrics(response, metrics.text(), callback);
            return true;
        }
        if (String.valueOf(request.getHeaders().get(HttpHeader.CONTENT_TYPE)).startsWith("application/grpc")) {
            response.getHeaders()
                    .add(HttpHeader.CONTENT_TYPE, "application/grpc")
                    .add("grpc-status", Code.UNIMPLEMENTED.ordinal())
                    .add("grpc-message", "this proxy does not forward gRPC: connect to a member, or use the v2 API");
            Answers.status(response, HttpStatus.OK_200, "", callback);
            return true;
        }
        if (readOnly && !isGet || HttpMethod.CONNECT.is(request.getMethod())) {
            Answers.status(response, HttpStatus.NOT_IMPLEMENTED_501, "", callback);
            return true;
        }
        cors.addOwn(request, response);
        if (HttpMethod.OPTIONS.is(request.getMethod())) {
            Answers.status(response, HttpStatus.OK_200, "", callback);
        } else if (!"/v2/config/local/proxy".equals(path)) {
            return false;
        } else if (isGet) {
            StringBuilder json = new StringBuilder("{\"endpoints\":");
            GoJson.strings(
                    json, endpoints.available().stream().map(URI::toString).toList());
            Answers.text(response, json + "}\n", callback);
        } else {
            Answers.onlyGet(response, callback);
        }
        return true;
    }
}
