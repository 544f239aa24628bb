package io.minos.scenarios.bench;

import io.minos.checker.history.History;
import io.minos.checker.judge.Judge;
import io.minos.checker.verdict.Judgement;
import io.minos.reports.Reports;
import io.minos.reports.browser.Chromium;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.function.Consumer;

/** Measures how long the reports of a large history take to write, and its timeline to open, pan and search. */
public final class TimelineBench {
    private static final int WINDOW_WIDTH = 1440;
    /** The page is open once it has handed its first picture to the browser. */
    private static final String OPENED_MILLIS = "performance.getEntriesByName('painted')[0].startTime";
    /** Pans by some pixels in each of 120 frames, and returns the times between them. */
    private static final String PAN = """
            (async () => {
              const frame = () => new Promise(requestAnimationFrame);
              timeline.fitAll();
              timeline.zoom(%d);
              const millis = [];
              for (let last = await frame(); millis.length < 120;) {
                timeline.pan(4);
                const now = await frame();
                millis.push(now - last);
                last = now;
              }
              return millis;
            })()""";
    private static final String SEARCH = """
            (async () => {
              const began = performance.now();
              await timeline.change({text: 'timeout'});
              return performance.now() - began;
            })()""";

    private final Path directory;
    private final Consumer<String> out;

    /** @param directory empty; it gets the history, the reports and the browser's profile */
    public TimelineBench(Path directory, Consumer<String> out) {
        this.directory = directory;
        this.out = out;
    }

    public void run(int operations, int rounds, long seed) throws IOException, InterruptedException {
        Path history = directory.resolve(Reports.HISTORY);
        Path page = directory.resolve(Reports.TIMELINE);
        EtcdLoad.write(history, operations, operations / 1000, seed);
        Judgement unjudged = new Judge(Runnable::run, Duration.ofSeconds(1)).judge(History.of(List.of()), List.of());
        long began = System.nanoTime();
        Duration cpuBefore = Rounds.ownProcessorTime();
        Reports.write(directory, unjudged);
        say("%,d operations: history.jsonl %,d MiB, timeline.html %,d MiB; all reports written in %.1f s (CPU %.1f s)",
                operations, Files.size(history) >> 20, Files.size(page) >> 20, (System.nanoTime() - began) / 1e9,
                Rounds.ownProcessorTime().minus(cpuBefore).toMillis() / 1e3);
        say("Chromium without a GPU, %d pixels wide. Frames while panning: median / 95th percentile in ms; 16.7 is the best.",
                WINDOW_WIDTH);
        say("round  drawn s  loaded s  CPU s   half the run    1/100 of it  1/10,000 of it  search s");
        try (Chromium browser = new Chromium(directory.resolve("profile"))) {
            browser.look(WINDOW_WIDTH, false);
            for (int round = 1; round <= rounds; round++) {
                round(browser, page, round);
            }
        }
    }

    private void round(Chromium browser, Path page, int round) throws IOException, InterruptedException {
        // The process of the page before must have ended, or its processor time would be subtracted from this one's.
        browser.open(directory.toAbsolutePath().toUri());
        Duration before = browser.cpuTime();
        browser.open(page.toAbsolutePath().toUri());
        browser.await("'timeline' in window");
        double cpuSeconds = browser.cpuTime().minus(before).toMillis() / 1e3;
        say("%5d  %7.2f  %8.2f  %5.2f  %s  %s   %s  %8.2f", round, seconds(browser, OPENED_MILLIS),
                seconds(browser, "performance.getEntriesByType('navigation')[0].domComplete"), cpuSeconds,
                frames(browser, 2), frames(browser, 100), frames(browser, 10_000), seconds(browser, SEARCH));
    }

    private static double seconds(Chromium browser, String millis) throws IOException, InterruptedException {
        return Double.parseDouble(browser.evaluate(millis)) / 1e3;
    }

    private static String frames(Chromium browser, int zoom) throws IOException, InterruptedException {
        double[] millis = Arrays.stream(browser.evaluate(String.format(Locale.ROOT, PAN, zoom)).split(","))
                .mapToDouble(Double::parseDouble).sorted().toArray();
        return String.format(Locale.ROOT, "%5.1f / %5.1f", millis[millis.length / 2], millis[millis.length * 95 / 100]);
    }

    private void say(String format, Object... arguments) {
        out.accept(String.format(Locale.ROOT, format, arguments));
    }
}
