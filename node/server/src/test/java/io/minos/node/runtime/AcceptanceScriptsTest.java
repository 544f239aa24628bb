package io.minos.node.runtime;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.minos.node.wal.chronicle.ChildJvm;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Runs the acceptance scripts, which compare what etcdctl 3.4 prints for the node with transcripts of etcd 3.4.23.
 * They are not part of the repository, and take minutes, so only the deep tests run them.
 */
@Tag("oracle")
@Tag("programs")
@Tag("long")
class AcceptanceScriptsTest {
    private static final Path CHECKOUT = Path.of("../..").toAbsolutePath().normalize();
    private static final String PROPERTY = "minos.acceptance";
    private static final long SCRIPT_MINUTES_MAX = 10;

    @TempDir
    private Path dir;

    @ParameterizedTest
    @ValueSource(strings = {"start", "v3", "v2", "tls", "nospace", "restore"})
    void etcdctl_prints_the_same_as_for_etcd(String name) throws Exception {
        Path scripts = scripts();
        List.of("etcdctl", "curl", "openssl", "python3", "ip").forEach(ServerProcesses::require);
        // The scripts use etcd's default ports, so they must not share the machine's network.
        assumeTrue(run(List.of("unshare", "--net", "true"), Map.of()) == 0, "a network namespace needs root");
        run(List.of("etcdctl", "version"), Map.of());
        assumeTrue(output().contains("etcdctl version: 3.4."), "the etcdctl on the PATH is not 3.4");

        String node = nodeCommand();
        // etcdctl would write and read etcd's data directories, whose format is not the node's.
        int exitCode = run(
                List.of("bash", scripts.resolve(name + ".sh").toString()),
                Map.of("NODE_CMD", node, "RESTORE_CMD", node + " restore", "BACKUP_CMD", node + " backup"));
        List<String> lines =
                output().lines().filter(line -> !line.startsWith("PASS ")).toList();
        assertThat(lines).anyMatch(line -> line.matches(name + ": [1-9][0-9]* passed, 0 failed .*"));
        assertThat(exitCode).as("the exit code after %s", lines).isZero();
        System.out.println(lines.get(lines.size() - 1));
    }

    /** A directory that was named must exist, and only the default one may be missing. */
    private static Path scripts() {
        assumeTrue(Boolean.getBoolean("minos.deep"), "only the deep tests run the acceptance scripts");
        String named = System.getProperty(PROPERTY);
        Path scripts =
                CHECKOUT.resolve(named == null ? "../shared/acceptance" : named).normalize();
        assumeTrue(named != null || Files.isDirectory(scripts), "there are no acceptance scripts at " + scripts);
        assertThat(scripts).as("-D%s", PROPERTY).isDirectory();
        return scripts;
    }

    /** The scripts split the command at spaces and put it into patterns of sed, so it must be one short word. */
    private String nodeCommand() throws IOException {
        String words = ChildJvm.command(Main.class).stream()
                .map(word -> "'" + word.replace("'", "'\\''") + "'")
                .collect(Collectors.joining(" "));
        Path command = Files.writeString(dir.resolve("node"), "#!/bin/sh\nexec " + words + " \"$@\"\n");
        assertThat(command.toFile().setExecutable(true)).isTrue();
        return command.toString();
    }

    private int run(List<String> command, Map<String, String> environment) throws IOException, InterruptedException {
        var builder = new ProcessBuilder(command)
                .redirectErrorStream(true)
                .redirectOutput(dir.resolve("out").toFile());
        // Other variables could select an existing cluster, or make the scripts overwrite their transcripts.
        builder.environment().keySet().retainAll(List.of("HOME", "LANG"));
        builder.environment().putAll(Map.of("PATH", System.getenv("PATH") + ":/usr/sbin", "TMPDIR", dir.toString()));
        builder.environment().putAll(environment);
        Process process = builder.start();
        try {
            boolean ended = process.waitFor(SCRIPT_MINUTES_MAX, TimeUnit.MINUTES);
            assertThat(ended).as("%s ends in time, after %s", command, output()).isTrue();
            return process.exitValue();
        } finally {
            process.descendants().forEach(ProcessHandle::destroyForcibly);
            process.destroyForcibly();
        }
    }

    private String output() throws IOException {
        return Files.readString(dir.resolve("out"));
    }
}
