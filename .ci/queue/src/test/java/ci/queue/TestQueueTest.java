package ci.queue;

import static org.assertj.core.api.Assertions.assertThat;

import ci.queue.TestQueue.Ending;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Runs the queue on a checkout with one module, whose tests end in every way. */
@Timeout(120)
class TestQueueTest {
    private static final Map<String, String> TESTS = Map.of(
            "PassingTest",
                    "@Test void a() {} @Test @Tag(\"long\") void b() {}"
                            + " @Test @Tag(\"long\") @Tag(\"oracle\") void c() {}",
            "FailingTest", "@Test void it_shows() { Assertions.assertEquals(1, 2); } @Test void passes() {}",
            "BrokenTest", "@BeforeAll static void setUp() { throw new Error(\"no set-up\"); } @Test void a() {}",
            "CrashingTest", "@Test void a() { Runtime.getRuntime().halt(0); }",
            "ListedTest", "@Test void a() { Assumptions.abort(\"there is no kine\"); }",
            "UnlistedTest",
                    "@BeforeAll static void setUp() { Assumptions.abort(\"there is no etcd\"); } @Test void a() {}");

    @TempDir
    static Path compiled;

    @TempDir
    Path home;

    private String printed;

    @BeforeAll
    static void compile() throws Exception {
        String source = TESTS.entrySet().stream()
                .map(test -> "class " + test.getKey() + " {" + test.getValue() + "}")
                .reduce("import org.junit.jupiter.api.*;", String::concat);
        Path file = Files.writeString(compiled.resolve("Tests.java"), source);
        assertThat(ToolProvider.getSystemJavaCompiler()
                        .run(
                                null,
                                null,
                                null,
                                "-proc:none",
                                "-cp",
                                System.getProperty("java.class.path"),
                                file.toString()))
                .isZero();
    }

    @Test
    void every_way_to_fail_fails_the_run_and_the_other_classes_still_run() throws Exception {
        assertThat(run(Selection.PLAIN)).isEqualTo(Ending.FAILED);

        assertThat(printed)
                .startsWith("module: 2 passed, 3 FAILED, 2 skipped in ")
                .contains(
                        "FAILED FailingTest.it_shows()",
                        "expected: <1> but was: <2>",
                        "no set-up",
                        "CrashingTest: its JVM ended before the class did")
                .doesNotContain("org.junit.platform")
                .endsWith("Tests run: 7, Failures: 3, Errors: 0, Skipped: 2\n");
        assertThat(home.resolve("target/test-seconds.txt")).content().containsPattern("\\d\\.\\d PassingTest");
    }

    @Test
    @Tag("long")
    void the_plain_and_the_remaining_tests_are_all_tests() throws Exception {
        for (var count : Map.of(Selection.PLAIN, 1, Selection.REMAINING, 2, Selection.ALL, 3, Selection.DEEP, 1)
                .entrySet()) {
            assertThat(run(count.getKey(), "-Dtest=PassingTest")).isEqualTo(Ending.PASSED);
            assertThat(printed).contains("Tests run: " + count.getValue() + ",");
        }
    }

    @Test
    @Tag("long")
    void only_a_strict_run_fails_for_a_skip_and_only_if_it_is_not_listed() throws Exception {
        assertThat(run(Selection.PLAIN, "-Dtest=ListedTest", "--strict")).isEqualTo(Ending.PASSED);
        assertThat(run(Selection.PLAIN, "-Dtest=UnlistedTest")).isEqualTo(Ending.PASSED);
        assertThat(home.resolve("target/test-skips.txt"))
                .hasContent("   1  UnlistedTest: there is no etcd  (UNEXPECTED)");
        assertThat(run(Selection.PLAIN, "-Dtest=UnlistedTest", "--strict")).isEqualTo(Ending.UNEXPECTED_SKIP);
    }

    @Test
    @Tag("long")
    void a_name_selects_methods_and_a_name_that_selects_nothing_is_no_pass() throws Exception {
        assertThat(run(Selection.PLAIN, "-Dtest=FailingTest#pass*")).isEqualTo(Ending.PASSED);
        assertThat(run(Selection.PLAIN, "-Dtest=NoSuchTest")).isEqualTo(Ending.NO_TESTS);
    }

    @Test
    void a_jvm_that_cannot_start_fails_its_classes() throws Exception {
        assertThat(run(Selection.PLAIN, "-Dtest=PassingTest", "-Xno-such-option"))
                .isEqualTo(Ending.FAILED);
    }

    private Ending run(Selection selection, String... options) throws Exception {
        home = Files.createTempDirectory(home, "checkout");
        for (var file : Map.of(
                        "pom.xml",
                        "<module>module</module>",
                        "module/src/test/java/none",
                        "",
                        "module/target/test.classpath",
                        System.getProperty("java.class.path"),
                        "target/test.log",
                        "",
                        ".ci/queue/plain-seconds.txt",
                        "5.0 CrashingTest",
                        ".ci/queue/remaining-seconds.txt",
                        "",
                        ".ci/queue/target/classes/jvm.args",
                        "-XX:TieredStopAtLevel=1",
                        ".ci/expected-skips.txt",
                        "# a comment\nListedTest: .*kine")
                .entrySet()) {
            Files.createDirectories(home.resolve(file.getKey()).getParent());
            Files.writeString(home.resolve(file.getKey()), file.getValue());
        }
        Path classes = Files.createDirectory(home.resolve("module/target/test-classes"));
        for (String test : TESTS.keySet()) {
            Files.copy(compiled.resolve(test + ".class"), classes.resolve(test + ".class"));
        }

        var bytes = new ByteArrayOutputStream();
        Ending ending = new TestQueue(home, selection, List.of(options))
                .run(new PrintStream(bytes, true, StandardCharsets.UTF_8));
        printed = bytes.toString(StandardCharsets.UTF_8);
        return ending;
    }
}
