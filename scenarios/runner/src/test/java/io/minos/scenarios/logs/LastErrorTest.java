package io.minos.scenarios.logs;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

class LastErrorTest {
    @TempDir
    Path directory;

    /** As etcd 3.4.23, Go, the reference node and shells print them. */
    static Stream<Arguments> logs() {
        return Stream.of(
                Arguments.of("etcdmain: listen tcp 127.0.0.1:1: bind: address already in use", """
                        2026-12-21 04:26:22.367089 N | etcdmain: the server is already initialized as member before, starting as etcd member...
                        2026-12-21 04:26:22.367596 C | etcdmain: listen tcp 127.0.0.1:1: bind: address already in use
                        """),
                Arguments.of(
                        "discovery failed: couldn't find local name \"größer\" in the initial cluster configuration",
                        """
                        {"level":"info","ts":"2026-12-21T04:26:22.234Z","caller":"embed/etcd.go:375","msg":"closing etcd server","error":""}
                        {"level":"fatal","ts":"2026-12-21T04:26:22.234Z","caller":"etcdmain/etcd.go:271","msg":"discovery failed","error":"couldn't find local name \\"größer\\" in the initial cluster configuration","stacktrace":"main.main\\n\\tgo.etcd.io/etcd/main.go:28"}
                        {"level":"info","ts":"2026-12-21T04:26:22.235Z","caller":"embed/etcd.go:375","msg":"closed etcd server"}
                        """),
                Arguments.of("flag provided but not defined: -nonsense", """
                        flag provided but not defined: -nonsense
                        Usage:

                          etcd [flags]
                            Start an etcd server.
                        """),
                Arguments.of("panic: freepages: failed to get all reachable pages", """
                        2026-12-21 04:26:22.367089 I | embed: name = n1
                        panic: freepages: failed to get all reachable pages

                        goroutine 110 [running]:
                        go.etcd.io/bbolt.(*DB).freepages.func2(0xc000092840)
                        \t/go/src/bbolt/db.go:1003 +0xe5
                        """),
                Arguments.of(
                        "rafthttp: health check for peer 8211f1d0f64f3269 could not connect: connection refused", """
                        2026-12-21 04:26:22.1 W | rafthttp: health check for peer 8211f1d0f64f3269 could not connect: connection refused
                        2026-12-21 04:26:22.2 I | raft: 91bc3c398fb3c146 became candidate at term 12
                        """),
                Arguments.of(
                        "raft: 91bc3c398fb3c146 became leader at term 2",
                        "2026-12-21 04:26:22.1 W | pkg/fileutil: check file permission\n"
                                + "2026-12-21 04:26:22.2 I | raft: 91bc3c398fb3c146 became leader at term 2\n"
                                        .repeat(10)),
                Arguments.of("java.io.EOFException", """
                        2026-12-29 13:05:36.389 [main] ERROR QuorumPeerMain - Unexpected exception, exiting abnormally
                        java.io.EOFException
                        \tat java.base/java.io.DataInputStream.readInt(DataInputStream.java:386)
                        2026-12-29 13:05:36.391 [main] INFO ZKAuditProvider - ZooKeeper audit is disabled.
                        2026-12-29 13:05:36.396 [main] ERROR ServiceUtils - Exiting JVM with code 1
                        """),
                Arguments.of("wrapper: 2: etcdd: not found", "starting\nwrapper: 2: etcdd: not found\n"),
                Arguments.of("out of order", "begins\nout of order\n\n"),
                Arguments.of("7:S # Bad file format", "7:S # Bad file format\n8:X # +monitor master\n"),
                Arguments.of("{cut", "{cut"),
                Arguments.of("nothing", "\n"));
    }

    @ParameterizedTest
    @MethodSource("logs")
    void the_line_that_tells_most_is_the_last_word(String telling, String log) throws Exception {
        assertThat(LastError.of(Files.writeString(directory.resolve("n1.log"), log)))
                .isEqualTo(telling);
    }

    @Test
    void they_are_one_short_line_without_control_characters_whatever_was_printed() throws Exception {
        Path log = Files.write(
                directory.resolve("n1.log"),
                ("größer \u001b[31m\0" + "x".repeat(5_000)).getBytes(StandardCharsets.ISO_8859_1));

        assertThat(LastError.of(log))
                .startsWith("größer  [31m xxx")
                .hasSizeLessThan(500)
                .endsWith("…");
        assertThat(LastError.of(directory.resolve("none.log")))
                .startsWith("nothing readable")
                .contains("none.log");
    }
}
