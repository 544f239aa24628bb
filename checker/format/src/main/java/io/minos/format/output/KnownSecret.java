package io.minos.format.output;

import java.nio.charset.StandardCharsets;
import java.util.Comparator;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A value that Minos was given as a secret.
 *
 * @param name the variable from which a replay takes it
 * @param isWord whether Minos's own texts may have it by chance, as they have "postgres"
 * @param anchor its longest run of letters and digits, which every spelling has
 * @param spellings matches it also where JSON, HTML, Markdown, a URL or a shell has escaped it
 */
record KnownSecret(String name, boolean isWord, String anchor, Pattern spellings) {
    private static final Pattern WORD =
            Pattern.compile("[A-Z]?[a-z]{1,12}|[\\p{Alpha}_./-]{1,5}|[\\d.:-]+|\\d{1,4}(m?s|[mhd]|[KMG]i?B)|.{1,3}");
    /** A shorter one may occur by chance within a digest or another word. */
    private static final int WITHIN_WORDS_MIN = 6;
    /** To mask these in a log would protect nothing, and could hide a crash from the checks. */
    private static final Pattern TRIVIAL =
            Pattern.compile("(?i).{0,3}|\\d{4,5}|debug|info|warn(ing)?|error|fatal|panic|failed|exception");

    static KnownSecret of(String name, String value) {
        boolean isWord = WORD.matcher(value).matches();
        String spellings = TRIVIAL.matcher(value).matches()
                ? "(?!)"
                : value.codePoints().mapToObj(KnownSecret::spellings).collect(Collectors.joining());
        return new KnownSecret(
                name,
                isWord,
                Stream.of(value.split("\\P{Alnum}+"))
                        .max(Comparator.comparingInt(String::length))
                        .orElse(""),
                Pattern.compile(
                        isWord || value.length() < WITHIN_WORDS_MIN
                                ? "(?<!\\p{Alnum})" + spellings + "(?!\\p{Alnum})"
                                : spellings));
    }

    /** Files are read byte by byte, so a letter beyond ASCII has a second spelling. */
    private static String spellings(int letter) {
        String plain = Character.toString(letter);
        if (letter < 0x80 && Character.isLetterOrDigit(letter)) return plain;
        String bytes = new String(plain.getBytes(StandardCharsets.UTF_8), StandardCharsets.ISO_8859_1);
        return "(?:&#?\\w{2,6};|'\\\\{1,2}''|\\\\{0,3}" + Pattern.quote(plain) + "|" + Pattern.quote(bytes)
                + "|(?:%\\p{XDigit}{2}){" + bytes.length() + "}|(?:\\\\{1,2}u\\p{XDigit}{4}){1,2}|\\\\{1,2}[nrt])";
    }

    Stream<MatchResult> in(String text) {
        return text.contains(anchor) ? spellings.matcher(text).results() : Stream.empty();
    }
}
