package io.minos.scenarios.launcher;

import static org.assertj.core.api.Assertions.assertThat;

import io.minos.scenarios.launcher.MadeUpCheckout.Ended;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** What {@code ./minos test} prints, and what {@code --deep} asks of Maven. */
@Timeout(60)
class LauncherTestCommandTest {
    private static final String SOME_TEST = "-Dtest=SomeTest";
    /** Two modules that are tested side by side, and end in the other order. */
    private static final String PASSES = """
            [builder-1] [INFO] --- maven-surefire-plugin:3.2.5:test (default-test) @ checker ---
            [builder-2] [INFO] --- surefire:3.2.5:test (default-test) @ client ---
            a test prints this
            [consumer] [INFO] Tests run: 2, Failures: 0, Errors: 0, Skipped: 0, Time elapsed: 1 s -- in a.SomeTest
            [builder-2] [WARNING] Tests run: 3, Failures: 0, Errors: 0, Skipped: 1
            [builder-1] [INFO] Tests run: 40, Failures: 0, Errors: 0, Skipped: 0
            """;
    private static final String FAILS = PASSES + """
            [builder-1] [INFO] --- maven-surefire-plugin:3.2.5:test (default-test) @ reports ---
            [consumer] [ERROR] a.PageTest.it_shows -- Time elapsed: 1 s <<< FAILURE!
                at a.PageTest.it_shows(PageTest.java:7)
            [builder-1] [ERROR]   PageTest.it_shows:7
            expected: 1
            [builder-1] [ERROR] Tests run: 9, Failures: 1, Errors: 2, Skipped: 0
            """;

    @TempDir
    Path directory;
    private MadeUpCheckout checkout;

    @BeforeEach
    void build() throws Exception {
        checkout = MadeUpCheckout.in(directory);
        assertThat(checkout.run("", "build").code()).isZero();
    }

    @Test
    void a_pass_prints_a_line_for_each_module_and_the_totals() throws Exception {
        Ended ended = run(PASSES, 0, "test");

        assertThat(ended.code()).as(ended.err()).isZero();
        assertThat(ended.out()).matches("client: 2 passed, 1 skipped in \\d+ s\nchecker: 40 passed in \\d+ s\n"
                + "(Skipped tests: 0\n)?Tests run: 43, Failures: 0, Errors: 0, Skipped: 1\n");
        assertThat(directory.resolve("target/test.log")).hasContent(PASSES);
    }

    @Test
    void a_failure_is_printed_once_with_its_message() throws Exception {
        Ended ended = run(FAILS, 1, "test");

        assertThat(ended.code()).isEqualTo(255);
        assertThat(ended.out()).contains("reports: 6 passed, 3 FAILED in ").endsWith(
                " s\n  PageTest.it_shows:7\nexpected: 1\nTests run: 52, Failures: 1, Errors: 2, Skipped: 1\n");
        assertThat(ended.err()).contains("target/test.log");
    }

    @Test
    @Tag("long")
    void deep_tests_get_a_fresh_seed_which_the_printed_command_repeats() throws Exception {
        String first = run(FAILS, 0, "test", "--deep", SOME_TEST).out().lines().findFirst().orElseThrow();
        String seed = first.replaceFirst("The seed is (\\d+); .*", "$1");

        assertThat(first).endsWith("./minos test --deep " + SOME_TEST + " -Dminos.seed=" + seed
                + " repeats this run.");
        assertThat(checkout.builds()).last().asString()
                .contains("-Dgroups=oracle -Dminos.deep=true -Dminos.seed=" + seed + " ");
        assertThat(run(FAILS, 0, "test", "--deep", SOME_TEST).out()).startsWith("The seed is ")
                .doesNotContain(seed);
        assertThat(run(FAILS, 0, "test", "--deep", SOME_TEST, "-Dminos.seed=" + seed).out()).startsWith(first);
    }

    @Test
    @Tag("long")
    void deep_tests_do_not_pass_with_a_failure_that_maven_ignores_without_tests_or_with_a_bad_seed() throws Exception {
        assertThat(run(FAILS, 0, "test", "--deep", SOME_TEST).code()).isEqualTo(255);
        assertThat(run("", 0, "test", "--deep", "-Dtest=NoSuchTest").code()).isEqualTo(254);
        assertThat(run(PASSES, 0, "test", "--deep", "-Dminos.seed=1e9").code()).isEqualTo(254);
    }

    @Test
    void all_deep_tests_are_refused_before_the_build_if_a_prerequisite_is_missing() throws Exception {
        Ended ended = run(PASSES, 0, "test", "--deep");

        assertThat(ended.code()).isEqualTo(254);
        assertThat(ended.err()).startsWith("minos: the deep tests need ").contains("a checkout that git accepts");
        assertThat(ended.out()).isEmpty();
    }

    private Ended run(String mavenPrints, int mavenCode, String... arguments) throws Exception {
        ProcessBuilder launcher = checkout.launcher("", arguments);
        launcher.environment().put("PRINTS", mavenPrints);
        launcher.environment().put("MAVEN_DOES", "printf %s \"$PRINTS\"; exit " + mavenCode);
        return MadeUpCheckout.end(launcher.start());
    }
}
