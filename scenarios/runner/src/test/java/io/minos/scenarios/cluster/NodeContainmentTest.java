package io.minos.scenarios.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.minos.nemesis.process.Host;
import io.minos.nemesis.process.JavaCommand;
import io.minos.nemesis.process.NodeThreads;
import io.minos.nemesis.process.ProcFs;
import io.minos.nemesis.process.ProcessTable;
import io.minos.nemesis.process.Signal;
import io.minos.nemesis.threads.Waits;
import java.io.BufferedReader;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What comes of a node ends with it, and with the harness. */
@Timeout(60)
class NodeContainmentTest {
    /** Has a child in the background, a daemon without an environment, and a child in the foreground. */
    private static final String WRAPPER = "sleep 121 & (setsid env -i sleep 122 &); sleep 120; :";

    @TempDir
    Path directory;

    private final BlockingQueue<String> exits = new LinkedBlockingQueue<>();
    private List<Long> tree = List.of();

    /** Starts a node on a thread that ends at once, as the nemesis thread does; says its pid; waits to be killed. */
    static final class Harness {
        public static void main(String[] args) throws Exception {
            var node = new NodeProcess("n1", command(WRAPPER), Set.of(), Path.of(args[0]), (status, wanted) -> {});
            Thread passing = new Thread(() -> start(node));
            passing.start();
            passing.join();
            Thread.sleep(500);
            System.out.println(node.pid().orElse(-1));
            System.in.read();
        }

        private static void start(NodeProcess node) {
            try {
                node.start();
            } catch (IOException e) {
                throw new IllegalStateException(e);
            }
        }
    }

    private static List<String> command(String script) {
        return List.of("sh", "-c", script);
    }

    private NodeProcess started(String script, int sleepers) throws IOException {
        var node = new NodeProcess(
                "n1",
                command(script),
                Set.of(),
                directory.resolve("n1.log"),
                (status, wanted) -> exits.add(status + " " + wanted));
        node.start();
        awaitTree(node.pid().orElseThrow(), sleepers);
        return node;
    }

    private void awaitTree(long pid, int sleepers) throws IOException {
        while (sleepers() < sleepers) {
            Waits.sleepBriefly();
            tree = ProcessTable.now().tree(pid);
        }
    }

    private long sleepers() {
        return tree.stream()
                .filter(pid -> ProcFs.describe(pid).startsWith("sleep"))
                .count();
    }

    @AfterEach
    void endAll() {
        tree.forEach(pid -> ProcessHandle.of(pid).ifPresent(ProcessHandle::destroyForcibly));
    }

    @Test
    void a_node_outlives_the_thread_that_started_it_and_nothing_of_it_the_harness() throws Exception {
        Process harness = new ProcessBuilder(JavaCommand.of(
                        "-XX:TieredStopAtLevel=1",
                        "-cp",
                        System.getProperty("java.class.path"),
                        Harness.class.getName(),
                        directory.resolve("n1.log").toString()))
                .redirectError(ProcessBuilder.Redirect.INHERIT)
                .start();
        try (BufferedReader said = harness.inputReader()) {
            awaitTree(Long.parseLong(said.readLine()), 3);

            harness.destroyForcibly();

            while (tree.stream().anyMatch(ProcFs::alive)) {
                Waits.sleepBriefly(); // until the test's time is over
            }
        } finally {
            harness.destroyForcibly();
        }
    }

    /** Another host runs the reaper from a shell that ignores these signals, as a Minos under nohup does. */
    @ParameterizedTest
    @CsvSource({"HUP, 129", "INT, 130"})
    void a_node_dies_of_a_signal_that_its_starter_ignores(String signal, int status) throws Exception {
        var host = new Host(List.of("sh", "-c", "trap '' HUP INT; exec \"$@\"", "sh"), false);
        onHost(host, "kill -" + signal + " $$").start();

        assertThat(exits.poll(20, TimeUnit.SECONDS)).isEqualTo(status + " false");
    }

    private HostNode onHost(Host host, String script) {
        return new HostNode(
                "n1",
                host,
                directory,
                () -> command(script),
                Set.of(),
                directory.resolve("n1.log"),
                (status, wanted) -> exits.add(status + " " + wanted));
    }

    @Test
    void on_another_host_a_daemon_belongs_to_its_node_and_dies_with_it() throws Exception {
        var host = new Host(List.of("env"), false);
        HostNode node = onHost(host, WRAPPER);
        node.start();
        long pid = node.pid().orElseThrow();
        awaitTree(pid, 3);

        assertThat(NodeThreads.of(host, pid).pids()).containsExactlyInAnyOrderElementsOf(tree);
        assertThat(node.kill()).isEqualTo(137);
        assertThat(tree).noneMatch(ProcFs::alive);
    }

    @Test
    void a_pause_stops_the_daemons_too_and_a_paused_node_can_be_killed() throws Exception {
        NodeProcess node = started(WRAPPER, 3);

        Signal.STOP.send(node.pid().orElseThrow());
        while (!tree.stream().allMatch(pid -> ProcFs.state(pid).orElseThrow() == 'T')) {
            Waits.sleepBriefly();
        }

        assertThat(node.kill()).isEqualTo(137);
        assertThat(tree).noneMatch(ProcFs::alive);
    }

    @Test
    void a_kill_is_one_of_all() throws Exception {
        assertThat(started(WRAPPER, 3).kill()).isEqualTo(137);

        assertThat(tree).noneMatch(ProcFs::alive);
        assertThat(exits.poll(20, TimeUnit.SECONDS)).isEqualTo("137 true");
    }

    @Test
    void all_are_asked_to_stop_and_given_the_time_for_it() throws Exception {
        Path last = directory.resolve("last");
        NodeProcess node = started("sh -c 'trap \"sleep 0.3; touch " + last + "; exit\" TERM; sleep 120 & wait'; :", 1);

        node.stop(20);

        assertThat(last).exists();
        assertThat(tree).noneMatch(ProcFs::alive);
    }

    @Test
    void a_node_ends_with_the_process_that_was_started_and_whom_it_left_is_named() throws Exception {
        NodeProcess node = started("(setsid env -i sleep 121 &); exec sleep 120", 2);

        ProcessHandle.of(node.pid().orElseThrow()).orElseThrow().destroy();

        assertThat(exits.poll(20, TimeUnit.SECONDS)).isEqualTo("143 false");
        assertThat(tree).noneMatch(ProcFs::alive);
        assertThat(node.lastWords())
                .matches(
                        "exit status 143, its log .*; it left sleep \\(pid \\d+\\) behind \\(a wrapper has to stay as long as its node\\)");
    }

    @Test
    void a_node_that_was_given_up_starts_no_more() throws Exception {
        NodeProcess node = started(WRAPPER, 3);
        node.abandon();

        assertThat(tree).noneMatch(ProcFs::alive);
        assertThat(catchThrowable(node::start)).isInstanceOf(IOException.class);
    }
}
