package io.minos.scenarios.launcher;

import static org.assertj.core.api.Assertions.assertThat;

import io.minos.scenarios.launcher.MadeUpCheckout.Ended;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What {@code ./minos test} asks of the queue of tests, and how it ends. */
@Timeout(60)
class LauncherTestCommandTest {
    private static final String SOME_TEST = "-Dtest=SomeTest";

    @TempDir
    Path directory;

    private MadeUpCheckout checkout;

    @BeforeEach
    void build() throws Exception {
        checkout = MadeUpCheckout.in(directory);
        assertThat(checkout.run("", "build").code()).isZero();
    }

    @ParameterizedTest
    @CsvSource({
        "0, 0, ''",
        "10, 255, target/test.log",
        "11, 255, expected-skips.txt",
        "12, 254, no test was selected",
        "1, 255, a test failed"
    })
    void only_a_queue_that_passes_is_a_pass(int queue, int launcher, String reason) throws Exception {
        Ended ended = checkout.run("exit " + queue, "test");

        assertThat(ended.code()).isEqualTo(launcher);
        assertThat(ended.err()).contains(reason).doesNotContain("installing");
        assertThat(checkout.javaWords()).endsWith("plain");
    }

    @Test
    void a_named_test_runs_whatever_its_tags() throws Exception {
        assertThat(checkout.run("exit 0", "test", SOME_TEST, "-Drewrite=true").code())
                .isZero();

        assertThat(checkout.javaWords()).endsWith("all", SOME_TEST, "-Drewrite=true");
    }

    @Test
    @Tag("long")
    void deep_tests_get_a_fresh_seed_which_the_printed_command_repeats() throws Exception {
        String first = checkout.run("", "test", "--deep", SOME_TEST)
                .out()
                .lines()
                .findFirst()
                .orElseThrow();
        String seed = first.replaceFirst("The seed is (\\d+); .*", "$1");

        assertThat(first).endsWith("./minos test --deep " + SOME_TEST + " -Dminos.seed=" + seed + " repeats this run.");
        assertThat(checkout.javaWords()).contains("deep", "--strict", "-Dminos.deep=true", "-Dminos.seed=" + seed);
        assertThat(checkout.run("", "test", "--deep", SOME_TEST).out())
                .startsWith("The seed is ")
                .doesNotContain(seed);
        assertThat(checkout.run("", "test", "--deep", SOME_TEST, "-Dminos.seed=" + seed)
                        .out())
                .startsWith(first);
    }

    @ParameterizedTest
    @ValueSource(strings = {"--deep -Dminos.seed=1e9", "--all --deep", "-pl checker"})
    void a_mistake_is_refused_before_any_test(String words) throws Exception {
        Ended ended = checkout.run("exit 0", ("test " + words).split(" "));

        assertThat(ended.code()).isEqualTo(254);
        assertThat(ended.err()).hasLineCount(1);
    }

    @Test
    void all_deep_tests_are_refused_before_the_build_if_a_prerequisite_is_missing() throws Exception {
        Ended ended = checkout.run("exit 0", "test", "--deep");

        assertThat(ended.code()).isEqualTo(254);
        assertThat(ended.err()).startsWith("minos: the deep tests need ").contains("a checkout that git accepts");
        assertThat(ended.out()).isEmpty();
    }
}
