package io.minos.reports.serve.page;

import io.minos.reports.document.Markup;
import io.minos.reports.document.Page;
import io.minos.reports.document.Resources;
import io.minos.reports.plot.Patterns;
import java.util.Locale;
import java.util.function.Consumer;

/** What all pages have in common: the way to each other, and a way past it for the keyboard. */
public final class Frame {
    /** No page needs more than its own style and our script. */
    public static final String POLICY =
            "default-src 'none'; style-src 'unsafe-inline'; img-src data:; script-src 'self'; connect-src 'self'; form-action 'self'; base-uri 'none'";

    private static final String STYLE = Resources.text(Frame.class, "serve.css");

    /** Where the reader is. */
    enum Place {
        RUNS,
        TRENDS,
        ELSEWHERE
    }

    private Frame() {}

    /** @param content writes the header, and then the rest between {@link #main} and {@code close} */
    static String page(String title, Place place, Filter filter, Consumer<Markup> content) {
        Markup page = new Markup()
                .open("body", "class", "served")
                .leaf("a", "Skip to the content", "href", "#content", "class", "skip");
        Patterns.define(page);
        page.open("nav", "aria-label", "Pages").leaf("b", "Minos");
        link(page, "Runs", filter.withPage(1).on("/"), place == Place.RUNS);
        link(page, "Trends", filter.withPage(1).on(Links.TRENDS), place == Place.TRENDS);
        page.close();
        content.accept(page);
        page.leaf("script", "", "src", Links.SCRIPT, "defer", "defer");
        return Page.under(POLICY, title + " – Minos", STYLE, page.close());
    }

    /** What makes pages pleasant: {@code /} leads to the filter, and a run that is under way is followed. All work without it. */
    public static String script() {
        return Resources.text(Frame.class, "serve.js");
    }

    private static void link(Markup page, String text, String address, boolean here) {
        if (here) {
            page.leaf("a", text, "href", address, "aria-current", "page");
        } else {
            page.leaf("a", text, "href", address);
        }
    }

    static Markup main(Markup page) {
        return page.open("main", "id", "content", "tabindex", "-1");
    }

    /** The head of a page about many runs, or none. */
    static void title(Markup page, String title, String lead) {
        page.open("header", "class", "plain").leaf("h1", title);
        if (!lead.isEmpty()) {
            page.styled("lead", lead);
        }
        page.close();
    }

    /** {@code smoke, seed 7} at the head of a sentence or a page. */
    static String seeded(String scenario, String seed) {
        return seed.isEmpty() ? scenario : String.format(Locale.ROOT, "%s, seed %s", scenario, seed);
    }
}
