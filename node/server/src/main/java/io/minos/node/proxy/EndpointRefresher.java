package io.minos.node.proxy;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.eclipse.jetty.client.ContentResponse;
import org.eclipse.jetty.http.HttpStatus;
import org.eclipse.jetty.util.component.ContainerLifeCycle;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Follows the membership by reading {@code /members} from the first peer URL that responds. */
final class EndpointRefresher extends ContainerLifeCycle {
    private static final Logger LOG = LoggerFactory.getLogger("io.minos.node");
    private static final long REQUEST_SECONDS = 10;
    private static final long EMPTY_RETRY_MILLIS = 1000;

    private final ObjectMapper mapper = new ObjectMapper();
    private final Thread thread = new Thread(this::run, "proxy-refresh");
    private final UpstreamClient http;
    private final ProxyEndpoints endpoints;
    private final ProxyClusterFile file;
    private final long intervalMillis;
    private List<URI> peerUrls;
    private boolean isFailing;

    EndpointRefresher(
            UpstreamClient http,
            ProxyEndpoints endpoints,
            ProxyClusterFile file,
            List<URI> peerUrls,
            long intervalMillis) {
        this.http = http;
        this.endpoints = endpoints;
        this.file = file;
        this.peerUrls = peerUrls;
        this.intervalMillis = Math.max(1, intervalMillis);
        addBean(http);
    }

    @Override
    protected void doStart() throws Exception {
        super.doStart();
        refresh();
        thread.setDaemon(true);
        thread.start();
    }

    @Override
    protected void doStop() throws Exception {
        thread.interrupt();
        thread.join(TimeUnit.SECONDS.toMillis(REQUEST_SECONDS));
        super.doStop();
    }

    private void run() {
        try {
            while (true) {
                boolean isEmpty = endpoints.available().isEmpty();
                Thread.sleep(isEmpty ? Math.min(intervalMillis, EMPTY_RETRY_MILLIS) : intervalMillis);
                refresh();
            }
        } catch (InterruptedException stopped) {
            // The proxy is stopping.
        }
    }

    private void refresh() throws InterruptedException {
        List<String> problems = new ArrayList<>();
        for (URI peer : peerUrls) {
            try {
                accept(http.request(peer, "/members")
                        .timeout(REQUEST_SECONDS, TimeUnit.SECONDS)
                        .send());
                isFailing = false;
                return;
            } catch (IOException | ExecutionException | TimeoutException | IllegalArgumentException failed) {
                problems.add(peer + ": "
                        + String.valueOf(failed.getMessage())
                                .lines()
                                .findFirst()
                                .orElse(""));
            }
        }
        if (!isFailing) {
            LOG.warn("proxy: could not retrieve cluster information from the given URLs: {}", problems);
        }
        isFailing = true;
        endpoints.replace(List.of());
    }

    private void accept(ContentResponse response) throws IOException {
        if (response.getStatus() != HttpStatus.OK_200) {
            throw new IOException("HTTP status " + response.getStatus());
        }
        JsonNode members = mapper.readTree(response.getContent());
        List<URI> found = ProxyClusterFile.urls(members, "peerURLs");
        if (found.isEmpty()) {
            throw new IOException("it lists no members");
        }
        peerUrls = found;
        try {
            file.write(found);
        } catch (IOException failed) {
            LOG.warn("proxy: {}", failed.getMessage());
        }
        endpoints.replace(ProxyClusterFile.urls(members, "clientURLs"));
    }
}
