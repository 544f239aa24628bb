package io.minos.reports.text;

import static org.assertj.core.api.Assertions.assertThat;

import io.minos.checker.verdict.Anomaly;
import io.minos.checker.verdict.Call;
import io.minos.checker.verdict.Judgement;
import io.minos.checker.verdict.Judgement.Availability;
import io.minos.checker.verdict.Judgement.Counts;
import io.minos.checker.verdict.Judgement.FaultRecord;
import io.minos.checker.verdict.Judgement.LeaderChange;
import io.minos.checker.verdict.Verdict;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class SightingTest {
    private static final long SECOND = 1_000_000_000;

    @Test
    void operations_stand_by_what_they_said_and_times_as_people_write_them() {
        Call read = new Call(9, 10L, "2", "n1", "read x → 1", Call.Outcome.OK, 0, 1L, 4);
        assertThat(Sighting.of(new Anomaly("kind", "#9 was late by 8395 ms, and #7 too.", "x", List.of(9L), List.of())
                        .with(List.of(read))))
                .isEqualTo("“read x → 1” on n1 was late by 8.4 s, and #7 too.");
        assertThat(Sighting.of(new Anomaly(
                                "kind", "#9 process 2 on n1: read x → 1, ok, but x is 2.", "x", List.of(9L), List.of())
                        .with(List.of(read))))
                .isEqualTo("n1: read x → 1, ok, but x is 2.");
        assertThat(Sighting.of(
                        new Anomaly("kind", "#99999999999999999999 $1 \\ is no operation", null, List.of(), List.of())))
                .contains("$1 \\ is");
    }

    @Test
    void the_latest_fault_is_named_with_the_role_of_its_target() {
        Judgement judgement = judgement(
                new FaultRecord("f1", "kill", List.of("n2"), Map.of(), 5 * SECOND, 8 * SECOND, true, List.of()),
                new FaultRecord("f2", "latency", List.of("n1", "n3"), Map.of(), 30 * SECOND, null, true, List.of()));
        assertThat(Sighting.faults(judgement, 9 * SECOND, 9 * SECOND))
                .isEqualTo("This was 4 s after n2, the leader, was killed.");
        assertThat(Sighting.faults(judgement, 99 * SECOND, 99 * SECOND))
                .isEqualTo("This was 69 s after n1, n3 were slowed by network latency.");
    }

    @Test
    void a_fault_between_the_operations_is_named_however_long_ago_it_was_healed() {
        FaultRecord cut = new FaultRecord(
                "f1", "power-cut", List.of("n1", "n3"), Map.of(), 5 * SECOND, 8 * SECOND, true, List.of());
        FaultRecord missed =
                new FaultRecord("f2", "kill", List.of("n1"), Map.of(), 30 * SECOND, 31 * SECOND, false, List.of());

        assertThat(Sighting.faults(judgement(cut, missed), SECOND, 4 * SECOND))
                .isEqualTo("No fault had been injected by then.");
        assertThat(Sighting.faults(judgement(cut, missed), SECOND, 25 * SECOND))
                .isEqualTo("This was 20 s after n1, n3 were cut off from power.");
        assertThat(Sighting.faults(judgement(cut, missed), SECOND, 50 * SECOND))
                .isEqualTo("This was 45 s after n1, n3 were cut off from power.");
    }

    @Test
    void a_fault_that_traces_a_start_is_neither_called_harmless_nor_said_to_have_killed() {
        FaultRecord traced = new FaultRecord(
                "f1", "io-point", List.of("n1"), Map.of("during", "start"), 5 * SECOND, 8 * SECOND, false, List.of());

        assertThat(Sighting.faults(judgement(traced), SECOND, 9 * SECOND))
                .endsWith("n1 was the target of io-point, which kills a node to trace its start.");
    }

    private static Judgement judgement(FaultRecord... faults) {
        Availability availability = new Availability(
                List.of(),
                List.of(),
                List.of(
                        new LeaderChange(1, "n1", 1),
                        new LeaderChange(2, "n2", 2),
                        new LeaderChange(6 * SECOND, "n3", 3)));
        return new Judgement(
                1,
                Verdict.INVALID,
                "",
                Map.of(),
                List.of(),
                List.of(faults),
                availability,
                new Counts(0, 0, 0, 0, Map.of()));
    }
}
