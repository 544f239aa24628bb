package io.minos.scenarios.manual;

import static org.assertj.core.api.Assertions.assertThat;

import io.minos.scenarios.cli.StoreRuns;
import io.minos.scenarios.process.Question;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Types the commands of the tutorial word for word. A comment gives the exit code where it is not 0. */
@Tag("builds")
class TutorialTest {
    static final Path PAGE = Path.of("docs", "tutorial.md");
    private static final Pattern EXIT_CODE = Pattern.compile("# exit code (\\d)$");

    @TempDir
    Path checkout;

    @Test
    void each_command_ends_as_the_tutorial_says() throws IOException {
        StoreRuns.assumeInstalled("python3");
        for (String name : List.of("minos", "examples")) {
            Files.createSymbolicLink(checkout.resolve(name), Manual.ROOT.resolve(name));
        }
        List<String> lines = Manual.blocks(PAGE).stream().filter(block -> block.get(0).equals("```sh"))
                .flatMap(block -> block.stream().skip(1)).filter(line -> !line.startsWith("git clone ")).toList();

        String output = "";
        for (String line : lines) {
            Question.Ended ended = Question.run(List.of("env", "-C", checkout.toString(), "MINOS_JAVA_OPTS=-XX:TieredStopAtLevel=1",
                    "bash", "-c", line), Duration.ofMinutes(4));
            Matcher expected = EXIT_CODE.matcher(line);
            assertThat(ended.status()).as("%s%n%s", line, ended.text())
                    .hasValue(expected.find() ? Integer.parseInt(expected.group(1)) : 0);
            output = ended.text();
        }

        assertThat(output).contains("DO NOT SHIP");
        assertThat(List.of("first/report.html", "first/timeline.html", "small/issue.md"))
                .allSatisfy(file -> assertThat(checkout.resolve("runs").resolve(file)).isNotEmptyFile());
    }
}
