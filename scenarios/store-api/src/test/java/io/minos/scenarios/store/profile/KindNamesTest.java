package io.minos.scenarios.store.profile;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class KindNamesTest {
    @Test
    void a_trait_stands_for_every_kind_that_has_it() {
        assertThat(KindNames.resolve(List.of("skews-clock", "kill", "clock-jump")))
                .containsExactly("clock-drift", "clock-jump", "kill");
    }

    @Test
    void a_minus_takes_a_kind_out_wherever_it_stands() {
        assertThat(KindNames.resolve(List.of("-latency", "cuts-links")))
                .contains("partition")
                .doesNotContain("latency");
    }

    @Test
    void no_trait_has_the_name_of_a_kind_and_every_trait_stands_for_some_kind() {
        assertThat(KindNames.words())
                .doesNotHaveDuplicates()
                .filteredOn(word -> !word.startsWith("-"))
                .allMatch(word -> !KindNames.resolve(List.of(word)).isEmpty());
    }
}
