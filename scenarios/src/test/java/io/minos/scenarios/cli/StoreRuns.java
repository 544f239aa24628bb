package io.minos.scenarios.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.minos.checker.judge.JudgementFile;
import io.minos.checker.verdict.CheckResult;
import io.minos.checker.verdict.Judgement;
import io.minos.checker.verdict.Verdict;
import io.minos.nemesis.network.NamespacePrivileges;
import io.minos.scenarios.store.Executables;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Runs scenarios on real stores for their tests. */
public final class StoreRuns {
    private StoreRuns() {}

    /** Skips the test if this program is not on the PATH. */
    public static void assumeInstalled(String program) {
        assumeTrue(
                Executables.missing(program, List.of(program), Path.of(".")).isEmpty(),
                "there is no " + program + " on the PATH");
    }

    /** Runs a scenario, which must end with this verdict. */
    public static Judgement run(Path directory, Verdict expected, String scenario) throws IOException {
        console(directory, expected.exitCode(), scenario);
        return JudgementFile.read(directory.resolve("run/result.json"));
    }

    /** Runs a scenario, which must end with this exit code, and returns what it printed. The load is light by default. */
    public static String console(Path directory, int expected, String scenario) throws IOException {
        String load = scenario.contains("\nconcurrency: ") ? "" : "concurrency: 6\nrate: 40\n";
        Path file = Files.writeString(directory.resolve("scenario.yaml"), "name: test\n" + load + scenario);
        var out = new StringWriter();

        int exit = Main.execute(
                new String[] {
                    "run",
                    file.toString(),
                    "--seed",
                    "1",
                    "--out",
                    directory.resolve("run").toString()
                },
                new PrintWriter(out),
                new PrintWriter(out));

        assertThat(exit).as(out.toString()).isEqualTo(expected);
        return out.toString();
    }

    public static List<String> checks(Judgement judgement, Verdict verdict) {
        return judgement.checks().stream()
                .filter(check -> check.verdict() == verdict)
                .map(CheckResult::check)
                .toList();
    }

    /** Returns a program that only prints this text, as a store does for {@code --version}. */
    public static Path printing(Path directory, String text) throws IOException {
        Path script =
                Files.writeString(Files.createTempFile(directory, "store", ""), "#!/bin/sh\necho '" + text + "'\n");
        return Files.setPosixFilePermissions(script, PosixFilePermissions.fromString("rwx------"));
    }

    /** Skips the test unless this process may make network namespaces, and has these programs for them. */
    public static void assumeNamespaces(String... tools) {
        assumeTrue(NamespacePrivileges.areHeld(), "needs root, to make network namespaces");
        Stream.of(NamespacePrivileges.missing(), NamespacePrivileges.missingTool(tools))
                .flatMap(Optional::stream)
                .forEach(missing -> assumeTrue(false, missing));
    }

    /** Returns what a command line prints, which must succeed. */
    public static String output(String... arguments) {
        var out = new StringWriter();
        assertThat(Main.execute(arguments, new PrintWriter(out), new PrintWriter(out)))
                .as(out::toString)
                .isZero();
        return out.toString();
    }
}
