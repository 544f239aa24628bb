package io.minos.scenarios.store.nats;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.minos.checker.verdict.Judgement;
import io.minos.checker.verdict.Verdict;
import io.minos.nemesis.fault.FaultKind;
import io.minos.scenarios.cli.StoreRuns;
import io.minos.scenarios.hunt.draw.ScenarioDraw;
import io.minos.scenarios.scenario.ScenarioFile;
import io.minos.scenarios.store.NodePlace;
import io.minos.scenarios.store.Stores;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

@Timeout(180)
@Tag("programs")
class NatsTest {
    @TempDir
    Path directory;

    @Test
    void reads_with_a_fence_are_linearizable_at_a_follower_that_was_cut_off() throws IOException {
        StoreRuns.assumeInstalled("nats-server");

        Judgement judgement = StoreRuns.run(directory, Verdict.VALID, """
                cluster: {target: nats, flags: {sync_interval: always}}
                workloads: [{kind: register}, {kind: readers}, {kind: set}, {kind: sessions}, {kind: watch}]
                duration: 5s
                timeout: 1s
                faults: [{kind: clog, target: follower, at: 1s, for: 2s}]
                """);

        assertThat(StoreRuns.checks(judgement, Verdict.VALID))
                .contains("linearizable-register", "set", "watch", "versions", "durability", "convergence");
    }

    @Test
    @Tag("long")
    void every_operator_action_takes_effect_and_keeps_keys_and_queues() throws IOException {
        StoreRuns.assumeInstalled("nats-server");

        Judgement judgement = StoreRuns.run(directory, Verdict.VALID, """
                cluster: {target: nats, flags: {bucket.small_blocks: true, client.purge: true}}
                workloads: [{kind: register}, {kind: total-queue}]
                duration: 2s
                faults:
                  - {kind: compact, at: 500ms, for: 10ms}
                  - {kind: expire, at: 600ms, for: 10ms}
                  - {kind: snapshot, at: 700ms, for: 10ms}
                  - {kind: drop-replica, target: leader, at: 800ms, for: 10ms}
                """);

        assertThat(StoreRuns.checks(judgement, Verdict.VALID)).contains("faults", "workload-total-queue", "durability");
    }

    /** Any replica may serve a get. At this load the lagging one serves about 20 stale reads. */
    @Test
    void direct_gets_alone_are_stale_there() throws IOException {
        StoreRuns.assumeInstalled("nats-server");

        Judgement judgement = StoreRuns.run(directory, Verdict.INVALID, """
                cluster: {target: nats, flags: {client.fence: false}}
                workloads: [{kind: register, keys: 1}, {kind: readers, rate: 100}]
                concurrency: 30
                rate: 300
                duration: 5s
                timeout: 500ms
                faults: [{kind: latency, target: follower, parameters: {latency: 60ms}, at: 500ms, for: 4s}]
                """);

        assertThat(StoreRuns.checks(judgement, Verdict.INVALID))
                .contains("linearizable-register")
                .doesNotContain("durability");
    }

    @Test
    void a_hunt_cuts_the_power_only_where_every_write_is_synced() throws IOException {
        Path server = StoreRuns.printing(directory, "nats-server: v2.15.3");
        ScenarioDraw draw = ScenarioDraw.of(
                ScenarioFile.parse(
                        "f.yaml", "name: s\nworkloads: [{kind: register}]\ncluster: {target: \"nats:" + server + "\"}"),
                List.of(),
                List.of());

        assertThat(LongStream.rangeClosed(1, 200)
                        .mapToObj(seed -> draw.draw(seed).scenario())
                        .filter(scenario -> scenario.allFaults().stream()
                                .anyMatch(fault -> fault.kind() == FaultKind.POWER_CUT
                                        || fault.parameters().containsValue("power-cut"))))
                .isNotEmpty()
                .allMatch(scenario -> "always".equals(scenario.cluster().flags().get(NatsSettings.SYNC)));
    }

    @Test
    void a_server_without_several_filters_for_a_consumer_is_refused() throws IOException {
        Path server = StoreRuns.printing(directory, "nats-server: v2.9.10");

        assertThatThrownBy(() -> Stores.program("nats:" + server))
                .hasMessageContaining("2.9.10")
                .hasMessageContaining("too old");
    }

    @ParameterizedTest
    @CsvSource(delimiter = ';', textBlock = """
            bucket.history; 65;   bucket.history must be 1 to 64, not 65
            client.fence;   no;   client.fence must be true or false, not no
            bucket.ttl;     1s;   there is no bucket.ttl
            """)
    void a_wrong_flag_is_named(String flag, String value, String message) {
        assertThat(new NatsSettings(Map.of(flag, value)).refusal().orElseThrow())
                .startsWith(message);
    }

    @Test
    void flags_can_neither_move_a_server_nor_end_their_field() throws IOException {
        var port = new InetSocketAddress("127.0.0.1", 12345);
        var place = new NodePlace(
                "n1",
                Path.of("/data"),
                List.of(port, port),
                port,
                Map.of("n1", List.of(port, port)),
                OptionalLong.empty());

        JsonNode configuration = new ObjectMapper()
                .readTree(new NatsSettings(
                                Map.of("listen", "0.0.0.0:4222", "sync_interval", "a\"\nb", "bucket.history", "5"))
                        .configuration(place));

        assertThat(configuration.path("listen").asText()).isEqualTo("127.0.0.1:12345");
        assertThat(configuration.at("/jetstream/sync_interval").asText()).isEqualTo("a\"\nb");
        assertThat(configuration.has("bucket")).isFalse();
    }

    @ParameterizedTest
    @ValueSource(strings = {"s/0/15", "a.b/*/>", "=0041/ü"})
    void a_key_survives_the_way_into_the_bucket(String key) {
        assertThat(NatsKeys.encode(key)).matches("[-_=.a-zA-Z0-9]+");
        assertThat(NatsKeys.decode(NatsKeys.encode(key))).isEqualTo(key);
    }

    @Test
    void a_write_without_a_response_is_indeterminate_unless_nobody_got_it() {
        assertThat(Bucket.error("Timeout or no response waiting for NATS JetStream server", true)
                        .definite())
                .isFalse();
        assertThat(Bucket.error("Connection is Closed", true).definite()).isFalse();
        assertThat(Bucket.error("Error Publishing: 503 No Responders Available For Request", true)
                        .definite())
                .isTrue();
    }

    @Test
    void a_scan_proves_nothing_before_the_entries_that_the_bucket_still_keeps() {
        assertThat(NatsStore.covers(List.of(2491L, 2600L), 1, 2571))
                .as("2535 may have been removed")
                .isFalse();
        assertThat(NatsStore.covers(List.of(2491L, 2600L), 1, 2600)).isTrue();
        assertThat(NatsStore.covers(List.of(2491L, 2600L), 2, 2571)).isTrue();
        assertThat(NatsStore.covers(List.of(2491L, 2600L), 2, 2400)).isFalse();
        assertThat(NatsStore.covers(List.of(2491L, 2600L), 3, 2400))
                .as("the key did not exist yet")
                .isTrue();
    }
}
