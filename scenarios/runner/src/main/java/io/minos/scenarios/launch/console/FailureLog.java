package io.minos.scenarios.launch.console;

import io.minos.checker.history.HarnessFailure;
import io.minos.format.output.Artifacts;
import io.minos.nemesis.process.DescriptorLimit;
import io.minos.reports.FileProblem;
import io.minos.scenarios.campaign.CampaignDirectory;
import io.minos.scenarios.process.GracePeriod;
import io.minos.scenarios.scenario.ScenarioException;
import io.minos.scenarios.scenario.plugin.ClassPath;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/** Where the details of a failure go that a person does not want on the terminal. */
public final class FailureLog {

    /** A failure of Minos whose details were written into the run's directory, if that was possible. */
    public static final class Logged extends IllegalStateException {
        private static final long serialVersionUID = 1;

        private Logged(String message, Throwable cause) {
            super(message, cause);
        }
    }

    private FailureLog() {}

    /** The failure in a person's words, on one line. */
    public static String line(Throwable failure) {
        if (failure instanceof StackOverflowError) return "the stack is too small: something is nested very deeply, and MINOS_JAVA_OPTS=-Xss64m may be enough for it";
        if (failure instanceof OutOfMemoryError) return "out of memory: give Java more, as in MINOS_JAVA_OPTS=-Xmx4g";
        if (DescriptorLimit.explains(failure)) return DescriptorLimit.advice();
        Optional<String> users = failure instanceof Logged ? Optional.empty() : ofUsersCode(failure);
        if (users.isPresent()) return users.get();
        if (failure.getCause() != null && failure.getCause().toString().equals(failure.getMessage())) return line(failure.getCause()); // it only wraps
        return FileProblem.in(failure).orElseGet(() -> firstLine(failure));
    }

    /** Returns what the command line says about a failure that ends a command. */
    public static String complaint(Throwable failure) {
        return failure instanceof ScenarioException ? failure.getMessage()
                : (failure instanceof HarnessFailure || ofUsersCode(failure).isPresent() ? "" : "the harness failed: ")
                        + line(failure);
    }

    /** Returns which method of a user's class has thrown what, if that is the cause and Minos has not explained it. */
    public static Optional<String> ofUsersCode(Throwable failure) {
        for (Throwable cause : Stream.iterate(failure, Objects::nonNull, Throwable::getCause).limit(10).toList()) {
            if (cause instanceof HarnessFailure || cause instanceof ScenarioException) {
                break;
            }
            Optional<StackTraceElement> entry = Stream.of(cause.getStackTrace())
                    .filter(frame -> ClassPath.LOADER_NAME.equals(frame.getClassLoaderName())).reduce((inner, outer) -> outer);
            if (entry.isPresent()) {
                return Optional.of(entry.get().getClassName() + "." + entry.get().getMethodName()
                        + " threw " + cause.toString().lines().findFirst().orElse(""));
            }
        }
        return Optional.empty();
    }

    private static String firstLine(Throwable failure) {
        return Optional.ofNullable(failure.getMessage()).flatMap(message -> message.lines().findFirst()).orElse(failure.getClass().getSimpleName());
    }

    /** Writes the whole failure into {@code directory}; the exception for the command line names the file. */
    public static RuntimeException written(Throwable failure, Path directory) {
        if (failure instanceof InterruptedException || GracePeriod.hasBegun()) {
            return new Logged("the run was interrupted", failure);
        }
        Path file = directory.resolve(CampaignDirectory.FAILURE);
        try {
            Files.createDirectories(directory);
            Artifacts.replace(file, Artifacts.trace(failure));
            return new Logged(line(failure) + "; details in " + file, failure);
        } catch (IOException e) {
            file.toFile().delete(); // the disk is full, and what there is of it says nothing
            return new Logged(line(failure), failure);
        }
    }
}
