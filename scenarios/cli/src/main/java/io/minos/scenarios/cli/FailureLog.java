package io.minos.scenarios.cli;

import io.minos.reports.FileProblem;
import io.minos.scenarios.scenario.Passwords;
import io.minos.scenarios.suite.CampaignDirectory;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/** Where the details of a failure go that a person does not want on the terminal. */
final class FailureLog {
    private FailureLog() {}

    /** The failure in a person's words, on one line. */
    static String line(Throwable failure) {
        if (failure instanceof StackOverflowError) return "the stack is too small: something is nested very deeply, and MINOS_JAVA_OPTS=-Xss64m may be enough for it";
        if (failure instanceof OutOfMemoryError) return "out of memory: give Java more, as in MINOS_JAVA_OPTS=-Xmx4g";
        if (failure.getCause() != null && failure.getCause().toString().equals(failure.getMessage())) return line(failure.getCause()); // it only wraps
        return Passwords.masked(FileProblem.in(failure).orElseGet(() -> firstLine(failure)));
    }

    private static String firstLine(Throwable failure) {
        return Optional.ofNullable(failure.getMessage()).flatMap(message -> message.lines().findFirst()).orElse(failure.getClass().getSimpleName());
    }

    /** Writes the whole failure into {@code directory}; the exception for the command line names the file. */
    static RuntimeException written(Throwable failure, Path directory) {
        Path file = directory.resolve(CampaignDirectory.FAILURE);
        try {
            Files.createDirectories(directory);
            Files.writeString(file, Passwords.maskedTrace(failure));
            return new IllegalStateException(line(failure) + "; details in " + file, failure);
        } catch (IOException e) {
            file.toFile().delete(); // the disk is full, and what there is of it says nothing
            return new IllegalStateException(line(failure), failure);
        }
    }
}
