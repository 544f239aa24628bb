package io.minos.scenarios.shrink;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class FirstSignTest {
    @ParameterizedTest
    @CsvSource({
        "60, 1, 3,  62, 10 s saves 50 s",
        "60, 1, 3, 135, 10 s saves 100 s",
        "60, 6, 3,  62, 24 s saves 36 s",
        "60, 1, 5,  62, 15 s saves 45 s",
        "60, 8, 3,  62, none",
        "15, 1, 3,  62, none",
        "60, 1, 3,  20, none"
    })
    void the_sign_follows_the_pace_of_the_store(int bound, int recovery, int timeout, int waited, String expected) {
        assertThat(FirstSign.of(
                                Duration.ofSeconds(bound),
                                Duration.ofSeconds(recovery),
                                Duration.ofSeconds(timeout),
                                Duration.ofSeconds(waited))
                        .map(sign -> sign.outage().toSeconds() + " s saves "
                                + sign.saved().toSeconds() + " s")
                        .orElse("none"))
                .isEqualTo(expected);
    }
}
