package io.minos.reports.document;

import io.minos.reports.document.Markup.Element;
import io.minos.reports.document.Markup.Node;
import io.minos.reports.document.Markup.Text;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Renders a document as GitHub's Markdown, without its pictures. Nothing in its texts is taken for markup. */
public final class Markdown {
    /** GitHub refuses the summary of a step that is larger than 1 MiB, so long tables and lists are cut. */
    private static final int ROWS_MAX = 500;

    private static final int ITEMS_MAX = 50;
    private static final Set<String> DECORATIONS = Set.of("glyph", "eyebrow", "key");

    private Markdown() {}

    public static String of(Markup document) {
        return blocks(document.root()) + "\n";
    }

    private static String blocks(Element parent) {
        return parent.children().stream()
                .map(Markdown::block)
                .filter(text -> !text.isBlank())
                .collect(Collectors.joining("\n\n"));
    }

    private static String block(Node node) {
        if (!(node instanceof Element element) || isDecoration(element)) return inline(node);
        return switch (element.name()) {
            case "h1", "h2", "h3" -> "#".repeat(element.name().charAt(1) - '0') + " " + line(element);
            case "p" ->
                element.attribute("class").matches("lead|sentence") ? "**" + line(element) + "**" : line(element);
            case "ul", "ol" ->
                lines(
                        element.find("li").stream()
                                .map(item -> (element.name().equals("ul") ? "- " : "1. ") + line(item))
                                .toList(),
                        ITEMS_MAX);
            case "dl" ->
                element.find("d[td]").stream()
                        .map(part -> part.name().equals("dd")
                                ? line(part) + "\n"
                                : "- " + line(part) + (line(part).endsWith(".") ? " " : ": "))
                        .collect(Collectors.joining())
                        .strip();
            case "table" -> table(element);
            case "pre" -> fenced("", plain(element));
            case "summary" -> "<details>" + Markup.of("summary", Markup.oneLine(plain(element)));
            case "details" -> blocks(element) + "\n\n</details>";
            case "footer" -> line(element);
            case "code" -> inline(element);
            default -> blocks(element);
        };
    }

    private static boolean isDecoration(Element element) {
        return element.name().equals("svg") || DECORATIONS.contains(element.attribute("class"));
    }

    /** Markdown cannot turn a heading upright, so the columns of a matrix become its rows. */
    private static String table(Element table) {
        List<List<Element>> all =
                table.find("tr").stream().map(row -> row.find("t[dh]")).toList();
        List<List<Element>> rows = !table.attribute("class").equals("matrix")
                ? all
                : IntStream.range(0, all.getLast().size())
                        .mapToObj(column ->
                                all.stream().skip(1).map(row -> row.get(column)).toList())
                        .toList();
        List<String> lines = new ArrayList<>();
        rows.forEach(row -> lines.add(
                row(row, cell -> cell.attribute("title").isEmpty() ? line(cell) : escaped(cell.attribute("title")))));
        lines.add(1, row(rows.getFirst(), cell -> cell.attribute("class").equals("number") ? "--:" : "---"));
        return lines(lines, 2 + ROWS_MAX);
    }

    private static String row(List<Element> cells, Function<Element, String> text) {
        return cells.stream().map(text).collect(Collectors.joining(" | ", "| ", " |"));
    }

    private static String lines(List<String> lines, int most) {
        return lines.size() <= most
                ? String.join("\n", lines)
                : String.join("\n", lines.subList(0, most)) + "\n\n" + (lines.size() - most) + " more are left out.";
    }

    private static String line(Element parent) {
        return parent.children().stream()
                .map(Markdown::inline)
                .collect(Collectors.joining())
                .strip();
    }

    private static String inline(Node node) {
        if (!(node instanceof Element element)) return escaped(plain(node));
        if (isDecoration(element)) return "";
        String address = element.attribute("href");
        return switch (element.name()) {
            case "b", "strong" -> "**" + line(element) + "**";
            case "code" -> code(plain(element));
            case "q" -> "“" + line(element) + "”";
            case "a" ->
                address.equals(plain(element)) && address.matches("https?://[^\\s<>]+")
                        ? "<" + address + ">"
                        : "[" + line(element) + "]("
                                + address.replace("(", "%28").replace(")", "%29") + ")";
            case "ul" -> element.find("li").stream().map(Markdown::line).collect(Collectors.joining("; "));
            default -> line(element) + " ";
        };
    }

    private static String plain(Node node) {
        return switch (node) {
            case Text text -> text.text();
            case Element element ->
                element.children().stream().map(Markdown::plain).collect(Collectors.joining());
        };
    }

    /** Returns the text on one line, with nothing in it that is taken for Markdown or HTML. */
    public static String escaped(String text) {
        return Markup.oneLine(text).replaceAll("[\\\\`*_\\[\\]<>|~#&]", "\\\\$0");
    }

    /** Returns a code span that renders as exactly this text. */
    public static String code(String text) {
        String fence = fence("`", text);
        String gap = fence.length() == 1 ? "" : " ";
        return fence + gap + Markup.oneLine(text) + gap + fence;
    }

    /** Returns a block of code that renders as exactly this text. */
    public static String fenced(String language, String text) {
        String fence = fence("```", text);
        return fence + language + "\n" + text.lines().map(Markup::visible).collect(Collectors.joining("\n")) + "\n"
                + fence;
    }

    private static String fence(String shortest, String text) {
        String fence = shortest;
        while (text.contains(fence)) fence += "`";
        return fence;
    }
}
