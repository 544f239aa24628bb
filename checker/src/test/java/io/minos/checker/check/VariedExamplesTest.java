package io.minos.checker.check;

import static org.assertj.core.api.Assertions.assertThat;

import io.minos.checker.history.History;
import io.minos.checker.verdict.Anomaly;
import java.util.List;
import org.junit.jupiter.api.Test;

class VariedExamplesTest {

    @Test
    void a_burst_of_anomalies_pushes_out_neither_a_later_one_nor_another_crash() {
        var ruling = new Ruling("check", "", History.of(List.of()));
        for (long index = 0; index < 100; index++) {
            ruling.anomaly("stale", "early " + index, null, List.of(index), List.of());
            ruling.anomaly("panic", "bad page " + index, null, List.of(), List.of());
        }
        ruling.anomaly("stale", "late", null, List.of(9_000L), List.of());
        ruling.anomaly("panic", "no lease", null, List.of(), List.of());

        assertThat(ruling.result("").anomalies())
                .hasSize(20)
                .extracting(Anomaly::summary)
                .startsWith("early 0")
                .contains("late", "no lease");
    }
}
