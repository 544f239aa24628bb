package io.minos.junit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.minos.scenarios.installation.Version;
import io.minos.scenarios.store.Executables;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.api.parallel.ResourceLock;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The examples as people run them: copied, with Maven or Gradle, against what is installed. It needs the jar, so only {@code ./minos test} runs it. */
@Execution(ExecutionMode.CONCURRENT)
class ExamplesRun {
    private static final Path ROOT = Path.of("..", "..").toAbsolutePath().normalize();
    private static final String VERSION = Version.MINOS;
    private static final Path LAUNCHER = ROOT.resolve("scenarios/distribution/target/minos-" + VERSION + "/minos");
    private static final int MINUTES_MAX = 10;
    /** Two Mavens that download the same files can fail each other. Gradle runs offline, beside them. */
    private static final String DOWNLOADS = "downloads";

    @TempDir
    static Path directory;

    @ParameterizedTest
    @ValueSource(strings = {"junit", "own-client"})
    @ResourceLock(DOWNLOADS)
    void an_example_passes_as_it_is(String name) throws Exception {
        assertThat(build(name, "mvn", "-B", "-ntp", "-Dmaven.repo.local=" + installed(), "test"))
                .contains("Failures: 0, Errors: 0, Skipped: 0")
                .contains("BUILD SUCCESS");
    }

    @Test
    @ResourceLock(DOWNLOADS)
    void the_maven_project_that_init_writes_passes_with_its_own_store_and_model() throws Exception {
        Path project = Files.createDirectories(directory.resolve("my stores/totals"));
        assertThat(execute(project, "env", "CI=true", LAUNCHER.toString(), "init", ".", "--language", "maven"))
                .contains("pom.xml");

        assertThat(execute(project, "mvn", "-B", "-ntp", "-Dmaven.repo.local=" + installed(), "test"))
                .contains("Tests run: 1, Failures: 0, Errors: 0, Skipped: 0");
        assertThat(project.resolve("target/minos/com.example.StoreTest.the_store_follows_its_model/summary.md"))
                .content()
                .contains("workload-tally", "--classpath");
    }

    /** Its tests take minutes. */
    @Test
    @ResourceLock(DOWNLOADS)
    void the_ledger_compiles() throws Exception {
        assertThat(build("ledger", "mvn", "-B", "-ntp", "-Dmaven.repo.local=" + installed(), "test-compile"))
                .contains("BUILD SUCCESS");
    }

    @Test
    void the_gradle_example_passes_as_it_is() throws Exception {
        assumeTrue(Executables.missing("gradle", List.of("gradle"), ROOT).isEmpty(), "there is no gradle on the PATH");

        assertThat(build(
                        "gradle",
                        "gradle",
                        "--no-daemon",
                        "--offline",
                        "--gradle-user-home",
                        directory.resolve("home").toString(),
                        "-Dmaven.repo.local=" + installed(),
                        "test"))
                .contains("BUILD SUCCESSFUL");
        assertThat(directory.resolve("gradle/build/minos")).isDirectoryRecursivelyContaining("glob:**/report.html");
    }

    @Test
    void the_jar_that_a_checkout_installs_has_the_same_files_as_the_one_of_the_package() throws Exception {
        Path ofPackage = installed().resolve("io/minos/minos-junit/" + VERSION + "/minos-junit-" + VERSION + ".jar");
        Map<String, Long> ofCheckout = checksums(Path.of("target/minos-junit-" + VERSION + ".jar"));

        assertThat(ofCheckout)
                .containsKeys("io/minos/junit/MinosTest.class", "lib/version")
                .containsExactlyInAnyOrderEntriesOf(checksums(ofPackage));
    }

    /** Returns the CRC of each file in a jar and in the package that it carries, apart from the jar's own metadata. */
    private static Map<String, Long> checksums(Path jar) throws IOException {
        try (InputStream in = new BufferedInputStream(Files.newInputStream(jar))) {
            return checksums(new ZipInputStream(in));
        }
    }

    private static Map<String, Long> checksums(ZipInputStream zip) throws IOException {
        Map<String, Long> checksums = new HashMap<>();
        for (ZipEntry entry = zip.getNextEntry(); entry != null; entry = zip.getNextEntry()) {
            if (entry.getName().endsWith("/distribution.zip")) {
                checksums.putAll(checksums(new ZipInputStream(zip)));
            } else if (!entry.getName().matches(".*/|.*\\.zip\\.sha256|META-INF/(MANIFEST\\.MF|maven/.*)")) {
                zip.closeEntry(); // The CRC may follow the content.
                checksums.put(entry.getName(), entry.getCrc());
            }
        }
        return checksums;
    }

    private static String build(String name, String... command) throws Exception {
        Path project = directory.resolve(name);
        copy(ROOT.resolve("examples").resolve(name), project);
        return execute(project, command);
    }

    private static String execute(Path project, String... command) throws Exception {
        String name = project.getFileName().toString();
        Path said = directory.resolve(name + ".log");
        var builder = new ProcessBuilder(command)
                .directory(project.toFile())
                .redirectErrorStream(true)
                .redirectOutput(said.toFile());
        // The build tool, the test and the nodes live for seconds. The root pom explains these options.
        builder.environment()
                .put(
                        "JAVA_TOOL_OPTIONS",
                        "-XX:TieredStopAtLevel=1 -XX:ReservedCodeCacheSize=240m"
                                + " -XX:+IgnoreUnrecognizedVMOptions -XX:+UseTransparentHugePages");
        Process tool = builder.start();
        try {
            assertThat(tool.waitFor(MINUTES_MAX, TimeUnit.MINUTES))
                    .as(name + " ends in time")
                    .isTrue();
        } finally {
            tool.destroy();
        }

        return Files.readString(said);
    }

    /** The user's repository with what the package installs, which the user's own does not get. */
    private static synchronized Path installed() throws Exception {
        Path repository = directory.resolve("repository");
        if (!Files.exists(repository)) {
            Path users = Path.of(
                    System.getProperty("minos.repository", System.getProperty("user.home") + "/.m2/repository"));
            link(users, repository, "io");
            link(users.resolve("io"), repository.resolve("io"), "minos");
            assertThat(execute(directory, LAUNCHER.toString(), "install", "-Dmaven.repo.local=" + repository))
                    .contains("Installed io.minos:minos-junit:" + VERSION);
        }
        return repository;
    }

    /** @param but what is made anew there */
    private static void link(Path from, Path to, String but) throws IOException {
        Files.createDirectories(to);
        try (Stream<Path> entries = Files.list(from)) {
            for (Path entry : entries.filter(each -> !each.endsWith(but)).toList()) {
                Files.createSymbolicLink(to.resolve(entry.getFileName()), entry);
            }
        }
    }

    private static void copy(Path from, Path to) throws IOException {
        List<Path> all;
        try (Stream<Path> files = Files.walk(from)) {
            all = files.filter(each -> !each.startsWith(from.resolve("target"))).toList();
        }
        for (Path each : all) {
            Files.copy(each, to.resolve(from.relativize(each)));
        }
    }
}
