package io.minos.reports;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.TextNode;
import java.util.ArrayList;
import java.util.List;

/** Lays out JSON for reading: what fits into a line stays in one, and anything larger gets a line for each part. */
final class IndentedJson {
    private static final int WIDTH = 120;
    private static final int LINE_MAX = 400;
    private static final int LINES_MAX = 120;

    private IndentedJson() {}

    /** Returns the lines, with a note in place of what is too long. */
    static String of(JsonNode json) {
        List<String> lines = new ArrayList<>();
        write("", "", json, "", lines);
        String shown = String.join("\n", lines.subList(0, Math.min(LINES_MAX, lines.size())));
        return lines.size() <= LINES_MAX ? shown : shown + "\n… (" + (lines.size() - LINES_MAX) + " more lines)";
    }

    private static void write(String indent, String name, JsonNode json, String comma, List<String> lines) {
        String line = indent + name + json + comma;
        if (line.length() <= WIDTH || json.isEmpty()) {
            lines.add(
                    line.length() <= LINE_MAX
                            ? line
                            : line.substring(0, LINE_MAX) + "… (" + line.length() + " characters)");
            return;
        }
        lines.add(indent + name + (json.isArray() ? "[" : "{"));
        var names = json.fieldNames();
        for (var parts = json.elements(); parts.hasNext(); ) {
            JsonNode part = parts.next();
            write(
                    indent + "  ",
                    json.isArray() ? "" : TextNode.valueOf(names.next()) + ": ",
                    part,
                    parts.hasNext() ? "," : "",
                    lines);
        }
        lines.add(indent + (json.isArray() ? "]" : "}") + comma);
    }
}
