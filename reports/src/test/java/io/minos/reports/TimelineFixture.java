package io.minos.reports;

import static org.assertj.core.api.Assertions.assertThat;

import io.minos.checker.judge.Judge;
import io.minos.reports.browser.Chromium;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;

/** Uses {@code timeline.html} in Chromium. No test may cause a request besides its pages, or an error in a script. */
@Timeout(120)
@ExtendWith(SharedBrowser.class)
abstract class TimelineFixture {
    static final Judge JUDGE = new Judge(Runnable::run, Duration.ofMinutes(1));

    Chromium browser;
    TimelineTab tab;

    @BeforeEach
    void listen(Chromium shared) throws Exception {
        browser = shared;
        tab = new TimelineTab(browser);
        browser.look(1280, false);
        for (String domain : List.of("Network", "Runtime", "Log")) browser.ask(domain + ".enable", Map.of());
        browser.takeEvents();
    }

    @AfterEach
    void nothingWasFetchedAndNoScriptFailed() throws Exception {
        assertThat(tab.requestsAndErrors())
                .isNotEmpty()
                .allMatch(address -> address.matches("(file:|http://127\\.0\\.0\\.1:).*/((timeline|report)\\.html)"));
    }
}
