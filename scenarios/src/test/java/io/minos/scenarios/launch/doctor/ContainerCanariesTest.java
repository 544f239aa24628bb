package io.minos.scenarios.launch.doctor;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.minos.nemesis.process.Exec;
import io.minos.nemesis.process.JavaCommand;
import io.minos.scenarios.cli.Main;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs the canaries with the capabilities and the seccomp filter of a container that Docker starts by default. */
@Tag("programs")
class ContainerCanariesTest {
    private static final Path CONTAINER = Path.of(System.getProperty("minos.home"), ".ci/containers/unprivileged");

    @BeforeAll
    static void assumeRoot() {
        assumeTrue(
                System.getProperty("os.arch").equals("amd64")
                        && Exec.ask(
                                        List.of(
                                                "sh",
                                                "-c",
                                                "for p in perl strace ip setpriv; do command -v $p || exit; done; unshare --pid --net --mount true"),
                                        Duration.ofSeconds(60))
                                .succeeded(),
                "it needs root, perl, strace, ip and setpriv on x86-64");
    }

    private static String minos(List<String> options, String... arguments) {
        List<String> command = new ArrayList<>(List.of(CONTAINER.toString()));
        command.addAll(options);
        command.addAll(JavaCommand.of(
                "-XX:TieredStopAtLevel=1",
                "-Dminos.home=" + System.getProperty("minos.home"),
                "-cp",
                System.getProperty("java.class.path"),
                Main.class.getName()));
        command.addAll(List.of(arguments));
        return Exec.ask(command, Duration.ofSeconds(180)).text().replaceAll(" +", " ");
    }

    @Test
    void with_sys_ptrace_all_canaries_pass_that_need_no_mount() {
        assertThat(minos(List.of("--ptrace"), "doctor"))
                .contains("ok seccomp", "ok ptrace", "ok failed syncs", "ok strace", "ok cpu limit", "ok vdso")
                .contains("FAILED tmpfs needs root", "FAILED loop devices needs root")
                .contains("\nMinos runs as root, but without all of root's capabilities", "add --privileged")
                .doesNotContain("its canary", "Try it as root");
    }

    @Test
    void without_it_a_sync_that_would_lose_no_pages_is_refused_by_name(@TempDir Path directory) throws IOException {
        Path scenario = Files.writeString(directory.resolve("syncs.yaml"), """
                name: syncs
                workloads: [{kind: register}]
                cluster: {nodes: 1}
                duration: 5s
                faults:
                  - {kind: disk-error, at: 1s, for: 200ms}
                  - {kind: io-point, at: 2s, for: 200ms, parameters: {call: fsync, action: eio}}
                  - {kind: slow-disk, at: 3s, for: 200ms}
                """);

        assertThat(minos(List.of(), "run", scenario.toString(), "--dry-run"))
                .contains(
                        "the fault disk-error fails its canary on this machine: a failed sync loses no pages",
                        "--cap-add SYS_PTRACE");
    }
}
