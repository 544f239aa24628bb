package io.minos.reports;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.minos.checker.history.Event;
import io.minos.checker.history.Event.Type;
import io.minos.checker.history.History;
import io.minos.checker.linear.Budget;
import io.minos.checker.rule.linear.LinearizableRegister;
import io.minos.checker.verdict.Judgement;
import io.minos.reports.TimelineTab.Pixel;
import io.minos.reports.serve.ReportServer;
import io.minos.reports.timeline.TimelineData;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Uses the timelines of Minos's own runs. */
@Tag("programs")
class TimelineBrowserTest extends TimelineFixture {
    private static final String HOSTILE = "</script><img src=//a.invalid/x onerror=window.hacked=1><!--\u202e";
    private static final Map<String, Supplier<Stream<String>>> LOGS = Map.of(
            "n1",
                    () -> Stream.of(
                            "2026-01-01T00:00:00.050Z INFO all is well",
                            "2026-01-01T00:00:00.300Z WARN lost the quorum"),
            "n2", () -> Stream.of("2026-01-01T00:00:00.200Z INFO elected"));

    @TempDir
    private static Path runs;

    private static Path stale;
    private static List<Event> events;

    /** The read at 400 ms returns x=1, although x=2 was acknowledged before and x=3 may have been written. */
    @BeforeAll
    static void writeARunWithAStaleRead() throws Exception {
        events = new Histories()
                .runner(0, "run", "{'historyVersion':1,'scenario':'small','started':'2026-01-01T00:00:00Z'}")
                .runner(1, "leader", "{'node':'n1','term':2}")
                .revision(2)
                .ok(10, 40, "0", "write", "{'key':'x','value':'1'}", "{'key':'x','value':'1'}")
                .revision(3)
                .ok(20, 60, "1", "write", "{'key':'y','value':'1'}", "{'key':'y','value':'1'}")
                .ok(
                        70,
                        95,
                        "2",
                        "read",
                        "{'key':'x'}",
                        "{'key':'x','kv':{'key':'x','value':'1','create':2,'mod':2,'version':1}}")
                .at(
                        100,
                        "nemesis",
                        null,
                        Type.INFO,
                        "fault-inject",
                        "{'id':'f1','kind':'kill','target':['n1'],'parameters':{}}",
                        null)
                .runner(105, "node-state", "{'node':'n1','state':'exited'}")
                .call(
                        120,
                        320,
                        "1",
                        "n2",
                        Type.INFO,
                        "write",
                        "{'key':'x','value':'3'}",
                        "{'key':'x','value':'3'}",
                        "timeout")
                .call(
                        150,
                        190,
                        "0",
                        "n1",
                        Type.FAIL,
                        "write",
                        "{'key':'y','value':'2'}",
                        "{'key':'y','value':'2'}",
                        "no-leader")
                .runner(200, "leader", "{'node':'n2','term':3}")
                .revision(4)
                .ok(330, 360, "0", "write", "{'key':'x','value':'2'}", "{'key':'x','value':'2'}")
                .at(370, "nemesis", null, Type.INFO, "fault-heal", "{'id':'f1'}", null)
                .at(371, "nemesis", null, Type.INFO, "fault-healed", "{'id':'f1','evidence':[],'effective':true}", null)
                .runner(380, "node-state", "{'node':'n1','state':'started'}")
                .revision(3)
                .ok(
                        400,
                        450,
                        "2",
                        "read",
                        "{'key':'x'}",
                        "{'key':'x','kv':{'key':'x','value':'1','create':2,'mod':2,'version':1}}")
                .revision(4)
                .ok(500, 500.4, "4", "compact", "{'revision':2}", "{'revision':2}")
                .ok(
                        600,
                        640,
                        "4",
                        "read",
                        "{'key':'y'}",
                        "{'key':'y','kv':{'key':'y','value':'1','create':3,'mod':3,'version':1}}")
                .events();
        stale = run("stale", events, LOGS, TimelineData.Capacity.BROWSER);
    }

    private static Path run(
            String name,
            List<Event> history,
            Map<String, Supplier<Stream<String>>> logs,
            TimelineData.Capacity capacity)
            throws Exception {
        Path directory = Files.createDirectory(runs.resolve(name));
        Histories.write(directory, history);
        Judgement judgement = JUDGE.judge(History.of(history), List.of(new LinearizableRegister()));
        Reports.write(directory, judgement, logs, List.of(), null, capacity);
        return directory;
    }

    /** Returns the index of the operation that was invoked at a time. */
    private static long at(long millis) {
        return events.stream()
                .filter(event -> event.timeNanos() == millis * 1_000_000)
                .findFirst()
                .orElseThrow()
                .index();
    }

    @Test
    void mouse_and_keyboard_zoom_from_the_whole_run_to_less_than_a_millisecond_and_pan() throws Exception {
        tab.open(stale, "");
        assertThat(tab.text("#window")).endsWith("(640 ms)");
        Pixel pointer = tab.operation(at(500));
        tab.wheel(pointer, -2000);
        browser.await("timeline.scene.to - timeline.scene.from < 1e6");
        assertThat(tab.scene("s.position(" + (int) pointer.x() + ")"))
                .as("the time under the pointer")
                .isCloseTo(500.2e6, within(1e6));

        browser.press("0");
        for (int i = 0; i < 10; i++) browser.press("+");
        tab.awaitText("#window", "(625 µs)");
        double from = tab.scene("s.from");
        browser.press("ArrowRight");
        assertThat(tab.scene("s.from")).isGreaterThan(from);
        browser.press("ArrowLeft");
        browser.press("-");
        tab.awaitText("#window", "(1.25 ms)");
        double grabbed = tab.scene("s.position(600)");
        tab.drag(new Pixel(600, pointer.y()), new Pixel(400, pointer.y()), 0);
        assertThat(tab.scene("s.position(400)")).isCloseTo(grabbed, within(1e3));

        browser.press("0");
        tab.drag(tab.operation(at(10)), tab.operation(at(330)), TimelineTab.SHIFT);
        assertThat(tab.scene("s.from")).isCloseTo(25e6, within(1e6));
        assertThat(tab.scene("s.to")).isCloseTo(345e6, within(1e6));
    }

    @Test
    void filters_and_search_combine_and_the_search_covers_raw_lines_and_logs() throws Exception {
        tab.open(stale, "");
        tab.enter("key", "y");
        assertThat(tab.shown()).containsExactly(at(20), at(150), at(600));
        tab.enter("kind", "write");
        tab.enter("outcome", "ok");
        assertThat(tab.shown()).containsExactly(at(20));
        assertThat(tab.text("#count")).isEqualTo("1 of 9 operations");
        assertThat(tab.text("#scope")).isEmpty();
        tab.enter("node", "n3");
        assertThat(tab.shown()).isEmpty();

        tab.click("#clear");
        assertThat(tab.shown()).hasSize(9);
        browser.press("/");
        browser.ask("Input.insertText", Map.of("text", "TIMEOUT"));
        browser.press("Enter");
        tab.awaitText("#details", "write x=3 (timeout)");
        assertThat(tab.shown()).containsExactly(at(120));
        tab.enter("text", "\"create\":3");
        assertThat(tab.shown()).containsExactly(at(600));
        tab.enter("text", "quorum");
        tab.awaitText("#logs-title", "1 line ");
        assertThat(tab.text("#log-lines")).startsWith("0.300 s  n1").endsWith("lost the quorum");
    }

    @Test
    void a_click_shows_request_response_and_raw_lines_and_leads_from_a_read_to_its_write_and_back() throws Exception {
        tab.open(stale, "");
        tab.hover(tab.operation(at(400)));
        tab.awaitText("#tooltip", "(50 ms)");
        tab.click(tab.operation(at(400)));
        tab.awaitText("#details", "#" + at(10) + " write x=1");
        List<String> lines = Files.readAllLines(stale.resolve(Reports.HISTORY));
        assertThat(tab.text("#details"))
                .contains(
                        "Request\n{\"key\":\"x\"}",
                        "Response\n{\"key\":\"x\",\"kv\":",
                        "process 2 on n3",
                        "2026-01-01T00:00:00.400Z",
                        lines.get((int) at(400)),
                        lines.get((int) at(450)));

        tab.enter("kind", "read");
        tab.click("#details .writer");
        tab.awaitText("#details h2", "#" + at(10) + " write x=1");
        assertThat(tab.shown()).as("the filter hid the write").contains(at(10));
        browser.evaluate("history.back()");
        tab.awaitText("#details h2", "#" + at(400) + " read x");
    }

    @Test
    void faults_leaders_restarts_compactions_and_log_lines_lie_on_the_axis_of_the_operations() throws Exception {
        tab.open(stale, "");
        Map<Pixel, String> expected = Map.of(
                tab.strip("faults", 250),
                "kill n1 (f1)",
                tab.strip("leader", 150),
                "n1, term 2",
                tab.strip("leader", 250),
                "n2, term 3",
                tab.strip("n1 log", 200),
                "n1 down",
                tab.strip("n1 log", 380),
                "n1 restarted",
                tab.strip("n1 log", 300),
                "Line 2 of the log of n1",
                tab.strip("compactions", 500),
                "compact");
        for (var mark : expected.entrySet()) {
            tab.click(mark.getKey());
            tab.awaitText("#details h2", mark.getValue());
        }
        double between = tab.operation(at(10)).y() - 12;
        assertThat(tab.colour(new Pixel(tab.strip("faults", 250).x(), between)))
                .as("behind the operations")
                .isNotEqualTo(tab.colour(new Pixel(tab.strip("faults", 450).x(), between)));

        assertThat(tab.operation(at(120)).y())
                .isNotEqualTo(tab.operation(at(600)).y());
        tab.enter("lanes", "node");
        assertThat(tab.operation(at(120)).y())
                .as("both went to n2")
                .isEqualTo(tab.operation(at(600)).y());
    }

    @Test
    void the_report_links_to_a_violation_with_its_longest_valid_order_and_the_states_of_each_step() throws Exception {
        browser.open(stale.resolve(Reports.HTML).toUri());
        tab.click("article a.explore");
        tab.awaitOpen();
        tab.awaitText("#explanation", "#" + at(330) + " write x=2\nthen x is 2\n");
        assertThat(tab.text("#explanation .blocked")).contains("#" + at(400), "is impossible: x is 2");
        assertThat(tab.shown()).contains(at(330), at(400)).doesNotContain(at(20), at(600));
        assertThat(tab.text("#scope")).isEqualTo("only those of violation 1");
        assertThat(browser.evaluate("(s => s.points.steps.every((point, i, all) => point.at > s.axis.start[point.row]"
                        + " && point.at < s.axis.end[point.row] && point.at > (all[i - 1]?.at ?? 0)))(timeline.scene)"))
                .as("each step lies within its operation and after the one before")
                .isEqualTo("true");
        assertThat(tab.colour(tab.operation(at(400)))).as("the impossible read").isEqualTo("#fde3e1");
        Pixel write = tab.operation(at(330));
        assertThat(tab.colour(new Pixel(tab.scene("s.x(s.points.steps.at(-1).at)"), write.y() + 19)))
                .as("the last step's dot")
                .isEqualTo("#16191d");
        tab.click(write);
        tab.awaitText("#details", "State before\nx is 1");

        tab.click("#explanation .buttons button");
        assertThat(tab.shown()).hasSize(9);
    }

    @Test
    void following_a_key_draws_its_linearization_or_says_where_it_gets_stuck() throws Exception {
        tab.open(stale, "#key=y&axis=order");
        tab.awaitText("#explanation", "#" + at(600) + " read y → y=1 (mod 3)\nthen y is 1");
        assertThat(tab.text("#explanation")).contains("explains every value").doesNotContain("y=2");
        tab.enter("key", "x");
        tab.awaitText("#explanation", "it needs that x is 1, but x is 2");
    }

    @Test
    void the_search_in_the_page_agrees_with_the_check_on_random_registers() throws Exception {
        Random random = new Random(1);
        Histories all = new Histories().runner(0, "run", "{'historyVersion':1}");
        List<String> expected = new ArrayList<>();
        for (int key = 0; key < 40; key++) {
            Histories own = new Histories().runner(0, "run", "{'historyVersion':1}");
            for (int i = 0; i < 7; i++) {
                double from = 100 * key + 1 + 2 * i + random.nextDouble();
                double to = from + 0.1 + 7 * random.nextDouble();
                String f = i < 2
                        ? "write"
                        : List.of("read", "read", "write", "cas").get(random.nextInt(4));
                String kv = "{'key':'k" + key + "','value':'" + random.nextInt(3) + "'";
                String asked = f.equals("read")
                        ? "{'key':'k" + key + "'"
                        : f.equals("cas") ? kv + ",'expect':'" + random.nextInt(3) + "'" : kv;
                String answer = f.equals("read") ? ",'kv':" + kv + "}" : f.equals("cas") ? ",'succeeded':true" : "";
                Type outcome = i > 0 && random.nextInt(4) == 0 ? Type.INFO : Type.OK;
                for (Histories history : List.of(all, own)) {
                    history.call(from, to, key + "-" + i, "n1", outcome, f, asked + "}", asked + answer + "}", null);
                }
            }
            History values = History.of(own.events().stream()
                    .map(TimelineBrowserTest::withoutRevision)
                    .toList());
            boolean valid = new LinearizableRegister()
                    .check(values, Budget.unlimited())
                    .anomalies()
                    .isEmpty();
            expected.add(valid ? "complete" : "stuck");
        }
        assertThat(expected).contains("complete", "stuck");
        Path run = Files.createDirectory(runs.resolve("random"));
        Histories.write(run, all.events());
        Reports.write(run, SampleRuns.empty());
        tab.open(run, "");
        assertThat(browser.evaluate("(async () => { const results = []; while (results.length < 40) {"
                                + " await timeline.change({key: 'k' + results.length}); results.push(timeline.scene.keyResult); }"
                                + " return results; })()")
                        .split(","))
                .containsExactlyElementsOf(expected);
    }

    private static Event withoutRevision(Event event) {
        return new Event(
                event.index(),
                event.timeNanos(),
                event.process(),
                event.node(),
                event.type(),
                event.f(),
                event.said(),
                event.error(),
                null);
    }

    @Test
    void the_address_restores_the_view_and_a_damaged_one_opens_the_whole_run() throws Exception {
        tab.open(stale, "");
        tab.enter("lanes", "node");
        tab.enter("key", "x");
        tab.click(tab.operation(at(330)));
        tab.awaitAddress("op=" + at(330));
        browser.press("+");
        browser.await("!location.hash.includes('from=0&')");
        String view =
                "[JSON.stringify(timeline.scene.view), timeline.scene.rows, document.getElementById('window').innerText]";
        String before = browser.evaluate(view);
        tab.open(URI.create(browser.evaluate("location.href")));
        assertThat(browser.evaluate(view)).isEqualTo(before);
        assertThat(tab.text("#details")).contains("write x=2");

        tab.open(stale, "#violation=99&op=nothing&from=9&to=1&lanes=7&axis=&log=-1&mark=1e9&constructor=1");
        assertThat(tab.shown()).hasSize(9);
        assertThat(tab.text("#window")).endsWith("(640 ms)");
    }

    @Test
    void outcomes_have_their_colours_and_follow_the_dark_mode_at_once() throws Exception {
        tab.open(stale, "");
        List<Pixel> bars = List.of(tab.operation(at(20)), tab.operation(at(150)), tab.operation(at(120)));
        assertThat(List.of(tab.colour(bars.get(0)), tab.colour(bars.get(1)), tab.colour(bars.get(2))))
                .containsExactly("#d3e8f6", "#fbdcc4", "#f3dbe8");
        browser.look(1280, true);
        browser.await("document.getElementById('operations').getContext('2d').getImageData(1, 1, 1, 1).data[0] === 18");
        assertThat(tab.colour(bars.get(0))).isEqualTo("#193b52");
        assertThat(browser.evaluate("getComputedStyle(document.body).backgroundColor"))
                .isEqualTo("rgb(18, 21, 25)");
        browser.look(420, true);
        browser.await("document.documentElement.scrollWidth <= innerWidth");
    }

    @Test
    void hostile_text_stays_text_in_every_place() throws Exception {
        String kv = "{'key':'%1$s','value':'%1$s'}".formatted(HOSTILE);
        Path run = run(
                "hostile",
                new Histories()
                        .runner(
                                0,
                                "run",
                                "{'historyVersion':1,'scenario':'%s','started':'2026-01-01T00:00:00Z'}"
                                        .formatted(HOSTILE))
                        .call(10, 20, HOSTILE, HOSTILE, Type.OK, "write", kv, kv, null)
                        .call(
                                30,
                                40,
                                "1",
                                HOSTILE,
                                Type.OK,
                                "read",
                                "{'key':'" + HOSTILE + "'}",
                                "{'key':'" + HOSTILE + "','kv':null}",
                                null)
                        .call(50, 60, "2", "n1", Type.FAIL, HOSTILE, kv, kv, HOSTILE)
                        .runner(70, "leader", "{'node':'" + HOSTILE + "','term':2}")
                        .events(),
                Map.of(HOSTILE, () -> Stream.of("2026-01-01T00:00:00.015Z " + HOSTILE)),
                TimelineData.Capacity.BROWSER);
        String asText = HOSTILE.replace("\u202e", "\\u202e");
        tab.open(run, "#violation=1&op=1");
        tab.hover(tab.operation(1));
        for (String place :
                List.of("#subject", "#details", "#explanation", "#violation-list", "#log-lines", "#tooltip")) {
            tab.awaitText(place, asText);
        }
        tab.enter("text", HOSTILE);
        tab.enter("key", HOSTILE);
        assertThat(tab.shown()).containsExactly(1L, 3L);
        assertThat(browser.evaluate(
                        "[window.hacked, document.images.length, document.body.innerText.includes('\\u202e')]"))
                .isEqualTo(",0,false");
    }

    @Test
    void it_works_under_the_policy_of_the_server() throws Exception {
        try (ReportServer server = ReportServer.start(runs, 0)) {
            browser.open(server.uri().resolve("runs/stale/report.html"));
            tab.click("article a.explore");
            tab.awaitOpen();
            tab.click(tab.operation(at(400)));
            tab.click("#details .writer");
            tab.awaitAddress("op=" + at(10));
        }
    }

    @Test
    void the_next_match_is_a_log_line_if_no_operation_matches() throws Exception {
        tab.open(stale, "#text=quorum");
        tab.click("#next");
        tab.awaitText("#details", "lost the quorum");
    }

    @Test
    void a_history_of_many_blocks_is_searched_to_its_end_and_one_failure_shows_among_thousands() throws Exception {
        Histories many = new Histories().runner(0, "run", "{'historyVersion':1}");
        for (int i = 0; i < 9_000; i++) {
            String write = "{'key':'k" + i + "','value':'v" + i + "'}";
            many.call(i + 1, i + 1.5, "0", "n1", i == 5_000 ? Type.FAIL : Type.OK, "write", write, write, null);
        }
        many.ok(9_100, 9_101, "0", "read", "{'key':'k7'}", "{'key':'k7','kv':{'key':'k7','value':'v7'}}");
        Path run = Files.createDirectory(runs.resolve("many"));
        Histories.write(run, many.events());
        Reports.write(run, SampleRuns.empty());

        tab.open(run, "");
        Pixel failure = tab.operation(10_001);
        assertThat(tab.colour(new Pixel(Math.floor(failure.x()), failure.y() + 16)))
                .isEqualTo("#d55e00");
        tab.enter("text", "=v7 ");
        assertThat(tab.shown()).isEmpty();
        tab.enter("text", "k7=v7");
        assertThat(tab.shown()).containsExactly(15L, 18_001L);
        tab.click(tab.operation(18_001));
        tab.awaitText("#details .writer", "#15 write k7=v7");
        browser.press("w");
        tab.awaitText("#details h2", "#15 write k7=v7");
    }

    @Test
    void beyond_its_capacity_it_keeps_the_operations_of_violations_and_says_what_is_missing() throws Exception {
        tab.open(run("capacity", events, LOGS, new TimelineData.Capacity(2, 0, 1)), "#op=" + at(20));
        assertThat(tab.shown()).contains(at(10), at(20), at(330), at(400)).doesNotContain(at(600));
        assertThat(tab.text("#omissions"))
                .contains(
                        "operations are not shown, except those of violations",
                        "are only in the history",
                        "Only the first 1 lines of the log of n1");
        assertThat(tab.text("#details"))
                .contains("write y=1", "They are not in this page.")
                .doesNotContain("None");
    }
}
