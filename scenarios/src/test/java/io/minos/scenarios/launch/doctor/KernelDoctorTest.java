package io.minos.scenarios.launch.doctor;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.minos.nemesis.process.Exec;
import io.minos.nemesis.process.JavaCommand;
import io.minos.scenarios.cli.Main;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The doctor without a store. */
@Tag("programs")
class KernelDoctorTest {
    @Test
    void it_names_the_one_option_that_the_kernel_lacks(@TempDir Path programs) throws IOException {
        assumeTrue(
                Exec.ask(
                                List.of("sh", "-c", "command -v nft tc && unshare --net nft list tables"),
                                Duration.ofSeconds(60))
                        .succeeded(),
                "it needs root, nft and tc");
        // This is how nft fails on a kernel without the option.
        Files.writeString(programs.resolve("nft"), """
                #!/bin/sh
                case $* in *socket*) echo 'Error: Could not process rule: No such file or directory' >&2; exit 1 ;; esac
                PATH=${PATH#*:} exec nft "$@"
                """).toFile().setExecutable(true);

        String said = doctor(programs + ":" + System.getenv("PATH"));

        assertThat(said)
                .contains(
                        "ok veth",
                        "ok nft nat",
                        "ok nft dup",
                        "ok htb",
                        "status 2",
                        "FAILED nft socket needs a kernel with CONFIG_NFT_SOCKET (Error: Could not process rule",
                        "\n for --hosts namespaces and Compose files")
                .containsOnlyOnce("CONFIG_");
    }

    @Test
    void without_perl_it_asks_for_perl_and_for_no_other_kernel(@TempDir Path programs) throws IOException {
        assumeTrue(
                Exec.ask(List.of("unshare", "--net", "true"), Duration.ofSeconds(60))
                        .succeeded(),
                "it needs root");
        for (String directory : System.getenv("PATH").split(":", -1)) {
            for (File program : Stream.ofNullable(new File(directory).listFiles())
                    .flatMap(Stream::of)
                    .toList()) {
                Path link = programs.resolve(program.getName());
                if (program.isFile() && !program.getName().equals("perl") && !Files.isSymbolicLink(link)) {
                    Files.createSymbolicLink(link, program.toPath().toAbsolutePath());
                }
            }
        }

        String said = doctor(programs.toString());
        for (File link : programs.toFile().listFiles()) { // JUnit would log a warning for each link that it deletes.
            Files.delete(link.toPath());
        }

        assertThat(said)
                .contains("status 2", "FAILED seccomp needs perl: apt install perl-base\n")
                .doesNotContain("Linux 5.19", "as root");
        boolean lacksMore = said.lines().anyMatch(line -> line.contains("FAILED") && !line.contains("needs perl"));
        assertThat(said.contains("Only Perl is missing")).as(said).isNotEqualTo(lacksMore);
    }

    private static String doctor(String path) {
        return Exec.ask(
                        List.of(
                                "sh",
                                "-c",
                                "\"$@\"; echo status $?",
                                "test",
                                "env",
                                "PATH=" + path,
                                JavaCommand.PROGRAM,
                                "-XX:-UsePerfData",
                                "-XX:TieredStopAtLevel=1",
                                "-cp",
                                System.getProperty("java.class.path"),
                                Main.class.getName(),
                                "doctor"),
                        Duration.ofSeconds(120))
                .text()
                .replaceAll(" +", " ");
    }
}
