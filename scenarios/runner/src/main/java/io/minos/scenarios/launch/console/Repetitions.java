package io.minos.scenarios.launch.console;

import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;

/** Remembers what the console has said about one judgement, so that it says each sentence once. */
final class Repetitions {
    /** A shorter text is quicker to read again than to look up. */
    private static final int CHARS_MIN = 24;

    private final String headline;
    private final Map<String, String> rows = new LinkedHashMap<>();
    private final Set<String> passages = new HashSet<>();
    private boolean preludeShown;

    /** @param headline the last line, which stays whole because people and scripts read it by itself */
    Repetitions(String headline) {
        this.headline = headline;
    }

    /** Returns the text of a row, or a reference to the line that has it. */
    String once(String text, String row) {
        if (text.length() < CHARS_MIN) {
            return text;
        }
        if (headline.contains(text.strip())) {
            return "see the verdict below";
        }
        for (Map.Entry<String, String> earlier : rows.entrySet()) {
            if (text.equals(earlier.getKey()) || text.equals(earlier.getValue() + ": " + earlier.getKey())) {
                return "see " + earlier.getValue() + " above";
            }
        }
        rows.put(text, row);
        return text;
    }

    /** Returns whether the text is neither in the headline nor was given here before. */
    boolean isNew(String text) {
        return !headline.contains(text) && passages.add(text);
    }

    boolean isFirstPrelude() {
        boolean first = !preludeShown;
        preludeShown = true;
        return first;
    }
}
