package io.minos.nemesis.fault;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.minos.nemesis.fault.IoPoints.Point;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** How points are named in scenarios, and learned from traces. */
final class IoPointsTest {
    @TempDir
    Path directory;

    @ParameterizedTest
    @CsvSource({
        "member/wal/000000000000000a-00000000000003ef.wal, member/wal/*-*.wal",
        "member/snap/db.tmp.1247456023, member/snap/db.tmp.*",
        "member/snap/tmp8812, member/snap/tmp*",
        "member/snap/db, member/snap/db",
        "log/metadata.cq4t, log/metadata.cq4t",
        "tmp.Xk3fQ9, tmp.*",
        "., .",
        "obs/BtyKFnql, obs/*",
        "obs/RrdbXrg1, obs/*",
        "obs/awUGe42u, obs/*",
        "S-R3F-VvbqTv7R/msgs, S-R3F-*/msgs",
        "acceptedEpoch.tmp, acceptedEpoch.tmp",
        "MANIFEST, MANIFEST",
        "ib_logfile0, ib_logfile0"
    })
    void numbers_and_random_words_in_a_path_are_generalised(String file, String pattern) {
        assertThat(IoPoints.pattern(file)).isEqualTo(pattern);
    }

    @Test
    void points_are_counted_by_activity_call_and_pattern_and_read_back() throws IOException {
        Files.writeString(
                directory.resolve(IoPoints.traceName("f1", "n1", IoActivity.LOAD)),
                "attached\ncall\twrite\t1.wal\t5\ncall\twrite\t2.wal\t5\ncall\tfsync\t2.wal\t5\ncall\twrite\tunfinis");
        Files.writeString(
                directory.resolve(IoPoints.traceName("f2", "n1", IoActivity.START)), "call\twrite\t3.wal\t5\n");

        IoPoints learned = IoPoints.ofTraces(directory);
        learned.write(directory.resolve("points.json"));

        assertThat(learned.points())
                .containsExactly(
                        new Point(IoActivity.LOAD, "fsync", "*.wal", 1),
                        new Point(IoActivity.LOAD, "write", "*.wal", 2),
                        new Point(IoActivity.START, "write", "*.wal", 1));
        assertThat(IoPoints.read(directory.resolve("points.json"))).isEqualTo(learned);
        assertThat(Files.getPosixFilePermissions(directory.resolve("points.json")))
                .isEqualTo(Files.getPosixFilePermissions(Files.createFile(directory.resolve("other"))));
    }

    @Test
    void a_temporary_copy_of_a_file_gets_a_pattern_even_if_its_ending_looks_like_a_word() throws IOException {
        Files.writeString(
                directory.resolve(IoPoints.traceName("f1", "n1", IoActivity.START)),
                Stream.of(
                                "write\tmy.conf.orwmyf",
                                "rename\tmy.conf.orwmyf",
                                "rename\tmy.conf.Reoj1t",
                                "fsync\tmy.conf",
                                "rename\t7.saving")
                        .map(call -> "call\t" + call + "\t5\n")
                        .collect(Collectors.joining()));

        assertThat(IoPoints.ofTraces(directory).points())
                .extracting(point -> point.call() + " " + point.file() + " " + point.count())
                .containsExactly("rename *.saving 1", "fsync my.conf 1", "rename my.conf.* 2", "write my.conf.* 1");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "{",
                "[]",
                "{\"points\": [{\"during\": \"load\", \"call\": \"stat\", \"file\": \"a\", \"count\": 1}]}"
            })
    void a_damaged_file_is_refused(String text) throws IOException {
        Path file = Files.writeString(directory.resolve("points.json"), text);

        assertThatThrownBy(() -> IoPoints.read(file)).hasMessageContaining("is not a list of I/O points; delete it");
    }

    @ParameterizedTest
    @CsvSource({
        "kill, call, stat, call must be any",
        "torn-write, call, fsync, for a torn write",
        "torn-write, position, after, inside the call",
        "kill, file, /etc/passwd, below the data directory",
        "kill, count, 0, count must be",
        "delay, delay, 0s, must be positive",
        "kill, down, 61s, at most 60s",
        "eio, call, send, for the action eio",
        "kill, during, lunch, during must be one of load"
    })
    void a_malformed_point_is_refused(String action, String parameter, String value, String message) {
        FaultSpec spec = FaultSpec.of(FaultKind.IO_POINT, new Target.Any()).with("action", action);

        assertThatThrownBy(() -> spec.with(parameter, value)).hasMessageContaining(message);
    }

    @Test
    void a_point_has_the_needs_of_its_action_and_its_activity() {
        FaultSpec spec = FaultSpec.of(FaultKind.IO_POINT, new Target.Any());

        assertThat(spec.includedKinds()).isEmpty();
        assertThat(spec.with("action", "torn-write")
                        .with("during", "defragmentation")
                        .includedKinds())
                .containsExactly(FaultKind.POWER_CUT, FaultKind.DEFRAGMENT);
    }
}
