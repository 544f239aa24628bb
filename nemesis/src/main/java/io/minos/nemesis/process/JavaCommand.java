package io.minos.nemesis.process;

import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/** The command that starts another JVM of the Java that runs this one. */
public final class JavaCommand {
    public static final String PROGRAM =
            Path.of(System.getProperty("java.home"), "bin", "java").toString();

    private JavaCommand() {}

    /**
     * Returns the command with these arguments. The JVM keeps no file of performance counters: a JVM that starts at the
     * same moment can hold that file's lock, and the warning about it would go to the standard output.
     */
    public static List<String> of(String... arguments) {
        return Stream.concat(Stream.of(PROGRAM, "-XX:-UsePerfData"), Stream.of(arguments))
                .toList();
    }
}
