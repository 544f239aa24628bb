package io.minos.nemesis.process;

import com.fasterxml.jackson.databind.JsonNode;
import io.minos.checker.history.Event;
import io.minos.checker.history.F;
import io.minos.checker.history.HarnessFailure;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Objects;
import java.util.OptionalLong;
import java.util.concurrent.Semaphore;
import java.util.function.Consumer;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/**
 * Listens to one history, and ends its run just before this process runs out of file descriptors. Afterwards any
 * client, proxy or fault could fail in a way of its own, and the history would blame the store for that.
 */
public final class DescriptorLimit implements Consumer<Event> {
    /** A few programs that start at the same time take so many, for a moment. */
    private static final int RESERVE = 32;

    private static final int TAKEN_MAX = 8;
    /** Each start takes ten of the reserve. */
    private static final Semaphore STARTS = new Semaphore(2);

    private static final long LOOK_EVERY_NANOS = Duration.ofMillis(10).toNanos();
    private static final int CAUSES_MAX = 10;
    private static final String EMFILE = "Too many open files";
    private static final OptionalLong LIMIT = read();

    private long lookedNanos = -LOOK_EVERY_NANOS;
    private boolean wasReached;

    private static OptionalLong read() {
        try (Stream<String> limits = Files.lines(Path.of("/proc/self/limits"))) {
            return limits.filter(line -> line.matches("Max open files +\\d+ .*"))
                    .mapToLong(line -> Long.parseLong(line.split(" +", -1)[3]))
                    .findFirst();
        } catch (IOException notLinux) {
            return OptionalLong.empty();
        }
    }

    /**
     * The kernel gives out the lowest free number, so high ones show a full table. A look at them needs none. While the
     * number in the middle is free, the next descriptor is no higher, and one look is enough.
     */
    private static boolean isNear() {
        if (LIMIT.isEmpty()) return false;
        long limit = LIMIT.getAsLong();
        return isTaken(limit / 2)
                && LongStream.range(limit - RESERVE, limit)
                                .filter(DescriptorLimit::isTaken)
                                .count()
                        > TAKEN_MAX;
    }

    private static boolean isTaken(long descriptor) {
        return new File("/proc/self/fd/" + descriptor).exists();
    }

    /**
     * Starts a process, unless few descriptors are left. If the JVM runs out of them within a start, it may be
     * unable to load its own classes afterwards, and then crashes.
     */
    static Process start(ProcessBuilder builder) throws IOException {
        STARTS.acquireUninterruptibly();
        try {
            if (isNear()) throw new IOException(EMFILE);
            return builder.start();
        } finally {
            STARTS.release();
        }
    }

    /** Fails every request and start of a node once the limit has been near. Faults can still be healed. */
    @Override
    public void accept(Event event) {
        JsonNode state = event.f().equals(F.NODE_STATE) ? event.value() : null;
        boolean isStart = state != null && state.path("state").asText().equals("started");
        if (!wasReached && (isStart || event.timeNanos() - lookedNanos >= LOOK_EVERY_NANOS)) {
            lookedNanos = event.timeNanos();
            wasReached = isNear();
        }
        if (wasReached && (isStart || event.type() == Event.Type.INVOKE)) {
            throw new HarnessFailure(advice(), new IOException(EMFILE));
        }
    }

    /** Returns whether the failure is one for lack of descriptors. Java reports EMFILE only by its text. */
    public static boolean explains(Throwable failure) {
        return Stream.iterate(failure, Objects::nonNull, Throwable::getCause)
                .limit(CAUSES_MAX)
                .map(cause -> String.valueOf(cause.getMessage()))
                .anyMatch(text -> text.contains(EMFILE) || text.contains("error=24,"));
    }

    public static String advice() {
        return "too few file descriptors: the limit on open files (ulimit -n) is "
                + (LIMIT.isPresent() ? LIMIT.getAsLong() : "reached")
                + "; raise it, or use fewer clients, nodes or jobs";
    }
}
