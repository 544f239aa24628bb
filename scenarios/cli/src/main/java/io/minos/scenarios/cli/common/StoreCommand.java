package io.minos.scenarios.cli.common;

import io.minos.checker.judge.JudgementFile;
import io.minos.reports.Reports;
import io.minos.scenarios.scenario.plugin.ClassPath;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import picocli.CommandLine.Option;

/** A command that finds stores and workloads in the user's jars too. */
public abstract class StoreCommand extends Subcommand {
    @Option(
            names = "--classpath",
            paramLabel = "JAR[:JAR...]",
            description = "JARs and directories with custom stores, workloads or JDBC drivers. "
                    + "DIR/* stands for all its JARs.")
    protected String classpath = "";

    @Override
    public final Integer call() throws Exception {
        if (classpath.isEmpty()) {
            classpath = storedRun()
                    .map(run -> run.resolve(Reports.RESULT))
                    .filter(Files::isRegularFile)
                    .map(result -> ClassPath.storedIn(JudgementFile.read(result).run()))
                    .orElse("");
        }
        try (var stores = new ClassPath(classpath)) {
            return perform();
        }
    }

    /**
     * Returns the run whose class path is the default. Only a command that goes on with a run's scenario names one. A
     * command that judges must load no code just because a run's files ask for it.
     */
    protected Optional<Path> storedRun() throws IOException {
        return Optional.empty();
    }

    /** Does the command's work while these jars are loaded, and returns its exit code. */
    protected abstract int perform() throws Exception;
}
