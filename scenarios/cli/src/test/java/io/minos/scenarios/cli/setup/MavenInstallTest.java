package io.minos.scenarios.cli.setup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.minos.scenarios.launch.console.ExitCodes;
import io.minos.scenarios.scenario.ScenarioException;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** {@code minos install} of a small package. The module minos-junit runs its examples with the real one. */
class MavenInstallTest {
    private static final String JUNIT = "io/minos/minos-junit/7.8/minos-junit-7.8.jar";

    @TempDir
    Path home;

    @TempDir
    Path repository;

    private final ByteArrayOutputStream errors = new ByteArrayOutputStream();

    @BeforeEach
    void unpack() throws IOException {
        for (String file : List.of(
                "minos",
                "LICENSE",
                "LIBRARIES.txt",
                "README.md",
                "lib/checker-7.8.jar",
                "maven/checker.pom",
                "maven/minos-junit.pom")) {
            write(home.resolve(file), file);
        }
        write(home.resolve("maven/minos.pom"), "<packaging>pom</packaging>");
        try (var classes = new ZipOutputStream(Files.newOutputStream(home.resolve(JunitJar.CLASSES)))) {
            classes.putNextEntry(new ZipEntry("Some.class"));
        }
    }

    private static void write(Path file, String text) throws IOException {
        Files.createDirectories(file.getParent());
        Files.writeString(file, text);
    }

    private int run(String... arguments) {
        return new MavenInstall(home, "7.8")
                .run(
                        List.of(arguments),
                        new PrintStream(new ByteArrayOutputStream(), true, StandardCharsets.UTF_8),
                        new PrintStream(errors, true, StandardCharsets.UTF_8));
    }

    private int install() {
        return run("-Dmaven.repo.local=" + repository);
    }

    private static Map<String, byte[]> entries(byte[] archive) throws IOException {
        Map<String, byte[]> entries = new LinkedHashMap<>();
        try (var zip = new ZipInputStream(new ByteArrayInputStream(archive))) {
            for (ZipEntry entry = zip.getNextEntry(); entry != null; entry = zip.getNextEntry()) {
                entries.put(entry.getName(), zip.readAllBytes());
            }
        }
        return entries;
    }

    private Map<String, byte[]> junitJar() throws IOException {
        return entries(Files.readAllBytes(repository.resolve(JUNIT)));
    }

    @Test
    void it_replaces_an_earlier_build_of_the_version() throws IOException {
        Path checker = repository.resolve("io/minos/checker/7.8");
        write(checker.resolve("checker-7.8.jar"), "earlier");
        write(checker.resolve("_remote.repositories"), "checker-7.8.jar>elsewhere=");

        assertThat(install()).isZero();

        assertThat(checker.toFile().list()).containsExactlyInAnyOrder("checker-7.8.jar", "checker-7.8.pom");
        assertThat(checker.resolve("checker-7.8.jar")).hasContent("lib/checker-7.8.jar");
        assertThat(repository.resolve("io/minos/minos/7.8").toFile().list()).containsExactly("minos-7.8.pom");
    }

    @Test
    void minos_junit_carries_the_package_without_its_manual() throws IOException {
        assertThat(install()).isZero();

        assertThat(junitJar()).containsKey("Some.class");
        assertThat(entries(junitJar().get("io/minos/junit/distribution.zip")))
                .containsOnlyKeys("minos", "LICENSE", "LIBRARIES.txt", "lib/checker-7.8.jar");
    }

    @Test
    void minos_junit_changes_with_the_content_of_the_package_and_not_with_its_times() throws IOException {
        install();
        byte[] jar = Files.readAllBytes(repository.resolve(JUNIT));
        byte[] digest = junitJar().get("io/minos/junit/distribution.zip.sha256");

        Files.setLastModifiedTime(home.resolve("minos"), FileTime.fromMillis(0));
        install();
        assertThat(repository.resolve(JUNIT)).hasBinaryContent(jar);

        write(home.resolve("minos"), "newer");
        install();
        assertThat(junitJar().get("io/minos/junit/distribution.zip.sha256"))
                .hasSize(64)
                .isNotEqualTo(digest);
    }

    @Test
    void a_missing_jar_fails_and_leaves_no_part_of_a_file() throws IOException {
        Files.delete(home.resolve("lib/checker-7.8.jar"));

        assertThat(install()).isEqualTo(ExitCodes.HARNESS_FAILED);

        assertThat(errors.toString(StandardCharsets.UTF_8))
                .contains("checker-7.8.jar")
                .hasLineCount(1);
        assertThat(repository.resolve("io/minos/checker/7.8")).isEmptyDirectory();
    }

    @ParameterizedTest
    @ValueSource(strings = {"javadoc:jar", "-Dmaven.repo.local="})
    void another_argument_is_refused_in_one_line(String argument) {
        assertThat(run(argument)).isEqualTo(ExitCodes.USAGE);

        assertThat(errors.toString(StandardCharsets.UTF_8))
                .startsWith("minos: install takes only")
                .hasLineCount(1);
    }

    @ParameterizedTest
    @CsvSource({
        "<!-- <localRepository>/old</localRepository> -->, .m2/repository",
        "<localRepository> ${user.home}/jars </localRepository>, jars",
        "<localRepository>${env.CACHE}/m2</localRepository>, /ca$he/m2"
    })
    void the_settings_of_maven_name_the_repository(String setting, String expected) throws IOException {
        assertThat(MavenSettings.localRepository(home, Map.of())).isEqualTo(home.resolve(".m2/repository"));

        write(home.resolve(".m2/settings.xml"), "<settings xmlns='urn:any'>" + setting + "</settings>");

        assertThat(MavenSettings.localRepository(home, Map.of("CACHE", "/ca$he")))
                .isEqualTo(home.resolve(expected));
    }

    @ParameterizedTest
    @ValueSource(strings = {"<settings>", "<settings><localRepository>${env.UNSET}</localRepository></settings>"})
    void settings_that_name_no_directory_are_refused(String settings) throws IOException {
        write(home.resolve(".m2/settings.xml"), settings);

        assertThatThrownBy(() -> MavenSettings.localRepository(home, Map.of()))
                .isInstanceOf(ScenarioException.class)
                .hasMessageContainingAll("settings.xml", "-Dmaven.repo.local=DIR");
    }
}
