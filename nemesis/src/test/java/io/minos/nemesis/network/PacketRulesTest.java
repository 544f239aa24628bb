package io.minos.nemesis.network;

import static org.assertj.core.api.Assertions.assertThat;

import io.minos.nemesis.process.Host;
import java.net.InetSocketAddress;
import java.util.List;
import org.junit.jupiter.api.Test;

class PacketRulesTest {
    private static final HostedNode N1 = node("n1", "10.0.0.1");
    private static final HostedNode N2 = node("n2", "10.0.0.2");

    private static HostedNode node(String name, String ip) {
        return new HostedNode(
                new NodeAddress(name, new InetSocketAddress(ip, 2380), new InetSocketAddress(ip, 2379)), Host.HERE);
    }

    @Test
    void what_is_dropped_comes_from_the_other_node_and_belongs_to_a_connection_of_the_nodes() {
        assertThat(PacketRules.drop("minos-run-f1-n2", N2, List.of(N1), 0.25)).isEqualTo("""
                table ip minos-run-f1-n2 {
                  counter hit {}
                  chain faults {
                    type filter hook input priority -20; policy accept;
                    ip saddr 10.0.0.1 tcp dport { 2379, 2380 } numgen random mod 1000000 < 250000 counter name hit drop
                    ip saddr 10.0.0.1 tcp sport { 2379, 2380 } tcp dport != { 2379, 2380 } numgen random mod 1000000 < 250000 counter name hit drop
                    ip saddr 10.0.0.1 udp dport { 2379, 2380 } numgen random mod 1000000 < 250000 counter name hit drop
                    ip saddr 10.0.0.1 udp sport { 2379, 2380 } udp dport != { 2379, 2380 } numgen random mod 1000000 < 250000 counter name hit drop
                  }
                }
                """);
        assertThat(PacketRules.drop("t", N2, List.of(N1), 1))
                .contains("dport { 2379, 2380 } counter name hit drop")
                .doesNotContain("numgen");
    }

    @Test
    void the_meter_counts_before_and_behind_the_faults() {
        assertThat(PacketRules.meter("m", N2, List.of(N1)))
                .containsSubsequence(
                        "counter offered-n1 {}",
                        "counter delivered-n1 {}",
                        "priority -30",
                        "counter name offered-n1",
                        "priority -10",
                        "counter name delivered-n1");
        String listed =
                "table ip m {\n\tcounter offered-n1 {\n\t\tpackets 3 bytes 180\n\t}\n\n\tcounter delivered-n1 {\n\t\tpackets 1 bytes 60\n\t}\n}\n";
        assertThat(PacketRules.traffic(listed, "n1")).isEqualTo(new Traffic(180, 60));
    }

    @Test
    void between_dedicated_hosts_every_packet_is_dropped() {
        var from = new HostedNode(N1.address(), Host.HERE, true);
        var to = new HostedNode(N2.address(), Host.HERE, true);

        assertThat(PacketRules.drop("t", to, List.of(from), 1))
                .contains("ip saddr 10.0.0.1 counter name hit drop")
                .doesNotContain("port");
    }
}
