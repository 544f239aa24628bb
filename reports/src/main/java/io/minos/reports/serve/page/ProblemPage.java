package io.minos.reports.serve.page;

import io.minos.reports.serve.page.Frame.Place;

/**
 * What went wrong, and a way back.
 *
 * @param sentence what is wrong, and what to do
 */
public record ProblemPage(String sentence) {
    public String html() {
        return Frame.page("This does not work", Place.ELSEWHERE, Filter.ALL, page -> {
            Frame.title(page, "This does not work", sentence);
            Frame.main(page)
                    .open("p", "class", "actions")
                    .leaf("a", "Back to all runs", "href", "/", "class", "principal")
                    .close()
                    .close();
        });
    }
}
