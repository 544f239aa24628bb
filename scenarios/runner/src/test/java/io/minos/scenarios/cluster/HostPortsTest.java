package io.minos.scenarios.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.minos.nemesis.process.Host;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** At an address of this machine that no other test uses. */
@Timeout(60)
class HostPortsTest {
    private static final String ADDRESS = "127.0.0.77";

    @Test
    void two_runs_get_other_ports_though_no_node_listens_yet_and_leave_no_claim() throws Exception {
        List<InetSocketAddress> first;
        try (var one = new HostPorts();
                var other = new HostPorts()) {
            first = one.claim(Host.HERE, ADDRESS, 2);

            assertThat(other.claim(Host.HERE, ADDRESS, 2)).hasSize(2).doesNotContainAnyElementsOf(first);
        }
        assertThat(first).hasSize(2).noneMatch(port -> Files.exists(claim(port.getPort()), LinkOption.NOFOLLOW_LINKS));
    }

    @Test
    void a_port_that_a_program_listens_on_is_passed_over() throws Exception {
        try (var program = new ServerSocket();
                var run = new HostPorts()) {
            try (var earlier = new HostPorts()) {
                program.bind(earlier.claim(Host.HERE, ADDRESS, 1).get(0));
            }

            assertThat(run.claim(Host.HERE, ADDRESS, 3))
                    .doesNotContain(new InetSocketAddress(InetAddress.getByName(ADDRESS), program.getLocalPort()));
        }
    }

    @Test
    void the_claim_of_a_process_that_was_killed_is_void() throws Exception {
        List<Path> left =
                IntStream.range(23790, 23890).mapToObj(HostPortsTest::claim).toList();
        try (var run = new HostPorts()) {
            for (Path claim : left) {
                Files.deleteIfExists(claim);
                Files.createSymbolicLink(claim, Path.of("/proc/0/stat"));
            }

            assertThat(claim(run.claim(Host.HERE, ADDRESS, 1).get(0).getPort())).isIn(left);
        } finally {
            for (Path claim : left) {
                Files.deleteIfExists(claim);
            }
        }
    }

    private static Path claim(int port) {
        return Path.of("/tmp", "minos-port-" + ADDRESS + "-" + port);
    }
}
