package io.minos.scenarios.run.recovery;

import static org.assertj.core.api.Assertions.assertThat;

import io.minos.checker.history.Action;
import io.minos.checker.history.Event;
import io.minos.checker.history.Kv;
import io.minos.client.operation.Answer;
import io.minos.scenarios.scenario.ScenarioFile;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LastingDifferenceTest {
    /** Two nodes answer in turn, each with a value and a revision. */
    @ParameterizedTest
    @CsvSource({
        "a0 b0 a0 b0, true",
        "a7 b7 a7 b7, true",
        "a0 b0 b0 b0, false",
        "a0 b0 b0 c0, false",
        "a6 b7 a6 b7, false",
        "a0 a0, false"
    })
    void only_the_same_difference_twice_at_one_revision_is_no_lag(String responses, boolean lasting) {
        Iterator<String> next = List.of(responses.split(" ", -1)).iterator();

        assertThat(LastingDifference.isShown(
                        List.of("n1", "n2"),
                        "r/",
                        (node, read) -> Optional.of(next.next())
                                .map(text -> new Answer(
                                        new Action.Range("r/", false, List.of(new Kv("r/0", text.substring(0, 1))), 1),
                                        new Event.Facts(Long.parseLong(text.substring(1)), 1, null)))))
                .isEqualTo(lasting);
    }

    @ParameterizedTest
    @CsvSource({
        "'promises: {reads: linearizable}', true",
        "'promises: {reads: sequential}', false",
        "'checks: [convergence]', false"
    })
    void nodes_that_may_lag_get_their_time(String field, boolean provable) {
        assertThat(LastingDifference.isProvable(ScenarioFile.parse("s", "name: s\nworkloads: [{kind: set}]\n" + field)))
                .isEqualTo(provable);
    }
}
