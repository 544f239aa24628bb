package io.minos.scenarios.store.nats;

import io.minos.checker.history.Kv;
import io.minos.checker.workload.shape.RawBytes;
import io.nats.client.api.KeyValueEntry;
import io.nats.client.api.KeyValueOperation;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Translates Minos's keys into those of a bucket, in which a dot separates the parts: {@code s/0/15} is {@code s.0.15}. */
final class NatsKeys {
    private static final Pattern OTHER = Pattern.compile("[^-_/a-zA-Z0-9]");
    private static final Pattern ESCAPE = Pattern.compile("=(\\p{XDigit}{4})");

    private NatsKeys() {}

    static String encode(String key) {
        return OTHER.matcher(key)
                .replaceAll(other ->
                        other.group().chars().mapToObj("=%04x"::formatted).collect(Collectors.joining()))
                .replace('/', '.');
    }

    static String decode(String key) {
        return ESCAPE.matcher(key.replace('.', '/'))
                .replaceAll(escape ->
                        Matcher.quoteReplacement(String.valueOf((char) Integer.parseInt(escape.group(1), 16))));
    }

    /** @param prefix ends with a slash, as those of all workloads do */
    static String below(String prefix) {
        return encode(prefix) + ">";
    }

    /** Returns an entry as the history has it, in which a deletion has an empty value. */
    static Kv kv(KeyValueEntry entry) {
        return new Kv(
                decode(entry.getKey()),
                entry.getValue() == null ? "" : RawBytes.text(entry.getValue()),
                0,
                entry.getRevision(),
                0,
                0);
    }

    static boolean isPut(KeyValueEntry entry) {
        return entry.getOperation() == KeyValueOperation.PUT;
    }
}
