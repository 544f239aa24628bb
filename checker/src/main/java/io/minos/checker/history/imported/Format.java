package io.minos.checker.history.imported;

import io.minos.checker.history.HarnessFailure;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** What others' histories are written in. */
public enum Format {
    /** Jepsen's {@code history.edn}, or maps with {@code :key} as Porcupine's tests have them. */
    EDN,
    /** The same maps as JSON, as elle-cli reads them; or the operations of an etcd robustness report. */
    JSON,
    /** What Jepsen logs: {@code jepsen.log}, {@code history.txt}. */
    JEPSEN_LOG,
    /** JSON Lines, as our own runs write them (docs/reference/history.md). */
    MINOS;

    /** In the first event of our own. */
    private static final String OWN = "\"historyVersion\"";
    private static final String BEGINNINGS = "{[(#;";
    private static final Pattern JSON_START = Pattern.compile("[\\s\\[]*\\{\\s*[\"}].*", Pattern.DOTALL);

    /** {@code edn}, {@code jepsen-log}, {@code minos}. */
    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    /**
     * The fs whose failure is an answer, in such files: the compare failed. Elsewhere that an operation failed says that it did not
     * happen, for whatever reason, and nothing of the object's state.
     */
    public Set<String> refused() {
        return this == EDN || this == JSON ? Set.of() : Set.of("cas");
    }

    /** @throws HarnessFailure one line with the names there are */
    public static Format named(String name) {
        return Stream.of(values()).filter(format -> format.toString().equals(name)).findFirst()
                .orElseThrow(() -> new HarnessFailure("There is no format " + name + "; there are " + names() + "."));
    }

    public static String names() {
        return Stream.of(values()).map(Format::toString).collect(Collectors.joining(", "));
    }

    /**
     * By its content.
     *
     * @param head the beginning of the file
     * @throws HarnessFailure one line, if it is like none of them
     */
    static Format of(String file, String head) {
        if (head.isBlank()) throw new HarnessFailure(file + " line 1: the file is empty.");
        // A log may begin with anything, with a bracket too.
        if (head.lines().anyMatch(JepsenLog::speaks)) return JEPSEN_LOG;
        String history = head.lines().map(String::stripLeading).dropWhile(line -> line.isEmpty() || !begins(line.charAt(0))).collect(Collectors.joining("\n"));
        if (history.isEmpty()) {
            throw new HarnessFailure(file + " line 1: this is not a history in a known format (" + names() + "); if it is one, name its format with --format.");
        }
        if (!JSON_START.matcher(history).matches()) return EDN;
        return history.contains(OWN) ? MINOS : JSON;
    }

    /** Whether a line of EDN or JSON may begin with it; what comes before such a line is a title. */
    static boolean begins(char first) {
        return BEGINNINGS.indexOf(first) >= 0;
    }
}
