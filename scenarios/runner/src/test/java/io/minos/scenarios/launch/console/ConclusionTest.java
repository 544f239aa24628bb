package io.minos.scenarios.launch.console;

import static org.assertj.core.api.Assertions.assertThat;

import io.minos.checker.judge.Judge;
import io.minos.checker.verdict.Judgement;
import io.minos.checker.verdict.Judgement.Availability;
import io.minos.checker.verdict.Judgement.Counts;
import io.minos.checker.verdict.Verdict;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class ConclusionTest {
    private static String of(double reached) {
        var out = new StringWriter();
        var availability = new Availability(List.of(), List.of(), List.of());
        Map<String, Object> run = Map.of("rate", 200, Judge.RATE_REACHED, reached);
        Conclusion.print(
                new PrintWriter(out, true),
                new Judgement(
                        1,
                        Verdict.VALID,
                        "",
                        run,
                        List.of(),
                        List.of(),
                        availability,
                        new Counts(0, 0, 0, 0, Map.of())));
        return out.toString();
    }

    @Test
    void a_run_from_before_the_driver_was_measured_says_how_much_of_its_load_was_reached() {
        assertThat(of(95.4)).contains("200 operations a second were requested, and 95 reached");
        assertThat(of(190)).doesNotContain("reached");
    }
}
