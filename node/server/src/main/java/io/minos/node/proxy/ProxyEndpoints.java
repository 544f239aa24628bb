package io.minos.node.proxy;

import java.io.EOFException;
import java.net.URI;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The client URLs to which a proxy forwards, and which of them failed recently. It is thread-safe. */
final class ProxyEndpoints {
    private static final Logger LOG = LoggerFactory.getLogger("io.minos.node");

    private final long failureWaitNanos;
    private final Map<URI, Long> failedAtNanos = new TreeMap<>();
    private final List<URI> urls = new ArrayList<>();

    ProxyEndpoints(long failureWaitMillis) {
        this.failureWaitNanos = TimeUnit.MILLISECONDS.toNanos(failureWaitMillis);
    }

    /** As in etcd, a refresh forgets failures, and shuffles the URLs so that proxies spread over the members. */
    synchronized void replace(List<URI> found) {
        if (!Set.copyOf(found).equals(Set.copyOf(urls))) {
            LOG.info("httpproxy: endpoints found {}", found);
        }
        urls.clear();
        urls.addAll(found);
        Collections.shuffle(urls);
        failedAtNanos.clear();
    }

    synchronized List<URI> available() {
        long now = System.nanoTime();
        failedAtNanos.values().removeIf(failedAt -> now - failedAt >= failureWaitNanos);
        return urls.stream().filter(url -> !failedAtNanos.containsKey(url)).toList();
    }

    synchronized void failed(URI url, Throwable failure) {
        if (failedAtNanos.putIfAbsent(url, System.nanoTime()) == null) {
            // Jetty's message for the end of a stream is a dump of the connection.
            String why = failure instanceof EOFException ? "it closed the connection" : failure.toString();
            LOG.warn("httpproxy: marked endpoint {} unavailable: {}", url, why);
        }
    }
}
