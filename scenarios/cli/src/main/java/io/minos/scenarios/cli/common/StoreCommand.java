package io.minos.scenarios.cli.common;

import io.minos.scenarios.launch.ClassPath;
import picocli.CommandLine.Option;

/** A command that finds stores and workloads in the user's jars too. */
public abstract class StoreCommand extends Subcommand {
    @Option(names = "--classpath", paramLabel = "JAR[:JAR...]",
            description = "JARs and directories with custom stores, workloads or JDBC drivers. "
                    + "DIR/* stands for all its JARs.")
    protected String classpath = "";

    @Override
    public final Integer call() throws Exception {
        try (var stores = new ClassPath(classpath)) {
            return perform();
        }
    }

    /** Does the command's work while these jars are loaded, and returns its exit code. */
    protected abstract int perform() throws Exception;
}
