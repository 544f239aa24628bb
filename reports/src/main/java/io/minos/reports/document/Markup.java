package io.minos.reports.document;

import java.io.StringWriter;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;
import javax.xml.stream.XMLOutputFactory;
import javax.xml.stream.XMLStreamException;
import javax.xml.stream.XMLStreamWriter;

/**
 * A document as a tree of elements. It prints itself as XML that reads the same as HTML, and {@link Markdown} renders
 * it too. A part of it is another {@code Markup}, or any value, which is then text and is always escaped. A paragraph,
 * list, table, fold or section without content is left out.
 */
public final class Markup {
    /** A newline follows the end of these, so that a report can be compared line by line. */
    private static final Set<String> ENDS_A_LINE = Set.of(("head body title meta style header nav section footer div p"
                    + " h1 h2 h3 h4 ul ol li dl dd table thead tbody tr figure figcaption svg g defs pattern details pre"
                    + " testsuite testcase properties property failure error")
            .split(" ", -1));

    sealed interface Node {}

    /** @param isRaw whether it is printed without escapes */
    record Text(String text, boolean isRaw) implements Node {}

    /** @param isVoid whether it has no end tag */
    record Element(String name, Map<String, String> attributes, List<Node> children, boolean isVoid) implements Node {
        String attribute(String key) {
            return attributes.getOrDefault(key, "");
        }

        /** Returns the elements below it that have one of the names in this pattern, in their order. */
        List<Element> find(String names) {
            return children.stream()
                    .flatMap(child -> !(child instanceof Element element)
                            ? Stream.empty()
                            : element.name.matches(names) ? Stream.of(element) : element.find(names).stream())
                    .toList();
        }
    }

    private final Deque<Element> open = new ArrayDeque<>(List.of(new Element("", Map.of(), new ArrayList<>(), false)));

    /** Returns a part that consists of one element. */
    public static Markup of(String element, Object content, Object... attributes) {
        return new Markup().leaf(element, content, attributes);
    }

    /** Returns a part that consists of what the author writes. */
    public static Markup of(Consumer<Markup> author) {
        var part = new Markup();
        author.accept(part);
        return part;
    }

    public static Markup strong(Object content) {
        return of("strong", content);
    }

    public static Markup code(Object content) {
        return of("code", content);
    }

    public static Markup link(Object content, String address) {
        return of("a", content, "href", address);
    }

    /** @param attributes names and values in turn; a {@code double} is written with one decimal at most */
    public Markup open(String element, Object... attributes) {
        open.push(add(element, attributes, false));
        return this;
    }

    public Markup close() {
        open.pop();
        return this;
    }

    public Markup text(Object... parts) {
        for (Object part : parts) {
            here().addAll(
                            part instanceof Markup markup
                                    ? markup.root().children
                                    : List.of(new Text(visible(string(part)), false)));
        }
        return this;
    }

    /** Adds an element with one part. */
    public Markup leaf(String element, Object content, Object... attributes) {
        return open(element, attributes).text(content).close();
    }

    /** Adds an element without an end tag, such as {@code <rect/>}. */
    public Markup empty(String element, Object... attributes) {
        add(element, attributes, true);
        return this;
    }

    public Markup line() {
        return text("\n");
    }

    /** Adds text of Minos's own that must not be escaped, such as a style sheet. */
    public Markup raw(String trusted) {
        here().add(new Text(trusted, true));
        return this;
    }

    public Markup span(String css, Object content) {
        return leaf("span", content, "class", css);
    }

    public Markup paragraph(Object... parts) {
        return styled("", parts);
    }

    /** Adds a paragraph that matters less. */
    public Markup note(Object... parts) {
        return styled("muted", parts);
    }

    /** Adds a paragraph of a class in the style sheet. */
    public Markup styled(String css, Object... parts) {
        return List.of(parts).equals(List.of(""))
                ? this
                : open("p", "class", css).text(parts).close();
    }

    public Markup list(String css, Collection<?> items) {
        return group("ul", css, () -> items.forEach(item -> leaf("li", item)));
    }

    /** Adds a term and its description to a {@code dl}. */
    public Markup term(Object term, Object... description) {
        return leaf("dt", term).open("dd").text(description).close();
    }

    public Markup tile(String name, Object figure, String note) {
        return open("div", "class", "tile")
                .styled("name", name)
                .styled("figure", figure)
                .styled("note", note)
                .close();
    }

    /** @param columns their names; one that begins with {@code >} has numbers, and none leaves the head out */
    public Table table(String css, Object... columns) {
        return new Table(this, css, columns);
    }

    /** Adds an element around what the content adds. */
    public Markup group(String element, String css, Runnable content) {
        return open(element, "class", css).closeAfter(content);
    }

    public Markup fold(Object summary, Runnable content) {
        return open("details").leaf("summary", summary).closeAfter(content);
    }

    /** Adds the content, and folds it if it is long. */
    public Markup foldIf(boolean isLong, String summary, Runnable content) {
        if (isLong) return fold(summary, content);
        content.run();
        return this;
    }

    /** Adds a section whose identifier is made of the words before any colon in its title. */
    public Markup section(String title, Runnable content) {
        return section(title.toLowerCase(Locale.ROOT).replaceFirst(":.*", "").replaceAll("\\W+", "-"), title, content);
    }

    public Markup section(String id, String title, Runnable content) {
        return open("section", "id", id).leaf("h2", title).closeAfter(content);
    }

    private Markup closeAfter(Runnable content) {
        int before = here().size();
        content.run();
        boolean isEmpty = here().size() == before;
        close();
        if (isEmpty) here().removeLast();
        return this;
    }

    List<Node> here() {
        return open.element().children;
    }

    private Element add(String name, Object[] attributes, boolean isVoid) {
        if (attributes.length % 2 != 0) {
            throw new IllegalArgumentException("an attribute without a value: " + attributes[attributes.length - 1]);
        }
        var element = new Element(name, new LinkedHashMap<>(), new ArrayList<>(), isVoid);
        for (int i = 0; i < attributes.length; i += 2) {
            element.attributes.put(string(attributes[i]), visible(string(attributes[i + 1])));
        }
        element.attributes.remove("class", "");
        here().add(element);
        return element;
    }

    Element root() {
        if (open.size() > 1) throw new IllegalStateException("not closed: " + open.element().name);
        return open.element();
    }

    /** Returns the XML. Every element must have been closed. */
    @Override
    public String toString() {
        var out = new StringWriter();
        try {
            print(root(), XMLOutputFactory.newDefaultFactory().createXMLStreamWriter(out), out);
        } catch (XMLStreamException impossible) {
            throw new IllegalStateException(impossible);
        }
        return out.toString();
    }

    private static void print(Element parent, XMLStreamWriter xml, StringWriter out) throws XMLStreamException {
        for (Node node : parent.children) {
            switch (node) {
                case Text(String text, boolean isRaw) -> {
                    xml.writeCharacters(isRaw ? "" : text);
                    if (isRaw) out.write(text);
                }
                case Element element -> {
                    if (element.isVoid) xml.writeEmptyElement(element.name);
                    else xml.writeStartElement(element.name);
                    for (var attribute : element.attributes.entrySet()) {
                        xml.writeAttribute(attribute.getKey(), attribute.getValue());
                    }
                    print(element, xml, out);
                    if (!element.isVoid) xml.writeEndElement();
                    xml.writeCharacters(ENDS_A_LINE.contains(element.name) ? "\n" : "");
                }
            }
        }
    }

    /** Returns the text on one line, with what cannot be seen made visible. */
    public static String oneLine(String text) {
        return visible(text).replaceAll("\\R", " ");
    }

    /** One decimal at most: a tenth of a pixel is enough, and a report has ten thousands of them. */
    public static String string(Object value) {
        if (value instanceof Double number) {
            return BigDecimal.valueOf(number)
                    .setScale(1, RoundingMode.HALF_UP)
                    .stripTrailingZeros()
                    .toPlainString();
        }
        return value.toString();
    }

    /** The text with what cannot be seen, or not be written at all, made visible. */
    public static String visible(String text) {
        if (text.codePoints().allMatch(Markup::harmless)) {
            return text;
        }
        StringBuilder shown = new StringBuilder(text.length() + 16);
        text.codePoints().forEach(c -> {
            if (harmless(c)) {
                shown.appendCodePoint(c);
            } else if (c < 0x20) {
                shown.appendCodePoint(0x2400 + c);
            } else {
                shown.append(String.format("\\u%04x", c));
            }
        });
        return shown.toString();
    }

    private static boolean harmless(int c) {
        boolean control = c < 0x20 && c != '\n' && c != '\t' || c >= 0x7f && c <= 0x9f;
        boolean separator = c == 0x2028 || c == 0x2029;
        boolean direction = c == 0x200e || c == 0x200f || c >= 0x202a && c <= 0x202e || c >= 0x2066 && c <= 0x2069;
        boolean notXml = c >= 0xd800 && c <= 0xdfff || c == 0xfffe || c == 0xffff;
        return !control && !separator && !direction && !notXml;
    }
}
