package io.minos.checker.check;

import static org.assertj.core.api.Assertions.assertThat;

import io.minos.checker.history.Notation;
import io.minos.checker.verdict.Anomaly;
import io.minos.checker.verdict.Impasse;
import io.minos.checker.verdict.Impasse.Next;
import java.util.List;
import org.junit.jupiter.api.Test;

class CulpritsTest {
    private static String possible(Next... next) {
        var impasse = new Impasse(List.of(), List.of(), List.of("x is 1", "x is 2"), List.of(next));
        var anomaly = new Anomaly("nonlinearizable", "Summary.", "x", List.of(), List.of(), impasse, List.of());
        return Culprits.of(anomaly, Notation.history("0 w x 1")).possible();
    }

    @Test
    void what_was_possible_instead_of_a_response_never_includes_that_response() {
        assertThat(possible(new Next(5, "read x → 2 fails at 1"), new Next(6, "read x → 1 fails at 2")))
                .isNull();
        assertThat(possible(new Next(5, "read x → 3 fails at 1"), new Next(5, "read x → 3 fails at 2")))
                .isEqualTo("x is 1, or x is 2");
    }
}
