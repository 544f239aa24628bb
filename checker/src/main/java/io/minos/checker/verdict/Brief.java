package io.minos.checker.verdict;

import java.util.List;
import org.jspecify.annotations.Nullable;

/** Texts with users' values in them, short enough to be read: of a value of megabytes its ends, and how long it is. The history has the rest. */
final class Brief {
    private static final int WORD_MAX = 160;
    private static final int TEXT_MAX = 2_000;
    private static final int END = 20;

    private Brief() {}

    static String of(String text) {
        if (isBrief(text)) return text;
        StringBuilder brief = new StringBuilder();
        int word = 0;
        for (int i = 0; i <= text.length(); i++) {
            if (i < text.length() && text.charAt(i) != ' ') continue;
            brief.append(cut(text.substring(word, i), WORD_MAX));
            if (i < text.length()) brief.append(' ');
            word = i + 1;
        }
        return cut(brief.toString(), TEXT_MAX);
    }

    private static boolean isBrief(String text) {
        int word = 0;
        while (text.length() - word > WORD_MAX) {
            int space = text.lastIndexOf(' ', word + WORD_MAX);
            if (space < word) return false;
            word = space + 1;
        }
        return text.length() <= TEXT_MAX;
    }

    static List<String> each(@Nullable List<String> texts) {
        return texts == null ? List.of() : texts.stream().map(Brief::of).toList();
    }

    /** What is cut once is no longer than {@code max}, and stays as it is. */
    private static String cut(String text, int max) {
        if (text.length() <= max) return text;
        String gone = "…(" + text.length() + " characters)…";
        int head = max - END - gone.length();
        return text.substring(0, whole(text, head)) + gone + text.substring(whole(text, text.length() - END));
    }

    /** Not in the middle of a character. */
    private static int whole(String text, int at) {
        return Character.isLowSurrogate(text.charAt(at)) ? at + 1 : at;
    }
}
