package io.minos.node.runtime;

import static io.minos.node.runtime.ServerProcesses.ETCD;
import static io.minos.node.runtime.ServerProcesses.NODE;
import static io.minos.node.runtime.ServerProcesses.require;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.minos.node.tls.Authority;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Discovery by SRV records, in a network namespace that has only a loopback interface and its own dnsmasq. */
@Tag("programs")
@Timeout(300)
class SrvDiscoveryParityTest {
    private static final boolean IS_ROOT = System.getProperty("user.name").equals("root");

    @TempDir
    private Path dir;

    private ServerProcesses host;
    private final List<String> enter = new ArrayList<>();

    @BeforeEach
    void startDns() throws Exception {
        host = new ServerProcesses(dir, List.of());
        List.of("etcd", "etcdctl", "unshare", "nsenter").forEach(ServerProcesses::require);
        String namespaces = IS_ROOT ? "-nm" : "-Urnm";
        host.run("probe", List.of("unshare", namespaces, "true"));
        assumeTrue(host.exitCode("probe") == 0, "network namespaces need root or user namespaces");
        StringBuilder zone = new StringBuilder("no-resolv\nno-hosts\nlocal=/#/\n");
        for (int i = 1; i <= 3; i++) {
            zone.append("host-record=n" + i + ".minos.test,127.0.0." + i + "\n");
            zone.append("srv-host=_etcd-server-ssl-blue._tcp.minos.test,n" + i + ".minos.test,2380\n");
        }
        zone.append("srv-host=_etcd-server._tcp.minos.test,n1.minos.test,2380\n");
        zone.append("srv-host=_etcd-server._tcp.minos.test,gone.minos.test,2380\n");
        Process dns = host.run(
                "dns",
                List.of(
                        "unshare",
                        namespaces,
                        "sh",
                        "-ec",
                        require("ip") + " link set lo up; mount --bind \"$0\" /etc/resolv.conf; exec "
                                + require("dnsmasq") + " --no-daemon --conf-file=\"$1\"",
                        Files.writeString(dir.resolve("resolv.conf"), "nameserver 127.0.0.1\nsearch test\n")
                                .toString(),
                        Files.writeString(dir.resolve("dnsmasq.conf"), zone).toString()));
        host.awaitLog("dns", "started");
        enter.addAll(List.of("nsenter", "-t", String.valueOf(dns.pid()), "-n", "-m"));
        if (!IS_ROOT) {
            enter.addAll(List.of("-U", "--preserve-credentials"));
        }
    }

    @AfterEach
    void stopDns() {
        host.close();
    }

    /** The peers use TLS, because etcd 3.4.23 discards the records of {@code _etcd-server}. */
    @Test
    void three_members_form_the_same_cluster_and_a_proxy_finds_it() throws Exception {
        var authority = new Authority("ca");
        authority
                .issue("peer", "127.0.0.1", "n1.minos.test", "n2.minos.test", "n3.minos.test")
                .writeTo(dir.resolve("cert"), dir.resolve("key"));
        String flags = " --discovery-srv=minos.test --discovery-srv-name=blue --peer-cert-file=" + dir.resolve("cert")
                + " --peer-key-file=" + dir.resolve("key") + " --peer-trusted-ca-file="
                + authority.writeTo(dir.resolve("ca"));
        List<String> expected = transcript(ETCD, flags);
        assertThat(transcript(NODE, flags)).isEqualTo(expected);
    }

    private List<String> transcript(List<String> server, String flags) throws Exception {
        try (var run = new ServerProcesses(dir, enter)) {
            for (int i = 1; i <= 3; i++) {
                run.start(server, "n" + i, urls("https", i) + flags);
            }
            String members = run.members(client(1), 3);
            assertThat(run.etcdctl(3, client(2), "put k v")).isEqualTo("0 OK\n");
            assertThat(run.etcdctl(3, client(3), "get k")).isEqualTo("0 k\nv\n");

            run.start(server, "stranger", urls("https", 4) + flags);
            run.start(server, "proxy", "--proxy=on --listen-client-urls=" + client(5) + flags);
            run.awaitLog("stranger", "cannot find local etcd member \"stranger\" in SRV records");
            run.awaitLog("proxy", "v2 proxy started listening");
            assertThat(run.etcdctl(2, client(5), "set /k proxied")).isEqualTo("0 proxied\n");
            return List.of(members, "exit " + run.exitCode("stranger"));
        }
    }

    @Test
    void the_node_uses_http_records_and_search_domains_and_reports_a_domain_without_records() throws Exception {
        try (var run = new ServerProcesses(dir, enter)) {
            run.start(NODE, "n1", urls("http", 1) + " --discovery-srv=minos");
            run.start(NODE, "lost", urls("http", 2) + " --discovery-srv=empty.test");
            assertThat(run.members(client(1), 1))
                    .contains("http://n1.minos.test:2380")
                    .doesNotContain("gone");
            assertThat(run.exitCode("lost")).isEqualTo(1);
            assertThat(run.log("lost")).hasLineCount(1).contains("found no member under _etcd-server._tcp.empty.test");
        }
    }

    private static String client(int number) {
        return "http://127.0.0." + number + ":2379";
    }

    private static String urls(String scheme, int number) {
        String peer = scheme + "://127.0.0." + number + ":2380";
        return "--enable-v2 --listen-client-urls=" + client(number) + " --advertise-client-urls=" + client(number)
                + " --listen-peer-urls=" + peer + " --initial-advertise-peer-urls=" + peer;
    }
}
