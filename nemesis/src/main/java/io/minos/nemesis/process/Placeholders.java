package io.minos.nemesis.process;

import java.util.BitSet;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The names in braces, such as <code>{host}</code>, that Minos fills into a user's command. Other braces are left to
 * the shell, to JSON, and to programs that have a language of their own.
 */
public final class Placeholders {
    /** <code>${host}</code> is the shell's. */
    private static final Pattern NAME = Pattern.compile("(?<!\\$)\\{([A-Za-z][\\w-]*+)}");
    /** What precedes the brace in a Go template, curl's and rpm's formats, git's revisions, and an escape. */
    private static final Pattern FOREIGN_PREFIX = Pattern.compile("([{%@\\\\]|\\\\[A-Za-z])$");
    /** After these comes a quoted program. */
    private static final Pattern INTERPRETER = Pattern.compile(
            "\\b([gmn]?awk|[jy]q|sed|jsonpath|python[\\d.]*+( -\\w++)* -c|(perl|ruby|node)( -\\w++)*? -\\w*[eE])\\b");

    private Placeholders() {}

    /** Returns the first name that is not among these, and that seems to be meant for Minos. */
    public static Optional<String> unknown(String command, Collection<String> names) {
        BitSet programs = programs(command);
        return NAME.matcher(command)
                .results()
                .filter(found -> !names.contains(found.group(1)))
                .filter(found -> !programs.get(found.start()))
                .filter(found -> !FOREIGN_PREFIX
                        .matcher(command.substring(Math.max(0, found.start() - 2), found.start()))
                        .find())
                .map(found -> found.group(1))
                .findFirst();
    }

    /** Returns the positions within the quoted arguments of interpreters. Those of jq often have no quotes. */
    private static BitSet programs(String command) {
        BitSet programs = new BitSet();
        Matcher interpreter = INTERPRETER.matcher(command);
        for (int at = 0; interpreter.find(at); ) {
            boolean needsQuotes = !interpreter.group().matches("[jy]q|jsonpath");
            char quote = 0;
            for (at = interpreter.end(); at < command.length(); at++) {
                char next = command.charAt(at);
                if (quote == 0 && "|;&\n".indexOf(next) >= 0) {
                    break;
                } else if (next == quote) {
                    quote = 0;
                } else if (quote == 0 && (next == '\'' || next == '"')) {
                    quote = next;
                }
                programs.set(at, quote != 0 || !needsQuotes);
            }
        }
        return programs;
    }

    /** Returns whether the command has this name. */
    public static boolean has(String command, String name) {
        return NAME.matcher(command).results().anyMatch(found -> found.group(1).equals(name));
    }

    /**
     * Returns the script with these words in place of their names, quoted so that the shell reads them as text,
     * whichever quotes are open around a name.
     */
    public static String filledScript(String script, Map<String, List<String>> values) {
        return NAME.matcher(script)
                .replaceAll(found -> Matcher.quoteReplacement(
                        values.containsKey(found.group(1))
                                ? ShellQuoting.quoted(script.substring(0, found.start()), values.get(found.group(1)))
                                : found.group()));
    }

    /** Returns the command with these values in place of their names. */
    public static String filled(String command, Map<String, String> values) {
        return NAME.matcher(command)
                .replaceAll(found -> Matcher.quoteReplacement(values.getOrDefault(found.group(1), found.group())));
    }
}
