package io.minos.scenarios.bench.plainstore;

import static java.nio.charset.StandardCharsets.US_ASCII;

import java.io.FileOutputStream;
import java.io.IOException;
import java.util.Locale;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/** What changed code of the store calls: conversions through narrower types, and probes of coverage. */
final class MutantHooks {
    private static final Set<String> REACHED = ConcurrentHashMap.newKeySet();

    private MutantHooks() {}

    static long toInt(long value) {
        return (int) value;
    }

    static long toDouble(long value) {
        return (long) (double) value;
    }

    static int toShort(int value) {
        return (short) value;
    }

    static @Nullable String toAscii(@Nullable String text) {
        return text == null ? null : new String(text.getBytes(US_ASCII), US_ASCII);
    }

    static @Nullable String toVarchar(@Nullable String text) {
        return text == null ? null : text.substring(0, Math.min(text.length(), 255));
    }

    static @Nullable String toLowerCase(@Nullable String text) {
        return text == null ? null : text.toLowerCase(Locale.ROOT);
    }

    /** Appends to the file of coverage at once, since the process may be killed. */
    static void reach(String place) throws IOException {
        if (REACHED.contains(place) || !REACHED.add(place)) return;
        try (var file = new FileOutputStream(System.getProperty("plain.coverage"), true)) {
            file.write((place + "\n").getBytes(US_ASCII));
        }
    }

    static void reachIfChanged(long value, long narrowed, String place) throws IOException {
        if (value != narrowed) reach(place);
    }

    static void reachIfChanged(int value, int narrowed, String place) throws IOException {
        if (value != narrowed) reach(place);
    }

    static void reachIfChanged(@Nullable String value, @Nullable String narrowed, String place) throws IOException {
        if (!Objects.equals(value, narrowed)) reach(place);
    }
}
