package io.minos.nemesis.network;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.InstanceOfAssertFactories.list;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.URL;
import java.net.URLClassLoader;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class PortsTest {
    /** Where connections that go out get their ports from, on Linux. */
    private static final int FIRST_OUTGOING = 32_768;

    @Test
    void ports_are_distinct_free_and_not_those_of_outgoing_connections() throws IOException {
        List<Integer> ports = Ports.free(100);
        assertThat(ports).hasSize(100).doesNotHaveDuplicates().allMatch(port -> port >= 1024 && port < FIRST_OUTGOING);
        List<ServerSocket> bound = new ArrayList<>();
        try {
            for (int port : ports) {
                bound.add(new ServerSocket(port, 1, InetAddress.getLoopbackAddress()));
            }
        } finally {
            for (ServerSocket socket : bound) {
                socket.close();
            }
        }
    }

    /** A class that is loaded again has an order and claims of its own, as in another process. */
    @Test
    void another_run_gets_none_that_was_given_here_and_is_not_bound_yet() throws Exception {
        List<Integer> ours = Ports.free(200);
        URL classes = Ports.class.getProtectionDomain().getCodeSource().getLocation();
        try (var other = new URLClassLoader(new URL[] {classes}, ClassLoader.getPlatformClassLoader())) {
            Object theirs = other.loadClass(Ports.class.getName()).getMethod("free", int.class).invoke(null, 2_000);
            assertThat(theirs).asInstanceOf(list(Integer.class)).hasSize(2_000).doesNotContainAnyElementsOf(ours);
        }
    }

    /** Who asks port by port, and binds none until he has all, gets no port twice. */
    @Test
    void a_port_is_not_given_again_while_there_are_others() throws IOException {
        List<Integer> ports = new ArrayList<>();
        for (int i = 0; i < 5_000; i++) {
            ports.add(Ports.free());
        }
        assertThat(ports).doesNotHaveDuplicates();
        assertThat(ports).as("none is claimed at a port of nodes on hosts").noneMatch(port -> port + 11_384 >= 23_790 && port + 11_384 < 24_000);
    }

    @Test
    void a_port_can_be_bound_at_once_while_processes_start() throws Exception {
        var starts = new FutureTask<>(() -> {
            for (int count = 0; count < 200; count++) new ProcessBuilder("true").start().waitFor(10, TimeUnit.SECONDS);
            return true;
        });
        new Thread(starts).start();

        for (int count = 0; count < 5_000 && !starts.isDone(); count++) {
            try (var server = new ServerSocket(Ports.free(), 1, InetAddress.getLoopbackAddress())) {
                assertThat(server.isBound()).isTrue();
            }
        }
        assertThat(starts.get(1, TimeUnit.MINUTES)).isTrue();
    }
}
