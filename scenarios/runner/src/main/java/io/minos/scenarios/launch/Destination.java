package io.minos.scenarios.launch;

import io.minos.reports.FileProblem;
import io.minos.reports.summary.OutputDirectory;
import io.minos.scenarios.launch.console.FailureLog;
import io.minos.scenarios.scenario.ScenarioException;
import java.io.IOException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.stream.Stream;

/** Where a command writes. Whether it may is found out before its work, and nobody else has the same directory. */
public final class Destination {
    /** A run's own log. Whoever makes it has the directory. */
    public static final String LOG = "minos.log";

    /** The variable with the directory that the parent of a {@link LaunchedRun} has claimed for it. */
    static final String CLAIMED = "MINOS_CLAIMED";

    private static final String ELSEWHERE = "; --out puts it elsewhere";

    private Destination() {}

    /** A new directory in {@code parent}. Two runs of one seed may begin in the same second: then the second one's name ends with -2. */
    public static Path fresh(Path parent, String name) {
        try {
            Files.createDirectories(parent);
            for (int twin = 1; ; twin++) {
                Path directory = parent.resolve(twin == 1 ? name : name + "-" + twin);
                try {
                    return Files.createDirectory(directory);
                } catch (FileAlreadyExistsException taken) {
                    // by a twin
                }
            }
        } catch (IOException e) {
            throw unusable(e, ELSEWHERE);
        }
    }

    /** A new directory in {@code parent}, to be deleted when the command is over. */
    public static Path temporary(Path parent) {
        try {
            Files.createDirectories(parent);
            return Files.createTempDirectory(parent, "bench-");
        } catch (IOException e) {
            throw unusable(e, ELSEWHERE);
        }
    }

    /** What {@code --out} names, new or empty: nothing of an older run may be mixed up with this one's, or lost. */
    public static Path empty(Path directory) {
        if (Files.exists(directory) && !Files.isDirectory(directory)) {
            throw new ScenarioException(directory + " is a file; give a directory that is new or empty");
        }
        try {
            Files.createDirectories(directory);
            boolean isHandedOver = RootlessRun.isChild() || directory.toString().equals(System.getenv(CLAIMED));
            try (Stream<Path> entries = Files.list(directory)) {
                // The parent of a rootless run has claimed the directory, and a hunt has put its scenario there.
                if (entries.findAny().isPresent() && !isHandedOver) {
                    throw new FileAlreadyExistsException(directory.toString());
                }
            }
            Files.createFile(directory.resolve(LOG));
            return directory;
        } catch (FileAlreadyExistsException taken) {
            throw new ScenarioException(directory + " is not empty; give a directory that is new or empty");
        } catch (IOException e) {
            throw unusable(e, "; give another directory");
        }
    }

    /** Ends the command before its work when {@code file} could not be written after it. What is in it stays. */
    public static void check(Path file) {
        boolean there = Files.exists(file);
        try {
            Files.newOutputStream(file, StandardOpenOption.CREATE, StandardOpenOption.WRITE)
                    .close();
            if (!there) {
                Files.delete(file);
            }
        } catch (IOException e) {
            throw unusable(e, "");
        }
    }

    /** A directory for reports that replace older ones. It is refused if the user has a file with one of these names. */
    public static Path shared(Path directory, List<String> names) {
        try {
            Files.createDirectories(directory);
            for (String name : names) {
                if (new OutputDirectory(directory).isForeign(name)) {
                    throw new ScenarioException(directory.resolve(name) + " was not written by this command, or has"
                            + " been changed; remove it, or give another --out");
                }
            }
            return directory;
        } catch (IOException e) {
            throw unusable(e, "; give another --out");
        }
    }

    private static ScenarioException unusable(IOException e, String remedy) {
        return new ScenarioException(
                "nothing can be written to " + FileProblem.in(e).orElseGet(() -> FailureLog.line(e)) + remedy);
    }
}
