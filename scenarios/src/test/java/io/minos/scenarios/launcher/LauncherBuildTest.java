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

        setTimes(
                checkout.home().resolve("scenarios/target/lib"),
                FileTime.from(Instant.now().plusSeconds(5)));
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
        Files.writeString(
                maven, Files.readString(maven).replaceFirst("\n", "\necho \\$MAVEN_OPTS >'" + options + "'\n"));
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
        ProcessBuilder launcher = checkout.launcher("exit 100", "run")
                .redirectError(checkout.home().resolve("console").toFile());
        launcher.environment()
                .put(
                        "MAVEN_DOES",
                        "echo '[INFO] Building Minos checker 7.8  [2/16]'; echo '[ERROR] no such class';"
                                + " timeout 20 sh -c 'until grep -q checker console; do sleep 0.1; done'; exit 1");

        assertThat(MadeUpCheckout.end(launcher.start()).code()).isEqualTo(Cli.HARNESS_FAILED);

        assertThat(checkout.home().resolve("console"))
                .content()
                .contains("minos: module 2 of 16: Minos checker\n[ERROR] no such class\n")
                .doesNotContain("[INFO]");
    }

    @Test
    void the_lint_runs_once_and_at_the_lowest_priority() throws Exception {
        assertThat(test("case $* in *-o?-q?-pl*) nice >niceness ;; esac").code())
                .isZero();

        assertThat(checkout.home().resolve("niceness")).hasContent("19");
        assertThat(checkout.builds())
                .endsWith(
                        "-B -ntp -T2 -DskipTests -Pqueue package",
                        "-B -ntp -pl .,.ci/lint verify -Dlint.skip",
                        "-B -o -q -pl .,.ci/lint verify");
    }

    @Test
    void a_lint_that_fails_after_the_tests_have_passed_fails_the_command() throws Exception {
        Ended ended =
                test("case $* in *-o?-q*) timeout 20 sh -c 'until grep -qs TestQueue java.log; do sleep 0.1; done';"
                        + " echo a finding; exit 1 ;; esac");

        assertThat(ended.code()).isEqualTo(255);
        assertThat(ended.err()).contains("a finding", "the tests passed, but the lint failed");
    }

    /** Runs {@code ./minos test --all} as an ordinary user, for whom it installs nothing. */
    private Ended test(String mavenDoes) throws Exception {
        Files.writeString(checkout.home().resolve("bin/id"), "#!/bin/sh\necho 1000\n")
                .toFile()
                .setExecutable(true);
        for (String installer : List.of("micromamba", "go", "npm")) {
            Files.writeString(checkout.home().resolve("bin").resolve(installer), "#!/bin/sh\nexit 1\n")
                    .toFile()
                    .setExecutable(true);
        }
        // Python's packages count as installed, because making their environment takes seconds.
        for (String place : List.of("target/python", "scenarios/src/test/python")) {
            Files.writeString(
                    Files.createDirectories(checkout.home().resolve(place)).resolve("requirements.txt"), "");
        }
        ProcessBuilder launcher = checkout.launcher("", "test", "--all");
        launcher.environment().put("MAVEN_DOES", mavenDoes);
        return MadeUpCheckout.end(launcher.start());
    }
}
