package io.minos.scenarios.launch;

import io.minos.checker.judge.JudgementFile;
import io.minos.checker.verdict.Judgement;
import io.minos.format.output.Secrets;
import io.minos.nemesis.process.TiedProcess;
import io.minos.reports.Reports;
import io.minos.reports.text.NextCommands;
import io.minos.scenarios.launch.console.ExitCodes;
import io.minos.scenarios.scenario.ScenarioException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/**
 * Performs a run with the launcher. A JVM that Minos shares cannot enter a user namespace, which is how an ordinary
 * user gets network namespaces; {@code minos run} can.
 */
public final class LaunchedRun {
    private static final String COMPLAINT = "minos: ";
    private static final int STOP_SECONDS_MAX = 30;

    private LaunchedRun() {}

    /**
     * @param command of {@code minos run}, quoted for a shell
     * @param directory new or empty
     */
    public static Judgement perform(String command, Path directory) throws IOException, InterruptedException {
        Files.deleteIfExists(directory.resolve(Destination.LOG)); // the child claims the directory anew
        Path output = Files.createTempFile("minos-run-", ".log");
        String line = "exec " + command + " --out=" + NextCommands.quoted(directory.toString());
        var builder =
                new ProcessBuilder("sh", "-c", line).redirectErrorStream(true).redirectOutput(output.toFile());
        builder.environment().putAll(Secrets.variables());
        builder.environment().put("JAVA_HOME", System.getProperty("java.home"));
        builder.environment().put(Destination.CLAIMED, directory.toString());
        try {
            return judgement(await(TiedProcess.start(builder)), output, directory);
        } finally {
            Files.delete(output);
        }
    }

    private static int await(TiedProcess process) throws IOException, InterruptedException {
        try {
            return process.root().waitFor();
        } catch (InterruptedException e) {
            process.terminate(STOP_SECONDS_MAX);
            throw e;
        } finally {
            process.end();
        }
    }

    private static Judgement judgement(int status, Path output, Path directory) throws IOException {
        Path result = directory.resolve(Reports.RESULT);
        if (status <= 2 && Files.exists(result)) {
            return JudgementFile.read(result);
        }
        List<String> complaints = Files.readAllLines(output).stream()
                .filter(line -> line.startsWith(COMPLAINT))
                .toList();
        String why = complaints.isEmpty()
                ? "minos run ended with exit status " + status
                : complaints.get(complaints.size() - 1).substring(COMPLAINT.length());
        if (status == ExitCodes.USAGE) {
            throw new ScenarioException(why);
        }
        throw new IOException(why);
    }
}
