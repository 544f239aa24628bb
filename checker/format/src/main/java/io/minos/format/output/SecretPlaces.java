package io.minos.format.output;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Finds the places at which a text says that a secret follows, such as {@code --password=} or a URL's user. */
final class SecretPlaces {
    /**
     * @param name what the text calls the secret
     * @param isCertain false if prose reads the same, as in "bad token: expired"
     */
    record Place(int start, int end, String name, boolean isCertain) {}

    private static final String PASSWORD = "pass(?:word|wd|phrase)|requirepass|masterauth";
    /** The other names are those of settings that only sound like secrets. */
    private static final Pattern SECRET_NAME = Pattern.compile("(?i)(?!.*(?:initial.cluster.token|pull.secret)$)"
            + "(?:.*(?:" + PASSWORD + "|secret|token|credentials?|(?:api|access|secret|private|account|encryption"
            + "|licen[cs]e|signing|master|auth)[-_.]?key)|(?:.*[-_.])?(?:pass|pwd?)|bearer|authorization)\\d?");

    private static final Pattern PASSWORD_NAME = Pattern.compile("(?i).*(?:" + PASSWORD + ")\\d?|x-.*|authorization");
    /** A word may be followed by its value without a sign between them. */
    private static final Pattern DIRECTIVE = Pattern.compile("(?i)-.*|requirepass|masterauth|bearer");

    private static final List<String> PARTS_OF_NAMES =
            List.of("pass", "pw", "secret", "token", "credential", "key", "auth", "bearer");

    /**
     * Without quotes, a value ends before the next parameter of a URL, and before the punctuation after its word. It
     * never takes a character from the JSON, HTML or Markdown around it.
     */
    private static final String VALUE = "(?:'(?![\\s,:}\\]])(?<single>(?:[^'\"\\\\\\n]|\\\\.){1,500}+)'"
            + "|\\\\?\"(?![\\s,:}\\]])(?<double>(?:[^\"\\\\\\n]|\\\\[^\"\\n]){1,500}+)\\\\?\""
            + "|(?<bare>(?:(?![&;,](?:amp;)?[\\w.-]+=|[;,)}\\]]++(?:[\\s\"'<`]|$))[^\\s\"'<>`\\\\]|\\\\\\\\){1,500}+))";

    private static final Pattern AFTER_NAME = Pattern.compile(
            "(?:(?<sign>\\\\?[\"']? ?[:=] ?)|[\"']?,? ++(?!-))" + "(?:[\"']?(?i:bearer|basic|token) ++)?" + VALUE);
    /** By the word with which each begins. */
    private static final Map<String, Pattern> OPTIONS = Map.of(
            "-u", Pattern.compile("(?<![\\w-])-u[ =]['\"]?(?!\\d+:)[^\\s:\"']{0,200}+:" + VALUE),
            "--user", Pattern.compile("--user[ =]['\"]?(?!\\d+:)[^\\s:\"']{0,200}+:" + VALUE),
            "sshpass", Pattern.compile("sshpass ++-p *+" + VALUE),
            "mysql", Pattern.compile("mysql\\w* (?:[^\\n;|]{0,200}? )?-p" + VALUE),
            "mariadb", Pattern.compile("mariadb[\\w-]* (?:[^\\n;|]{0,200}? )?-p" + VALUE),
            "-cli ", Pattern.compile("(?<=redis|valkey)-cli (?:[^\\n;|]{0,200}? )?-a ++" + VALUE),
            "identified by", Pattern.compile("(?i)identified by ++" + VALUE));
    /** A password ends at the last at sign of its URL, since people do not escape it. */
    private static final List<Pattern> IN_URL = List.of(
            Pattern.compile("://(?<user>[^\\s:/@]{0,200}+):(?!\\d++[/,])(?<bare>(?:(?!://).){1,500})@"),
            Pattern.compile("://(?<user>)(?<bare>[\\w%-]{20,500}+)@"));

    private static final Pattern IN_ADDRESS = Pattern.compile("(?<![^=,])(?<user>[\\w.-]{1,200}+):(?<bare>.{1,500})@"
            + "(?=tcp\\(|(?!sha256:)[\\w\\[][\\w.:\\]-]{0,300}:\\d)");
    /** These stand for a secret, or are the value of a setting. */
    private static final Pattern NO_SECRET = Pattern.compile("(?s)\\P{Alnum}*|\\$[{(A-Z_].*|\\$[a-z_]+|\\{[\\w-]+}?"
            + "|[\\[{]\\w+:.*|&(?:quot|#39);.*|" + Secrets.PREFIX + "\\w+\\W?|true|false|null|none|simple|jwt(?:,.*)?");

    private static final int LETTER_BITS = 7;
    private static final int CASE_BIT = 'a' - 'A';
    private static final int PAIRS = 1 << (2 * LETTER_BITS);
    /** The parts of names and the words of options, by their first two letters. */
    private static final String[][] WORDS_BY_PAIR = wordsByPair();

    private static final int WORD_MAX = 800;
    private static final String ENDS_OF_WORD = " \t\r\n\"'<>`";

    private SecretPlaces() {}

    /** Returns whether a flag, a variable or a key of this name has a secret as its value. */
    static boolean isSecretName(String name) {
        return SECRET_NAME.matcher(name).matches();
    }

    static boolean mayBeSecret(String value) {
        return !NO_SECRET.matcher(value).matches();
    }

    /** Patterns run only where one of their words occurs, which one pass finds, since a log may have hundreds of megabytes. */
    static List<Place> in(String text) {
        List<Place> places = new ArrayList<>();
        int nameEnd = 0;
        int addressEnd = 0;
        int pair = 0;
        for (int i = 0; i < text.length(); i++) {
            char letter = text.charAt(i);
            if (letter == '@' && i >= addressEnd) addressEnd = inAddress(text, i, places);
            pair = pair(pair, letter);
            String[] words = WORDS_BY_PAIR[pair];
            if (words == null) continue;
            int at = i - 1;
            for (String word : words) {
                if (!text.regionMatches(true, at, word, 0, word.length())) continue;
                Pattern option = OPTIONS.get(word);
                if (option != null) {
                    Matcher found =
                            option.matcher(text).useTransparentBounds(true).region(at, text.length());
                    if (found.lookingAt()) add(found, "password", true, places);
                } else if (at >= nameEnd) {
                    nameEnd = afterName(text, at, places);
                }
            }
        }
        return places;
    }

    /** Returns a number for the last two letters, whatever their case. Other letters may have the same number. */
    private static int pair(int before, char letter) {
        return ((before << LETTER_BITS) | ((letter | CASE_BIT) & Byte.MAX_VALUE)) & (PAIRS - 1);
    }

    private static String[][] wordsByPair() {
        String[][] byPair = new String[PAIRS][];
        Stream.concat(PARTS_OF_NAMES.stream(), OPTIONS.keySet().stream())
                .collect(Collectors.groupingBy(word -> pair(pair(0, word.charAt(0)), word.charAt(1))))
                .forEach((pair, words) -> byPair[pair] = words.toArray(String[]::new));
        return byPair;
    }

    /** Looks at the name that has this position, and returns its end. */
    private static int afterName(String text, int at, List<Place> places) {
        int start = at;
        while (start > 0 && at - start < WORD_MAX && isOfName(text.charAt(start - 1))) start--;
        int end = at;
        while (end < text.length() && end - at < WORD_MAX && isOfName(text.charAt(end))) end++;
        String name = text.substring(start, end);
        if (name.equals("key") || name.equals("PWD") || !isSecretName(name)) return end;
        Matcher found = AFTER_NAME.matcher(text).region(end, text.length());
        if (!found.lookingAt()) return end;
        String sign = found.group("sign");
        boolean isPassword = PASSWORD_NAME.matcher(name).matches();
        // After a name in quotes, a value without them is a number or a part of the JSON around it.
        if (found.group("bare") != null
                && text.substring(end, found.start("bare")).matches("\\\\?\"[ :,]*")) return end;
        if (sign != null) {
            // A number is a fencing token, and "a pass" is a verdict.
            boolean isSetting = (sign.equals("=") || (sign.matches(".?[\"'].*") && name.length() > "pass".length()))
                    && !value(found).matches("\\d+\\W?");
            boolean isProse = sign.equals(": ")
                    && start > 1
                    && text.charAt(start - 1) == ' '
                    && Character.isLetter(text.charAt(start - 2));
            add(found, name, (isPassword && !isProse) || isSetting, places);
        } else if (DIRECTIVE.matcher(name).matches() || (isPassword && found.group("single") != null)) {
            add(found, name, true, places);
        }
        return end;
    }

    private static boolean isOfName(char letter) {
        return letter < 0x80 && (Character.isLetterOrDigit(letter) || letter == '_' || letter == '-' || letter == '.');
    }

    /** Looks at the word that has an at sign at this position, and returns its end. */
    private static int inAddress(String text, int at, List<Place> places) {
        int start = at;
        while (start > 0 && at - start < WORD_MAX && ENDS_OF_WORD.indexOf(text.charAt(start - 1)) < 0) start--;
        int end = at;
        while (end < text.length() && end - at < WORD_MAX && ENDS_OF_WORD.indexOf(text.charAt(end)) < 0) end++;
        for (Pattern address : text.substring(start, end).contains("://") ? IN_URL : List.of(IN_ADDRESS)) {
            for (Matcher found = address.matcher(text).region(start, end); found.find(); ) {
                if (mayBeSecret(found.group("bare"))) {
                    String name = found.group("user") + " password";
                    places.add(new Place(found.start("bare"), found.end("bare"), name, true));
                }
            }
        }
        return end;
    }

    private static String group(Matcher found) {
        return found.group("single") != null ? "single" : found.group("double") != null ? "double" : "bare";
    }

    private static String value(Matcher found) {
        return found.group(group(found));
    }

    private static void add(Matcher found, String name, boolean isCertain, List<Place> places) {
        if (mayBeSecret(value(found))) {
            places.add(new Place(found.start(group(found)), found.end(group(found)), name, isCertain));
        }
    }
}
