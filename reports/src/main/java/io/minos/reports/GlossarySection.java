package io.minos.reports;

import io.minos.reports.plot.Markup;

/** The words of the page. */
record GlossarySection(Markup page) {
    void write() {
        page.open("dl", "class", "glossary");
        term("VALID", "Every check ran to its end and found no violation in this run.");
        term("INVALID", "At least one guarantee was violated, as a counterexample shows. This outweighs everything else.");
        term("UNKNOWN", "Nothing was found broken, but a check could not decide, saw too little, or a fault left no evidence. Never a pass.");
        term("ok", "The store answered that the operation was done. The answer binds it.");
        term("fail", "The operation certainly did not happen: the answer, or the connection, proves it.");
        term("info", "Nobody can tell: a timeout or a lost connection. The operation may have taken effect at any time since it was sent, or may yet, or never.");
        term("fault", "Something the run broke on purpose. It counts only with evidence that it took effect.");
        term("p50, p99", "Half, or 99 of 100, of the ok operations took no longer than this.");
        page.close();
    }

    private void term(String term, String meaning) {
        page.open("div").leaf("dt", term).leaf("dd", meaning).close();
    }
}
