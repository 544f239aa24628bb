package io.minos.node.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import io.minos.nemesis.network.Ports;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Sends the same requests through etcd's proxies to etcd, and through the node's proxies to a node. */
@Tag("programs")
@Timeout(300)
class ProxyParityTest {
    private static final String ORIGIN = "http://a.test:1";

    private final HttpClient http =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

    @TempDir
    private Path dir;

    @Test
    void etcdctl_cors_and_failures_have_the_same_results() throws Exception {
        ServerProcesses.require("etcd");
        ServerProcesses.require("etcdctl");
        List<String> urls =
                Ports.free(4).stream().map(port -> "http://127.0.0.1:" + port).toList();
        List<String> expected = transcript(ServerProcesses.ETCD, urls);
        assertThat(expected).contains("0 proxied\n");
        assertThat(transcript(ServerProcesses.NODE, urls)).containsExactlyElementsOf(expected);
    }

    private List<String> transcript(List<String> server, List<String> urls) throws Exception {
        String peer = urls.get(0);
        String member = urls.get(1);
        String proxy = urls.get(2);
        String readOnly = urls.get(3);
        String flags = " --initial-cluster=m=" + peer + " --cors=" + ORIGIN + ",http://b.test:1 --listen-client-urls=";
        try (var run = new ServerProcesses(dir, List.of())) {
            run.start(
                    server,
                    "m",
                    "--enable-v2 --listen-peer-urls=" + peer + " --initial-advertise-peer-urls=" + peer
                            + " --advertise-client-urls=" + member + flags + member);
            run.members(member, 1);
            run.start(server, "on", "--proxy=on --proxy-refresh-interval=300000" + flags + proxy);
            run.start(server, "readonly", "--proxy=readonly" + flags + readOnly);
            run.awaitLog("on", "v2 proxy started listening");
            run.awaitLog("readonly", "v2 proxy started listening");
            List<String> seen = new ArrayList<>();
            for (String command : List.of(
                    "set /k proxied",
                    "get /k",
                    "mk /k again",
                    "set /d/a%b?c x",
                    "ls -r --sort",
                    "watch --after-index 1 /k",
                    "rm -r /d",
                    "get /d",
                    "member list")) {
                seen.add(run.etcdctl(2, proxy, command));
            }
            seen.add(run.etcdctl(2, readOnly, "get /k"));
            seen.add(run.etcdctl(2, readOnly, "set /k refused"));
            for (String url : List.of(member, proxy, readOnly)) {
                for (String request : List.of("GET /v2/keys/k", "OPTIONS /v2/keys/k", "POST /v3/kv/none")) {
                    seen.add(send(url, request, ORIGIN));
                    seen.add(send(url, request, "http://other.test:1"));
                }
            }
            seen.add(send(proxy, "GET /v2/config/local/proxy", ORIGIN));
            seen.add(send(proxy, "PUT /v2/config/local/proxy", ORIGIN));
            run.kill("m");
            seen.add(send(proxy, "GET /v2/keys/k", ORIGIN));
            seen.add(send(proxy, "GET /v2/keys/k", ORIGIN));
            seen.add(send(proxy, "GET /v2/config/local/proxy", ORIGIN));
            send(proxy, "GET /metrics", ORIGIN)
                    .lines()
                    .filter(line -> line.matches("etcd_proxy_\\w+_total.*"))
                    .map(line -> line.replaceFirst("[.]0$", ""))
                    .sorted()
                    .forEach(seen::add);
            return seen;
        }
    }

    private String send(String url, String line, String origin) throws IOException, InterruptedException {
        String[] words = line.split(" ", 2);
        var response = http.send(
                HttpRequest.newBuilder(URI.create(url + words[1]))
                        .header("Origin", origin)
                        .method(words[0], HttpRequest.BodyPublishers.noBody())
                        .timeout(LocalCluster.DEADLINE)
                        .build(),
                HttpResponse.BodyHandlers.ofString());
        var headers = Stream.of(
                        "Content-Type",
                        "X-Etcd-Index",
                        "Access-Control-Allow-Origin",
                        "Access-Control-Allow-Methods",
                        "Access-Control-Allow-Headers")
                .map(response.headers()::firstValue);
        return line + " " + response.statusCode() + " " + headers.toList() + " " + response.body();
    }
}
