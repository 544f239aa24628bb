package io.minos.checker.workload;

import io.minos.checker.history.CustomJson;
import io.minos.checker.history.HarnessFailure;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Describes an exception in a user's generator, model or checker. */
public final class UserFailure {
    private static final int MESSAGE_MAX = 400;

    private UserFailure() {}

    /** Returns the exception in one line, with its first place outside the JDK. */
    public static String describe(Throwable thrown) {
        return CustomJson.brief(thrown, MESSAGE_MAX)
                + Stream.of(thrown.getStackTrace())
                        .filter(frame -> frame.getModuleName() == null)
                        .findFirst()
                        .map(frame -> " at " + frame.getFileName() + ":" + frame.getLineNumber())
                        .orElse("");
    }

    /** Calls the generator of the workload with this prefix, and names that workload if the generator throws. */
    public static <T> T inGenerator(String prefix, Supplier<T> call) {
        try {
            return call.get();
        } catch (RuntimeException | AssertionError | LinkageError e) {
            throw new HarnessFailure(
                    "the generator of the workload " + prefix.replace("/", "") + " threw " + describe(e), e);
        }
    }
}
