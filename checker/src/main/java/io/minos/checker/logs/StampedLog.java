package io.minos.checker.logs;

import io.minos.checker.check.profile.LogClock;
import java.util.function.LongConsumer;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** A node's log of which Minos has noted when each line arrived. {@link LogClock} makes use of that. */
public interface StampedLog extends Supplier<Stream<String>> {
    /**
     * Returns the lines, in a stream that is to be closed.
     *
     * @param arrival gets, just before each line, its time in microseconds since 1970, or 0 if it has no stamp
     */
    Stream<String> lines(LongConsumer arrival);
}
