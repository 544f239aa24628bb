package io.minos.scenarios.internal.workload;

import io.minos.checker.history.HarnessFailure;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Reports an exception in a generator as that of its workload. */
public final class GeneratorFailure {
    private GeneratorFailure() {}

    /** Returns the result of a call to the generator of the workload with this prefix. */
    public static <T> T guard(String prefix, Supplier<T> call) {
        try {
            return call.get();
        } catch (RuntimeException | AssertionError | LinkageError e) {
            String place = Stream.of(e.getStackTrace()).filter(frame -> frame.getModuleName() == null).findFirst()
                    .map(frame -> " at " + frame.getFileName() + ":" + frame.getLineNumber()).orElse("");
            throw new HarnessFailure("the generator of the workload " + prefix.replace("/", "") + " threw " + e + place, e);
        }
    }
}
