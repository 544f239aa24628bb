package io.minos.scenarios.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.minos.nemesis.process.ProcFs;
import io.minos.nemesis.process.ProcessTable;
import io.minos.scenarios.process.Pause;
import io.minos.scenarios.process.Tether;
import io.minos.scenarios.process.TiedProcess;
import java.io.BufferedReader;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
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
class TetherTest {
    /** A child in the background, one that left the session, and one in the foreground; never the last command, which some shells exec. */
    private static final String WRAPPER = "sleep 121 & setsid sleep 122 & sleep 120; :";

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
        List<String> command = new ArrayList<>(Tether.words());
        command.addAll(List.of("sh", "-c", script));
        return command;
    }

    private NodeProcess started(String script, int processes) throws IOException {
        var node = new NodeProcess("n1", command(script), Set.of(), directory.resolve("n1.log"), (status, wanted) -> exits.add(status + " " + wanted));
        node.start();
        awaitTree(node.pid().orElseThrow(), processes);
        return node;
    }

    private void awaitTree(long pid, int processes) throws IOException {
        while (tree.size() < processes) {
            Pause.brief();
            tree = ProcessTable.now().tree(pid);
        }
    }

    @AfterEach
    void endAll() {
        tree.forEach(pid -> ProcessHandle.of(pid).ifPresent(ProcessHandle::destroyForcibly));
    }

    @Test
    void a_node_outlives_the_thread_that_started_it_and_nothing_of_it_the_harness() throws Exception {
        Process harness = new ProcessBuilder(Path.of(System.getProperty("java.home"), "bin", "java").toString(), "-XX:TieredStopAtLevel=1",
                "-cp", System.getProperty("java.class.path"), Harness.class.getName(), directory.resolve("n1.log").toString())
                .redirectError(ProcessBuilder.Redirect.INHERIT).start();
        try (BufferedReader said = harness.inputReader()) {
            awaitTree(Long.parseLong(said.readLine()), 4);

            harness.destroyForcibly();

            while (tree.stream().anyMatch(ProcFs::alive)) {
                Pause.brief(); // until the test's time is over
            }
        } finally {
            harness.destroyForcibly();
        }
    }

    @ParameterizedTest
    @CsvSource({"HUP, 129", "INT, 130"})
    void a_node_dies_of_a_signal_that_the_harness_was_started_to_ignore(String signal, int status) throws Exception {
        List<String> command = new ArrayList<>(List.of("sh", "-c", "trap '' HUP INT; exec \"$@\"", "sh"));
        command.addAll(command("kill -" + signal + " $$"));

        assertThat(new ProcessBuilder(command).start().waitFor()).isEqualTo(status);
    }

    @Test
    void a_kill_is_one_of_all() throws Exception {
        assertThat(started(WRAPPER, 4).kill()).isEqualTo(137);

        assertThat(tree).noneMatch(ProcFs::alive);
        assertThat(exits.poll(20, TimeUnit.SECONDS)).isEqualTo("137 true");
    }

    @Test
    void all_are_asked_to_stop_and_given_the_time_for_it() throws Exception {
        Path last = directory.resolve("last");
        NodeProcess node = started("sh -c 'trap \"sleep 0.3; touch " + last + "; exit\" TERM; while :; do sleep 0.05; done'; :", 3);

        node.stop(20);

        assertThat(last).exists();
        assertThat(tree).noneMatch(ProcFs::alive);
    }

    @Test
    void a_node_ends_with_the_process_that_was_started_and_whom_it_left_is_named() throws Exception {
        NodeProcess node = started("sleep 121 & sleep 0.3; exit 3", 2);

        assertThat(exits.poll(20, TimeUnit.SECONDS)).isEqualTo("3 false");
        assertThat(tree).noneMatch(ProcFs::alive);
        assertThat(node.lastWords()).matches("exit status 3, its log .*; it left sleep \\(pid \\d+\\) behind \\(a wrapper has to stay as long as its node\\)");
    }

    @Test
    void a_node_that_was_given_up_starts_no_more() throws Exception {
        NodeProcess node = started(WRAPPER, 4);
        node.abandon();

        assertThat(tree).noneMatch(ProcFs::alive);
        assertThat(catchThrowable(node::start)).isInstanceOf(IOException.class);
    }

    @Test
    void a_command_that_does_not_exist_is_an_io_exception() {
        assertThat(catchThrowable(() -> TiedProcess.start(new ProcessBuilder("no-such-command")))).isInstanceOf(IOException.class).hasMessageContaining("no-such-command");
    }
}
