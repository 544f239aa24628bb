package io.minos.node.proxy;

import io.prometheus.metrics.core.metrics.Counter;
import io.prometheus.metrics.core.metrics.Histogram;
import io.prometheus.metrics.expositionformats.PrometheusTextFormatWriter;
import io.prometheus.metrics.model.registry.PrometheusRegistry;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import org.eclipse.jetty.http.HttpMethod;
import org.eclipse.jetty.server.Request;

/** The metrics of a proxy, with etcd's names. */
final class ProxyMetrics {
    private final PrometheusRegistry registry = new PrometheusRegistry();
    private final Counter received = counter("requests", "Requests received.", "method");
    private final Counter handled = counter("handled", "Requests to which a member responded.", "method", "code");
    private final Counter dropped = counter("dropped", "Failures to forward a request.", "method", "proxying_error");
    private final Histogram seconds = Histogram.builder()
            .name("etcd_proxy_handling_duration_seconds")
            .help("Time until a member's response begins.")
            .labelNames("method")
            .withoutExemplars()
            .classicOnly()
            .classicExponentialUpperBounds(0.0005, 2, 13)
            .register(registry);

    private Counter counter(String name, String help, String... labels) {
        return Counter.builder()
                .name("etcd_proxy_" + name + "_total")
                .help(help)
                .labelNames(labels)
                .withoutExemplars()
                .register(registry);
    }

    void received(Request request) {
        received.labelValues(method(request)).inc();
    }

    void handled(Request request, int status) {
        handled.labelValues(method(request), String.valueOf(status)).inc();
        seconds.labelValues(method(request)).observe((System.nanoTime() - request.getBeginNanoTime()) / 1e9);
    }

    void dropped(Request request, String reason) {
        dropped.labelValues(method(request), reason).inc();
    }

    /** Unknown methods share a label, so that clients cannot create series without limit. */
    private static String method(Request request) {
        HttpMethod known = HttpMethod.fromString(request.getMethod());
        return known == null ? "OTHER" : known.asString();
    }

    String text() throws IOException {
        var out = new ByteArrayOutputStream();
        PrometheusTextFormatWriter.create().write(out, registry.scrape());
        return out.toString(StandardCharsets.UTF_8);
    }
}
