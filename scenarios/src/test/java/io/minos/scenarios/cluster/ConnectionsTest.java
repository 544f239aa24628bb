package io.minos.scenarios.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.minos.scenarios.cli.Cli;
import io.minos.scenarios.cli.StoreRuns;
import io.minos.scenarios.scenario.Scenario;
import io.minos.scenarios.scenario.ScenarioFile;
import io.minos.scenarios.scenario.ScenarioText;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.OptionalInt;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The protocol of the clients, and TLS. */
@Timeout(300)
@Tag("programs")
class ConnectionsTest {
    private static final String SCENARIO = """
            name: connections
            cluster: %s
            workloads: [{kind: register}, {kind: txn}]
            duration: 2s
            faults: [%s]
            """;

    @TempDir
    Path directory;

    private final StringWriter out = new StringWriter();
    private final StringWriter err = new StringWriter();

    @Test
    void a_scenario_keeps_its_connections_when_it_is_written_and_read() {
        Scenario read = ScenarioFile.parse("f.yaml", SCENARIO.formatted("{gateway: 25%, tls: true}", ""));

        assertThat(read.cluster().connections().gatewayPercent()).isEqualTo(OptionalInt.of(25));
        assertThat(read.cluster().connections().tls()).isTrue();
        assertThat(ScenarioFile.parse("f.yaml", ScenarioText.full(read))).isEqualTo(read);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            {gateway: 101%}                         | --seed=1      | cluster.gateway must be a share from 0% to 100%
            {}                                      | --gateway=0.5 | --gateway must be a share from 0% to 100%, not "0.5"
            {attach: "http://127.0.0.1:1"}          | --tls         | give an existing one https:// URLs
            {start: ./s, adapter: ./a}              | --tls         | Minos cannot set up TLS for
            {start: ./s, adapter: ./a, gateway: 5%} | --seed=1      | has no JSON gateway
            """)
    void what_cannot_be_is_refused_in_one_line(String cluster, String option, String message) throws IOException {
        assertThat(run(cluster, "", "--dry-run", option)).isEqualTo(254);
        assertThat(err.toString().strip()).hasLineCount(1).contains(message);
    }

    @Test
    void etcd_without_its_gateway_is_judged_over_tls_while_a_member_is_killed() throws IOException {
        assumeEtcd();
        int exit = run(
                "{target: etcd, tls: true, flags: {enable-grpc-gateway: false, strict-reconfig-check: false}}",
                "{kind: kill, target: follower, at: 500ms, for: 500ms}",
                "--out",
                directory.resolve("run").toString());

        assertThat(exit).as(out + "" + err).isZero();
        assertThat(Files.readAllLines(directory.resolve("run/history.jsonl")).get(0))
                .contains("\"protocol\":\"gRPC\"", "\"tls\":\"for clients and peers");
        assertThat(Files.readString(directory.resolve("run/nodes/n1.log"))).contains("https://127.0.0.1:", "cert.pem");
        assertThat(directory.resolve("run/nodes/tls")).doesNotExist();
    }

    @Test
    void a_share_for_a_gateway_that_is_off_ends_the_run_with_the_cause() throws IOException {
        assumeEtcd();
        int exit = run(
                "{target: etcd, nodes: 1, flags: {enable-grpc-gateway: false}}",
                "",
                "--gateway",
                "25%",
                "--out",
                directory.resolve("run").toString());

        assertThat(exit).as(out + "" + err).isEqualTo(Cli.HARNESS_FAILED);
        assertThat(err.toString().strip()).hasLineCount(1).contains("serves gRPC and not the JSON gateway");
    }

    private static void assumeEtcd() {
        StoreRuns.assumeInstalled("etcd");
    }

    private int run(String cluster, String faults, String... options) throws IOException {
        Path file = Files.writeString(directory.resolve("connections.yaml"), SCENARIO.formatted(cluster, faults));
        String[] arguments = new String[options.length + 2];
        arguments[0] = "run";
        arguments[1] = file.toString();
        System.arraycopy(options, 0, arguments, 2, options.length);
        return Cli.execute(arguments, new PrintWriter(out, true), new PrintWriter(err, true));
    }
}
