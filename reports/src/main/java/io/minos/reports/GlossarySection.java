package io.minos.reports;

import io.minos.reports.document.Markup;

/** The words of the page. */
record GlossarySection(Markup page) {
    void write() {
        page.open("dl", "class", "glossary");
        term("VALID", "Every check ran to its end and found no violation in this run.");
        term(
                "INVALID",
                "At least one guarantee was violated, as a counterexample shows. This outweighs everything else.");
        term(
                "UNKNOWN",
                "No violation was found, but a check could not decide, saw too little, or a fault left no evidence. Never a pass.");
        term("ok", "The store acknowledged the operation, so it must have taken effect.");
        term("fail", "The operation definitely did not take effect, as the response or the connection proves.");
        term(
                "info",
                "The outcome is indeterminate, after a timeout or a lost connection. The operation may have taken effect at any time since it was sent, or may yet, or never.");
        term("fault", "A failure that Minos injected. It counts only with evidence that it took effect.");
        term("p50, p99", "Half, or 99 of 100, of the ok operations took no longer than this.");
        page.close();
    }

    private void term(String term, String meaning) {
        page.open("div").term(term, meaning).close();
    }
}
