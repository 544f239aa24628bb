package io.minos.nemesis.fault;

import static org.assertj.core.api.Assertions.assertThat;

import io.minos.nemesis.cluster.Capabilities;
import io.minos.nemesis.network.Fabric;
import io.minos.nemesis.network.NodeAddress;
import io.minos.nemesis.network.Way;
import io.minos.nemesis.testkit.FakeCluster;
import io.minos.nemesis.testkit.ListRecorder;
import io.minos.nemesis.threads.Deadline;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Only the first fault of a kind sends probes. Every later one still needs evidence that it hit the store. */
@Timeout(120)
final class ProbedFaultsTest {
    private static final List<String> NODES = List.of("n1", "n2", "n3");
    private static final Way USED = new Way("n1", "n2");

    private FakeCluster cluster;
    private Fabric fabric;
    private Nemesis nemesis;
    private int connections;

    @BeforeEach
    void open() throws Exception {
        cluster = new FakeCluster(NODES);
        fabric = Fabric.embedded(
                NODES.stream()
                        .map(name -> new NodeAddress(name, cluster.address(name), cluster.address(name)))
                        .toList(),
                cluster::pids,
                new SplittableRandom(1));
        Capabilities capabilities = cluster.capabilities(fabric);
        nemesis = new Nemesis(capabilities, new ListRecorder(), new SplittableRandom(1));
    }

    @AfterEach
    void close() throws Exception {
        try {
            nemesis.healAll();
        } finally {
            fabric.close();
            cluster.close();
        }
    }

    private ActiveFault inject(FaultKind kind, Duration length) {
        return nemesis.inject(
                new FaultSpec(kind, Target.parse("n1"), Map.of(), new Trigger.After(Duration.ZERO), length, true));
    }

    /** Heals the fault once n1 has sent something to n2. */
    private ActiveFault hit(ActiveFault fault) throws Exception {
        long before = fabric.traffic(USED).offered();
        String connection = "c" + connections++;
        cluster.node("n1")
                .dial(connection, fabric.advertisedPeers("n2").getFirst().getPort());
        cluster.node("n1").send(connection, "hello");
        assertThat(Deadline.await(
                        Duration.ofSeconds(20), () -> fabric.traffic(USED).offered() > before))
                .isTrue();
        nemesis.heal(fault);
        return fault;
    }

    private static List<String> whats(ActiveFault fault) {
        return fault.evidence().stream().map(Evidence::what).toList();
    }

    @ParameterizedTest
    @EnumSource(names = {"PARTITION", "CLOG", "LATENCY"})
    void a_later_fault_sends_no_probe_and_is_proved_by_the_traffic_that_it_hits(FaultKind kind) throws Exception {
        assertThat(whats(hit(inject(kind, Duration.ZERO)))).contains("probe");

        ActiveFault later = hit(inject(kind, Duration.ofMillis(20)));

        assertThat(whats(later)).containsExactly("own-traffic");
        assertThat(later.effective()).isTrue();
    }

    @Test
    void a_later_partition_still_cuts_and_has_no_effect_on_links_that_nobody_uses() throws Exception {
        hit(inject(FaultKind.PARTITION, Duration.ZERO));

        ActiveFault idle = nemesis.inject(new FaultSpec(
                FaultKind.PARTITION,
                Target.parse("n3"),
                Map.of(),
                new Trigger.After(Duration.ZERO),
                Duration.ofMillis(20),
                true));
        assertThat(fabric.probe(List.of(new Way("n3", "n2")), Duration.ofMillis(200)))
                .noneMatch(one -> one.returned());
        nemesis.heal(idle);

        assertThat(idle.effective()).isFalse();
        assertThat(fabric.probe(List.of(new Way("n3", "n2")), Duration.ofSeconds(20)))
                .allMatch(one -> one.returned());
    }

    @Test
    void another_kind_is_probed_again_and_so_is_a_kind_that_has_had_no_effect() throws Exception {
        ActiveFault ineffective = nemesis.inject(FaultSpec.of(FaultKind.PAUSE, Target.parse("n9")));
        nemesis.heal(ineffective);
        ActiveFault first = inject(FaultKind.PAUSE, Duration.ZERO);
        nemesis.heal(first);
        ActiveFault later = inject(FaultKind.PAUSE, Duration.ZERO);
        nemesis.heal(later);

        assertThat(ineffective.effective()).isFalse();
        assertThat(whats(first)).contains("answer");
        assertThat(whats(later)).doesNotContain("answer");
        assertThat(later.effective()).isTrue();
        assertThat(whats(hit(inject(FaultKind.PARTITION, Duration.ZERO)))).contains("probe");
    }

    @Test
    void a_brief_fault_on_links_that_were_not_watched_yet_sees_a_bypass() throws Exception {
        hit(inject(FaultKind.PARTITION, Duration.ZERO));
        cluster.node("n3").dial("direct", cluster.address("n2").getPort());
        cluster.node("n3").send("direct", "stream");

        ActiveFault later = nemesis.inject(new FaultSpec(
                FaultKind.PARTITION,
                Target.parse("n2"),
                Map.of(),
                new Trigger.After(Duration.ZERO),
                Duration.ofMillis(20),
                true));
        hit(later);

        assertThat(later.evidence()).anyMatch(one -> one.what().equals("bypass") && one.malfunction());
    }
}
