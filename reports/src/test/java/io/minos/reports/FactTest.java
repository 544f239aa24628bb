package io.minos.reports;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class FactTest {
    @Test
    void facts_are_told_as_people_write_them() {
        assertThat(Fact.label("durationMillis") + " " + Fact.text("durationMillis", 48_000))
                .isEqualTo("Duration 48 s");
        assertThat(Fact.text("limitsMillis", Map.of("newLeader", 1_500))).isEqualTo("new leader 1.5 s");
        assertThat(Fact.text("operations", 1_234_567)).isEqualTo("1,234,567");
        assertThat(Fact.text("rate", 54.7)).isEqualTo("54.7");
        assertThat(Fact.text("rate", 60.0)).isEqualTo("60");
        assertThat(Fact.text("nodes", List.of("n1", "n2"))).isEqualTo("n1, n2");
    }

    @Test
    void a_seed_is_a_name_and_no_amount() {
        RunFacts facts = new RunFacts(
                Map.of("seed", 1_234_567, "historyVersion", 1, "started", "2026-01-01T12:00:00.123456Z"), "runs/1");
        assertThat(facts.readable())
                .containsOnly(Map.entry("Seed", "1234567"), Map.entry("Started", "2026-01-01 12:00:00 UTC"));
    }
}
