package io.minos.checker.workload.shape;

import io.minos.checker.history.Quantity;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Translates between the distinct values of a history and what goes over the wire. The history's value names its form
 * after a tilde. A literal, as in {@code v17~-1} or {@code v17~""}, is sent by itself, so a key may get each literal
 * only once. The other forms, such as {@code v17~quotes} and {@code v17~4096B}, surround the history's value.
 * Thread-safe.
 */
public final class ValueEncoding {
    /** Each text stands before and after the value, since bugs are at the ends. None ends in a letter. */
    private static final Map<String, String> TEXTS = Map.of(
            "blanks", " \t ",
            "lines", "\n.\r\n\n",
            "quotes", "\"'`\\n\\\"\\",
            "punctuation", "%41%s+&=,;:|/#?*$1<[{()}]>",
            "latin", "é\u00a0ße\u0301İÿ",
            "astral", "\ufeff世\u2028𝄞",
            "control", "\0\1\32\33\177\0",
            "bytes", RawBytes.text(HexFormat.of().parseHex("fffe80c080eda080e282")));

    private static final String FORMS = String.join("|", new TreeSet<>(TEXTS.keySet())) + "|\\d{2,7}B";
    private static final Pattern SHAPED = Pattern.compile("[a-z]\\d+~(?:(-?\\d+)|\"(.*)\"|(" + FORMS + "))");
    private static final Pattern EMBEDDED = Pattern.compile("([a-z]\\d+~(?:" + FORMS + "))~");
    private static final String DAMAGED = "[damaged ";
    /** The letter for each value of a byte. */
    private static final byte[] LETTERS =
            "abcdefghijklmnopqrstuvwxyz".repeat(10).getBytes(StandardCharsets.US_ASCII);

    private static final int SHOWN_MAX = 24;
    private static final Pattern PLAIN = Pattern.compile("[a-z]\\d{1,9}\\.*");

    /** The history's value by the key and the literal. */
    private final Map<String, Map<String, String>> literals = new ConcurrentHashMap<>();

    /** Returns the form of a history's value, if it has one. */
    public static Optional<String> formOf(String value) {
        int tilde = value.indexOf('~');
        return tilde > 0 && SHAPED.matcher(value).matches()
                ? Optional.of(value.substring(tilde + 1))
                : Optional.empty();
    }

    public static boolean isLiteral(String form) {
        return !TEXTS.containsKey(form) && !form.endsWith("B");
    }

    /** Returns a value without a form as it is. */
    public String encode(String key, String value) {
        Matcher parts = SHAPED.matcher(value);
        if (!parts.matches()) return value;
        if (parts.group(3) != null) return surrounded(value);
        String literal = Objects.requireNonNullElse(parts.group(1), parts.group(2));
        literals.computeIfAbsent(key, absent -> new ConcurrentHashMap<>()).put(literal, value);
        return literal;
    }

    private static String surrounded(String value) {
        String form = value.substring(value.indexOf('~') + 1);
        String text = TEXTS.get(form);
        if (text != null) return text + value + "~" + text;
        // Random letters do not compress well, and show a block that was repeated or taken from another value.
        byte[] filling = new byte[Math.max(0, Integer.parseInt(form.replace("B", "")) - value.length() - 1)];
        new SplittableRandom(value.hashCode()).nextBytes(filling);
        for (int i = 0; i < filling.length; i++) filling[i] = LETTERS[filling[i] & 0xff];
        return value + "~" + new String(filling, StandardCharsets.ISO_8859_1);
    }

    /** A damaged value becomes a description of the damage. The checks then report a value that no client wrote. */
    public String decode(String key, String received) {
        Map<String, String> ofKey = literals.getOrDefault(key, Map.of());
        String literal = ofKey.get(received);
        if (literal != null) return literal;
        if (received.startsWith(DAMAGED)) return received;
        if (received.indexOf('~') < 0) {
            return ofKey.isEmpty() || PLAIN.matcher(received).matches()
                    ? received
                    : DAMAGED + "value: sent, among others, " + String.join(", ", new TreeSet<>(ofKey.values()))
                            + "; received " + excerpt(received, 0) + "]";
        }
        Matcher embedded = EMBEDDED.matcher(received + "~"); // A value that was cut down to its name is damaged too.
        if (!embedded.find()) return SHAPED.matcher(received).matches() ? DAMAGED + received + "]" : received;
        String sent = surrounded(embedded.group(1));
        if (sent.equals(received)) return embedded.group(1);
        int from = Math.max(0, Arrays.mismatch(sent.toCharArray(), received.toCharArray()) - SHOWN_MAX / 2);
        return DAMAGED + embedded.group(1) + ": sent " + excerpt(sent, from) + ", received " + excerpt(received, from)
                + "]";
    }

    private static String excerpt(String text, int from) {
        int to = Math.min(text.length(), from + SHOWN_MAX);
        String shown = text.substring(from, to)
                .chars()
                .mapToObj(c -> c >= ' ' && c <= '~' ? Character.toString(c) : String.format(Locale.ROOT, "\\u%04x", c))
                .collect(Collectors.joining());
        return Quantity.of(RawBytes.of(text).length, "byte") + " \"" + (from > 0 ? "..." : "") + shown
                + (to < text.length() ? "..." : "") + "\"";
    }
}
