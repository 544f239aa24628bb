package io.minos.scenarios.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.minos.checker.judge.JudgementFile;
import io.minos.checker.verdict.Judgement;
import io.minos.checker.verdict.Verdict;
import io.minos.scenarios.launch.PlannedRun;
import io.minos.scenarios.launch.RunSeries;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import javax.xml.parsers.DocumentBuilderFactory;
import javax.xml.parsers.ParserConfigurationException;
import org.junit.jupiter.api.Test;
import org.w3c.dom.Element;
import org.w3c.dom.NodeList;
import org.xml.sax.SAXException;

/** CI looks for {@code summary.md} and {@code junit.xml} at the top of {@code --out}. */
class TopLevelReportsTest extends GateFixture {
    private static final String HISTORY = """
            {:process 0, :type :invoke, :f :write, :value 1}
            {:process 0, :type :ok, :f :write, :value 1}
            {:process 0, :type :invoke, :f :read, :value nil}
            {:process 0, :type :ok, :f :read, :value %d}
            """;

    @Test
    void a_series_names_its_tests_without_their_seeds() throws IOException {
        assertThat(series(
                        false,
                        part("kills", 731, Verdict.VALID),
                        part("kills", -12, Verdict.INVALID),
                        part("smoke", 731, Verdict.UNKNOWN)))
                .isEqualTo(1);

        assertThat(tests()).containsExactly("kills run 1", "kills run 2: failure", "smoke run 1: error");
        assertThat(report("summary.md")).startsWith("# INVALID").contains("3 runs: 1 valid, 1 invalid, 1 unknown");
    }

    @Test
    void the_runs_that_fail_fast_skips_are_listed() {
        series(true, part("kills", 1, Verdict.INVALID), part("kills", 2, Verdict.VALID));

        assertThat(tests()).containsExactly("kills run 1: failure", "kills run 2: skipped");
    }

    @Test
    void a_series_that_is_killed_leaves_no_pass() {
        series(false, part("kills", 1, Verdict.VALID), part("kills", 2, Verdict.VALID));
        List<List<String>> meanwhile = new ArrayList<>();
        Runnable look = () -> meanwhile.add(tests());

        series(
                false,
                lookingAfter(part("kills", 1, Verdict.VALID), look),
                lookingAfter(part("kills", 2, Verdict.VALID), look));

        assertThat(meanwhile)
                .containsExactly(
                        List.of("kills run 1: error", "kills run 2: error"),
                        List.of("kills run 1", "kills run 2: error"));
        assertThat(tests()).containsExactly("kills run 1", "kills run 2");
    }

    @Test
    void a_summary_that_cannot_be_written_hides_no_verdict() {
        write(directory.resolve("out/junit.xml/in-the-way"), "");

        assertThat(series(false, part("kills", 1, Verdict.VALID), part("kills", 2, Verdict.INVALID)))
                .isEqualTo(1);
        assertThat(printed).containsOnlyOnce("junit.xml stays as it is");
    }

    @Test
    void a_series_keeps_the_summary_of_an_earlier_run_in_its_directory() throws IOException {
        run("smoke", 1).in("out");
        write(directory.resolve("out/summary.md"), "earlier");

        series(false, part("kills", 1, Verdict.VALID), part("kills", 2, Verdict.VALID));

        assertThat(report("summary.md")).isEqualTo("earlier");
        assertThat(printed).contains("summary.md stays as it is");
    }

    @Test
    void check_has_a_test_for_each_file_that_it_is_given() throws IOException {
        Path good = write(directory.resolve("a/history.edn"), HISTORY.formatted(1));
        Path bad = write(directory.resolve("b|<b>/history.edn"), HISTORY.formatted(2));
        Path none = directory.resolve("none.edn");

        assertThat(minos(
                        "check",
                        "--model=register",
                        out(),
                        good.toString(),
                        bad.toString(),
                        good.toString(),
                        none.toString()))
                .isEqualTo(1);

        assertThat(tests()).containsExactly(good.toString(), bad + ": failure", good + " (2)", none + ": error");
        assertThat(report("summary.md"))
                .startsWith("# INVALID")
                .contains("](history.edn-2/report.html)")
                .doesNotContain("b|<b>");
    }

    @Test
    void compare_fails_its_test_for_a_new_violation() throws IOException {
        run("kills", 1).in("old/1");
        run("kills", 1).of("3.6.18", REBUILD).verdict(Verdict.INVALID).in("new/1");

        assertThat(minos("compare", "old", "new", out())).isEqualTo(1);

        assertThat(tests()).containsExactly("no new violation: failure");
        assertThat(report("summary.md")).startsWith("# INVALID");
    }

    @Test
    void a_simulation_that_passes_says_so() throws IOException {
        assertThat(minos("sim", "--seed=1", out())).as(printed).isZero();

        assertThat(tests()).containsExactly("simulation");
        assertThat(report("summary.md")).startsWith("# VALID");
    }

    @Test
    void a_gate_has_unique_tests_and_withdraws_its_summary() throws IOException {
        run("kills", 1).in("runs/1");
        Files.createDirectories(directory.resolve("empty"));
        Files.createDirectories(directory.resolve("void"));

        assertThat(gate("{}", "runs", "empty", "void")).isEqualTo(NOT_ENOUGH);
        assertThat(tests()).doesNotHaveDuplicates().contains("directories: error", "directories (2): error");
        assertThat(report("summary.md")).isEqualTo(report("gate.md"));

        gate("{misspelt: 1}", "runs");
        assertThat(directory.resolve("out/summary.md")).doesNotExist();
    }

    private String out() {
        return "--out=" + directory.resolve("out");
    }

    private int series(boolean failFast, PlannedRun... parts) {
        var console = new StringWriter();
        int code = RunSeries.run(
                List.of(parts), directory.resolve("out"), Optional.empty(), failFast, new PrintWriter(console));
        printed = console.toString();
        return code;
    }

    private PlannedRun part(String scenario, long seed, Verdict verdict) {
        return new PlannedRun() {
            @Override
            public String name() {
                return scenario + "-" + seed;
            }

            @Override
            public Duration length() {
                return Duration.ofSeconds(1);
            }

            @Override
            public Judgement perform(Path place, PrintWriter terminal) {
                run(scenario, seed).verdict(verdict).in(place);
                return JudgementFile.read(place.resolve("result.json"));
            }
        };
    }

    /** Returns the name of each test, with its result unless it has passed. */
    private List<String> tests() {
        try {
            NodeList cases = DocumentBuilderFactory.newInstance()
                    .newDocumentBuilder()
                    .parse(directory.resolve("out/junit.xml").toFile())
                    .getElementsByTagName("testcase");
            List<String> tests = new ArrayList<>();
            for (int i = 0; i < cases.getLength(); i++) {
                var test = (Element) cases.item(i);
                tests.add(test.getAttribute("name")
                        + List.of("failure", "error", "skipped").stream()
                                .filter(tag -> test.getElementsByTagName(tag).getLength() > 0)
                                .map(": "::concat)
                                .findFirst()
                                .orElse(""));
            }
            return tests;
        } catch (IOException | SAXException | ParserConfigurationException e) {
            throw new AssertionError(e);
        }
    }

    private static PlannedRun lookingAfter(PlannedRun run, Runnable look) {
        return run.performedAs(run.name(), (place, terminal) -> {
            Judgement judgement = run.perform(place, terminal);
            look.run();
            return judgement;
        });
    }
}
