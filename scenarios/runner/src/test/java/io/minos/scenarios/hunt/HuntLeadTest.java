package io.minos.scenarios.hunt;

import static io.minos.scenarios.hunt.FakeHuntRunner.KNOWN;
import static io.minos.scenarios.hunt.FakeHuntRunner.ending;
import static io.minos.scenarios.hunt.FakeHuntRunner.violating;
import static org.assertj.core.api.Assertions.assertThat;

import io.minos.checker.verdict.Verdict;
import io.minos.reports.text.NextCommands;
import io.minos.scenarios.os.terminal.Brief;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** The page, the summary and the console open alike. {@code -Dshow=DIR} keeps the pages. */
class HuntLeadTest extends HuntFixture {
    private static final String MINOS = NextCommands.launcher();

    private void huntWithCommand(HuntLimits limits) throws Exception {
        console.clear();
        try (Hunt hunt = open(limits)) {
            hunt.offer("minos hunt --out hunt", "");
            hunt.perform(1);
        }
    }

    private String header(String name) throws IOException {
        String page = Files.readString(out.resolve("hunt.html"));
        if (System.getProperty("show") != null) {
            Files.writeString(
                    Files.createDirectories(Path.of(System.getProperty("show"))).resolve(name + ".html"), page);
        }
        return page.substring(page.indexOf("<h1"), page.indexOf("</header>"))
                .replaceAll("<[^>]+>", "")
                .replace("&#39;", "'")
                .replace("&apos;", "'");
    }

    private List<String> openings(String name) throws IOException {
        return List.of(
                header(name), Files.readString(out.resolve("summary.md")).replaceAll("\\\\(?=[^'])", ""), printed());
    }

    @Test
    void new_findings_come_first_each_with_its_next_command() throws Exception {
        out = root.resolve("my hunt");
        runner.behaviours.put(1L, violating(KNOWN));
        runner.behaviours.put(2L, violating("reliable"));
        runner.behaviours.put(3L, violating("reliable"));

        huntWithCommand(runs(4));

        assertThat(openings("findings"))
                .allSatisfy(text -> assertThat(text)
                        .containsSubsequence(
                                "INVALID",
                                "3 of 4 runs had a violation, with 1 new finding and 1 known finding.",
                                "New: lost-watch-event, in 2 runs",
                                MINOS + " shrink '" + run(2) + "' --finding lost-watch-event",
                                "Known: issue 1, in 1 run",
                                MINOS + " accept '" + out + "' --baseline baseline.yaml --only 'issue 1'")
                        .doesNotContain("--time-limit"));
    }

    private List<String> onTerminal(HuntLimits limits) throws Exception {
        var brief = new Brief(100, false);
        try (Hunt hunt = open(limits)) {
            hunt.offer("minos hunt --out hunt", "");
            hunt.beBrief(author -> author.accept(brief));
            hunt.perform(1);
        }
        return brief.lines();
    }

    @Test
    void a_terminal_gets_each_finding_at_once_and_its_command_at_the_end_but_no_line_for_a_run() throws Exception {
        runner.behaviours.put(2L, violating("reliable"));

        assertThat(String.join("\n", onTerminal(runs(3))))
                .containsSubsequence(
                        "finding  lost-watch-event, with seed 2",
                        "report   " + run(2),
                        "INVALID: 1 of 3 runs",
                        "next     " + MINOS + " shrink " + run(2));
        assertThat(printed()).doesNotContain("seed 2", "seed 3");
    }

    @Test
    void a_pass_on_a_terminal_has_eight_lines_and_names_its_undecided_runs() throws Exception {
        runner.behaviours.put(3L, ending(Verdict.UNKNOWN));

        List<String> lines = onTerminal(runs(6));

        assertThat(lines.stream().dropWhile(String::isEmpty))
                .hasSizeLessThanOrEqualTo(8)
                .first()
                .asString()
                .startsWith("VALID: ");
        assertThat(lines).anyMatch(line -> line.startsWith("limits   No verdict in 1 run, because the check watch"));
        assertThat(String.join(" ", lines)).containsPattern("and settings, among them\\s+partition,\\s+pause\\.");
    }

    @Test
    void only_a_finding_that_recurred_is_offered_as_a_regression() throws Exception {
        runner.behaviours.put(1L, violating("reliable"));
        huntWithCommand(new HuntLimits(Optional.empty(), 1, Duration.ofMinutes(1), false));
        Path shrunk =
                out.resolve("findings").resolve(json().at("/findings/0/name").asText());

        Files.writeString(shrunk.resolve("shrink.json"), "{\"repeated\": false}");
        huntWithCommand(runs(1));
        assertThat(openings("not-repeated"))
                .allSatisfy(text ->
                        assertThat(text).contains("Shrink it for longer").doesNotContain(" regression "));

        Files.writeString(shrunk.resolve("shrink.json"), "{\"repeated\": true}");
        huntWithCommand(runs(1));
        assertThat(openings("shrunk"))
                .allSatisfy(text -> assertThat(text)
                        .contains(MINOS + " regression " + shrunk + " ci/regressions")
                        .doesNotContain(MINOS + " shrink ")
                        .contains("It is partly shrunk."));

        Files.writeString(shrunk.resolve("shrink.json"), "{\"repeated\": true, \"finished\": true}");
        huntWithCommand(runs(1));
        assertThat(printed()).contains("It is shrunk.");
    }

    @Test
    void a_hunt_without_anything_new_says_how_to_continue() throws Exception {
        huntWithCommand(runs(6));
        assertThat(openings("nothing"))
                .allSatisfy(text -> assertThat(text)
                        .containsSubsequence(
                                "VALID",
                                "No violation was found in 6 checked runs.",
                                "minos hunt --out hunt --time-limit 32m"));

        runner.behaviours.put(7L, violating("reliable"));
        accept("lost-watch-event");
        huntWithCommand(runs(7));
        assertThat(openings("accepted"))
                .allSatisfy(text -> assertThat(text)
                        .containsSubsequence(
                                "1 of 7 runs had a violation, with no new finding",
                                "the exit code is 0",
                                "Accepted: reported.",
                                "--time-limit 32m")
                        .doesNotContain(" accept ", " shrink "));
    }

    @Test
    void too_many_undecided_runs_lead_with_their_commonest_cause() throws Exception {
        runner.behaviours.put(1L, ending(Verdict.UNKNOWN));
        runner.behaviours.put(3L, ending(Verdict.UNKNOWN));

        huntWithCommand(runs(4));

        assertThat(openings("unknown"))
                .allSatisfy(text -> assertThat(text)
                        .contains(
                                "2 of 4 runs had no verdict",
                                "No verdict in 2 runs, because the check watch could not decide",
                                "The first of these runs says: a reason"));
    }

    @Test
    void a_run_that_is_under_way_is_neither_missing_nor_counted() throws Exception {
        List<String> seen = new ArrayList<>();
        runner.behaviours.put(2L, (run, seed) -> {
            seen.add(header("running"));
            seen.add(Files.readString(out.resolve("summary.md")).split("\n\n\n")[0]);
            violating("reliable").perform(run, seed);
        });
        runner.behaviours.put(3L, (run, seed) -> {
            seen.add(header("running-with-finding"));
            ending(Verdict.VALID).perform(run, seed);
        });

        huntWithCommand(runs(3));

        assertThat(seen.subList(0, 2))
                .allSatisfy(text -> assertThat(text)
                        .contains("RUNNING", "in 1 checked run so far")
                        .doesNotContain("MISSING", "--time-limit"));
        assertThat(seen.get(2)).contains("INVALID", "1 of 2 runs had a violation", "still running");
        assertThat(header("ended")).contains("1 of 3 runs").doesNotContain("running");
    }
}
