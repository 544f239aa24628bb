package io.minos.scenarios.scenario;

import io.minos.format.Typos;
import io.minos.nemesis.process.Placeholders;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * A command with names, such as <code>{port}</code>, for what is known only when it is run. No shell reads it.
 *
 * @param words with the names in them, and without the quotes around blanks
 */
public record Template(List<String> words) {
    /** Possessive, or else Java's matcher recurses once for each character. */
    private static final Pattern WORD = Pattern.compile("(?:[^\\s\"']++|\"[^\"]*+\"|'[^']*+')++");

    private static final Pattern QUOTED = Pattern.compile("\"([^\"]*)\"|'([^']*)'");
    /** Matches words, one a line, that end with a shell and its options, such as {@code bash -o pipefail -ec}. */
    private static final Pattern SHELL_WITH_OPTIONS =
            Pattern.compile("(^|[\n/])(ba|da|a|k|z)?sh(\n-[a-z]*o\n\\w+|\n-[\\w-]+)+\\z");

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
            throw new IllegalArgumentException(unknown(name, names));
        });
        return new Template(words);
    }

    /** Returns the complaint about a placeholder that is not among these. */
    static String unknown(String name, Collection<String> names) {
        String known =
                names.isEmpty() ? "it takes no names in braces" : "there are {" + String.join("}, {", names) + "}";
        return "cannot have {" + name + "}; " + known + Typos.hint(name, names);
    }

    /**
     * @param text words with blanks between them, and quotes around those that have some
     * @throws IllegalArgumentException it is no command
     */
    public static List<String> words(String text) {
        if (!WORD.matcher(text).replaceAll("").isBlank()) {
            throw new IllegalArgumentException("has a quote that nothing closes");
        }
        List<String> words = WORD.matcher(text)
                .results()
                .map(MatchResult::group)
                .map(word -> QUOTED.matcher(word).replaceAll("$1$2"))
                .toList();
        if (words.isEmpty()) {
            throw new IllegalArgumentException("must be a command");
        }
        return words;
    }

    /** @param values of all names that it may have */
    public List<String> filled(Map<String, String> values) {
        return arguments(asWords(values));
    }

    /** Returns the text of a command with these values in it, quoted so that each stays within its word. */
    static String withValues(String text, Map<String, String> values) {
        return new Template(words(text))
                .filled(values).stream()
                        .map(word -> word.matches("[^\\s\"']+") ? word : "'" + word.replace("'", "'\"'\"'") + "'")
                        .collect(Collectors.joining(" "));
    }

    static Map<String, List<String>> asWords(Map<String, String> values) {
        return values.entrySet().stream().collect(Collectors.toMap(Map.Entry::getKey, one -> List.of(one.getValue())));
    }

    /**
     * Returns the command with these words in place of their names. A name that is a word by itself becomes as many
     * arguments as it has words. In the script of {@code sh -c}, the words are quoted for that shell.
     */
    public List<String> arguments(Map<String, List<String>> values) {
        Map<String, String> joined = new HashMap<>();
        values.forEach((name, value) -> joined.put(name, String.join(" ", value)));
        List<String> arguments = new ArrayList<>();
        for (int i = 0; i < words.size(); i++) {
            String word = words.get(i);
            String name = word.startsWith("{") && word.endsWith("}") ? word.substring(1, word.length() - 1) : "";
            if (isScript(i)) {
                arguments.add(Placeholders.filledScript(word, values));
            } else if (values.containsKey(name)) {
                arguments.addAll(values.get(name));
            } else {
                arguments.add(Placeholders.filled(word, joined));
            }
        }
        return arguments;
    }

    private boolean isScript(int index) {
        return index > 0
                && words.get(index - 1).matches("-[a-z]*c[a-z]*")
                && SHELL_WITH_OPTIONS
                        .matcher(String.join("\n", words.subList(0, index)))
                        .find();
    }
}
