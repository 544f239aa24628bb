package io.minos.scenarios.launch.console;

import java.io.IOException;
import java.io.OutputStream;
import java.io.OutputStreamWriter;
import java.io.PrintWriter;
import java.io.Writer;
import java.nio.charset.Charset;
import java.nio.charset.CharsetEncoder;
import java.nio.charset.StandardCharsets;
import java.util.Map;

/** Writes in the console's charset. A character that it has not is spelled in ASCII, or by its number. */
public final class Console extends Writer {
    /** Property with the charset, where the launcher knows better than the locale. */
    static final String CHARSET = "minos.console";

    /** @param column as wide as the character, for what is drawn and must stay in line */
    private record Spelling(String column, String words) {
        Spelling(String column) {
            this(column, column);
        }
    }

    private static final Map<Integer, Spelling> SPELLINGS = Map.ofEntries(
            spelled('→', new Spelling(">", "->")),
            spelled('…', new Spelling("~", "...")),
            spelled('≠', new Spelling("#", "!=")),
            spelled('µ', new Spelling("u")),
            spelled('─', new Spelling("-")),
            spelled('┄', new Spelling(".")),
            spelled('├', new Spelling("|")),
            spelled('┤', new Spelling("|")),
            spelled('▶', new Spelling(">")),
            spelled('✗', new Spelling("x")));
    private static final char DRAWN = '├';

    private final Writer out;
    private final CharsetEncoder encoder;

    private Console(OutputStream out, Charset charset) {
        this.out = new OutputStreamWriter(out, charset);
        this.encoder = charset.newEncoder();
    }

    public static PrintWriter on(OutputStream out) {
        return on(out, charset(System.getProperty(CHARSET, System.getProperty("native.encoding", ""))));
    }

    public static PrintWriter on(OutputStream out, Charset charset) {
        return new PrintWriter(new Console(out, charset), true);
    }

    private static Charset charset(String name) {
        try {
            return Charset.forName(name);
        } catch (IllegalArgumentException unknown) {
            return StandardCharsets.US_ASCII;
        }
    }

    @Override
    public void write(char[] characters, int from, int length) throws IOException {
        String text = new String(characters, from, length);
        out.write(encoder.canEncode(text) ? text : spelled(text));
    }

    private String spelled(String text) {
        boolean drawn = text.indexOf(DRAWN) >= 0;
        StringBuilder spelled = new StringBuilder(text.length() + 16);
        text.codePoints().forEach(c -> {
            String character = Character.toString(c);
            Spelling known = SPELLINGS.get(c);
            spelled.append(
                    encoder.canEncode(character)
                            ? character
                            : known == null ? number(c) : drawn ? known.column() : known.words());
        });
        return spelled.toString();
    }

    /** A control character's picture has the number of the control character. */
    private static String number(int c) {
        return "\\u%04x".formatted(c >= 0x2400 && c < 0x2420 ? c - 0x2400 : c);
    }

    private static Map.Entry<Integer, Spelling> spelled(char character, Spelling spelling) {
        return Map.entry((int) character, spelling);
    }

    @Override
    public void flush() throws IOException {
        out.flush();
    }

    @Override
    public void close() throws IOException {
        out.close();
    }
}
