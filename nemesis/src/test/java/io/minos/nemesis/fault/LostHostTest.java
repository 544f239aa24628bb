package io.minos.nemesis.fault;

import static org.assertj.core.api.Assertions.assertThat;

import io.minos.nemesis.network.HostNetwork;
import io.minos.nemesis.network.HostedNode;
import io.minos.nemesis.network.Namespaces;
import io.minos.nemesis.network.NodeAddress;
import io.minos.nemesis.network.PacketFilter;
import io.minos.nemesis.network.Way;
import io.minos.nemesis.process.Host;
import io.minos.nemesis.testkit.ListRecorder;
import io.minos.nemesis.testkit.PaperCluster;
import io.minos.nemesis.testkit.Prerequisites;
import io.minos.nemesis.testkit.Vpn;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Faults on hosts that Minos stops reaching. The hosts are network namespaces, so this needs root. */
@Timeout(90)
@Tag("programs")
class LostHostTest {
    private static final List<Way> FIRST_TO_SECOND = List.of(new Way("n1", "n2"));

    @TempDir
    Path directory;

    private Namespaces hosts;
    private HostNetwork network;
    private Vpn vpn;

    @BeforeEach
    void open() throws IOException {
        vpn = new Vpn(directory.resolve("down"));
        Prerequisites.assumeNetworkNamespaces();
        hosts = Namespaces.open(3);
    }

    @AfterEach
    void close() throws IOException {
        vpn.restore();
        if (network != null) {
            network.close();
        }
        if (hosts != null) {
            hosts.close();
        }
    }

    private void connect(UnaryOperator<Host> way) {
        List<HostedNode> nodes = new ArrayList<>();
        for (int i = 0; i < 3; i++) {
            InetSocketAddress port = new InetSocketAddress(hosts.address(i), 2380);
            nodes.add(new HostedNode(new NodeAddress("n" + (i + 1), port, port), way.apply(hosts.host(i))));
        }
        network = new HostNetwork(nodes, "lost");
    }

    private boolean passes() throws IOException {
        return network.probe(FIRST_TO_SECOND, Duration.ofSeconds(1)).get(0).returned();
    }

    @Test
    void rules_and_queues_go_when_the_vpn_drops_and_the_faults_do_not_count() throws Exception {
        connect(vpn::to);
        Nemesis nemesis =
                new Nemesis(new PaperCluster().capabilities(network), new ListRecorder(), new SplittableRandom(1));
        nemesis.inject(
                FaultSpec.of(FaultKind.PARTITION_ONE_WAY, new Target.Any()).with("links", "n1-n2"));
        PacketFilter reordering = network.interference("slow", List.of(new Way("n2", "n3")));
        reordering.reorder(0.5);

        vpn.drop();
        while (hosts.host(1).run("nft list tables; tc qdisc").matches("(?s).*(minos|htb).*")) {
            Thread.sleep(100);
        }
        vpn.restore();
        nemesis.healAll();
        reordering.lift();

        ActiveFault cut = nemesis.faults().get(0);
        assertThat(cut.effective()).isFalse();
        assertThat(cut.evidence())
                .anyMatch(seen -> seen.weight() == Evidence.Weight.AGAINST
                        && seen.detail().startsWith("the rules on n2 expired early"));
        assertThat(reordering.lapses()).anyMatch(lapse -> lapse.startsWith("the queue on n2 expired early"));
        assertThat(network.traffic(FIRST_TO_SECOND))
                .as("later faults are metered again")
                .hasSize(1);
    }

    @Test
    void the_kernel_ends_a_partition_whose_script_was_killed_and_the_heal_deletes_its_table() throws Exception {
        Path pid = directory.resolve("pid");
        connect(host -> {
            List<String> prefix = new ArrayList<>(host.prefix());
            prefix.addAll(List.of("setsid", "sh", "-c", "echo $$ >\"$0\"; exec \"$@\"", pid.toString()));
            return new Host(prefix, false, Duration.ofSeconds(1));
        });
        PacketFilter cut = network.interference("cut", FIRST_TO_SECOND);
        cut.blackhole();

        Host.HERE.run("kill -s KILL -- \"-$(cat \"$1\")\" || true", pid.toString());
        while (!passes()) {
            Thread.sleep(100);
        }
        cut.lift();

        assertThat(cut.lapses()).singleElement().asString().contains("early");
        assertThat(hosts.host(1).run("nft list tables")).isEmpty();
    }

    @Test
    void a_partition_with_a_heartbeat_holds_until_it_is_healed() throws Exception {
        connect(vpn::to);
        PacketFilter cut = network.interference("cut", FIRST_TO_SECOND);

        cut.blackhole();
        assertThat(passes()).isFalse();
        cut.lift();

        assertThat(cut.lapses()).isEmpty();
        assertThat(hosts.host(1).run("nft list tables")).isEmpty();
    }
}
