package io.minos.reports;

import static org.assertj.core.api.Assertions.assertThat;

import io.minos.checker.check.Ruling;
import io.minos.checker.finding.relaxation.Relaxation;
import io.minos.checker.history.History;
import io.minos.checker.judge.JudgementFile;
import io.minos.checker.model.Phenomenon;
import io.minos.checker.verdict.Anomaly;
import io.minos.checker.verdict.AnomalyKind;
import io.minos.checker.verdict.CheckResult;
import io.minos.checker.verdict.Judgement;
import io.minos.checker.verdict.Shapes;
import io.minos.checker.verdict.Verdict;
import io.minos.reports.text.ViolationHeadline;
import java.io.IOException;
import java.lang.reflect.Field;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Every kind of violation has a headline that says what went wrong. */
class ViolationHeadlineTest {
    private static final String RULE = "The store is right.";
    /** No check reports these, but stored results have them. */
    private static final Set<String> OF_STORED_RESULTS =
            Set.of("real-time", "took-effect-twice", "doubled-revision", "lost-write", "wrong-prev", "wrong-deleted");

    private static final Set<String> KINDS = new TreeSet<>();

    @BeforeAll
    static void findKinds() throws IOException, IllegalAccessException {
        KINDS.addAll(AnomalyKinds.inSource());
        for (Phenomenon phenomenon : Phenomenon.values()) {
            KINDS.add(phenomenon.toString());
        }
        for (Field shape : Shapes.class.getFields()) {
            KINDS.add((String) shape.get(null));
        }
    }

    private static Judgement violating(String check, String kind) {
        var anomaly = new Anomaly(kind, "It was seen.", null, List.of(), List.of());
        return judgement(
                new CheckResult(check, RULE, Verdict.INVALID, anomaly.summary(), List.of(anomaly), 1, Map.of(), 0));
    }

    private static Judgement judgement(CheckResult result) {
        return new Judgement(
                1,
                Verdict.INVALID,
                result.reason(),
                Map.of(),
                List.of(result),
                List.of(),
                new Judgement.Availability(List.of(), List.of(), List.of()),
                new Judgement.Counts(0, 0, 0, 0, Map.of()));
    }

    private static List<String> keys() throws IOException {
        return Files.readAllLines(Path.of("src/main/resources/io/minos/reports/text/headlines.txt")).stream()
                .filter(line -> line.contains(" | ") && !line.contains("| |") && !line.startsWith("#"))
                .map(line -> line.substring(0, line.indexOf(' ')))
                .toList();
    }

    @Test
    void every_kind_in_the_source_of_the_checks_has_its_own_headline() throws IOException {
        List<String> keys = keys();

        assertThat(KINDS).allSatisfy(kind -> {
            String check = keys.stream()
                    .filter(key -> !keys.contains(kind) && key.endsWith("/" + kind))
                    .map(key -> key.substring(0, key.indexOf('/')))
                    .findFirst()
                    .orElse("any");
            Exhibit exhibit = Exhibit.first(violating(check, kind)).orElseThrow();
            assertThat(ViolationHeadline.of(exhibit.check(), exhibit.anomaly()).sentence())
                    .as("the headline of %s; add it to headlines.txt", kind)
                    .matches("[A-Z][^:.]+: [^:]+\\.")
                    .doesNotStartWith("Violation:");
            assertThat(Headline.of(violating(check, kind)).sentence())
                    .matches(
                            exhibit.isMissedLimit()
                                    ? ".* The store missed its service limits\\."
                                    : "[A-Z][^:.]+: [^:]+\\. The store violated .*");
        });
    }

    /** This also shows that the search of the source finds the kinds that reach an anomaly indirectly. */
    @Test
    void every_headline_is_of_a_kind_that_a_check_has() throws IOException {
        assertThat(keys().stream()
                        .filter(key -> !key.startsWith("simulator/"))
                        .filter(key ->
                                !(key.startsWith("needs:") && Relaxation.isName(key.substring("needs:".length()))))
                        .map(key -> key.substring(key.indexOf('/') + 1))
                        .filter(kind -> !kind.equals("*"))
                        .filter(kind -> !OF_STORED_RESULTS.contains(kind)))
                .isSubsetOf(KINDS);
    }

    @Test
    void every_invariant_of_the_simulator_has_its_own_headline() throws IOException {
        Pattern named = Pattern.compile("new BrokenPromise\\(\\s*(?:\\w+\\s+\\? )?\"([a-z-]+[a-z])\"");
        Set<String> invariants = new TreeSet<>();
        for (String module : List.of("../node/sim", "../scenarios/sim")) {
            try (Stream<Path> files = Files.walk(Path.of(module, "src/main/java"))) {
                for (Path file : files.filter(Files::isRegularFile).toList()) {
                    named.matcher(Files.readString(file))
                            .results()
                            .forEach(found -> invariants.add("simulator/" + found.group(1)));
                }
            }
        }

        assertThat(invariants).contains("simulator/log-matching").isSubsetOf(keys());
    }

    @Test
    void a_kind_that_a_check_states_keeps_its_words_through_the_result_file(@TempDir Path directory)
            throws IOException {
        var kind = new AnomalyKind("lost", "Lost ticket", "a sold ticket is gone", "A sold ticket must stay sold.");
        Ruling ruling = new Ruling("tickets", RULE, History.of(List.of()));
        ruling.anomaly(kind, "Ticket 7 is gone.", "t/7");

        Reports.write(directory, judgement(ruling.result("")), Map.of());
        Judgement read = JudgementFile.read(directory.resolve(Reports.RESULT));

        assertThat(Headline.of(read).line()).startsWith("INVALID: Lost ticket: a sold ticket is gone.");
        assertThat(Files.readString(directory.resolve(Reports.HTML)))
                .contains("Expected: A sold ticket must stay sold.");
    }

    @Test
    void the_report_leads_with_what_went_wrong_and_marks_the_rule_as_expected(@TempDir Path directory)
            throws IOException {
        Judgement judgement = violating("isolation", "G2-item");
        String headline = "G2-item (write skew): transactions miss each other";

        Reports.write(directory, judgement, Map.of());

        assertThat(Files.readString(directory.resolve(Reports.HTML), StandardCharsets.UTF_8))
                .contains("<p class=\"lead\">" + headline, "Expected: " + RULE);
        assertThat(Summary.markdown(judgement)).contains("**" + headline);
        assertThat(Headline.of(judgement).line()).startsWith("INVALID: " + headline);
    }
}
