package io.minos.node.config;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

class SecuritySettingsTest {
    /** These act on plain HTTP too, or only relax a check. */
    private static final Set<String> WITHOUT_NEEDS =
            Set.of("cors", "tls-max-version", "experimental-peer-skip-client-san-verification");

    @TempDir
    private Path dir;

    /** {@code CLIENTS} and {@code PEERS} stand for an https listener. */
    private static Invocation flags(String line) {
        return NodeConfig.parse(
                NodeConfigTest.words(line.replace(
                                "CLIENTS",
                                "--listen-client-urls=https://127.0.0.1:1 --advertise-client-urls=https://a:1")
                        .replace("PEERS", "--listen-peer-urls=https://127.0.0.1:2")),
                Map.of());
    }

    private Invocation file(String yaml, String flags, Map<String, String> environment) throws IOException {
        Path file = Files.writeString(dir.resolve("node.yml"), yaml.replace("\\n", "\n"));
        return NodeConfig.parse(
                Stream.concat(Stream.of("--config-file=" + file), NodeConfigTest.words(flags).stream())
                        .toList(),
                environment);
    }

    private static void assertStops(Invocation invocation, String... words) {
        assertThat(invocation).isInstanceOfSatisfying(Invocation.Refuse.class, refusal -> {
            assertThat(refusal.text())
                    .contains("is a security setting that would not be applied")
                    .contains(words)
                    .doesNotContain("\n")
                    .doesNotContain("hunter2");
            assertThat(refusal.exitCode()).isEqualTo(1);
        });
    }

    @Test
    void the_words_identify_exactly_the_security_flags() {
        assertThat(Flags.all())
                .allSatisfy(flag -> assertThat(SecuritySettings.isOne(flag.name()))
                        .as(flag.name())
                        .isEqualTo(Set.of("Security", "Auth").contains(flag.group())
                                || flag.name().equals("host-whitelist")));
    }

    static Stream<String> tlsFlags() {
        return Flags.all().stream()
                .filter(flag -> flag.group().equals("Security"))
                .map(Flag::name)
                .filter(name -> !WITHOUT_NEEDS.contains(name) && !name.matches(".*client-(cert|key)-file"));
    }

    @ParameterizedTest
    @MethodSource("tlsFlags")
    void a_tls_setting_without_https_stops_the_start_from_every_source(String name) throws IOException {
        Flag flag = Flags.named(name).orElseThrow();
        String value = flag.kind() == Kind.BOOL ? "true" : "TLS1.3";
        assertStops(flags("--" + name + "=" + value), "--" + name + " is", "needs an https URL");
        assertStops(NodeConfig.parse(List.of(), Map.of(flag.variable(), value)), flag.variable(), "needs an https URL");
        assertStops(file(name + ": " + value, "", Map.of()), "the key " + name + " in " + dir, "needs an https URL");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "PEERS --client-cert-auth | --listen-client-urls",
                "CLIENTS --peer-ca-file=a | --listen-peer-urls",
                "--client-cert-file=a --client-key-file=b | --listen-client-urls",
                "--peer-client-cert-file=a --peer-client-key-file=b | --listen-peer-urls",
                "CLIENTS --client-crl-file=a | needs --trusted-ca-file or --client-cert-auth",
                "CLIENTS --client-cert-allowed-hostname=a | needs --trusted-ca-file or --client-cert-auth",
                "PEERS --peer-cert-allowed-cn=a | needs --peer-trusted-ca-file or --peer-client-cert-auth",
                "--initial-cluster=a=https://a:1 --peer-client-cert-auth | --listen-peer-urls",
                "--proxy=on --client-cert-auth --listen-metrics-urls=https://127.0.0.1:3 | --listen-client-urls",
                "--proxy=on --ca-file=a --peer-cert-file=b --peer-key-file=c | --ca-file is",
                "--bcrypt-cost=32 | choose one from 4 to 31",
                "--bcrypt-cost=3 | choose one from 4 to 31",
                "--auth-token=simple,ttl=1m | the option ttl of --auth-token",
                "--auth-token=jwt,sign-method=RS256,priv-key=k,tll=1m | the option tll of --auth-token",
                "--auth-token=jwt,sign-method=RS256,priv-key=k --auth-token-ttl=5 | JWTs have the option ttl"
            })
    void a_setting_without_effect_stops_the_start(String line, String words) {
        assertStops(flags(line), words);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "--tls-min-version=TLS1.2 --tls-max-version=TLS1.3 --ca-file= --auto-tls=false",
                "CLIENTS --ca-file=a --client-crl-file=b --tls-min-version=TLS1.3",
                "PEERS --peer-ca-file=a --peer-cert-allowed-cn=b --cipher-suites=A",
                "--listen-metrics-urls=https://127.0.0.1:3 --cert-file=a --key-file=b",
                "--initial-cluster=a=https://a:1 --peer-trusted-ca-file=a --tls-min-version=TLS1.3",
                "--proxy=on --trusted-ca-file=a --client-crl-file=b --tls-min-version=TLS1.3",
                "--proxy=on --peer-cert-file=a --peer-key-file=b --peer-client-cert-auth",
                "--auth-token-ttl=5"
            })
    void a_setting_that_is_applied_or_at_its_default_is_accepted(String line) {
        assertThat(flags(line)).isInstanceOf(Invocation.Run.class);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "ETCD_TLS_MIN_VERISON",
                "ETCD_CAFILE",
                "ETCD_CACERT",
                "ETCD_CRL_FILE",
                "ETCD_ROOT_PASSWORD",
                "ETCD_DISCOVERY_KEY",
                "ETCD_SELF_SIGNED_CERT_VALIDITY",
                "ETCD_PEER_SKIP_CLIENT_SAN_VERIFICATION",
                "ETCD_ca_file"
            })
    void an_unknown_variable_stops_the_start_unless_it_is_empty(String variable) throws IOException {
        assertStops(NodeConfig.parse(List.of(), Map.of(variable, "hunter2")), variable, "does not know it");
        assertStops(file("", "", Map.of(variable, "hunter2")), variable);
        assertThat(NodeConfig.parse(List.of(), Map.of(variable, ""))).isInstanceOf(Invocation.Run.class);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "ETCD_VERIFY",
                "ETCD_UNSUPPORTED_ARCH",
                "ETCD_USER",
                "ETCD_KEY_PREFIX",
                "ETCD_ACCESSLOG",
                "ETCD_TLS_SERVICE_HOST",
                "ETCD_SERVICE_PORT_CLIENT_TLS",
                "ETCD_TLS_PORT_2379_TCP_ADDR",
                "SSL_CERT_FILE"
            })
    void other_variables_do_not_stop_the_start(String variable) throws IOException {
        assertThat(NodeConfig.parse(List.of(), Map.of(variable, "x"))).isInstanceOf(Invocation.Run.class);
        assertThat(file("", "", Map.of(variable, "x"))).isInstanceOf(Invocation.Run.class);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "tls_min_version: TLS1.3 | the key tls_min_version in",
                "trustedCaFile: hunter2 | the key trustedCaFile in",
                "allowed-cn: [hunter2] | the key allowed-cn in",
                "clients: [{x: 1}, {cert-file: hunter2}] | the key clients.cert-file in",
                "client-transport-securty: {x: true} | the key client-transport-securty.x in",
                "name: a\\n---\\nclient-cert-auth: true | only the file's first document counts",
                "client-cert-auth: true\\nclient-transport-security: {client-cert-auth: false} | a later key gives it another"
            })
    void a_key_that_would_be_skipped_stops_the_start(String yaml, String words) throws IOException {
        assertStops(file(yaml, "", Map.of()), words);
    }

    @Test
    void empty_and_harmless_unknown_keys_are_skipped() throws IOException {
        assertThat(file(
                        "peer-transport-security: {allowed-cn: }\ncrl: ''\nciphers: []\nother: {a: [1, {b: 2}]}\nname: n\n---\n",
                        "",
                        Map.of()))
                .isInstanceOfSatisfying(
                        Invocation.Run.class,
                        run -> assertThat(run.config().name()).isEqualTo("n"));
    }

    @Test
    void a_setting_beside_a_file_stops_the_start_unless_the_file_repeats_it() throws IOException {
        String yaml = "listen-client-urls: https://127.0.0.1:1\nclient-transport-security: {client-cert-auth: true}";
        assertStops(file(yaml, "--tls-min-version=TLS1.3", Map.of()), "--tls-min-version is", "move it into that file");
        assertStops(file(yaml, "--host-whitelist=a", Map.of()), "--host-whitelist is");
        assertStops(file(yaml, "", Map.of("ETCD_CA_FILE", "a")), "the variable ETCD_CA_FILE is", "move it");
        assertStops(file(yaml, "", Map.of("ETCD_LISTEN_PEER_URLS", "https://127.0.0.1:2")), "ETCD_LISTEN_PEER_URLS");
        assertThat(file(
                        yaml,
                        "--client-cert-auth --auto-tls=false --name=a",
                        Map.of("ETCD_CLIENT_CERT_AUTH", "1", "ETCD_SNAPSHOT_COUNT", "malformed")))
                .isInstanceOf(Invocation.Run.class);
    }
}
