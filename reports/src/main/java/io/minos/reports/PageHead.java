package io.minos.reports;

import io.minos.reports.plot.Markup;
import io.minos.reports.text.Resources;

/** How every page begins: with its title and its styles. The {@code html} element stays open. */
public final class PageHead {
    /** What a file promises, kept by the browser: nothing is fetched and no script runs, whatever a key or value may hold. */
    private static final String OFFLINE = "default-src 'none'; style-src 'unsafe-inline'; img-src data:";

    private PageHead() {}

    /** @param styles more style sheets, after the one of all pages; see {@link #styleSheet} */
    public static void write(Markup page, String title, String... styles) {
        under(OFFLINE, page, title, styles);
    }

    /** The same with another Content-Security-Policy, for a page that does more than a file. */
    public static void under(String policy, Markup page, String title, String... styles) {
        page.raw("<!DOCTYPE html>\n").open("html", "lang", "en", "xmlns", "http://www.w3.org/1999/xhtml");
        page.open("head").empty("meta", "charset", "utf-8");
        page.empty("meta", "name", "viewport", "content", "width=device-width, initial-scale=1");
        page.empty("meta", "name", "color-scheme", "content", "light dark");
        page.empty("meta", "http-equiv", "Content-Security-Policy", "content", policy);
        page.empty("link", "rel", "icon", "href", "data:,");
        page.leaf("title", title);
        page.open("style").raw(styleSheet(PageHead.class, "report.css") + String.join("", styles)).close().close();
    }

    /** A style sheet or a script that lies beside a class. */
    public static String styleSheet(Class<?> beside, String name) {
        return Resources.text(beside, name);
    }
}
