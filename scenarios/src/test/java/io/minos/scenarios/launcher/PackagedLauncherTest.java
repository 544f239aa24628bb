package io.minos.scenarios.launcher;

import static org.assertj.core.api.Assertions.assertThat;

import io.minos.scenarios.cli.Cli;
import io.minos.scenarios.cli.setup.MavenInstall;
import io.minos.scenarios.launcher.MadeUpCheckout.Ended;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The script {@code minos} where it was unpacked or installed: beside it are jars, and neither sources nor Maven. */
@Timeout(60)
class PackagedLauncherTest {
    @TempDir
    Path directory;

    private MadeUpCheckout minos;

    @BeforeEach
    void unpack() throws Exception {
        minos = MadeUpCheckout.packaged(directory.resolve("unpacked für tests"));
    }

    @Test
    void it_runs_its_jars_in_their_order_and_writes_nothing_beside_them() throws Exception {
        assertThat(minos.run("exit 101", "run")).isEqualTo(new Ended(1, "", ""));

        List<String> words = minos.javaWords();
        String lib = minos.home().resolve("lib") + "/";
        assertThat(words.get(words.indexOf("-cp") + 1))
                .isEqualTo(lib + "scenarios-7.8.jar:" + lib + "some-1.jar:" + lib + "other-2.jar");
        assertThat(words).contains("-Dminos.commit=4567ef", "-Dminos.home=" + minos.home());
        assertThat(minos.builds()).isEmpty();
        assertThat(minos.home().resolve("target")).doesNotExist();
    }

    @Test
    void bugs_to_plant_come_out_of_the_same_directory_and_take_no_jdk() throws Exception {
        assertThat(minos.run("exit 0", "--mutant", "some-bug", "node").code()).isZero();
        assertThat(minos.javaWords())
                .contains("-javaagent:" + minos.home().resolve("lib/node-mutants-7.8.jar") + "=some-bug");

        assertThat(minos.run("exit 100", "sim", "mutants").code()).isZero();
        assertThat(minos.javaWords()).contains("-javaagent:" + minos.home().resolve("lib/byte-buddy-agent-3.jar"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"build", "test", "package", "release"})
    void what_needs_sources_says_so_in_one_line(String command) throws Exception {
        assertThat(minos.run("exit 100", command))
                .isEqualTo(new Ended(
                        Cli.USAGE,
                        "",
                        "minos: \"" + command + "\" needs a checkout of Minos, and this is a package\n"));
    }

    @Test
    void it_installs_its_jars_with_java_alone_and_never_ends_as_a_verdict() throws Exception {
        assertThat(minos.run("exit 0", "install", "-Dmaven.repo.local=a b")).isEqualTo(new Ended(0, "", ""));
        assertThat(minos.javaWords()).endsWith(MavenInstall.class.getName(), "-Dmaven.repo.local=a b");
        assertThat(minos.builds()).isEmpty();

        assertThat(minos.run("exit 1", "install").code()).isEqualTo(Cli.HARNESS_FAILED);
    }

    @Test
    void it_is_known_by_the_name_it_was_called_by() throws Exception {
        assertThat(minos.run("exit 100", "--version").out()).isEqualTo("minos 7.8 (4567ef)\n");

        Path linked = Files.createSymbolicLink(
                Files.createDirectory(directory.resolve("bin")).resolve("minos"),
                minos.home().resolve("minos"));
        ProcessBuilder onPath = minos.launcher("exit 100").command("env", "minos", "bench");
        onPath.environment().merge("PATH", linked.getParent() + ":", (path, ours) -> ours + path);
        assertThat(MadeUpCheckout.end(onPath.start()).code()).isZero();
        assertThat(minos.javaWords())
                .contains("-Dminos.command=minos")
                .anyMatch(word -> word.endsWith(":" + minos.home().resolve("lib/minos-7.8-bench.jar")));
    }
}
