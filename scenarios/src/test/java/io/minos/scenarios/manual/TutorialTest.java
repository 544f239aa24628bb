package io.minos.scenarios.manual;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.minos.nemesis.process.Exec;
import io.minos.scenarios.cli.StoreRuns;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Types the commands of the tutorial word for word. A comment gives the exit code where it is not 0. */
@Tag("builds")
class TutorialTest {
    static final Path PAGE = Path.of("docs", "tutorial.md");
    private static final String ON_ETCD = "--target etcd";
    private static final Pattern EXIT_CODE = Pattern.compile("# exit code (\\d)$");

    @TempDir
    Path checkout;

    @BeforeEach
    void linkTheCheckout() throws IOException {
        for (String name : List.of("minos", "examples")) {
            Files.createSymbolicLink(checkout.resolve(name), Manual.ROOT.resolve(name));
        }
    }

    @Test
    void each_command_ends_as_the_tutorial_says() throws IOException {
        StoreRuns.assumeInstalled("python3");

        assertThat(type(line -> !line.contains(ON_ETCD))).contains("DO NOT SHIP");
        assertThat(List.of("first/report.html", "first/timeline.html", "small/issue.md"))
                .allSatisfy(file ->
                        assertThat(checkout.resolve("runs").resolve(file)).isNotEmptyFile());
    }

    @Test
    void the_last_step_finds_a_real_bug_of_etcd() throws IOException {
        StoreRuns.assumeInstalled("etcd");
        String version =
                Exec.ask(List.of("etcd", "--version"), Duration.ofMinutes(1)).text();
        assumeTrue(version.matches("(?s).*etcd Version: 3\\.[456]\\..*"), "there is no etcd before 3.7 on the PATH");

        assertThat(type(line -> line.contains(ON_ETCD))).contains("known  etcd issue 18667");
    }

    /** Runs the chosen commands, checks their exit codes, and returns the output of the last. */
    private String type(Predicate<String> chosen) throws IOException {
        List<String> lines = Manual.blocks(PAGE).stream()
                .filter(block -> block.get(0).equals("```sh"))
                .flatMap(block -> block.stream().skip(1))
                .filter(chosen)
                .toList();
        String output = "";
        for (String line : lines) {
            Exec.Result ended = Exec.ask(
                    List.of(
                            "env",
                            "-C",
                            checkout.toString(),
                            "MINOS_JAVA_OPTS=-XX:TieredStopAtLevel=1",
                            "bash",
                            "-c",
                            line),
                    Duration.ofMinutes(4));
            Matcher expected = EXIT_CODE.matcher(line);
            assertThat(ended.status())
                    .as("%s%n%s", line, ended.text())
                    .hasValue(expected.find() ? Integer.parseInt(expected.group(1)) : 0);
            output = ended.text();
        }
        return output;
    }
}
