package io.minos.scenarios.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.minos.checker.verdict.Judgement;
import io.minos.checker.verdict.Verdict;
import io.minos.scenarios.cli.StoreRuns;
import io.minos.scenarios.manual.Manual;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Stores whose nodes return at other addresses. Skipped unless this process may make namespaces. */
@Timeout(240)
@Tag("programs")
class NewAddressTest {
    /** The last fault restarts the other nodes, so that the run need not wait minutes for a recovery in vain. */
    private static final String HTTP_STORE = """
            cluster:
              hosts: namespaces
              lists: {names: {of: all, each: "{name}={dns-name}:{peer-port}", separator: ","}}
              start: >-
                python3 'EXAMPLE/store.py' --name {name} --host {host} --port {port} --peer-port {peer-port}
                --cluster {names} --data {data} BUG
              adapter: python3 'EXAMPLE/adapter.py' {host} {port}
            workloads: [{kind: register}]
            timeout: 500ms
            duration: 8s
            limits: {everywhereAfterHeal: 3s}
            faults:
              - {kind: new-address, target: n1, at: 500ms, for: 100ms}
              - {kind: kill, target: "n2,n3", at: 7s, for: 100ms}
            """.replace(
                    "EXAMPLE",
                    Manual.ROOT.resolve("examples/http-store").toAbsolutePath().toString());

    @TempDir
    Path directory;

    @BeforeEach
    void assumeNames() {
        StoreRuns.assumeNamespaces("dnsmasq:dnsmasq-base");
    }

    private long arrivals() throws IOException {
        return Files.readString(directory.resolve("run/history.jsonl")).split("\"at-new-address\"", -1).length - 1;
    }

    @Test
    void a_store_that_resolves_its_peers_only_once_stays_out_of_service() throws IOException {
        StoreRuns.assumeInstalled("python3");

        Judgement judgement = StoreRuns.run(directory, Verdict.INVALID, HTTP_STORE.replace("BUG", "--resolve-once"));

        assertThat(StoreRuns.checks(judgement, Verdict.INVALID)).containsExactly("availability");
        assertThat(arrivals()).isOne();
    }

    @Test
    void its_twin_that_resolves_them_for_each_connection_passes() throws IOException {
        StoreRuns.assumeInstalled("python3");

        StoreRuns.run(directory, Verdict.VALID, HTTP_STORE.replace("BUG", ""));

        assertThat(arrivals()).isOne();
    }

    @Test
    void etcd_survives_a_swap_and_new_addresses_for_all_its_members() throws IOException {
        StoreRuns.assumeInstalled("etcd");

        Judgement judgement = StoreRuns.run(directory, Verdict.VALID, """
                cluster: {target: etcd, hosts: namespaces, flags: {election-timeout: 500, heartbeat-interval: 50}}
                workloads: [{kind: register}]
                duration: 4s
                faults:
                  - {kind: new-address, target: "n1,n2", at: 500ms, for: 100ms, parameters: {swap: true}}
                  - {kind: new-address, target: all, at: 2500ms, for: 100ms}
                """);

        assertThat(judgement.faults()).hasSize(2).allMatch(Judgement.FaultRecord::effective);
        assertThat(arrivals()).isEqualTo(5);
        assertThat(directory.resolve("run/history.jsonl")).content().contains("which n2 had", "which n1 had");
    }
}
