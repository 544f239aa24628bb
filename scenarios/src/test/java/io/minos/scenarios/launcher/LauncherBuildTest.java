package io.minos.scenarios.launcher;

import static org.assertj.core.api.Assertions.assertThat;

import io.minos.scenarios.cli.Cli;
import io.minos.scenarios.launcher.MadeUpCheckout.Ended;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The script {@code minos}: what it builds, and which classes it runs, in checkouts that were moved, copied or kept by a cache. */
@Timeout(60)
class LauncherBuildTest {
    private static final FileTime LONG_AGO = FileTime.from(Instant.parse("2001-02-03T04:05:06Z"));

    @TempDir
    Path directory;

    private MadeUpCheckout checkout;

    @BeforeEach
    void build() throws Exception {
        checkout = MadeUpCheckout.in(directory.resolve("checkout"));
        assertThat(checkout.run("exit 100", "run").code()).isZero();
        assertThat(checkout.builds()).hasSize(1);
    }

    private static String classPath(MadeUpCheckout of) throws IOException {
        List<String> words = of.javaWords();
        return words.get(words.indexOf("-cp") + 1);
    }

    private static void setTimes(Path tree, FileTime time) throws IOException {
        try (Stream<Path> files = Files.walk(tree)) {
            for (Path file : files.toList()) {
                Files.setLastModifiedTime(file, time);
            }
        }
    }

    @Test
    void a_moved_checkout_runs_its_own_classes_and_builds_nothing() throws Exception {
        var moved = new MadeUpCheckout(Files.move(checkout.home(), directory.resolve("anderswo, für länger")));

        assertThat(moved.run("exit 100", "run")).isEqualTo(new Ended(0, "", ""));
        assertThat(classPath(moved).split(":")).hasSize(2).allMatch(jar -> jar.startsWith(moved.home() + "/"));
        assertThat(moved.javaWords()).noneMatch(word -> word.contains(checkout.home() + "/"));
        assertThat(moved.builds()).hasSize(1);
    }

    @Test
    void a_check_omits_the_clients_of_stores_unless_it_runs_a_users_classes() throws Exception {
        Path client = Files.createFile(checkout.home().resolve("scenarios/target/lib/jedis-1.jar"));
        checkout.run("exit 100", "check", "history.edn");
        String light = classPath(checkout);

        checkout.run("exit 100", "check", "history.edn", "--classpath", "mine.jar");
        assertThat(classPath(checkout)).isEqualTo(light + ":" + client);
    }

    @Test
    void an_archive_is_used_only_until_a_jar_changes() throws Exception {
        String archive = "-XX:SharedArchiveFile=" + checkout.home().resolve("target/scenarios.jsa");
        assertThat(checkout.javaWords()).contains(archive);

        setTimes(checkout.home().resolve("scenarios/target/lib"), FileTime.from(Instant.now().plusSeconds(5)));
        checkout.run("exit 100", "run");
        assertThat(checkout.javaWords()).doesNotContain(archive);
    }

    @Test
    void other_times_alone_build_nothing() throws Exception {
        setTimes(checkout.home(), FileTime.from(Instant.now().plusSeconds(5)));
        assertThat(checkout.run("exit 100", "run")).isEqualTo(new Ended(0, "", ""));
        setTimes(checkout.home(), LONG_AGO);
        assertThat(checkout.run("exit 100", "run")).isEqualTo(new Ended(0, "", ""));

        assertThat(checkout.builds()).hasSize(1);
    }

    @Test
    void a_changed_file_is_built_even_when_it_is_older_than_its_class() throws Exception {
        Path stale = Files.writeString(checkout.home().resolve("scenarios/target/classes/Some.class"), "");
        Path current = Files.writeString(checkout.home().resolve("node/server/target/classes/Some.class"), "");
        Path source = Files.writeString(checkout.home().resolve("scenarios/src/main/Some.java"), "changed");
        Files.setLastModifiedTime(source, LONG_AGO);

        assertThat(checkout.run("exit 100", "run").code()).isZero();
        assertThat(checkout.builds()).hasSize(2);
        assertThat(stale).doesNotExist();
        assertThat(current).exists();
    }

    @Test
    void a_user_without_a_home_in_the_password_file_builds_in_HOME() throws Exception {
        Path maven = checkout.home().resolve("bin/mvn");
        Path options = directory.resolve("options");
        Files.writeString(maven, Files.readString(maven).replaceFirst("\n", "\necho \\$MAVEN_OPTS >'" + options + "'\n"));
        Path getent = Files.writeString(checkout.home().resolve("bin/getent"), "#!/bin/sh\nexit 2\n");
        assertThat(getent.toFile().setExecutable(true)).isTrue();
        Files.writeString(checkout.home().resolve("pom.xml"), MadeUpCheckout.POM + "changed");

        assertThat(checkout.run("exit 100", "run").code()).isZero();
        assertThat(options).content().contains("-Duser.home=/");
    }

    @Test
    void a_change_of_the_verifier_is_built() throws Exception {
        Files.writeString(checkout.home().resolve("checker/verifier/src/main/Some.java"), "changed");

        assertThat(checkout.run("exit 100", "run").code()).isZero();
        assertThat(checkout.builds()).hasSize(2);
    }

    @Test
    void a_deleted_file_is_a_change() throws Exception {
        Files.delete(checkout.home().resolve("node/server/src/main/Some.java"));

        assertThat(checkout.run("exit 100", "run").code()).isZero();
        assertThat(checkout.builds()).hasSize(2);
    }

    @Test
    void a_librarys_old_version_is_not_left_beside_the_new_one() throws Exception {
        Files.writeString(checkout.home().resolve("version"), "2");
        Files.writeString(checkout.home().resolve("pom.xml"), MadeUpCheckout.POM + "with a newer library");

        assertThat(checkout.run("exit 100", "run").code()).isZero();
        assertThat(classPath(checkout)).endsWith("/some-2.jar").doesNotContain("some-1.jar");
    }

    @Test
    void a_change_that_is_taken_back_after_a_failed_build_is_built() throws Exception {
        Path maven = checkout.home().resolve("bin/mvn");
        String works = Files.readString(maven);
        Files.writeString(maven, "#!/bin/sh\nexit 1\n");
        Files.writeString(checkout.home().resolve("pom.xml"), MadeUpCheckout.POM + "but wrong");
        assertThat(checkout.run("exit 100", "run").code()).isEqualTo(Cli.HARNESS_FAILED);

        Files.writeString(maven, works);
        Files.writeString(checkout.home().resolve("pom.xml"), MadeUpCheckout.POM);
        assertThat(checkout.run("exit 100", "run").code()).isZero();
        assertThat(classPath(checkout)).endsWith("/some-1.jar");
    }

    @Test
    void a_colon_in_the_checkouts_path_is_refused_in_one_line() throws Exception {
        var moved = new MadeUpCheckout(Files.move(checkout.home(), directory.resolve("16:20")));
        Ended ended = moved.run("exit 101", "run");

        assertThat(ended.code()).isEqualTo(Cli.HARNESS_FAILED);
        assertThat(ended.err()).startsWith("minos: ").contains("colon").hasLineCount(1);
    }

    @Test
    void a_module_below_scenarios_is_an_input_unless_no_command_needs_it() throws Exception {
        Files.writeString(checkout.home().resolve("scenarios/junit/src/main/Some.java"), "changed");
        assertThat(checkout.run("exit 100", "run").code()).isZero();
        assertThat(checkout.builds()).hasSize(1);

        Files.writeString(checkout.home().resolve("scenarios/runner/src/main/Some.java"), "changed");
        assertThat(checkout.run("exit 100", "run").code()).isZero();
        assertThat(checkout.builds()).hasSize(2);
    }

    @Test
    void a_long_build_shows_its_progress_and_a_failed_one_its_errors() throws Exception {
        Files.writeString(checkout.home().resolve("pom.xml"), MadeUpCheckout.POM + "changed");
        ProcessBuilder launcher = checkout.launcher("exit 100", "run").redirectError(checkout.home().resolve("console").toFile());
        launcher.environment().put("MAVEN_DOES", "echo '[INFO] Building Minos checker 7.8  [2/16]'; echo '[ERROR] no such class';"
                + " timeout 20 sh -c 'until grep -q checker console; do sleep 0.1; done'; exit 1");

        assertThat(MadeUpCheckout.end(launcher.start()).code()).isEqualTo(Cli.HARNESS_FAILED);

        assertThat(checkout.home().resolve("console")).content()
                .contains("minos: module 2 of 16: Minos checker\n[ERROR] no such class\n").doesNotContain("[INFO]");
    }

    @Test
    void the_lint_runs_once_and_at_the_lowest_priority() throws Exception {
        assertThat(test("case $* in *-o?-q?-pl*) nice >niceness ;; esac").code()).isZero();

        assertThat(checkout.home().resolve("niceness")).hasContent("19");
        assertThat(checkout.builds()).containsSubsequence("-B -q -pl .,.ci/lint verify -Dlint.skip",
                "-B -o -q -pl .,.ci/lint verify");
        assertThat(checkout.builds()).filteredOn(call -> call.contains("-T2 verify")).singleElement().asString()
                .contains("-Dlint.skip");
    }

    @Test
    @Tag("long")
    void the_lint_and_the_oracles_begin_when_all_is_compiled_and_before_the_tests_end() throws Exception {
        Ended ended = test("""
                case $* in
                  *-T2?verify*)
                    sleep 1.5; echo compiled >>order
                    printf '[one] [INFO] --- surefire:3.2.5:test (default-test) @ %s ---\\n' scenarios-cli scenarios
                    timeout 20 sh -c 'until [ $(wc -l <order) = 3 ]; do sleep 0.1; done' ;;
                  -B?-o*) echo "nice $(nice)" >>order ;;
                esac""");

        assertThat(ended.code()).as(ended.err()).isZero();
        assertThat(checkout.home().resolve("order")).hasContent("compiled\nnice 19\nnice 19");
    }

    @Test
    @Tag("long")
    void an_oracle_that_fails_beside_the_other_tests_fails_the_command_and_is_counted() throws Exception {
        Ended ended = test("""
                case $* in
                  *-Pcompiled*) echo '[main] [ERROR] Tests run: 2, Failures: 1, Errors: 0, Skipped: 0'; exit 1 ;;
                  *-T2?verify*) echo '[one] [INFO] Tests run: 5, Failures: 0, Errors: 0, Skipped: 0' ;;
                esac""");

        assertThat(ended.code()).isEqualTo(255);
        assertThat(ended.out()).endsWith("Tests run: 7, Failures: 1, Errors: 0, Skipped: 0\n");
    }

    @Test
    void a_lint_that_fails_after_the_tests_have_passed_fails_the_command() throws Exception {
        Ended ended = test("case $* in *-o?-q*) timeout 20 sh -c 'until [ -e tested ]; do sleep 0.1; done'; exit 1 ;;"
                + " *-ntp*) touch tested ;; esac");

        assertThat(ended.code()).isEqualTo(255);
        assertThat(ended.err()).contains("the tests passed, but the lint failed");
    }

    @Test
    void the_plain_tests_install_nothing_and_record_the_seconds_of_each_class() throws Exception {
        ProcessBuilder launcher = checkout.launcher("", "test");
        launcher.environment().put("MAVEN_DOES", "sleep 0.05; mkdir -p scenarios/target/surefire-reports; printf '%s\\n'"
                + " 'Tests run: 1, Skipped: 0, Time elapsed: '{'0.5 s -- in a.QuickTest','12.0 s -- in a.SlowTest'}"
                + " >scenarios/target/surefire-reports/a.txt");

        Ended ended = MadeUpCheckout.end(launcher.start());

        assertThat(ended.code()).as(ended.err()).isZero();
        assertThat(ended.err()).doesNotContain("install");
        assertThat(checkout.builds()).last().asString().contains("-DexcludedGroups=programs,builds,long");
        assertThat(checkout.home().resolve("target/test-seconds.txt")).hasContent("12.0 a.SlowTest\n0.5 a.QuickTest");
    }

    /** Runs {@code ./minos test --all} as an ordinary user, for whom it installs nothing. */
    private Ended test(String mavenDoes) throws Exception {
        Files.writeString(checkout.home().resolve("bin/id"), "#!/bin/sh\necho 1000\n").toFile().setExecutable(true);
        for (String installer : List.of("micromamba", "go", "npm")) {
            Files.writeString(checkout.home().resolve("bin").resolve(installer), "#!/bin/sh\nexit 1\n").toFile().setExecutable(true);
        }
        // Python's packages count as installed, because making their environment takes seconds.
        for (String place : List.of("target/python", "scenarios/src/test/python")) {
            Files.writeString(Files.createDirectories(checkout.home().resolve(place)).resolve("requirements.txt"), "");
        }
        ProcessBuilder launcher = checkout.launcher("", "test", "--all");
        launcher.environment().put("MAVEN_DOES", mavenDoes);
        return MadeUpCheckout.end(launcher.start());
    }
}
