package io.minos.nemesis.canary;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.minos.nemesis.testkit.Prerequisites;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

@Tag("programs")
final class CanaryTest {
    @TempDir
    Path directory;

    @BeforeAll
    static void assumeEquippedMachine() {
        Prerequisites.assumeMounts();
        Prerequisites.assumeNetworkNamespaces();
        Prerequisites.assumeRecorder();
        Prerequisites.assumeMemoryCgroups();
        Prerequisites.assumePrograms("strace", "tc", "mkfs.ext4", "xfs_io");
        assumeTrue(Files.isWritable(Path.of("/dev/loop-control")), "needs loop devices");
    }

    @ParameterizedTest
    @EnumSource
    void it_passes_on_a_machine_that_has_everything(Canary canary) {
        assertThat(canary.failure()).isEmpty();
    }

    @Test
    void it_runs_once() {
        assertThat(Canary.THROTTLE.failure()).isEmpty();
        Thread.currentThread().interrupt(); // No canary could pass now.
        try {
            assertThat(Canary.THROTTLE.failure()).isEmpty();
        } finally {
            assertThat(Thread.interrupted()).isTrue();
        }
    }

    /** In the first row the recorder does not learn of a failed sync, as it once did not in containers and on ARM64. */
    @ParameterizedTest
    @CsvSource(delimiter = '#', quoteCharacter = '`', textBlock = """
        FAILED_SYNCS # disk/io-tracer.pl # spoil_sync($thread, $call) : # skip_call($thread, $errno) : # pages of a
        IO_POINTS # disk/io-tracer.pl # ENOSPC => 28 # ENOSPC => 0 # does not fail with ENOSPC
        IO_POINTS # disk/io-tracer.pl # $call->{tear}[0]); # $call->{tear}[1]); # leaves 65536 bytes
        IO_POINTS # disk/io-tracer.pl # if ($rule{effect} eq 'freeze') # if (0) # does not stop at its crash point
        RECORDER # disk/crash/disk-recorder.pl # $path, length => $WHOLE] # $path, length => 0] # loses synced bytes
        RECORDER # disk/crash/disk-recorder.pl # [1, 64, sub # [1001, 1064, sub # does not see how a file changes
        RECORDER # disk/crash/disk-recorder.pl # 1024 * (map # 2048 * (map # exactly its page
        READ_ONLY # disk/fail-device.sh # device=$( # exit; device=$( # a read-only disk takes a write
        CLOCK # clock/write-vdso.sh # of="/proc/$pid/mem" # of=/dev/null # does not show the intended time
        THROTTLE # process/fault/throttle.sh # shift 4 # shift 4; quota=900000 run=9 stop=0 # not slowed down
        MEMORY # process/fault/limit-memory.sh # bytes=$1; # bytes=1073741824; # takes memory beyond its limit
        MEMORY # process/fault/lift-memory-limit.sh # s/^oom_kill //p # s/^oom_kill .*/0/p # does not count an OOM
        STALL # process/fault/stall-thread.sh # inject=all # inject=no-such-call # cannot attach
        RANDOM_PACKETS # canary/send-packets.sh # dport 9 $2 # dport 9 # 64 of 64 packets
        """)
    void it_fails_when_its_mechanism_is_broken(
            Canary canary, String script, String correct, String broken, String symptom) throws Exception {
        plant("io/minos/nemesis/" + script, correct, broken);

        assertThat(failureWithPlantedScript(canary))
                .contains("fails its canary on this machine", symptom, "remediable=false");
    }

    private void plant(String resource, String correct, String broken) throws IOException {
        try (InputStream original = Objects.requireNonNull(Canary.class.getResourceAsStream("/" + resource))) {
            String script = new String(original.readAllBytes(), StandardCharsets.UTF_8);
            assertThat(script).contains(correct);
            Files.createDirectories(directory.resolve(resource).resolveSibling(""));
            Files.writeString(directory.resolve(resource), script.replace(correct, broken));
        }
    }

    private String failureWithPlantedScript(Canary canary) throws IOException, ReflectiveOperationException {
        List<URL> path = new ArrayList<>(List.of(directory.toUri().toURL()));
        for (String entry : System.getProperty("java.class.path").split(File.pathSeparator, -1)) {
            path.add(Path.of(entry).toUri().toURL());
        }
        try (var loader = new URLClassLoader(path.toArray(URL[]::new), ClassLoader.getPlatformClassLoader())) {
            Class<?> type = loader.loadClass(Canary.class.getName());
            return String.valueOf(type.getMethod("failure")
                    .invoke(type.getField(canary.name()).get(null)));
        }
    }
}
