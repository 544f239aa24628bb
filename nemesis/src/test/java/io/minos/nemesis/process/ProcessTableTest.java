package io.minos.nemesis.process;

import static io.minos.nemesis.Eventually.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.minos.nemesis.testkit.ChildNode;
import java.io.BufferedReader;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
final class ProcessTableTest {
    private final List<ProcessHandle> started = new ArrayList<>();

    @AfterEach
    void endAll() {
        started.forEach(ProcessHandle::destroyForcibly);
    }

    /** A shell that runs the script, which says a pid for each process it starts, and has to stay. */
    private Process shell(String script, int pids) throws IOException {
        Process shell = new ProcessBuilder("sh", "-c", script).start();
        started.add(shell.toHandle());
        BufferedReader said = shell.inputReader();
        for (int i = 0; i < pids; i++) {
            started.add(ProcessHandle.of(Long.parseLong(said.readLine())).orElseThrow());
        }
        return shell;
    }

    private Long[] startedPids() {
        return started.stream().map(ProcessHandle::pid).toArray(Long[]::new);
    }

    @Test
    void children_and_theirs_belong_to_the_process_that_was_started() throws Exception {
        Process shell = shell("sh -c 'sleep 60 & echo $!; wait' & echo $!; wait", 2);

        assertThat(ProcessTable.now().tree(shell.pid()))
                .startsWith(shell.pid())
                .containsExactlyInAnyOrder(startedPids());
    }

    @Test
    void a_process_of_another_and_one_that_has_ended_have_no_part_in_it() throws Exception {
        Process one = shell("sleep 60 & echo $!; wait", 1);
        Process other = shell("exec sleep 60", 0);

        assertThat(ProcessTable.now().tree(one.pid()))
                .doesNotContain(other.pid(), ProcessHandle.current().pid());
        other.destroyForcibly().waitFor(20, TimeUnit.SECONDS);
        assertThat(ProcessTable.now().tree(other.pid())).isEmpty();
    }

    @Test
    void a_signal_stops_and_continues_them_all() throws Exception {
        Process shell = shell("sleep 60 & echo $!; wait", 1);

        Signal.STOP.send(shell.pid());
        await().until(() -> inState('T'));
        Signal.CONT.send(shell.pid());
        await().until(() -> inState('S'));
    }

    private boolean inState(char state) {
        return started.stream()
                .allMatch(process ->
                        ProcFs.state(process.pid()).filter(is -> is == state).isPresent());
    }

    @Test
    void a_socket_of_a_child_is_that_of_the_process_which_was_started() throws Exception {
        try (ServerSocket gate = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
                ChildNode other = ChildNode.start()) {
            gate.setSoTimeout(20_000);
            Process wrapper = new ProcessBuilder(
                            "bash",
                            "-c",
                            "(exec 3<>/dev/tcp/127.0.0.1/" + gate.getLocalPort() + "; exec sleep 60) & wait")
                    .start();
            started.add(wrapper.toHandle());
            try (Socket accepted = gate.accept()) {
                wrapper.descendants().forEach(started::add);
                var dialer = (InetSocketAddress) accepted.getRemoteSocketAddress();
                var local = (InetSocketAddress) accepted.getLocalSocketAddress();

                assertThat(SocketOwner.of(dialer, local, Map.of("other", other.pid(), "wrapped", wrapper.pid())))
                        .hasValue("wrapped");
                assertThat(SocketOwner.of(dialer, local, Map.of("other", other.pid())))
                        .isEmpty();
                assertThat(ProcFs.describe(SocketOwner.pid(dialer, local).orElseThrow()))
                        .matches("(bash|sleep) \\(pid \\d+\\)");
            }
        }
    }
}
