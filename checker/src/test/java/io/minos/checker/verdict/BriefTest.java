package io.minos.checker.verdict;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class BriefTest {
    @Test
    void a_sentence_with_a_value_of_megabytes_is_still_a_sentence() {
        String value = "😀".repeat(2_500_000);
        Anomaly anomaly = new Anomaly(
                "lost", "a read returned " + value + " and not 5", null, List.of(), List.of("Given: " + value));
        assertThat(anomaly.summary())
                .hasSizeLessThan(200)
                .startsWith("a read returned 😀😀")
                .contains("…(5000000 characters)…")
                .endsWith("😀 and not 5")
                .doesNotContainPattern("[\\ud800-\\udbff](?![\\udc00-\\udfff])");
        assertThat(anomaly.steps().get(0)).hasSizeLessThan(200);
        assertThat(Brief.of(anomaly.summary())).isEqualTo(anomaly.summary());
    }

    @Test
    void a_word_is_cut_from_161_characters_on_wherever_it_stands() {
        String words = "some words ".repeat(30);
        for (String place : List.of("%s", "%s " + words, words + "%s", words + "%s " + words)) {
            assertThat(Brief.of(place.formatted("x".repeat(160)))).isEqualTo(place.formatted("x".repeat(160)));
            assertThat(Brief.of(place.formatted("x".repeat(161)))).contains("…(161 characters)…");
        }
    }

    @Test
    void many_short_values_are_cut_as_a_whole() {
        String list = "1 ".repeat(10_000);
        assertThat(Brief.of(list))
                .hasSizeLessThanOrEqualTo(2_000)
                .contains("…(20000 characters)…")
                .endsWith("1 ");
        assertThat(Brief.of(Brief.of(list))).isEqualTo(Brief.of(list));
    }
}
