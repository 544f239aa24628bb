package io.minos.node.front.go;

import java.util.List;
import java.util.Locale;

/** Texts in JSON, as Go's encoder writes them. */
public final class GoJson {
    private GoJson() {}

    /** Ends an object or a list whose every part was written with a comma after it. */
    public static void close(StringBuilder json, char end) {
        int last = json.length() - 1;
        if (json.charAt(last) == ',') {
            json.setLength(last);
        }
        json.append(end);
    }

    public static void strings(StringBuilder json, List<String> values) {
        json.append('[');
        for (String value : values) {
            string(json, value);
            json.append(',');
        }
        close(json, ']');
    }

    public static void string(StringBuilder json, String value) {
        json.append('"');
        for (int i = 0; i < value.length(); i++) {
            char one = value.charAt(i);
            switch (one) {
                case '"' -> json.append("\\\"");
                case '\\' -> json.append("\\\\");
                case '\n' -> json.append("\\n");
                case '\r' -> json.append("\\r");
                case '\t' -> json.append("\\t");
                default -> {
                    boolean escaped =
                            one < ' ' || one == '<' || one == '>' || one == '&' || one == '\u2028' || one == '\u2029';
                    json.append(escaped ? String.format(Locale.ROOT, "\\u%04x", (int) one) : one);
                }
            }
        }
        json.append('"');
    }
}
