package io.minos.scenarios.cluster.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.minos.checker.check.profile.StoreProfile;
import io.minos.checker.measure.logs.ThreadDump;
import io.minos.nemesis.network.DirectAccess;
import io.minos.nemesis.process.DefaultSignals;
import io.minos.nemesis.process.Exec;
import io.minos.nemesis.process.Host;
import io.minos.nemesis.process.JavaCommand;
import io.minos.scenarios.store.NodePlace;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.atomic.AtomicBoolean;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Takes the stacks of real processes that have no profile. */
@Tag("programs")
class StackDumpTest {

    private final AtomicBoolean exitExpected = new AtomicBoolean();

    @TempDir
    Path directory;

    private String dump(long pid, boolean mayDisturb) {
        var place = new NodePlace(
                "n1",
                directory,
                List.of(),
                InetSocketAddress.createUnresolved("unused", 1),
                Map.of(),
                OptionalLong.empty());
        return StackDump.of(
                new RunningNode(
                        place,
                        Host.HERE,
                        pid,
                        directory,
                        directory.resolve("log"),
                        DirectAccess.UNWATCHED,
                        () -> exitExpected.set(true)),
                Optional.empty(),
                mayDisturb);
    }

    /** Starts a program that logs a line, and then waits for its input. */
    private Process start(String... command) throws IOException {
        Path log = directory.resolve("log");
        Process process = new ProcessBuilder(DefaultSignals.around(command))
                .redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.appendTo(log.toFile()))
                .start();
        Awaitility.await().atMost(Duration.ofMinutes(1)).until(() -> Files.size(log) > 0);
        return process;
    }

    @Test
    void a_go_program_is_ended_only_if_it_may_be_and_its_log_shows_no_crash() throws IOException {
        assumeTrue(Exec.ask(List.of("go", "version"), Duration.ofSeconds(60)).succeeded(), "there is no go here");
        Process go = start("gofmt", directory.resolve("missing.go").toString(), "/dev/stdin");
        try {
            assertThat(dump(go.pid(), false)).contains("Threads of process").doesNotContain("goroutine");
            assertThat(exitExpected).isFalse();

            assertThat(dump(go.pid(), true)).contains("goroutine 1 ", "main.main");
            assertThat(exitExpected).isTrue();
            assertThat(directory.resolve("log"))
                    .content()
                    .contains("missing.go")
                    .doesNotContain("goroutine");
        } finally {
            go.destroyForcibly();
        }
    }

    @Test
    void a_jvm_shows_its_threads_and_lives_on() throws IOException {
        Process jvm = start(
                JavaCommand.PROGRAM,
                "-XX:-UsePerfData",
                "-cp",
                Waiter.class.getProtectionDomain().getCodeSource().getLocation().getPath(),
                Waiter.class.getName());
        try {
            assertThat(dump(jvm.pid(), true)).contains("Waiter.main");
            assertThat(jvm.isAlive()).isTrue();
        } finally {
            jvm.destroyForcibly();
        }
    }

    @Test
    void the_summary_of_a_jvm_names_the_thread_that_waits_for_a_lock_and_the_one_that_holds_it() throws IOException {
        Process jvm = start(
                JavaCommand.PROGRAM,
                "-XX:-UsePerfData",
                "-cp",
                Waiter.class.getProtectionDomain().getCodeSource().getLocation().getPath(),
                LockHolder.class.getName());
        try {
            ObjectNode note = JsonNodeFactory.instance.objectNode();
            new ThreadDump(dump(jvm.pid(), false), StoreProfile.EMPTY.logs()).summarizeIn(note, List.of());

            assertThat(note.path("threads").toString())
                    .containsSubsequence(
                            "holding a lock that others wait for",
                            "LockHolder.main (StackDumpTest.java:",
                            "1 thread, waiting for a lock",
                            "LockHolder.serve");
        } finally {
            jvm.destroyForcibly();
        }
    }

    /** Stands for a node that waits for input while it holds a lock. */
    static final class LockHolder {
        private LockHolder() {}

        static synchronized void serve() {
            System.out.println("served");
        }

        public static synchronized void main(String[] arguments) throws IOException {
            var victim = new Thread(LockHolder::serve);
            victim.start();
            while (victim.getState() != Thread.State.BLOCKED) {
                Thread.onSpinWait();
            }
            Waiter.main(arguments);
        }
    }

    /** Stands for a node that hangs. */
    static final class Waiter {
        private Waiter() {}

        public static void main(String[] arguments) throws IOException {
            System.out.println("waiting");
            System.out.println(System.in.read());
        }
    }
}
