package io.minos.reports;

import static org.assertj.core.api.Assertions.assertThat;

import io.minos.checker.check.Ruling;
import io.minos.checker.verdict.CheckResult;
import io.minos.checker.verdict.Judgement;
import io.minos.checker.verdict.Verdict;
import io.minos.reports.document.Markup;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class PassedChecksReportTest {
    private static final Judgement PASSED = new Judgement(
            1,
            Verdict.VALID,
            "a reason",
            Map.of("scenario", "s"),
            List.of(
                    check("watch", Map.of()),
                    check(
                            "set",
                            Map.of(
                                    Ruling.PASSED,
                                    Ruling.PROVED,
                                    Ruling.LOST_WRITE_COUNT,
                                    5,
                                    Ruling.LOST_WRITES,
                                    List.of("add 1", "add 2", "add 3", "add <4>")))),
            List.of(),
            new Judgement.Availability(List.of(), List.of(), List.of()),
            new Judgement.Counts(1, 1, 0, 0, Map.of()));

    private static CheckResult check(String name, Map<String, Object> facts) {
        return new CheckResult(name, "A guarantee.", Verdict.VALID, "it held", List.of(), 0, facts, 1);
    }

    private static String html() {
        Markup page = new Markup();
        new ChecksSection(page, PASSED).write();
        return page.toString();
    }

    @Test
    void every_report_says_how_each_check_passed() {
        assertThat(Summary.markdown(PASSED))
                .contains("| watch | no anomaly found: it held |", "| set | demonstrated: it held |");
        assertThat(JunitXml.of(PASSED))
                .contains("<system-out>no anomaly found: it held<", "<system-out>demonstrated: it held");
        assertThat(html()).containsSubsequence("watch", ">no anomaly found<", "set", ">demonstrated<");
    }

    @Test
    void the_verdict_says_that_a_users_checker_is_no_proof() {
        var judgement = new Judgement(
                1,
                Verdict.VALID,
                "a reason",
                Map.of(),
                List.of(check("workload-cart", Map.of(CheckResult.USERS_CHECKER, true))),
                List.of(),
                PASSED.availability(),
                PASSED.counts());

        assertThat(Headline.of(judgement).sentence())
                .endsWith("Your own checker has passed workload-cart, which is no proof.");
    }

    @Test
    void every_report_lists_the_lost_writes() {
        assertThat(Headline.of(PASSED).sentence()).contains("The store lost at least 5 writes");
        assertThat(Caveats.of(PASSED))
                .extracting(Caveats.Caveat::sentence)
                .containsExactly(
                        "The check set explains the history by 5 lost writes: add 1; add 2; add 3; and 2 more.");
        assertThat(Summary.markdown(PASSED)).contains("- add \\<4\\>\n- and 1 more");
        assertThat(JunitXml.of(PASSED)).contains("- add &lt;4&gt;");
        assertThat(html()).contains("<li>add &lt;4&gt;</li>");
    }
}
