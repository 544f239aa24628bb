package io.minos.scenarios.ci;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.minos.nemesis.process.Exec;
import io.minos.scenarios.cli.StoreRuns;
import io.minos.scenarios.manual.Manual;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Lints the project's Python, Go, Perl and shell scripts. {@code ./minos test} installs the tools. */
@Tag("programs")
class ScriptLintTest {
    private static final Path TOOLS = Manual.ROOT.resolve("target/python/bin");
    private static final Set<String> NOT_SOURCES = Set.of("target", "runs", ".git", "node_modules");
    private static final Pattern SHELL = Pattern.compile("#!.*[/ ](ba|da)?sh\\b|# shellcheck shell=");
    /** These are older than the lint. The list only shrinks. */
    private static final Set<String> OLDER = Set.of(
            "examples/http-store/adapter.py",
            "examples/http-store/store.py",
            "examples/record/record.py",
            "node/server/src/test/python/etcd3_smoke.py",
            "node/server/src/test/python/etcd3gw_smoke.py");

    @TempDir
    Path directory;

    private static List<String> sources(String suffix) {
        List<String> sources = files(Manual.ROOT.toFile())
                .map(file -> Manual.ROOT.relativize(file.toPath()).toString())
                .filter(file -> file.endsWith(suffix) && !OLDER.contains(file))
                .sorted()
                .toList();
        assertThat(sources).isNotEmpty();
        return sources;
    }

    private static Stream<File> files(File file) {
        return !file.isDirectory()
                ? Stream.of(file)
                : Arrays.stream(Objects.requireNonNull(file.listFiles()))
                        .filter(entry -> !NOT_SOURCES.contains(entry.getName()))
                        .flatMap(ScriptLintTest::files);
    }

    /** Runs a tool, which must succeed, and returns what it printed. */
    private static String run(Path in, List<String> files, String... tool) {
        List<String> command = Stream.of(Stream.of("env", "-C", in.toString()), Stream.of(tool), files.stream())
                .flatMap(words -> words)
                .toList();
        Exec.Result ended = Exec.ask(command, Duration.ofMinutes(5));
        assertThat(ended.status()).as("%s%n%s", command, ended.text()).hasValue(0);
        return ended.text();
    }

    @Test
    void python_passes_ruff_and_mypy() {
        assumeTrue(Files.isExecutable(TOOLS.resolve("mypy")), "ruff and mypy are not in " + TOOLS);
        List<String> sources = sources(".py");

        run(
                Manual.ROOT,
                sources,
                TOOLS + "/ruff",
                "check",
                "--no-cache",
                "--target-version=py315",
                "--line-length=120",
                "--extend-select=E501");
        run(Manual.ROOT, sources, TOOLS + "/mypy", "--strict", "--explicit-package-bases", "--cache-dir=/dev/null");
    }

    @Test
    void go_passes_gofmt_and_go_vet() {
        assumeTrue(Exec.ask(List.of("go", "version"), Duration.ofSeconds(60)).succeeded(), "there is no go here");

        assertThat(run(Manual.ROOT, sources(".go"), "gofmt", "-l"))
                .as("files that gofmt would change")
                .isEmpty();
        for (String module : sources("/go.mod")) {
            run(Manual.ROOT.resolve(module).getParent(), List.of("./..."), "go", "vet");
        }
    }

    /** The launcher's parts share its variables, so they are checked as it reads them. */
    @Test
    void shell_scripts_pass_shellcheck() {
        StoreRuns.assumeInstalled("shellcheck");
        Map<Boolean, List<String>> scripts = sources("").stream()
                .filter(file -> !file.startsWith("scenarios/launcher/"))
                .filter(file -> file.endsWith(".sh") || namesItsShell(file))
                .collect(Collectors.partitioningBy(ScriptLintTest::namesItsShell));

        assertThat(scripts.get(true)).contains("minos", ".ci/run", "scenarios/distribution/assemble");
        run(Manual.ROOT, scripts.get(true), "shellcheck", "--external-sources", "--check-sourced");
        run(Manual.ROOT, scripts.get(false), "shellcheck", "--shell=sh");
    }

    private static boolean namesItsShell(String file) {
        try (InputStream in = Files.newInputStream(Manual.ROOT.resolve(file))) {
            return SHELL.matcher(new String(in.readNBytes(80), StandardCharsets.ISO_8859_1))
                    .lookingAt();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Test
    void perl_passes_perlcritic() {
        assumeTrue(
                Exec.ask(List.of("perlcritic", "--version"), Duration.ofSeconds(60))
                        .succeeded(),
                "there is no perlcritic here");

        run(Manual.ROOT, sources(".pl"), "perlcritic", "--noprofile", "--gentle");
    }

    @Test
    void the_java_that_init_writes_compiles_without_warnings() {
        List<String> templates = sources(".java").stream()
                .filter(file -> file.contains("/init/java/"))
                .toList();

        run(
                Manual.ROOT,
                templates,
                Path.of(System.getProperty("java.home"), "bin", "javac").toString(),
                "-J-XX:TieredStopAtLevel=1",
                "-Xlint:all",
                "-Werror",
                "-d",
                directory.toString());

        assertThat(directory.resolve("Adapter.class")).exists();
    }
}
