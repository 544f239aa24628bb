package io.minos.scenarios.run.liveness;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Comparator;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Measures whether this machine is short of processor time. One thread at a time may use it. */
final class ProcessorPressure {

    private static final Duration SAMPLE = Duration.ofSeconds(5);
    /** A failure that comes so long after the last one begins another outage. */
    private static final Duration OUTAGE_ENDS_AFTER = Duration.ofSeconds(30);

    private static final Pattern STALLED_MICROS = Pattern.compile("^some .* total=(\\d+)");
    /** The columns of {@code /proc/stat} from user to steal. The later ones are part of these. */
    private static final int COLUMNS = 8;

    private static final int IDLE = 3;
    private static final int IOWAIT = 4;

    private record Reading(long nanos, long ticks, long idleTicks, long stalledMicros) {}

    private final Path proc;
    private @Nullable Reading last;
    private Map<Long, Duration> lastWaits = Map.of();

    ProcessorPressure(Path proc) {
        this.proc = proc;
    }

    /**
     * Takes the time of a failed request, and returns a sample now and then. Its {@code starved} is the share of the
     * time for which the processors were busy or, if that is more, in which a task waited for one, as under a quota.
     * Its {@code waited} is the greatest share for which one thread of the nodes waited, if that is known.
     *
     * @param threadWaits returns how long each thread of the nodes has waited for a processor so far
     */
    Optional<ObjectNode> atFailure(long nanos, Supplier<Map<Long, Duration>> threadWaits) {
        Reading before = last;
        if (before != null && nanos - before.nanos() < SAMPLE.toNanos()) return Optional.empty();
        Reading now = read(nanos);
        last = now;
        Map<Long, Duration> waitsBefore = lastWaits;
        lastWaits = threadWaits.get();
        if (before == null || now.ticks() <= before.ticks() || nanos - before.nanos() > OUTAGE_ENDS_AFTER.toNanos()) {
            return Optional.empty();
        }
        ObjectNode sample = JsonNodeFactory.instance
                .objectNode()
                .put("millis", (nanos - before.nanos()) / 1_000_000)
                .put("starved", rounded(starved(before, now)));
        if (!waitsBefore.isEmpty()) {
            lastWaits.entrySet().stream()
                    .map(thread -> thread.getValue().minus(waitsBefore.getOrDefault(thread.getKey(), Duration.ZERO)))
                    .max(Comparator.naturalOrder())
                    .ifPresent(
                            most -> sample.put("waited", rounded((double) most.toNanos() / (nanos - before.nanos()))));
        }
        return Optional.of(sample);
    }

    private static double rounded(double share) {
        return Math.round(100 * Math.clamp(share, 0, 1)) / 100.0;
    }

    /** Returns the same share for the time since the last call, or 0 if it is not known. */
    double sinceLastCall(long nanos) {
        Reading before = last;
        Reading now = read(nanos);
        last = now;
        return before == null || now.ticks() <= before.ticks() ? 0 : starved(before, now);
    }

    private static double starved(Reading before, Reading now) {
        double busy = 1 - (double) (now.idleTicks() - before.idleTicks()) / (now.ticks() - before.ticks());
        double stalled = (now.stalledMicros() - before.stalledMicros()) * 1e3 / (now.nanos() - before.nanos());
        return Math.min(1, Math.max(busy, stalled));
    }

    private Reading read(long nanos) {
        long[] ticks = Stream.of(firstLine("stat").split(" +", -1))
                .skip(1)
                .limit(COLUMNS)
                .filter(word -> word.matches("\\d{1,18}"))
                .mapToLong(Long::parseLong)
                .toArray();
        if (ticks.length < COLUMNS) return new Reading(nanos, 0, 0, 0);
        long all = 0;
        for (long column : ticks) all += column;
        Matcher stalled = STALLED_MICROS.matcher(firstLine("pressure/cpu"));
        return new Reading(
                nanos, all, ticks[IDLE] + ticks[IOWAIT], stalled.find() ? Long.parseLong(stalled.group(1)) : 0);
    }

    /** Returns an empty text if the kernel has no such file. */
    private String firstLine(String file) {
        try (var lines = Files.newBufferedReader(proc.resolve(file))) {
            return Optional.ofNullable(lines.readLine()).orElse("");
        } catch (IOException e) {
            return "";
        }
    }
}
