package io.minos.scenarios.ci;

import static org.assertj.core.api.Assertions.assertThat;

import io.minos.scenarios.cli.StoreRuns;
import io.minos.scenarios.manual.Manual;
import io.minos.scenarios.process.Question;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The list of skipped tests with which {@code ./minos test} ends. */
@Tag("programs")
class SkipListTest {
    @TempDir
    Path checkout;

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            ShowTest  | <testcase><skipped message="System property [show] does not exist"/></testcase> | 0 | System property
            RedisTest | <testcase><skipped>a.AbortedException: Assumption failed: no redis</skipped></testcase> | 1 | no redis  (UNEXPECTED)
            KineTest  | <testcase><skipped>the probe threw</skipped></testcase> | 1 | the probe threw  (UNEXPECTED)
            RedisTest | '' | 1 | the whole class was skipped
            """)
    void only_an_expected_skip_passes_in_ci(String test, String cases, int exitCode, String reason) throws IOException {
        StoreRuns.assumeInstalled("python3");
        Path ci = Files.createDirectory(checkout.resolve(".ci"));
        for (String file : List.of("reports.py", "expected-skips.txt")) {
            Files.copy(Manual.ROOT.resolve(".ci").resolve(file), ci.resolve(file));
        }
        Files.writeString(Files.createDirectories(checkout.resolve("node/core/target/surefire-reports")).resolve("TEST-a.xml"),
                "<testsuite name='io.minos." + test + "'>" + cases + "</testsuite>");
        List<String> command = new ArrayList<>(List.of("python3", ci + "/reports.py", "skips", ci.toString()));

        Question.Ended listed = Question.run(command, Duration.ofMinutes(1));
        command.add("--strict");
        Question.Ended strict = Question.run(command, Duration.ofMinutes(1));

        assertThat(listed.status()).as(listed.text()).hasValue(0);
        assertThat(strict.status()).hasValue(exitCode);
        assertThat(strict.text()).contains("Skipped tests: 1", test + ": " + reason);
    }
}
