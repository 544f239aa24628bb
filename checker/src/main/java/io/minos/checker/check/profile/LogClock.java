package io.minos.checker.check.profile;

import io.minos.checker.history.Event;
import io.minos.checker.history.F;
import io.minos.checker.history.History;
import io.minos.checker.history.index.EventIndex;
import io.minos.checker.history.index.FaultTrait;
import io.minos.checker.logs.StampedLog;
import java.math.BigDecimal;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalTime;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Dates the lines of one node's log, read in order, in nanoseconds since the start of the run. A line has the time at
 * which it arrived, which the store's own timestamp refines. Logs of older runs have only their timestamps. A timestamp
 * without a time zone is taken to be in the zone that puts the log's first one nearest to its arrival or, if that is
 * not known, to the node's first start.
 */
public final class LogClock {
    private static final String MONTHS = "JanFebMarAprMayJunJulAugSepOctNovDec";
    private static final String MONTH = "Jan|Feb|Mar|Apr|May|Jun|Jul|Aug|Sep|Oct|Nov|Dec";
    /** What comes before a time of day: the date of ISO 8601, Go and NATS; of Redis; of syslog; of glog; or nothing. */
    private static final List<Pattern> DATES = List.of(
            Pattern.compile("(?<year>\\d{4})[-/](?<month>\\d\\d)[-/](?<day>\\d\\d)[T ]$"),
            Pattern.compile("(?<day>\\d\\d) (?<month>" + MONTH + ") (?<year>\\d{4}) $"));

    private static final Pattern NO_YEAR = Pattern.compile("(?:" + MONTH + ") +\\d\\d? $|^[IWEF]\\d{4} $|^\\[?$");
    private static final Pattern TIME =
            Pattern.compile("(\\d\\d:\\d\\d:\\d\\d)(?:[.,](\\d{1,9}))?(Z|[+-]\\d\\d:?\\d\\d)?");
    /** Seconds since 1970, as zap and other JSON loggers write them. */
    private static final Pattern EPOCH = Pattern.compile("\"(?:ts|time|timestamp)\": ?(\\d{10}(?:\\.\\d{1,9})?)[,}]");
    /** No timestamp ends later in a line. */
    private static final int STAMP_WITHIN = 120;

    private static final Duration ZONES_APART = Duration.ofMinutes(15);
    private static final Duration ZONE_OFFSET_MAX = Duration.ofHours(18);
    private static final Duration DAY = Duration.ofDays(1);
    /** A store may hold a line back in a buffer. An older timestamp is some other date. */
    private static final long BUFFERED_NANOS_MAX = Duration.ofMinutes(1).toNanos();

    private static final long SECOND_NANOS = Duration.ofSeconds(1).toNanos();

    private final @Nullable Instant started;
    private final Duration firstStart;
    private Optional<LogFormat.Timestamp> declared = Optional.empty();
    private @Nullable Duration zone;
    private Duration last;
    private boolean isNodeClockOurs = true;
    private OptionalLong arrival = OptionalLong.empty();
    private boolean hasTimestamp;
    /** What stood before the last time of day, and its date. Most lines repeat them. */
    private String lastBefore = "";

    private Optional<LocalDate> lastDate = Optional.empty();
    private final Matcher time = TIME.matcher("");

    /**
     * @param started when the history began; null if that is not known, and then no line has a time
     * @param firstStartNanos when the node was first started, in the history's time
     */
    public LogClock(@Nullable Instant started, long firstStartNanos) {
        this.started = started;
        this.firstStart = Duration.ofNanos(firstStartNanos);
        this.last = firstStart;
    }

    /** Returns the clock of a node's log, which also reads the timestamps that the store's profile describes. */
    public static LogClock of(History history, String node) {
        long firstStart = history.notes(F.NODE_STATE).stream()
                .filter(note -> note.value() != null
                        && note.value().path("node").asText().equals(node))
                .mapToLong(Event::timeNanos)
                .findFirst()
                .orElse(0);
        try {
            LogClock clock =
                    new LogClock(Instant.parse(history.run().path("started").asText()), firstStart);
            clock.declared = StoreProfile.of(history).logs().timestamp();
            EventIndex events = EventIndex.of(history);
            clock.isNodeClockOurs = !events.header().remote()
                    && events.faultsOf(node).stream().noneMatch(fault -> fault.has(FaultTrait.SKEWS_CLOCK));
            return clock;
        } catch (DateTimeException e) {
            return new LogClock(null, firstStart);
        }
    }

    /** Opens the log. The other methods are then about the line that the stream has yielded last. */
    public Stream<String> lines(Supplier<Stream<String>> log) {
        if (started == null || !(log instanceof StampedLog stamped)) return log.get();
        long startMicros = started.getEpochSecond() * 1_000_000 + started.getNano() / 1_000;
        return stamped.lines(micros ->
                arrival = micros == 0 ? OptionalLong.empty() : OptionalLong.of((micros - startMicros) * 1_000));
    }

    /** Returns the time of the log's next line; empty if it has neither a stamp nor a timestamp that can be read. */
    public OptionalLong nanos(String line) {
        if (arrival.isPresent()) last = Duration.ofNanos(arrival.getAsLong());
        OptionalLong own = timestamp(line);
        hasTimestamp = own.isPresent();
        if (arrival.isEmpty()) return own;
        long late = arrival.getAsLong() - own.orElse(arrival.getAsLong());
        if (!isNodeClockOurs || late <= 0 || late > BUFFERED_NANOS_MAX) return arrival;
        // A timestamp in whole seconds says less than the arrival, unless that came after its second.
        boolean isWhole = started != null && started.plusNanos(own.getAsLong()).getNano() == 0;
        return isWhole && late < SECOND_NANOS + SECOND_NANOS / 10 ? arrival : own;
    }

    /** Returns whether the line that was dated last has a timestamp of the store, and so begins an entry. */
    public boolean hasTimestamp() {
        return hasTimestamp;
    }

    /** Returns whether the line's time is on Minos's clock, and not on one that is skewed or on another host. */
    public boolean isOurs() {
        return isNodeClockOurs || arrival.isPresent();
    }

    private OptionalLong timestamp(String line) {
        if (started == null) {
            return OptionalLong.empty();
        }
        try {
            String head = line.substring(0, Math.min(line.length(), STAMP_WITHIN));
            Optional<Duration> since =
                    since(started, declared.flatMap(form -> form.asIso(head)).orElse(head));
            if (since.isEmpty()) {
                return OptionalLong.empty();
            }
            long nanos = since.get().toNanos();
            last = since.get();
            return OptionalLong.of(nanos);
        } catch (DateTimeException | ArithmeticException | LogPattern.TooSlow e) {
            return OptionalLong.empty(); // it only looks like a timestamp
        }
    }

    private Optional<Duration> since(Instant start, String head) {
        for (int colon = head.indexOf(':', 2); colon >= 0; colon = head.indexOf(':', colon + 1)) {
            if (colon + 3 < head.length()
                    && head.charAt(colon + 3) == ':'
                    && time.reset(head).region(colon - 2, head.length()).lookingAt()) {
                return sinceByTimeOfDay(start, head.substring(0, time.start()));
            }
        }
        Matcher epoch = head.startsWith("{") ? EPOCH.matcher(head) : null;
        if (epoch == null || !epoch.find()) {
            return Optional.empty();
        }
        long nanos = new BigDecimal(epoch.group(1)).movePointRight(9).longValueExact();
        return Optional.of(Duration.between(start, Instant.ofEpochSecond(0, nanos)));
    }

    private Optional<Duration> sinceByTimeOfDay(Instant start, String before) {
        if (!before.equals(lastBefore)) {
            lastDate = date(before);
            lastBefore = before;
        }
        Optional<LocalDate> date = lastDate;
        if (date.isEmpty() && !NO_YEAR.matcher(before).find()) {
            return Optional.empty();
        }
        String clock = time.group(1);
        LocalTime ofDay = LocalTime.of(
                Integer.parseInt(clock, 0, 2, 10),
                Integer.parseInt(clock, 3, 5, 10),
                Integer.parseInt(clock, 6, 8, 10),
                time.group(2) == null ? 0 : Integer.parseInt(time.group(2) + "00000000", 0, 9, 10));
        ZoneOffset offset = time.group(3) == null ? ZoneOffset.UTC : ZoneOffset.of(time.group(3));
        Duration since = Duration.between(
                start,
                date.orElseGet(() -> LocalDate.ofInstant(start, ZoneOffset.UTC))
                        .atTime(ofDay)
                        .toInstant(offset));
        if (time.group(3) == null) {
            if (zone == null) {
                Duration ahead = rounded(since.minus(arrival.isPresent() ? last : firstStart), ZONES_APART);
                if (date.isPresent() && ahead.abs().compareTo(ZONE_OFFSET_MAX) > 0) {
                    return Optional.empty(); // such as the date of a build, in a banner
                }
                zone = ahead;
            }
            since = since.minus(zone);
        }
        return Optional.of(date.isPresent() ? since : since.minus(rounded(since.minus(last), DAY)));
    }

    private static Optional<LocalDate> date(String before) {
        for (Pattern form : DATES) {
            Matcher date = form.matcher(before)
                    .region(Math.max(0, before.length() - "01 Jan 2026 ".length()), before.length());
            if (date.find()) {
                String month = date.group("month");
                return Optional.of(LocalDate.of(
                        Integer.parseInt(date.group("year")),
                        month.length() == 2 ? Integer.parseInt(month) : MONTHS.indexOf(month) / 3 + 1,
                        Integer.parseInt(date.group("day"))));
            }
        }
        return Optional.empty();
    }

    private static Duration rounded(Duration duration, Duration unit) {
        return unit.multipliedBy(Math.round((double) duration.toMillis() / unit.toMillis()));
    }
}
