package io.minos.nemesis.disk;

import static io.minos.nemesis.Eventually.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.minos.nemesis.disk.IoRule.Effect;
import io.minos.nemesis.process.HostNeed;
import io.minos.nemesis.process.JavaCommand;
import io.minos.nemesis.process.ProcFs;
import io.minos.nemesis.process.Signal;
import io.minos.nemesis.testkit.Tracers;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The tracer on a real process, which makes each call in a new thread. */
@Timeout(120)
final class IoTracerTest {
    /** Carries out each line of its input, such as {@code append FILE BYTES}, and prints how that ended. */
    static final class Writer {
        private Writer() {}

        public static void main(String[] arguments) throws IOException {
            var input = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
            System.out.println("ready");
            for (String line = input.readLine(); line != null; line = input.readLine()) {
                String[] words = line.split(" ", -1);
                new Thread(() -> System.out.println(outcome(words))).start();
            }
        }

        private static void serve(Path file) throws IOException {
            try (var server = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
                    var client = new Socket(server.getInetAddress(), server.getLocalPort());
                    Socket accepted = server.accept();
                    var content = Files.newInputStream(file)) {
                accepted.getOutputStream().write(content.read());
                Files.write(file, client.getInputStream().readNBytes(1));
            }
        }

        private static String outcome(String[] words) {
            Path file = Path.of(words[1]);
            try {
                switch (words[0]) {
                    case "rename" -> Files.move(file, Path.of(words[2]));
                    case "serve" -> serve(file);
                    case "append" -> {
                        try (var channel =
                                FileChannel.open(file, StandardOpenOption.CREATE, StandardOpenOption.APPEND)) {
                            channel.write(ByteBuffer.allocate(Integer.parseInt(words[2])));
                        }
                    }
                    default -> {
                        try (var channel = FileChannel.open(file, StandardOpenOption.READ, StandardOpenOption.WRITE)) {
                            channel.map(FileChannel.MapMode.READ_WRITE, 0, channel.size())
                                    .force();
                        }
                    }
                }
                return "done " + file;
            } catch (IOException e) {
                return "failed " + file;
            }
        }
    }

    @TempDir
    Path directory;

    private Path data;
    private Process writer;
    private IoTracer tracer;

    @BeforeEach
    void start() throws IOException {
        Optional<String> missing = HostNeed.missingHere(IoTracer::missing);
        assumeTrue(missing.isEmpty(), () -> "skipped: tracing " + missing.orElseThrow());
        data = Files.createDirectory(directory.toRealPath().resolve("data"));
        writer = new ProcessBuilder(JavaCommand.of(
                        "-Xint",
                        "-XX:+UseSerialGC",
                        "-cp",
                        System.getProperty("java.class.path"),
                        Writer.class.getName()))
                .directory(data.toFile())
                .start();
        assertThat(writer.inputReader().readLine()).isEqualTo("ready");
    }

    @AfterEach
    void stop() throws InterruptedException {
        if (writer != null) {
            writer.destroyForcibly();
            if (tracer != null) {
                tracer.close();
            }
            writer.waitFor();
        }
    }

    private void trace(String call, String file, int count, boolean after, Duration delay, Effect effect)
            throws IOException {
        var rule = new IoRule(List.of(call), List.of(data), file, count, after, delay, effect, 0.5);
        tracer = IoTracer.of(writer.pid(), rule, directory.resolve("trace"));
    }

    private void send(String line) throws IOException {
        writer.outputWriter().append(line).append('\n').flush();
    }

    private String ask(String line) throws IOException {
        send(line);
        return writer.inputReader().readLine();
    }

    private IoTrace.Hit hit() throws InterruptedException {
        await().until(() -> tracer.trace().hit().isPresent());
        return tracer.trace().hit().orElseThrow();
    }

    private void kill() throws InterruptedException {
        assertThat(writer.destroyForcibly().waitFor()).isEqualTo(137);
    }

    @Test
    void reads_and_writes_of_sockets_are_told_from_those_of_files_and_delayed() throws Exception {
        Files.writeString(data.resolve("db"), "x");
        Duration delay = Duration.ofMillis(30);
        var rule = new IoRule(
                List.of("read", "write", "accept", "receive", "send"),
                List.of(data),
                "*",
                0,
                false,
                delay,
                Effect.NONE,
                0);
        tracer = IoTracer.of(writer.pid(), rule, directory.resolve("trace"));

        assertThat(ask("serve db")).isEqualTo("done db");
        assertThat(tracer.trace().calls())
                .allMatch(call -> call.took().compareTo(delay) >= 0)
                .map(call -> call.name() + " " + call.file())
                .containsExactly("accept *", "read db", "send *", "receive *", "write db");
    }

    @Test
    void calls_on_matching_files_are_counted_across_threads_and_only_the_nth_fails() throws Exception {
        trace("write", "*.wal", 3, false, Duration.ZERO, Effect.ENOSPC);

        assertThat(List.of(
                        ask("append 1.wal 1"),
                        ask("append 1.wal.tmp 1"),
                        ask("append ../outside.wal 1"),
                        ask("append 2.wal 1"),
                        ask("append 3.wal 1"),
                        ask("append 4.wal 1")))
                .containsExactly(
                        "done 1.wal",
                        "done 1.wal.tmp",
                        "done ../outside.wal",
                        "done 2.wal",
                        "failed 3.wal",
                        "done 4.wal");
        assertThat(hit()).isEqualTo(new IoTrace.Hit("write", "3.wal", ""));
        assertThat(data.resolve("3.wal")).isEmptyFile();
        await().until(() -> !Tracers.isTraced(writer.pid()));
    }

    /** A power cut stops the process a while before its disk. */
    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    @Tag("long")
    void a_held_call_is_not_made_while_its_process_is_stopped(boolean hasOtherThreads) throws Exception {
        if (!hasOtherThreads) {
            kill();
            writer = new ProcessBuilder("sh", "-c", "echo ready; read line; echo 1 >log; read line")
                    .directory(data.toFile())
                    .start();
            assertThat(writer.inputReader().readLine()).isEqualTo("ready");
        }
        Duration delay = Duration.ofSeconds(2);
        trace("write", "log", 1, false, delay, Effect.NONE);
        send("append log 2");
        hit();

        Signal.STOP.send(writer.pid());
        Thread.sleep(delay.plusMillis(300).toMillis());
        assertThat(data.resolve("log")).isEmptyFile();

        Signal.CONT.send(writer.pid());
        await().until(() -> data.resolve("log").toFile().length() == 2);
    }

    /** Docker's filter answers every call that it does not know with EPERM, also the one that stands for a skipped call. */
    @Test
    void the_injected_error_reaches_a_process_under_a_seccomp_allow_list() throws Exception {
        kill();
        String filtered = """
                my $intel = $ARGV[0] eq 'amd64';
                # Loads the call's number, allows it if it is below 1024, and otherwise returns EPERM.
                my $filter = pack '(S C C L)*', 0x20, 0, 0, 0, 0x35, 1, 0, 1024, 6, 0, 0, 0x7fff0000, 6, 0, 0, 0x50001;
                my $program = pack 'S x6 P', 4, $filter;
                syscall($intel ? 157 : 167, 38, 1, 0, 0, 0) == 0 && syscall($intel ? 157 : 167, 22, 2, $program, 0, 0) == 0 or die $!;
                $| = 1;
                open my $log, '>', 'log' or die $!;
                syscall 5000;
                print 'unknown calls fail with ', 0 + $!, "\\n";
                print defined syswrite($log, 'x') ? 'written' : 'errno ' . (0 + $!), "\\n" while <STDIN>;
                """;
        writer = new ProcessBuilder("perl", "-e", filtered, System.getProperty("os.arch"))
                .directory(data.toFile())
                .start();
        assertThat(writer.inputReader().readLine()).isEqualTo("unknown calls fail with 1");
        trace("write", "log", 2, false, Duration.ZERO, Effect.EIO);

        assertThat(List.of(ask(""), ask(""), ask(""))).containsExactly("written", "errno 5", "written");
        assertThat(data.resolve("log")).hasSize(2);
    }

    /** A container's filter would hide a call with an unknown number from the recorder. This filter kills for one. */
    @Test
    void a_sync_that_fails_keeps_its_number() throws Exception {
        kill();
        String filtered = """
                my $intel = $ARGV[0] eq 'amd64';
                my $filter = pack '(S C C L)*', 0x20, 0, 0, 0, 0x35, 1, 0, 1024, 6, 0, 0, 0x7fff0000, 6, 0, 0, 0x80000000;
                my $program = pack 'S x6 P', 4, $filter;
                syscall($intel ? 157 : 167, 38, 1, 0, 0, 0) == 0 && syscall($intel ? 157 : 167, 22, 2, $program, 0, 0) == 0 or die $!;
                $| = 1;
                open my $log, '>', 'log' or die $!;
                print "filtered\\n";
                print syscall($intel ? 74 : 82, fileno $log) == 0 ? 'synced' : 'errno ' . (0 + $!), "\\n" while <STDIN>;
                """;
        writer = new ProcessBuilder("perl", "-e", filtered, System.getProperty("os.arch"))
                .directory(data.toFile())
                .start();
        assertThat(writer.inputReader().readLine()).isEqualTo("filtered");
        trace("fsync", "log", 2, false, Duration.ZERO, Effect.EIO);

        assertThat(List.of(ask(""), ask(""), ask(""))).containsExactly("synced", "errno 5", "synced");
    }

    @Test
    void the_time_of_a_hit_is_that_of_the_call() throws Exception {
        trace("write", "log", 1, false, Duration.ZERO, Effect.EIO);
        long before = System.nanoTime();
        ask("append log 1");
        long after = System.nanoTime();
        hit();

        assertThat(tracer.hitNanos().orElseThrow()).isBetween(before, after);
    }

    @Test
    void a_call_that_fails_afterwards_has_taken_effect() throws Exception {
        trace("write", "log", 1, true, Duration.ZERO, Effect.EIO);

        assertThat(ask("append log 7")).isEqualTo("failed log");
        assertThat(data.resolve("log")).hasSize(7);
    }

    @Test
    void a_process_that_is_frozen_before_a_call_never_makes_it_even_if_the_tracer_is_disarmed() throws Exception {
        Files.createFile(data.resolve("db.tmp.42"));
        trace("rename", "db.tmp.*", 1, false, Duration.ZERO, Effect.FREEZE);
        send("rename db.tmp.42 db");

        assertThat(hit().file()).isEqualTo("db.tmp.42");
        tracer.disarm();
        send("append other 1");
        kill();
        assertThat(data.toFile().list()).containsExactly("db.tmp.42");
    }

    @Test
    void a_process_that_is_frozen_after_a_call_makes_no_other() throws Exception {
        trace("create", "*", 1, true, Duration.ZERO, Effect.FREEZE);
        send("append log 7");

        hit();
        kill();
        assertThat(data.resolve("log")).isEmptyFile();
    }

    @Test
    void a_delay_holds_only_the_calling_thread_and_ends_with_the_tracer() throws Exception {
        trace("write", "slow", 1, false, Duration.ofHours(1), Effect.NONE);
        send("append slow 1");

        hit();
        assertThat(ask("append fast 1")).isEqualTo("done fast");
        tracer.close();
        assertThat(writer.inputReader().readLine()).isEqualTo("done slow");
    }

    @Test
    void a_write_is_torn_between_sectors_and_one_within_a_sector_is_not() throws Exception {
        trace("write", "log", 1, false, Duration.ZERO, Effect.TEAR);
        assertThat(ask("append log 500")).isEqualTo("done log");
        send("append log 1500");

        assertThat(hit().torn()).isEqualTo("524 of its 1500 bytes");
        kill();
        assertThat(data.resolve("log")).hasSize(1024);
    }

    @Test
    void msync_is_selected_by_the_mapped_file_and_torn_between_pages() throws Exception {
        Files.write(data.resolve("other"), new byte[8192]);
        Files.write(data.resolve("queue"), new byte[8192]);
        trace("msync", "queue", 1, false, Duration.ZERO, Effect.TEAR);
        assertThat(ask("msync other")).isEqualTo("done other");
        send("msync queue");

        assertThat(hit()).isEqualTo(new IoTrace.Hit("msync", "queue", "4096 of its 8192 bytes"));
    }

    @Test
    void a_traced_process_can_be_paused_and_resumed_and_takes_no_second_tracer() throws Exception {
        trace("write", "*", 0, false, Duration.ZERO, Effect.NONE);
        assertThatThrownBy(() -> IoTracer.of(
                        writer.pid(), IoRule.everySync(Duration.ZERO, Effect.NONE), directory.resolve("second")))
                .hasMessageStartingWith("cannot trace pid " + writer.pid());
        Signal.STOP.send(writer.pid());
        await().until(() -> ProcFs.state(writer.pid()).equals(Optional.of('t')));
        Signal.CONT.send(writer.pid());

        assertThat(ask("append log 1")).isEqualTo("done log");
        assertThat(tracer.trace().calls()).extracting(IoTrace.Call::file).containsExactly("log");
    }
}
