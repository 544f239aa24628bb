package io.minos.node.raft;

import static org.assertj.core.api.Assertions.assertThat;

import io.minos.node.mutant.Mutant;
import io.minos.node.mutant.Planted;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class PlantedTest {
    @Test
    void a_bug_is_there_until_it_is_taken_out() {
        try (Planted planted = Planted.plant(Mutant.find("quorum-is-half").orElseThrow())) {
            assertThat(Quorum.size(5)).isEqualTo(2);
        }
        assertThat(Quorum.size(5)).isEqualTo(3);
    }

    static List<Mutant> all() {
        return Mutant.all().stream().filter(mutant -> !mutant.setAside()).toList();
    }

    /** The compiler knows the classes it breaks; that there is such a method, with these arguments, only the planting shows. */
    @ParameterizedTest
    @MethodSource("all")
    void every_bug_finds_what_it_breaks_and_says_what_goes_wrong(Mutant mutant) {
        Planted.plant(mutant).close();

        assertThat(mutant.bug()).isNotBlank();
    }
}
