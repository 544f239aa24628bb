package io.minos.reports.text;

import io.minos.reports.plot.Units;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Locale;

/** Formats the dates and ages of runs. */
public final class Times {
    private static final DateTimeFormatter MINUTE =
            DateTimeFormatter.ofPattern("uuuu-MM-dd HH:mm", Locale.ROOT).withZone(ZoneOffset.UTC);

    private Times() {}

    /** Returns {@code 2026-12-21 14:05}, in UTC. */
    public static String minute(Instant instant) {
        return MINUTE.format(instant);
    }

    /** Returns {@code 12 minutes}, {@code 30 hours} or {@code 731 days}. */
    public static String span(Duration span) {
        if (span.toDays() >= 2) {
            return Units.count(span.toDays(), "day");
        }
        return span.toHours() >= 2 ? Units.count(span.toHours(), "hour") : Units.count(span.toMinutes(), "minute");
    }
}
