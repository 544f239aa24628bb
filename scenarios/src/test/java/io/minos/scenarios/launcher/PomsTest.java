package io.minos.scenarios.launcher;

import static org.assertj.core.api.Assertions.assertThat;

import io.minos.nemesis.process.Exec;
import io.minos.scenarios.installation.Version;
import io.minos.scenarios.manual.Manual;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** What a release needs of the poms. */
class PomsTest {
    private static final Pattern MINOS_VERSION = Pattern.compile(
            "io\\.minos(?::[a-z-]+:" + "|</groupId>\\s*<artifactId>[a-z-]+</artifactId>\\s*<version>)(\\d[\\w.-]*)");
    private static final Pattern JUNIT_VERSION = Pattern.compile("org\\.junit[.a-z]*(?::[a-z-]+:"
            + "|</groupId>\\s*<artifactId>[a-z-]+</artifactId>\\s*<version>)(\\d[\\w.-]*)");

    @Test
    void every_pom_and_example_names_the_snapshot_that_a_release_replaces() {
        List<String> named = Manual.files().stream()
                .filter(file -> file.endsWith("pom.xml") || file.endsWith("build.gradle"))
                .flatMap(file ->
                        MINOS_VERSION.matcher(Manual.text(file)).results().map(found -> file + " " + found.group(1)))
                .toList();

        assertThat(Version.MINOS).endsWith("-SNAPSHOT");
        assertThat(named)
                .contains(
                        "examples/gradle/build.gradle " + Version.MINOS, "examples/java-store/pom.xml " + Version.MINOS)
                .allMatch(line -> line.endsWith(" " + Version.MINOS));
    }

    /** JUnit finds no tests if its launcher is older than its engine. */
    @Test
    void the_examples_name_no_other_junit_than_minos_junit_brings() {
        String version = Pattern.compile("<junit\\.version>(.+?)<")
                .matcher(Manual.text(Path.of("pom.xml")))
                .results()
                .findFirst()
                .orElseThrow()
                .group(1);

        List<String> named = Manual.files().stream()
                .filter(file -> file.startsWith("examples"))
                .filter(file -> file.endsWith("pom.xml") || file.endsWith("build.gradle"))
                .flatMap(file ->
                        JUNIT_VERSION.matcher(Manual.text(file)).results().map(found -> found.group(1)))
                .toList();

        assertThat(named).containsOnly(version);
    }

    /** Maven's central repository demands both, and a module does not inherit a name. */
    @Test
    void every_published_pom_has_its_own_name_and_description() {
        String script = Manual.ROOT.resolve("scenarios/distribution/artifacts").toString();
        List<String> artifacts = Exec.ask(List.of("bash", script), Duration.ofMinutes(1))
                .text()
                .lines()
                .toList();

        assertThat(artifacts)
                .contains("minos .", "minos-junit scenarios/junit")
                .doesNotContain("lint .ci/lint")
                .allSatisfy(line -> assertThat(Manual.text(Path.of(line.split(" ")[1], "pom.xml")))
                        .contains("\n  <name>Minos", "\n  <description>"));
    }
}
