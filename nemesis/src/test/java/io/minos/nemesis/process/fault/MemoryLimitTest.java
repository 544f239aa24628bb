package io.minos.nemesis.process.fault;

import static io.minos.nemesis.Eventually.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.minos.checker.history.index.EvidenceKind;
import io.minos.nemesis.cluster.Capabilities;
import io.minos.nemesis.cluster.Nodes;
import io.minos.nemesis.cluster.Processes;
import io.minos.nemesis.fault.Evidence;
import io.minos.nemesis.fault.Trigger;
import io.minos.nemesis.fault.definition.Injection;
import io.minos.nemesis.process.Host;
import io.minos.nemesis.process.JavaCommand;
import io.minos.nemesis.process.NodeThreads;
import io.minos.nemesis.testkit.Prerequisites;
import io.minos.nemesis.threads.Deadline;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.SplittableRandom;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.AnnotatedElementContext;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.io.TempDirFactory;

/** Limits the memory of a shell, which runs the commands that it is sent. */
@Tag("programs")
final class MemoryLimitTest {
    private static final String ALLOCATE =
            "text=x; while [ ${#text} -lt 64000000 ]; do text=$text$text; done;" + " read -r _";

    private static final String LIMIT_FILES = "$(for path in $(grep -o '/.*minos-memory-.*' /proc/$$/cgroup); do echo"
            + " /sys/fs/cgroup/memory$path/memory.limit_in_bytes /sys/fs/cgroup$path/memory.max; done)";

    /** Stands for Minos: it limits a process, prints the cgroup, and waits to be killed. */
    static final class Injector {
        public static void main(String[] arguments) throws IOException {
            var node = new NodeThreads(Host.HERE, List.of(Long.valueOf(arguments[0])));
            System.out.println(MemoryCgroup.around(node, 1 << 20).held().said().get(0));
            Deadline.pause(600_000);
        }
    }

    private final class Shell implements Nodes, Processes {
        @Override
        public List<String> nodes() {
            return List.of("n1");
        }

        @Override
        public boolean answers(String node, Duration deadline) {
            return true;
        }

        @Override
        public OptionalLong pid(String node) {
            return shell().isAlive() ? OptionalLong.of(shell().pid()) : OptionalLong.empty();
        }

        @Override
        public int kill(String node) {
            return shell().destroyForcibly().onExit().join().exitValue();
        }

        @Override
        public void start(String node) throws IOException {
            shells.add(new ProcessBuilder("sh")
                    .redirectError(ProcessBuilder.Redirect.DISCARD)
                    .start());
        }
    }

    private final List<Process> shells = new ArrayList<>();
    private final List<Evidence> seen = new ArrayList<>();
    private final Shell node = new Shell();

    @BeforeEach
    void start() throws IOException {
        Prerequisites.assumeMemoryCgroups();
        node.start("n1");
    }

    @AfterEach
    void stop() {
        shells.forEach(shell -> shell.destroyForcibly().onExit().join());
    }

    private Process shell() {
        return shells.get(shells.size() - 1);
    }

    private String cgroups() throws IOException {
        return Files.readString(Path.of("/proc/" + shell().pid() + "/cgroup"));
    }

    /** Runs the command under the fault, until it or the shell ends. */
    private void underLimit(String command) throws IOException {
        String before = cgroups();
        var fault = new MemoryLimit(new Injection(
                "f1",
                Map.of("leave", "4MiB"),
                new Trigger.After(Duration.ZERO),
                Duration.ZERO,
                false,
                node.nodes(),
                List.of(),
                Capabilities.of(node).with(Processes.class, node),
                new SplittableRandom(1),
                () -> false,
                List::of,
                false));
        fault.inject(seen::add);
        try {
            assertThat(cgroups()).contains("minos-memory-");
            shell().outputWriter(StandardCharsets.UTF_8)
                    .append(command)
                    .append("; echo\n")
                    .flush();
            await().until(() -> !shell().isAlive() || shell().getInputStream().available() > 0);
        } finally {
            fault.heal(seen::add);
        }
        assertThat(cgroups()).isEqualTo(before);
    }

    private void assertProvedBy(EvidenceKind kind) {
        assertThat(Evidence.prove(seen)).as("%s", seen).isTrue();
        assertThat(seen).extracting(one -> one.facts().kind()).contains(kind);
    }

    @Test
    void a_node_that_the_kernel_kills_is_started_again() throws IOException {
        underLimit(ALLOCATE);

        assertProvedBy(EvidenceKind.OOM_KILL);
        assertThat(shells).hasSize(2);
    }

    @Test
    void an_oom_kill_of_a_child_ends_the_whole_node() throws IOException {
        underLimit("(echo 1000 >/proc/self/oom_score_adj; " + ALLOCATE + ")");

        assertProvedBy(EvidenceKind.OOM_KILL);
        assertThat(shells).hasSize(2);
    }

    @Test
    void a_node_lives_on_if_the_kernel_can_reclaim_its_page_cache(@TempDir(factory = InTarget.class) Path directory)
            throws IOException {
        String write = "dd if=/dev/zero of='" + directory + "/log' bs=256k count=40 oflag=dsync";

        underLimit("until grep -qsx 4194304 " + LIMIT_FILES + "; do " + write + "; done; " + write);

        assertProvedBy(EvidenceKind.MEMORY_RECLAIM);
        assertThat(shells).hasSize(1);
    }

    @Test
    void files_in_a_tmpfs_do_not_count_although_the_kernel_cannot_reclaim_them() throws IOException {
        Path log = Files.createTempFile(Path.of("/dev/shm"), "minos", ".log");
        try {
            String write = "dd if=/dev/zero of=" + log + " bs=256k count=64 conv=notrunc oflag=append && sleep 0.1";
            underLimit(write + " && " + write);
            assertThat(Files.size(log)).isEqualTo(32 << 20);
            assertThat(shells).hasSize(1);
            assertThat(Evidence.prove(seen)).isFalse();

            seen.clear();
            assertThat(shell().getInputStream().read()).isEqualTo('\n');
            underLimit("rm " + log + " && " + write + " && " + ALLOCATE);
            assertProvedBy(EvidenceKind.OOM_KILL);
        } finally {
            Files.deleteIfExists(log);
        }
    }

    /** The pages of a file in {@code /tmp} may be those of a tmpfs, which cannot be reclaimed. */
    static final class InTarget implements TempDirFactory {
        @Override
        public Path createTempDirectory(AnnotatedElementContext element, ExtensionContext context) throws IOException {
            return Files.createTempDirectory(
                    Files.createDirectories(Path.of("target").toAbsolutePath()), "memory");
        }
    }

    @Test
    void a_limit_that_the_node_never_meets_has_no_effect() throws IOException {
        underLimit("true");

        assertThat(Evidence.prove(seen)).isFalse();
        assertThat(seen).extracting(Evidence::detail).anyMatch(detail -> detail.contains("never met its limit"));
    }

    @Test
    void the_cgroup_is_removed_when_minos_is_killed() throws IOException {
        String before = cgroups();
        Process minos = new ProcessBuilder(JavaCommand.of(
                        "-XX:TieredStopAtLevel=1",
                        "-cp",
                        System.getProperty("java.class.path"),
                        Injector.class.getName(),
                        Long.toString(shell().pid())))
                .redirectError(ProcessBuilder.Redirect.DISCARD)
                .start();
        Path cgroup;
        try {
            await().until(() -> minos.getInputStream().available() > 0 || !minos.isAlive());
            cgroup = Path.of(
                    String.valueOf(minos.inputReader(StandardCharsets.UTF_8).readLine()));
            assertThat(cgroup).isDirectory();
        } finally {
            minos.destroyForcibly();
        }

        await().until(() -> Files.notExists(cgroup));
        assertThat(cgroups()).isEqualTo(before);
    }

    @Test
    void a_host_without_a_writable_cgroup_says_what_it_needs() throws IOException {
        Prerequisites.assumePrograms("setpriv");
        var unprivileged = new Host(List.of("setpriv", "--reuid=65534", "--regid=65534", "--clear-groups"), false);

        assertThat(MemoryCgroup.missing(unprivileged).orElseThrow())
                .startsWith("needs root or a delegated memory controller")
                .contains("may not create a cgroup in /sys");
    }
}
