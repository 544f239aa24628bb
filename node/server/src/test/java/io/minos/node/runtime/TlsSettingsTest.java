package io.minos.node.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsParameters;
import com.sun.net.httpserver.HttpsServer;
import io.minos.etcd.api.Member;
import io.minos.nemesis.network.Ports;
import io.minos.node.Eventually;
import io.minos.node.config.Invocation;
import io.minos.node.config.NodeConfig;
import io.minos.node.tls.Authority;
import io.minos.node.tls.Authority.Issued;
import io.minos.node.tls.Tls;
import io.minos.node.transport.PeerProto.MemberTable;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.SocketException;
import java.net.URI;
import java.net.http.HttpClient;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSocket;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Checks with real handshakes that TLS settings hold on the client port, on the peer port, and while joining. */
@Timeout(120)
class TlsSettingsTest {
    private static final Authority CA = new Authority("ca");
    private static final Issued MEMBER = CA.issue("member", "127.0.0.1");
    private static final String TLS_1_2 = "TLSv1.2";
    private static final String TLS_1_3 = "TLSv1.3";

    private final Map<String, String> settings = new TreeMap<>();

    @TempDir
    private Path dir;

    private List<Integer> ports;

    @BeforeEach
    void configure_https() throws IOException {
        MEMBER.writeTo(dir.resolve("cert"), dir.resolve("key"));
        CA.writeTo(dir.resolve("ca"));
        ports = Ports.free(2);
        String client = "https://127.0.0.1:" + ports.get(0);
        String peer = "https://127.0.0.1:" + ports.get(1);
        settings.putAll(Map.of(
                "name",
                "n",
                "data-dir",
                dir.resolve("data").toString(),
                "listen-client-urls",
                client,
                "advertise-client-urls",
                client,
                "listen-peer-urls",
                peer,
                "initial-advertise-peer-urls",
                peer));
        setOnBothSides("cert-file", dir.resolve("cert"));
        setOnBothSides("key-file", dir.resolve("key"));
    }

    private void setOnBothSides(String name, Path file) {
        settings.put(name, file.toString());
        settings.put("peer-" + name, file.toString());
    }

    private NodeConfig config(String source) throws IOException {
        List<String> flags =
                settings.entrySet().stream().map(setting -> "--" + setting).toList();
        Map<String, String> variables = new TreeMap<>();
        settings.forEach((name, value) ->
                variables.put("ETCD_" + name.toUpperCase(Locale.ROOT).replace('-', '_'), value));
        Path file = Files.write(
                dir.resolve("node.yml"),
                settings.entrySet().stream()
                        .map(setting -> setting.getKey() + ": " + setting.getValue())
                        .toList());
        Invocation invocation = switch (source) {
            case "flags" -> NodeConfig.parse(flags, Map.of());
            case "variables" -> NodeConfig.parse(List.of(), variables);
            default -> NodeConfig.parse(List.of("--config-file=" + file), Map.of());
        };
        assertThat(invocation).isInstanceOf(Invocation.Run.class);
        return ((Invocation.Run) invocation).config();
    }

    private void whileRunning(String source, PortCheck check) throws Exception {
        try (Node node = Node.start(config(source), Throwable::printStackTrace)) {
            Eventually.await().until(node::isReady);
            for (int port : ports) {
                check.run(port);
            }
        }
    }

    private interface PortCheck {
        void run(int port) throws IOException;
    }

    /** With TLS 1.3, a client learns only from the response that its certificate was refused. */
    private static boolean serves(int port, SSLContext client, String protocol, String... suites) throws IOException {
        try (var socket = (SSLSocket) client.getSocketFactory().createSocket("127.0.0.1", port)) {
            socket.setSoTimeout((int) LocalCluster.DEADLINE.toMillis());
            socket.setEnabledProtocols(new String[] {protocol});
            if (suites.length > 0) {
                socket.setEnabledCipherSuites(suites);
            }
            socket.getOutputStream()
                    .write("GET /version HTTP/1.1\r\nHost: 127.0.0.1\r\n\r\n".getBytes(StandardCharsets.UTF_8));
            return socket.getInputStream().read() == 'H';
        } catch (SSLException | SocketException refused) {
            return false;
        }
    }

    @ParameterizedTest
    @CsvSource({
        "file, tls-min-version, TLS1.3, false, true",
        "variables, tls-max-version, TLS1.2, true, false",
        "flags, tls-min-version, TLS1.2, true, true"
    })
    void only_the_allowed_versions_are_served(String source, String name, String version, boolean old, boolean current)
            throws Exception {
        settings.put(name, version);
        whileRunning(source, port -> {
            assertThat(serves(port, CA.client(), TLS_1_2)).isEqualTo(old);
            assertThat(serves(port, CA.client(), TLS_1_3)).isEqualTo(current);
        });
    }

    @Test
    void a_list_selects_among_the_cipher_suites_of_tls_1_3() throws Exception {
        settings.put("cipher-suites", "TLS_AES_256_GCM_SHA384");
        whileRunning("flags", port -> {
            assertThat(serves(port, CA.client(), TLS_1_3, "TLS_AES_256_GCM_SHA384"))
                    .isTrue();
            assertThat(serves(port, CA.client(), TLS_1_3, "TLS_AES_128_GCM_SHA256"))
                    .isFalse();
        });
    }

    @Test
    void the_older_ca_file_demands_a_certificate() throws Exception {
        setOnBothSides("ca-file", dir.resolve("ca"));
        whileRunning("variables", port -> {
            assertThat(serves(port, CA.client(MEMBER), TLS_1_3)).isTrue();
            assertThat(serves(port, CA.client(), TLS_1_3)).isFalse();
            assertThat(serves(port, CA.client(new Authority("other").issue("a", "127.0.0.1")), TLS_1_3))
                    .isFalse();
        });
    }

    @Test
    void the_cas_of_both_files_are_trusted() throws Exception {
        var second = new Authority("second");
        setOnBothSides("ca-file", dir.resolve("ca"));
        setOnBothSides("trusted-ca-file", second.writeTo(dir.resolve("second")));
        whileRunning("flags", port -> {
            assertThat(serves(port, CA.client(MEMBER), TLS_1_3)).isTrue();
            assertThat(serves(port, CA.client(second.issue("a", "127.0.0.1")), TLS_1_3))
                    .isTrue();
        });
    }

    @Test
    void a_joining_member_asks_only_peers_that_its_settings_admit() throws Exception {
        HttpsServer peer = HttpsServer.create(new InetSocketAddress("127.0.0.1", 0), 0);
        peer.setHttpsConfigurator(new HttpsConfigurator(CA.client(MEMBER)) {
            @Override
            public void configure(HttpsParameters connection) {
                SSLParameters parameters = getSSLContext().getDefaultSSLParameters();
                parameters.setProtocols(new String[] {TLS_1_2});
                connection.setSSLParameters(parameters);
            }
        });
        peer.createContext("/", exchange -> {
            exchange.sendResponseHeaders(200, 0);
            MemberTable.newBuilder()
                    .addMembers(Member.newBuilder().setID(1))
                    .build()
                    .writeTo(exchange.getResponseBody());
            exchange.close();
        });
        peer.start();
        try {
            URI url = URI.create("https://127.0.0.1:" + peer.getAddress().getPort());
            setOnBothSides("ca-file", dir.resolve("ca"));
            Eventually.await().until(() -> membersAt(url).isPresent());
            Map<String, String> admitting = Map.copyOf(settings);
            Map<String, String> restrictions = Map.of(
                    "tls-min-version",
                    "TLS1.3",
                    "peer-cert-allowed-cn",
                    "other",
                    "cipher-suites",
                    "TLS_RSA_WITH_RC4_128_SHA,TLS_ECDHE_RSA_WITH_AES_128_GCM_SHA256",
                    "peer-crl-file",
                    CA.writeRevocations(dir.resolve("crl"), MEMBER).toString());
            for (Map.Entry<String, String> restriction : restrictions.entrySet()) {
                settings.keySet().retainAll(admitting.keySet());
                settings.put(restriction.getKey(), restriction.getValue());
                assertThat(membersAt(url)).as(restriction.getKey()).isEmpty();
            }
        } finally {
            peer.stop(0);
        }
    }

    private Optional<MemberTable> membersAt(URI url) throws IOException, StartException {
        Optional<Tls> tls = NodeTls.of(config("flags")).peers();
        HttpClient http = Joining.client(tls);
        return MemberTables.newest(http, tls, List.of(url));
    }
}
