package io.minos.scenarios.launch;

import io.minos.checker.judge.JudgementFile;
import io.minos.checker.verdict.Judgement;
import io.minos.format.output.Secrets;
import io.minos.nemesis.network.NamespacePrivileges;
import io.minos.nemesis.process.JavaCommand;
import io.minos.nemesis.threads.Daemons;
import io.minos.reports.Reports;
import io.minos.reports.text.NextCommands;
import io.minos.scenarios.campaign.CampaignDirectory;
import io.minos.scenarios.cluster.ClusterSpec;
import io.minos.scenarios.installation.Launcher;
import io.minos.scenarios.launch.console.ExitCodes;
import io.minos.scenarios.launch.console.LauncherProcess;
import io.minos.scenarios.launch.console.ProgressLine;
import io.minos.scenarios.process.GracePeriod;
import io.minos.scenarios.run.RunSpec;
import io.minos.scenarios.scenario.Hosts;
import io.minos.scenarios.scenario.Scenario;
import io.minos.scenarios.scenario.ScenarioException;
import java.io.IOException;
import java.io.PrintWriter;
import java.lang.management.ManagementFactory;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;

/**
 * Performs a run in network namespaces for a user who may not make them: a second JVM repeats that one run in a user
 * namespace. It shares this one's input, working directory and user, and ends when this one does.
 */
public final class RootlessRun {
    /** The property that marks the second JVM. It has the traffic that bypassed the proxies, or is empty. */
    private static final String PROPERTY = "minos.rootless";
    /** The command line, which is on the class path of a JVM that Minos owns. */
    private static final String MAIN = "io.minos.scenarios.cli.Main";

    private static final String SAYS = "minos: ";
    private static final long STOP_SECONDS_MAX = 60;

    private RootlessRun() {}

    /** Returns whether this is the second JVM, whose parent introduces the run and prints its verdict. */
    static boolean isChild() {
        return System.getProperty(PROPERTY) != null;
    }

    /** Returns the cluster as the parent wants it, which may have seen its nodes bypass the proxies. */
    static ClusterSpec inherited(ClusterSpec spec) {
        String bypass = System.getProperty(PROPERTY, "");
        return bypass.isEmpty() ? spec : spec.afterBypass(bypass);
    }

    public static boolean isNeededFor(Scenario.Cluster cluster) {
        return cluster.hosts().filter(Hosts::areNamespaces).isPresent() && !isChild() && !NamespacePrivileges.areHeld();
    }

    /** Runs it, copies its progress to the terminal, and fails as it does. */
    static Judgement perform(ClusterSpec spec, RunSpec options, String hold, PrintWriter terminal)
            throws IOException, InterruptedException {
        if (spec.toxiproxy().isPresent()) {
            throw new ScenarioException("--toxiproxy needs root together with namespaces, since an ordinary user's"
                    + " namespaces cannot reach this machine's network: leave it out");
        }
        repeat(
                options.command() + (options.keepData() ? " --keep" : "") + hold,
                spec.bypass().orElse(""),
                options.directory(),
                terminal);
        return JudgementFile.read(options.directory().resolve(Reports.RESULT));
    }

    /**
     * Repeats a command of Minos in the second JVM, and returns its exit code: 0, 1 or 2.
     *
     * @param line as {@link RunLine} writes it, without {@code --out}
     */
    public static int repeat(String line, String bypass, Path directory, PrintWriter terminal)
            throws IOException, InterruptedException {
        Files.deleteIfExists(directory.resolve(Destination.LOG)); // the child claims the directory anew
        try (var progress = ProgressLine.of("", terminal)) {
            List<String> command = NamespacePrivileges.granting(command(line, bypass, directory, progress));
            var builder = new ProcessBuilder(command).redirectInput(ProcessBuilder.Redirect.INHERIT);
            builder.environment().putAll(Secrets.variables());
            return follow(builder.start(), directory, progress);
        }
    }

    private static int follow(Process child, Path directory, ProgressLine progress)
            throws IOException, InterruptedException {
        try (var grace = GracePeriod.open(() -> stop(child))) {
            var errors = new FutureTask<>(
                    () -> child.errorReader(StandardCharsets.UTF_8).lines().toList());
            new Thread(errors, "rootless-errors").start();
            // Reading a pipe cannot be interrupted.
            Daemons.start(
                            "rootless-output",
                            () -> child.inputReader(StandardCharsets.UTF_8)
                                    .lines()
                                    .forEach(progress::relay))
                    .join();
            return exitCode(child.waitFor(), errors.get(), directory);
        } catch (ExecutionException e) {
            throw new IOException(e.getCause());
        } finally {
            stop(child);
        }
    }

    /** The run's command line is quoted for a shell, so a shell appends its words to those that start Java. */
    private static List<String> command(String line, String bypass, Path directory, ProgressLine progress) {
        String arguments =
                line.substring(Launcher.command("").length()) + " --out=" + NextCommands.quoted(directory.toString());
        List<String> words =
                new ArrayList<>(List.of("sh", "-c", "exec \"$@\" " + arguments, "minos", JavaCommand.PROGRAM));
        words.addAll(ManagementFactory.getRuntimeMXBean().getInputArguments());
        words.addAll(progress.relayOptions());
        Launcher.mutant().ifPresent(bug -> words.add("-D" + Launcher.MUTANT_PROPERTY + "=" + bug));
        words.addAll(List.of(
                "-D" + LauncherProcess.PROPERTY + "=" + ProcessHandle.current().pid(),
                "-D" + PROPERTY + "=" + bypass,
                "-cp",
                System.getProperty("java.class.path"),
                MAIN));
        return words;
    }

    private static int exitCode(int status, List<String> errors, Path directory) throws IOException {
        if (LauncherProcess.isVerdict(status)) {
            return status - LauncherProcess.VERDICTS;
        }
        String said = errors.stream()
                .filter(line -> line.startsWith(SAYS))
                .reduce((first, last) -> last)
                .map(line -> line.substring(SAYS.length()).replaceAll("^the harness failed: |; details in .*", ""))
                .orElse("Java ended with exit status " + status + " in a user namespace: " + String.join("; ", errors));
        if (status == ExitCodes.USAGE) {
            throw new ScenarioException(said);
        }
        Path details = directory.resolve(CampaignDirectory.FAILURE);
        throw new IOException(said + "\n" + (Files.exists(details) ? Files.readString(details) : ""));
    }

    /** Unlike {@link Process#destroy}, the handle leaves the pipes open. */
    private static void stop(Process child) {
        child.toHandle().destroy();
        try {
            if (!child.waitFor(STOP_SECONDS_MAX, TimeUnit.SECONDS)) {
                child.destroyForcibly();
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
