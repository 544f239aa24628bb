package io.minos.checker.history.imported;

import io.minos.checker.history.Datum;
import java.io.Closeable;
import java.io.IOException;
import java.io.Reader;
import java.io.StringReader;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * The values of a text in EDN, one after the other, as Clojure prints them. It prints more than EDN has: objects without a literal
 * ({@code #object[java.lang.Object 0x1a2b "x"]}, {@code #<Object …>}), regular expressions, ratios. So whatever stands between
 * delimiters is a value, and tags are left out: {@code #jepsen.history.Op{…}} is the map.
 */
final class Edn implements Closeable {
    static final int END = -1;
    private static final int ROOM = 1 << 14;
    private static final int DEPTH_MAX = BoundedText.DEPTH_MAX;
    private static final int REST_MAX = 200;
    private static final Comparator<Datum> SHORTEST_FIRST =
            Comparator.comparing(Datum::toString, Comparator.comparingInt(String::length).thenComparing(Comparator.naturalOrder()));

    /** The text is no EDN; the message says why, and the line is that of the reader. */
    static final class Broken extends RuntimeException {
        private static final long serialVersionUID = 1;
        private final boolean unfinished;

        private Broken(String message, boolean unfinished) {
            super(message);
            this.unfinished = unfinished;
        }

        /** Whether nothing is wrong but that the text ends before the value does. */
        boolean unfinished() {
            return unfinished;
        }
    }

    private final Reader in;
    private final char[] buffer = new char[ROOM];
    private int at;
    private int filled;
    private long line;
    private int depth;
    private int values;

    /** @param line the number of the first one */
    Edn(Reader in, long line) {
        this.in = in;
        this.line = line;
    }

    /** All values of a short text. */
    static List<Datum> all(String text) throws IOException {
        List<Datum> values = new ArrayList<>();
        try (Edn edn = new Edn(new StringReader(text), 1)) {
            while (edn.peek() != END) values.add(edn.next());
        }
        return values;
    }

    /** Of what is read next. */
    long line() {
        return line;
    }

    /** The next character that is no blank, comma, comment or discarded value, left where it is. */
    int peek() throws IOException {
        while (true) {
            int c = look();
            if (c == ';') skipLine();
            else if (c == '#' && lookBehind() == '_') {
                read();
                read();
                next();
            } else if (c == END || !blank(c)) return c;
            else read();
        }
    }

    int read() throws IOException {
        int c = look();
        if (c != END) at++;
        if (c == '\n') line++;
        return c;
    }

    /** @throws Broken if there is no whole value */
    Datum next() throws IOException {
        if (depth == 0) values = 0;
        if (++values > BoundedText.VALUES_PER_EVENT_MAX) throw broken(BoundedText.TOO_MANY_VALUES);
        // Before the peek, since a chain of discarded values (#_ #_ …) nests as well.
        if (++depth > DEPTH_MAX) throw broken("values are nested deeper than " + DEPTH_MAX);
        peek();
        Datum value = value(line);
        depth--;
        return value;
    }

    /** The beginning of what has not been read, which need not be EDN. */
    String rest() throws IOException {
        StringBuilder rest = new StringBuilder();
        while (look() != END && rest.length() < REST_MAX) rest.append((char) read());
        return rest.toString().strip();
    }

    private Datum value(long begun) throws IOException {
        int c = read();
        return switch (c) {
            case '{' -> fields(begun);
            case '[' -> items(']', begun);
            case '(' -> items(')', begun);
            case '"' -> new Datum.Scalar(text(begun), true);
            case '#' -> marked(begun);
            case '\\' -> Datum.of((char) read() + token());
            case ']', '}', ')' -> throw broken((char) c + " closes nothing");
            case END -> throw new Broken("a value is missing", true);
            default -> atom((char) c + token());
        };
    }

    /** What follows a {@code #}: a set, a regular expression, an object of Clojure's before 1.7, or a tag and its value. */
    private Datum marked(long begun) throws IOException {
        int c = look();
        if (c == '{') {
            read();
            // A set is sorted, so that equal sets are equal values.
            return new Datum.Items(items('}', begun).itemsOrNone().stream().sorted(SHORTEST_FIRST).toList());
        }
        if (c == '"') return next();
        if (c == '<') return Datum.of(object(begun));
        String tag = token();
        return tag.startsWith("#") ? Datum.of(tag.substring(1)) : next();
    }

    private String object(long begun) throws IOException {
        StringBuilder text = new StringBuilder();
        int open = 0;
        do {
            int c = read();
            if (c == END) throw unclosed("#<", '>', begun);
            if (c == '<') open++;
            if (c == '>') open--;
            text.append((char) c);
        } while (open > 0);
        return text.toString();
    }

    private Datum items(char close, long begun) throws IOException {
        List<Datum> items = new ArrayList<>();
        while (goesOn(close, begun)) items.add(next());
        return new Datum.Items(items);
    }

    private Datum fields(long begun) throws IOException {
        Map<String, Datum> fields = new TreeMap<>();
        while (goesOn('}', begun)) {
            String name = next().toString();
            if (!goesOn('}', begun)) throw broken("the field " + name + " of a map has no value");
            // Deeper maps may be ones that no check reads, with keys such as :a and "a" that only look alike here.
            if (fields.put(name, next()) != null && depth <= 2) throw broken("a map has the key " + name + " twice");
        }
        return new Datum.Fields(fields);
    }

    /** Whether another value follows before {@code close}, which is taken. */
    private boolean goesOn(char close, long begun) throws IOException {
        int c = peek();
        if (c == END) throw unclosed(close == '}' ? "{" : close == ']' ? "[" : "(", close, begun);
        if (c == close) read();
        return c != close;
    }

    private String text(long begun) throws IOException {
        StringBuilder text = new StringBuilder();
        for (int c = read(); c != '"'; c = read()) {
            if (c == END) throw unclosed("a text", '"', begun);
            text.append(c == '\\' ? escaped(begun) : (char) c);
        }
        return text.toString();
    }

    private char escaped(long begun) throws IOException {
        int c = read();
        return switch (c) {
            case 'n' -> '\n';
            case 't' -> '\t';
            case 'r' -> '\r';
            case 'b' -> '\b';
            case 'f' -> '\f';
            case 'u' -> unicode();
            case END -> throw unclosed("a text", '"', begun);
            default -> (char) c;
        };
    }

    private char unicode() throws IOException {
        int code = 0;
        for (int i = 0; i < 4; i++) {
            int c = read();
            int digit = Character.digit(c, 16);
            if (digit < 0) throw new Broken("\\u needs four hexadecimal digits after it", c == END);
            code = code << 4 | digit;
        }
        return (char) code;
    }

    /** Up to the next delimiter. */
    private String token() throws IOException {
        StringBuilder token = new StringBuilder();
        while (look() != END && !ends(buffer[at])) {
            int from = at;
            while (at < filled && !ends(buffer[at])) at++;
            token.append(buffer, from, at - from);
        }
        return token.toString();
    }

    private static boolean ends(char c) {
        return switch (c) {
            case '(', ')', '[', ']', '{', '}', '"', ';' -> true;
            default -> (c <= ',' || c > '~') && blank(c);
        };
    }

    private static Datum atom(String token) {
        if (token.equals("nil")) return Datum.NIL;
        if (token.charAt(0) == ':') return Datum.of(token.substring(1));
        boolean signed = token.length() > 1 && (token.charAt(0) == '+' || token.charAt(0) == '-');
        if (!Character.isDigit(token.charAt(signed ? 1 : 0))) return Datum.of(token);
        // Large numbers say of what kind they are: 5N, 1.5M.
        char last = token.charAt(token.length() - 1);
        return Datum.of(token.substring(token.charAt(0) == '+' ? 1 : 0, last == 'N' || last == 'M' ? token.length() - 1 : token.length()));
    }

    private Broken unclosed(String what, char close, long begun) {
        return new Broken(close + " is missing: " + what + " of line " + begun + " has no end", true);
    }

    private static Broken broken(String message) {
        return new Broken(message, false);
    }

    private void skipLine() throws IOException {
        for (int c = read(); c != '\n' && c != END; c = read()) continue;
    }

    private static boolean blank(int c) {
        // An invisible character within a token would make another value of it.
        return c == ',' || c == '\033' || Character.isWhitespace(c)
                || c > '~' && (Character.isSpaceChar(c) || Character.getType(c) == Character.FORMAT);
    }

    private int look() throws IOException {
        return at < filled || fill() ? buffer[at] : END;
    }

    /** The character after the next one. */
    private int lookBehind() throws IOException {
        return at + 1 < filled || fill() && at + 1 < filled ? buffer[at + 1] : END;
    }

    /** Reads on, and keeps what was not taken yet. @return false: the text has ended */
    private boolean fill() throws IOException {
        System.arraycopy(buffer, at, buffer, 0, filled - at);
        filled -= at;
        at = 0;
        int read = in.read(buffer, filled, buffer.length - filled);
        if (read > 0) filled += read;
        return read > 0;
    }

    @Override
    public void close() throws IOException {
        in.close();
    }
}
