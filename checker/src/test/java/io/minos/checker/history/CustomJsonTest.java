package io.minos.checker.history;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.math.BigDecimal;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

class CustomJsonTest {
    record Team(Set<Long> members) {}

    /** The store's result passes through a history's file. */
    private static boolean matches(Object ofModel, Object ofStore) throws IOException {
        return CustomJson.matches(
                ofModel, new ObjectMapper().readTree(CustomJson.of(ofStore).toString()));
    }

    @Test
    void decimals_keep_their_digits_and_ignore_their_scale() throws IOException {
        assertThat(matches(new BigDecimal("10.00"), new BigDecimal("1E+1"))).isTrue();
        assertThat(matches(new BigDecimal("10.00"), 10.0)).isTrue();
        assertThat(matches(new BigDecimal("0.123456789012345678"), new BigDecimal("0.123456789012345678")))
                .isTrue();
        assertThat(matches(new BigDecimal("0.123456789012345678"), new BigDecimal("0.123456789012345679")))
                .isFalse();
    }

    @Test
    void order_counts_unless_the_model_has_a_set() throws IOException {
        assertThat(matches(List.of(2, 11), new TreeSet<>(Set.of(2, 11)))).isTrue();
        assertThat(matches(List.of(2, 11), List.of(11, 2))).isFalse();
        assertThat(matches(new Team(new TreeSet<>(Set.of(2L, 11L))), Map.of("members", List.of(11, 2))))
                .isTrue();
        assertThat(matches(Set.of(2, 11), List.of(2, 2))).isFalse();
    }

    @Test
    void only_a_number_equals_its_text() throws IOException {
        assertThat(List.of(
                        matches(7, "7"),
                        matches(0.1f, 0.1f),
                        matches(Instant.EPOCH, Instant.EPOCH),
                        matches(Optional.empty(), null)))
                .containsOnly(true);
        assertThat(List.of(
                        matches(true, "true"),
                        matches(null, "null"),
                        matches("007", 7),
                        matches("", List.of()),
                        matches(Map.of("a", ""), Map.of("b", ""))))
                .containsOnly(false);
    }
}
