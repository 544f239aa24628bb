package io.minos.scenarios.scenario;

import io.minos.nemesis.process.Placeholders;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/**
 * A command with names, such as <code>{port}</code>, for what is known only when it is run. No shell reads it.
 *
 * @param words with the names in them, and without the quotes around blanks
 */
public record Template(List<String> words) {
    /** Possessive, or else Java's matcher recurses once for each character. */
    private static final Pattern WORD = Pattern.compile("(?:[^\\s\"']++|\"[^\"]*+\"|'[^']*+')++");
    private static final Pattern QUOTED = Pattern.compile("\"([^\"]*)\"|'([^']*)'");

    public Template {
        words = List.copyOf(words);
    }

    /**
     * @param text words with blanks between them, and quotes around those that have some
     * @param names all that there are
     * @throws IllegalArgumentException it has another name, or is no command
     */
    static Template parse(String text, Collection<String> names) {
        List<String> words = words(text);
        Placeholders.unknown(text, names).ifPresent(name -> {
            throw new IllegalArgumentException("cannot have {" + name + "}; there are {" + String.join("}, {", names) + "}" + Spelling.hint(name, names));
        });
        return new Template(words);
    }

    /**
     * @param text words with blanks between them, and quotes around those that have some
     * @throws IllegalArgumentException it is no command
     */
    public static List<String> words(String text) {
        if (!WORD.matcher(text).replaceAll("").isBlank()) {
            throw new IllegalArgumentException("has a quote that nothing closes");
        }
        List<String> words = WORD.matcher(text).results().map(MatchResult::group).map(word -> QUOTED.matcher(word).replaceAll("$1$2")).toList();
        if (words.isEmpty()) {
            throw new IllegalArgumentException("must be a command");
        }
        return words;
    }

    /** @param values of all names that it may have */
    public List<String> filled(Map<String, String> values) {
        return words.stream().map(word -> Placeholders.filled(word, values)).toList();
    }
}
