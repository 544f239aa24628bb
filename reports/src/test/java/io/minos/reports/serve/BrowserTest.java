package io.minos.reports.serve;

import static org.assertj.core.api.Assertions.assertThat;

import io.minos.reports.SharedBrowser;
import io.minos.reports.browser.Chromium;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** The pages as a browser has them; skipped without Chromium. */
@Timeout(120)
@ExtendWith(SharedBrowser.class)
@Tag("programs")
class BrowserTest {
    private static final String FITS = "document.documentElement.scrollWidth <= innerWidth";
    private static final String PAPER = "getComputedStyle(document.body).backgroundColor";

    @TempDir
    private Path temporary;

    @Test
    void pages_fit_phones_and_screens_by_day_and_night_work_by_keyboard_and_follow_a_run_to_its_report(Chromium browser)
            throws Exception {
        SomeRuns runs = new SomeRuns(Files.createDirectories(temporary.resolve("runs")));
        runs.judged("a-directory-with-quite-a-long-name/20261201-120000-smoke-1", "smoke", 1);
        runs.judged(
                "b",
                "smoke",
                2,
                SomeRuns.WATCH,
                "linearizable-register/read/a-very-long-name-of-a-violation-that-must-be-broken");
        runs.file("live/history.jsonl", SomeRuns.BEGIN);
        try (ReportServer server = ReportServer.start(runs.root(), 0)) {
            for (String address : new String[] {
                "trends",
                "compare?run=a-directory-with-quite-a-long-name%2F20261201-120000-smoke-1&run=b",
                "runs/b/",
                "runs/live/",
                ""
            }) {
                browser.open(server.uri().resolve(address));
                browser.look(1280, false);
                assertThat(browser.evaluate(FITS)).as(address).isEqualTo("true");
                assertThat(browser.evaluate(PAPER)).isEqualTo("rgb(255, 255, 255)");
                browser.look(420, true);
                assertThat(browser.evaluate(FITS)).as(address).isEqualTo("true");
                assertThat(browser.evaluate(PAPER)).isEqualTo("rgb(18, 21, 25)");
            }

            browser.press("Tab");
            assertThat(browser.evaluate("document.activeElement.innerText")).isEqualTo("Skip to the content");
            browser.press("/");
            assertThat(browser.evaluate("document.activeElement.name")).isEqualTo("q");

            browser.open(server.uri().resolve("runs/live/"));
            runs.file(
                    "live/history.jsonl",
                    SomeRuns.BEGIN
                            + SomeRuns.BEGIN
                                    .lines()
                                    .skip(3)
                                    .map(line -> line + "\n")
                                    .reduce("", String::concat));
            browser.await("document.querySelector('.figure').innerText === '2'");
            runs.judged("live", "smoke", 3);
            browser.await("document.title === 'The report'");
        }
    }
}
