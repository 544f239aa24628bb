package io.minos.scenarios.launcher;

import static org.assertj.core.api.Assertions.assertThat;

import io.minos.nemesis.process.Exec;
import io.minos.scenarios.cli.StoreRuns;
import io.minos.scenarios.launcher.MadeUpCheckout.Ended;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The launcher on Alpine, which has BusyBox and no bash, and on systems other than Linux. */
@Timeout(120)
class OtherSystemsTest {
    @TempDir
    Path directory;

    /** Returns a directory that has BusyBox's programs and no others. */
    private Path busyBox() throws IOException {
        StoreRuns.assumeInstalled("busybox");
        Path bin = Files.createDirectory(directory.resolve("busybox"));
        assertThat(Exec.ask(List.of("busybox", "--install", "-s", bin.toString()), Duration.ofMinutes(1))
                        .status())
                .hasValue(0);
        return bin;
    }

    private static Ended run(MadeUpCheckout minos, String path, String... arguments) throws Exception {
        ProcessBuilder launcher = minos.launcher("exit 100", arguments);
        launcher.environment().put("PATH", minos.home().resolve("bin") + ":" + path);
        return MadeUpCheckout.end(launcher.start());
    }

    @Test
    @Tag("programs")
    void a_checkout_builds_once_and_a_package_installs_with_busybox_and_bash() throws Exception {
        Path bin = busyBox();
        MadeUpCheckout checkout = MadeUpCheckout.in(directory.resolve("checkout"));
        assertThat(run(checkout, bin.toString(), "check"))
                .isEqualTo(new Ended(
                        255, "", "minos: there is no bash on the PATH: please install it (Alpine: apk add bash)\n"));
        Files.createSymbolicLink(bin.resolve("bash"), Path.of("/bin/bash"));

        assertThat(run(checkout, bin.toString(), "check")).returns(0, Ended::code);
        assertThat(run(checkout, bin.toString(), "check")).isEqualTo(new Ended(0, "", ""));
        Files.writeString(checkout.home().resolve("scenarios/src/main/Some.java"), "changed");
        assertThat(run(checkout, bin.toString(), "check")).returns(0, Ended::code);
        assertThat(checkout.builds()).hasSize(2);

        MadeUpCheckout unpacked = SetupTest.installable(directory.resolve("unpacked"));
        for (int time = 0; time < 2; time++) {
            Ended setup = run(
                    unpacked,
                    bin.toString(),
                    "setup",
                    "--prefix",
                    directory.resolve("prefix").toString());
            assertThat(setup.err()).isEmpty();
            assertThat(setup.out()).contains("Installed minos 7.8");
        }
    }

    @ParameterizedTest
    @CsvSource({
        "run, 255",
        "hunt, 255",
        "'compare --targets a,b', 255",
        "run --help, 0",
        "check, 0",
        "gate, 0",
        "compare a b, 0",
        "serve, 0"
    })
    void without_linux_only_the_commands_that_start_nodes_are_refused(String command, int code) throws Exception {
        ProcessBuilder launcher = MadeUpCheckout.packaged(directory).launcher("exit 100", command.split(" "));
        launcher.environment().put("OSTYPE", "darwin23");

        Ended ended = MadeUpCheckout.end(launcher.start());

        assertThat(ended.code()).as(ended.err()).isEqualTo(code);
        assertThat(ended.err().contains("needs Linux, and this is darwin23")).isEqualTo(code != 0);
    }
}
