package io.minos.nemesis.process;

import java.util.OptionalInt;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The part of a host's stdout that one script printed. Login and logout scripts print there too, so the script's
 * output stands between two marker lines. The second one has the exit status, which not every prefix passes on.
 *
 * @param text what the script printed; all of stdout if the script never began
 * @param status empty if the script has not ended, or the connection was lost first
 */
record Framed(String text, OptionalInt status) {
    static final String BEGIN_LINE = "--minos-begin--";
    /** The shell command that precedes a script. */
    static final String BEGIN = "printf '\\n%s\\n' " + BEGIN_LINE + "\n";
    /** The shell command that follows a script directly. */
    static final String END = "\nprintf '\\n%s %s\\n' --minos-end-- $?\n";

    private static final Pattern BEGUN = Pattern.compile("\n" + BEGIN_LINE + "\r?\n");
    private static final Pattern ENDED = Pattern.compile("\n--minos-end-- (\\d{1,3})\r?\n");

    /** Returns the script between the markers, in a subshell so that it may exit. */
    static String around(String script) {
        return BEGIN + "(:\n" + script + "\n)" + END;
    }

    static Framed in(String stdout) {
        Matcher begun = BEGUN.matcher(stdout);
        if (!begun.find()) {
            return new Framed(stdout.strip(), OptionalInt.empty());
        }
        Matcher ended = ENDED.matcher(stdout);
        return ended.find(begun.end())
                ? new Framed(
                        stdout.substring(begun.end(), ended.start()).strip(),
                        OptionalInt.of(Integer.parseInt(ended.group(1))))
                : new Framed(stdout.substring(begun.end()).strip(), OptionalInt.empty());
    }
}
