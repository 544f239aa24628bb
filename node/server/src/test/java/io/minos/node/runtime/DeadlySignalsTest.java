package io.minos.node.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import io.minos.nemesis.network.Ports;
import io.minos.nemesis.process.DefaultSignals;
import io.minos.node.wal.chronicle.ChildJvm;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A shell tells a process that a signal has killed from one that exits with its number: it says so. */
@Timeout(value = 90, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class DeadlySignalsTest {
    @TempDir
    Path directory;

    @ParameterizedTest
    @CsvSource({"TERM,Terminated,143", "INT,'',130"})
    @Tag("long")
    void member_closes_in_order_and_dies_of_the_signal_itself(String signal, String shellsWord, int status)
            throws Exception {
        String peer = "http://127.0.0.1:" + Ports.free();
        String client = "http://127.0.0.1:" + Ports.free();
        // Tests that run in the background of a script inherit an ignored SIGINT, and a JVM then installs no handler.
        List<String> command = new ArrayList<>(DefaultSignals.around("bash", "-c", "\"$@\"; exit $?", "bash"));
        command.addAll(ChildJvm.command(
                Main.class,
                "--data-dir=" + directory.resolve("data"),
                "--listen-peer-urls=" + peer,
                "--initial-advertise-peer-urls=" + peer,
                "--initial-cluster=default=" + peer,
                "--listen-client-urls=" + client,
                "--advertise-client-urls=" + client));
        Path log = directory.resolve("log");
        ProcessBuilder builder =
                new ProcessBuilder(command).redirectErrorStream(true).redirectOutput(log.toFile());
        builder.environment().put("LC_ALL", "C");
        Process shell = builder.start();
        try {
            await(log, "ready to serve client requests");
            ProcessHandle node = shell.children().findFirst().orElseThrow();
            assertThat(new ProcessBuilder("sh", "-c", "kill -" + signal + " " + node.pid())
                            .start()
                            .waitFor())
                    .isZero();
            assertThat(shell.waitFor(30, TimeUnit.SECONDS)).isTrue();
            assertThat(shell.exitValue()).isEqualTo(status);
            assertThat(Files.readString(log))
                    .containsSubsequence(
                            "enabled capabilities for version 3.4",
                            "published {Name:default ClientURLs:[" + client + "]} to cluster",
                            "default stops",
                            shellsWord);
        } finally {
            shell.descendants().forEach(ProcessHandle::destroyForcibly);
            shell.destroyForcibly();
        }
    }

    private static void await(Path log, String words) throws IOException, InterruptedException {
        long end = System.nanoTime() + TimeUnit.SECONDS.toNanos(50);
        while (!Files.readString(log).contains(words)) {
            assertThat(System.nanoTime())
                    .as(() -> String.format(Locale.ROOT, "no \"%s\" in %s", words, log))
                    .isLessThan(end);
            TimeUnit.MILLISECONDS.sleep(50);
        }
    }
}
