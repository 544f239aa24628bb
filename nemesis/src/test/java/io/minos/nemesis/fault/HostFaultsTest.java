package io.minos.nemesis.fault;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.minos.nemesis.network.Fabric;
import io.minos.nemesis.network.HostNetwork;
import io.minos.nemesis.network.HostedNode;
import io.minos.nemesis.network.Namespaces;
import io.minos.nemesis.network.NodeAddress;
import io.minos.nemesis.network.Passage;
import io.minos.nemesis.network.Traffic;
import io.minos.nemesis.network.Way;
import io.minos.nemesis.process.Host;
import io.minos.nemesis.testkit.ListRecorder;
import io.minos.nemesis.testkit.PaperCluster;
import io.minos.nemesis.testkit.Prerequisites;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Faults between hosts that are network namespaces. Nobody listens there: who is refused has been there. Skipped unless root may make them. */
@Timeout(60)
@Tag("programs")
class HostFaultsTest {
    private static final Duration WITHIN = Duration.ofSeconds(1);
    private static final Target FIRST = Target.parse("n1");
    private static final List<Way> FIRST_TO_SECOND = List.of(new Way("n1", "n2"));

    private final List<HostedNode> nodes = new ArrayList<>();
    private Namespaces hosts;
    private HostNetwork network;
    private Nemesis nemesis;

    @BeforeEach
    void open() throws IOException {
        Prerequisites.assumeNetworkNamespaces();
        Prerequisites.assumePrograms("dnsmasq", "tc");
        hosts = Namespaces.withNames(3);
        for (int i = 0; i < 3; i++) {
            InetAddress ip = InetAddress.getByName(hosts.address(i));
            nodes.add(new HostedNode(
                    new NodeAddress("n" + (i + 1), new InetSocketAddress(ip, 2380), new InetSocketAddress(ip, 2379)),
                    hosts.host(i)));
        }
        Fabric clients =
                Fabric.embedded(nodes.stream().map(HostedNode::address).toList(), Map::of, new SplittableRandom(1));
        network =
                new HostNetwork(clients, nodes, "test" + ProcessHandle.current().pid());
        nemesis = new Nemesis(new PaperCluster().capabilities(network), new ListRecorder(), new SplittableRandom(1));
    }

    @AfterEach
    void close() {
        if (network != null) {
            network.close();
        }
        if (hosts != null) {
            hosts.close();
        }
    }

    @Test
    void a_one_way_partition_is_a_rule_of_the_receiver_and_is_proved_by_what_it_swallows() throws IOException {
        FaultSpec cut =
                FaultSpec.of(FaultKind.PARTITION_ONE_WAY, new Target.Any()).with("links", "n1-n2");
        ActiveFault active = nemesis.inject(cut);

        assertThat(active.evidence())
                .extracting(Evidence::what, Evidence::weight)
                .contains(tuple("probe", Evidence.Weight.FOR));
        network.probe(FIRST_TO_SECOND, WITHIN);
        nemesis.observe();
        assertThat(active.evidence()).extracting(Evidence::what).contains("bytes-swallowed");
        assertThat(network.probe(List.of(new Way("n1", "n3"), new Way("n3", "n2")), WITHIN))
                .allMatch(passage -> passage.returned());

        nemesis.heal(active);
        assertThat(active.effective()).as(active.evidence().toString()).isTrue();
        assertThat(network.probe(FIRST_TO_SECOND, WITHIN)).allMatch(passage -> passage.returned());
        assertThat(hosts.host(1).run("nft list tables")).contains("meter").doesNotContain("-f1-");
    }

    /** A cut stays for four times as long as a probe took, to see that none passes. */
    @Test
    void the_time_of_a_probe_leaves_out_the_way_to_its_host() throws IOException {
        List<String> slowLogin = new ArrayList<>(List.of("sh", "-c", "sleep 3; exec \"$@\"", "login"));
        slowLogin.addAll(hosts.host(0).prefix());

        try (var far = new HostNetwork(
                List.of(new HostedNode(nodes.get(0).address(), new Host(slowLogin, false)), nodes.get(1)), "far")) {
            Passage passage = far.probe(FIRST_TO_SECOND, Duration.ofSeconds(10)).get(0);

            assertThat(Duration.ofNanos(passage.upNanos() + passage.downNanos()))
                    .isBetween(Duration.ZERO, Duration.ofMillis(2_999));
        }
    }

    @Test
    void loss_is_proved_by_the_packets_that_were_dropped() throws IOException {
        FaultSpec loss = FaultSpec.of(FaultKind.LOSS, new Target.Any())
                .with("links", "n1-n2")
                .with("rate", "0.9");
        ActiveFault busy = nemesis.inject(loss);
        network.probe(FIRST_TO_SECOND, WITHIN);
        network.probe(FIRST_TO_SECOND, WITHIN);
        nemesis.heal(busy);
        assertThat(busy.effective()).as(busy.evidence().toString()).isTrue();
    }

    @ParameterizedTest
    @EnumSource(names = {"LOSS", "DUPLICATE", "REORDER", "DNS_FAILURE"})
    void without_any_packet_a_fault_has_no_effect_and_leaves_nothing(FaultKind kind) throws IOException {
        ActiveFault quiet = nemesis.inject(FaultSpec.of(kind, FIRST));
        nemesis.heal(quiet);

        assertThat(quiet.effective()).isFalse();
        assertThat(quiet.evidence())
                .singleElement()
                .satisfies(seen -> assertThat(seen.detail()).startsWith("no "));
        assertThat(hosts.host(0).run("nft list tables; tc qdisc")).doesNotContain("minos", "htb");
    }

    @Test
    void what_is_duplicated_arrives_twice() throws IOException {
        long once = bytesOfProbe();

        ActiveFault twice =
                nemesis.inject(FaultSpec.of(FaultKind.DUPLICATE, FIRST).with("rate", "1"));

        assertThat(bytesOfProbe()).isPositive().isEqualTo(2 * once);
        nemesis.heal(twice);
        assertThat(twice.effective()).isTrue();
        assertThat(bytesOfProbe()).isEqualTo(once);
    }

    private long bytesOfProbe() throws IOException {
        Way way = FIRST_TO_SECOND.get(0);
        Traffic before = network.traffic(FIRST_TO_SECOND).get(way);
        network.probe(FIRST_TO_SECOND, WITHIN);
        return network.traffic(FIRST_TO_SECOND).get(way).since(before).delivered();
    }

    @Test
    void names_are_unknown_at_the_target_alone_and_only_while_its_dns_fails() throws IOException {
        String lookUp = "getent hosts n3.minos.test || echo unknown";

        ActiveFault failure = nemesis.inject(FaultSpec.of(FaultKind.DNS_FAILURE, FIRST));

        assertThat(hosts.host(0).run(lookUp)).isEqualTo("unknown");
        assertThat(hosts.host(1).run(lookUp)).startsWith(hosts.address(2));
        nemesis.heal(failure);
        assertThat(failure.effective()).isTrue();
        assertThat(hosts.host(0).run(lookUp)).startsWith(hosts.address(2));
    }

    @Test
    void a_queue_of_the_hosts_owner_stays_and_nothing_is_reordered() throws IOException {
        hosts.host(0).run("tc qdisc add dev eth0 root handle 7: pfifo");

        ActiveFault refused = nemesis.inject(FaultSpec.of(FaultKind.REORDER, FIRST));
        nemesis.heal(refused);

        assertThat(refused.effective()).isFalse();
        assertThat(refused.evidence()).anyMatch(seen -> seen.detail().contains("eth0 has a queue already"));
        assertThat(hosts.host(0).run("tc qdisc")).contains("pfifo 7:");
        assertThat(hosts.host(1).run("tc qdisc")).doesNotContain("htb");
    }

    @Test
    void closing_the_network_takes_away_what_is_in_force() throws IOException {
        nemesis.inject(FaultSpec.of(FaultKind.PARTITION, FIRST));

        network.close();

        assertThat(hosts.host(0).run("nft list tables")).isEmpty();
    }
}
