package io.minos.format;

import java.math.BigDecimal;
import java.time.Duration;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Parses and prints the durations, sizes and numbers of all formats. */
public final class Quantities {
    /** Sums of durations must not overflow a count of nanoseconds. */
    public static final Duration DURATION_MAX = Duration.ofHours(100_000);

    public static final String NUMBER = "\\d+(?:\\.\\d+)?";
    /** Matches a duration, for the patterns of schemas. */
    public static final String DURATION = "(?:" + NUMBER + "(?:ms|s|m|h|d))+";

    static final String SIZE = "(\\d+)(KiB|MiB|GiB)?";

    private static final Pattern SIZE_PARTS = Pattern.compile(SIZE);
    private static final Pattern DURATION_PARTS =
            Pattern.compile("(?=.)(?:(N)d)?(?:(N)h)?(?:(N)m)?(?:(N)s)?(?:(N)ms)?".replace("N", NUMBER));
    private static final double[] MILLIS = {86_400_000, 3_600_000, 60_000, 1_000, 1};
    private static final Map<String, Integer> SHIFT = Map.of("KiB", 10, "MiB", 20, "GiB", 30);

    private Quantities() {}

    /** @throws IllegalArgumentException unless the text is like {@code 0.25ms}, {@code 1m30s} or {@code 7d} */
    public static Duration parseDuration(String text) {
        Matcher parts = DURATION_PARTS.matcher(text);
        if (!parts.matches()) throw new IllegalArgumentException(text);
        double millis = 0;
        for (int unit = 0; unit < MILLIS.length; unit++) {
            if (parts.group(unit + 1) != null) millis += Double.parseDouble(parts.group(unit + 1)) * MILLIS[unit];
        }
        if (millis * 1e6 >= (double) Long.MAX_VALUE) throw new IllegalArgumentException(text);
        return millis == Math.rint(millis)
                ? Duration.ofMillis((long) millis)
                : Duration.ofNanos(Math.round(millis * 1e6));
    }

    /** @throws IllegalArgumentException unless the text is like {@code 4096} or {@code 192MiB} */
    public static long parseSize(String text) {
        Matcher parts = SIZE_PARTS.matcher(text);
        if (!parts.matches()) throw new IllegalArgumentException(text);
        int shift = parts.group(2) == null ? 0 : SHIFT.getOrDefault(parts.group(2), 0);
        long count = Long.parseLong(parts.group(1));
        if (count > Long.MAX_VALUE >> shift) throw new IllegalArgumentException(text);
        return count << shift;
    }

    /** Prints a duration exactly, as {@code 2.5s} or {@code 0.25ms}. Policies pin this spelling. */
    public static String duration(Duration duration) {
        long nanos = duration.toNanos();
        return nanos % 1_000_000_000 == 0 || nanos > 1_000_000_000
                ? decimal(BigDecimal.valueOf(nanos, 9)) + "s"
                : decimal(BigDecimal.valueOf(nanos, 6)) + "ms";
    }

    /** Prints the bound of a range in its largest whole unit, as {@code 5m} or {@code 1h}. */
    static String bound(Duration duration) {
        long millis = duration.toMillis();
        for (int unit = 0; unit < 3 && millis > 0; unit++) {
            if (millis % (long) MILLIS[unit] == 0) {
                return millis / (long) MILLIS[unit] + "dhm".substring(unit, unit + 1);
            }
        }
        return duration(duration);
    }

    public static String number(double number) {
        return decimal(BigDecimal.valueOf(number));
    }

    private static String decimal(BigDecimal number) {
        return number.signum() == 0 ? "0" : number.stripTrailingZeros().toPlainString();
    }

    public static String size(long bytes) {
        if (bytes > 0 && bytes % (1 << 20) == 0) {
            return (bytes >> 20) + "MiB";
        }
        return bytes > 0 && bytes % (1 << 10) == 0 ? (bytes >> 10) + "KiB" : Long.toString(bytes);
    }
}
