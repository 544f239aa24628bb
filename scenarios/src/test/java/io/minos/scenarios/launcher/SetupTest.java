package io.minos.scenarios.launcher;

import static org.assertj.core.api.Assertions.assertThat;

import io.minos.scenarios.cli.Cli;
import io.minos.scenarios.launcher.MadeUpCheckout.Ended;
import io.minos.scenarios.manual.Manual;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** {@code minos setup}, of a package with the real scripts and empty jars. */
@Timeout(60)
class SetupTest {
    @TempDir
    Path directory;

    private MadeUpCheckout unpacked;
    private Path prefix;

    /** Returns a package that can install itself. */
    static MadeUpCheckout installable(Path home) throws IOException {
        MadeUpCheckout made = MadeUpCheckout.packaged(home);
        Files.copy(Manual.ROOT.resolve("scenarios/distribution/setup"), home.resolve("lib/setup"));
        Files.writeString(home.resolve("lib/contents"), "README.md\nlib\nminos\n");
        Files.writeString(home.resolve("README.md"), "the manual");
        return made;
    }

    @BeforeEach
    void unpack() throws IOException {
        unpacked = installable(directory.resolve("unpacked"));
        prefix = directory.resolve("my home/.local");
    }

    private Ended setup(String... arguments) throws IOException, InterruptedException {
        ProcessBuilder builder = unpacked.launcher("", "setup");
        builder.command().addAll(List.of(arguments));
        builder.environment().put("HOME", prefix.getParent().toString());
        return MadeUpCheckout.end(builder.start());
    }

    @Test
    void it_installs_the_command_and_the_manual_in_the_home_directory() throws Exception {
        Ended ended = setup();

        assertThat(ended.code()).as(ended.err()).isZero();
        assertThat(ended.out())
                .contains("Installed minos 7.8 (4567ef) as " + prefix.resolve("bin/minos"), "export PATH=");
        assertThat(prefix.resolve("bin/minos").toRealPath())
                .isEqualTo(prefix.toRealPath().resolve("share/minos/minos"));
        assertThat(prefix.resolve("share/minos/README.md")).hasContent("the manual");
    }

    @Test
    void an_upgrade_removes_the_old_jars_and_keeps_the_users_runs() throws Exception {
        setup();
        Path installed = prefix.resolve("share/minos");
        Files.createFile(installed.resolve("lib/old.jar"));
        Files.writeString(Files.createDirectory(installed.resolve("runs")).resolve("result.json"), "{}");

        assertThat(setup().code()).isZero();

        assertThat(installed.resolve("lib/old.jar")).doesNotExist();
        assertThat(installed.resolve("runs/result.json")).hasContent("{}");
        assertThat(prefix.resolve("share").toFile().list()).containsExactlyInAnyOrder("minos", "bash-completion");
    }

    @ParameterizedTest
    @ValueSource(strings = {"bin/minos", "share/minos/notes"})
    void it_does_not_replace_what_it_did_not_install(String file) throws Exception {
        Files.createDirectories(prefix.resolve(file).getParent());
        Files.writeString(prefix.resolve(file), "mine");

        Ended ended = setup("--prefix", prefix.toString());

        assertThat(ended.code()).isEqualTo(Cli.USAGE);
        assertThat(ended.err()).contains("move it away").hasLineCount(1);
        assertThat(prefix.resolve(file)).hasContent("mine");
    }

    @ParameterizedTest
    @ValueSource(strings = {"--prefix", "--prefix=", "--prefix=/dev/null/x", "--prefix=a:b", "/opt"})
    void a_mistake_is_one_line(String argument) throws Exception {
        Ended ended = setup(argument);

        assertThat(ended.code()).isEqualTo(Cli.USAGE);
        assertThat(ended.err()).startsWith("minos: ").hasLineCount(1);
    }
}
