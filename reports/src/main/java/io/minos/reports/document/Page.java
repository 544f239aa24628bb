package io.minos.reports.document;

import io.minos.checker.verdict.Verdict;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.stream.Stream;

/** What all pages of HTML have in common. */
public final class Page {
    /** A file fetches nothing and runs no script, whatever a key or a value holds. The browser enforces that. */
    private static final String OFFLINE = "default-src 'none'; style-src 'unsafe-inline'; img-src data:";

    private Page() {}

    /** @param style follows the style sheet of all pages */
    public static String html(String title, String style, Markup content) {
        return under(OFFLINE, title, style, Markup.of("body", content));
    }

    /** Returns a page with another Content-Security-Policy, since it does more than a file. */
    public static String under(String policy, String title, String style, Markup body) {
        return new Markup()
                        .raw("<!DOCTYPE html>\n")
                        .open("html", "lang", "en", "xmlns", "http://www.w3.org/1999/xhtml")
                        .open("head")
                        .empty("meta", "charset", "utf-8")
                        .empty("meta", "name", "viewport", "content", "width=device-width, initial-scale=1")
                        .empty("meta", "name", "color-scheme", "content", "light dark")
                        .empty("meta", "http-equiv", "Content-Security-Policy", "content", policy)
                        .empty("link", "rel", "icon", "href", "data:,")
                        .leaf("title", title)
                        .open("style")
                        .raw(Resources.text(Page.class, "report.css") + style)
                        .close()
                        .close()
                        .text(body)
                        .close()
                + "\n";
    }

    /**
     * Opens the header of a page, which has the colour of the verdict.
     *
     * @param css a further class, with a space before it
     * @param subject what the page is, and then what it is about
     */
    public static Markup openHeader(Markup page, Verdict verdict, String css, Object word, String... subject) {
        page.open("header", "class", VerdictMark.css(verdict) + css)
                .open("p", "class", "eyebrow")
                .text(subject[0]);
        Stream.of(subject).skip(1).filter(part -> !part.isEmpty()).forEach(part -> page.leaf("span", part));
        return page.close()
                .open("h1")
                .leaf("span", VerdictMark.glyph(verdict), "class", "glyph", "aria-hidden", "true")
                .text(word)
                .close();
    }

    /** Returns a link to each section. */
    public static Markup navigation(Markup main, Object further) {
        Markup links = new Markup().open("nav", "aria-label", "Sections");
        for (Markup.Element section : main.root().find("section")) {
            links.open("a", "href", "#" + section.attribute("id"))
                    .here()
                    .addAll(section.find("h2").getFirst().children());
            links.close();
        }
        return links.text(further).close();
    }

    /** Returns the address of a file, with everything escaped that could mean something there. */
    public static String address(String path) {
        return URLEncoder.encode(path, StandardCharsets.UTF_8)
                .replace("%2F", "/")
                .replace("+", "%20");
    }
}
