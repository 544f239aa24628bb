package io.minos.format;

import java.util.Collection;
import java.util.Comparator;
import java.util.Locale;
import java.util.Optional;

/** Finds the known word that a misspelt word was probably meant to be. */
public final class Typos {
    /** One slip in so many letters. */
    private static final int LETTERS_PER_SLIP = 3;
    /** A longer word is like no name, and costly to compare. */
    private static final int LETTERS_MAX = 100;

    private Typos() {}

    /** {@code " (did you mean leader?)"}; empty: nothing is like it. */
    public static String hint(String given, Collection<String> known) {
        return meant(given, known).map(word -> " (did you mean " + word + "?)").orElse("");
    }

    public static Optional<String> meant(String given, Collection<String> known) {
        if (given.length() > LETTERS_MAX) {
            return Optional.empty();
        }
        String word = given.toLowerCase(Locale.ROOT);
        Optional<String> longer = known.stream()
                .filter(other -> word.length() >= LETTERS_PER_SLIP
                        && other.toLowerCase(Locale.ROOT).startsWith(word))
                .findFirst();
        return longer.or(() -> known.stream()
                .filter(other ->
                        slips(word, other.toLowerCase(Locale.ROOT)) <= Math.max(1, word.length() / LETTERS_PER_SLIP))
                .min(Comparator.comparingInt(other -> slips(word, other.toLowerCase(Locale.ROOT)))));
    }

    /** Letters that are missing, too many, wrong or in the other order (Damerau and Levenshtein, each place changed once). */
    private static int slips(String one, String other) {
        int[][] slips = new int[one.length() + 1][other.length() + 1];
        for (int i = 0; i <= one.length(); i++) {
            for (int j = 0; j <= other.length(); j++) {
                if (i == 0 || j == 0) {
                    slips[i][j] = i + j;
                    continue;
                }
                int wrong = one.charAt(i - 1) == other.charAt(j - 1) ? 0 : 1;
                slips[i][j] = Math.min(slips[i - 1][j - 1] + wrong, Math.min(slips[i - 1][j], slips[i][j - 1]) + 1);
                boolean swapped = i > 1
                        && j > 1
                        && one.charAt(i - 1) == other.charAt(j - 2)
                        && one.charAt(i - 2) == other.charAt(j - 1);
                if (swapped) {
                    slips[i][j] = Math.min(slips[i][j], slips[i - 2][j - 2] + 1);
                }
            }
        }
        return slips[one.length()][other.length()];
    }
}
