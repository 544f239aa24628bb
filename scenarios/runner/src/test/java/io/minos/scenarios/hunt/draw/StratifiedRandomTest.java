package io.minos.scenarios.hunt.draw;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class StratifiedRandomTest {
    @Test
    void the_seeds_of_a_block_share_out_the_choices_of_every_draw() {
        for (long first : List.of(0L, 4L, 800L, -8L)) {
            List<Dice> block = LongStream.range(first, first + 4)
                    .mapToObj(seed -> Dice.of(seed, "any"))
                    .toList();
            for (int draw = 0; draw < 20; draw++) {
                assertThat(block.stream().map(dice -> dice.between(1, 4)).toList())
                        .doesNotHaveDuplicates();
                assertThat(block.stream().filter(dice -> dice.chance(0.25)).toList())
                        .hasSize(1);
            }
        }
    }

    @Test
    void every_pair_of_choices_is_as_likely_as_the_others_also_in_a_shard() {
        int[] pairs = new int[9];
        for (long seed = 3; seed < 8 * 9_000; seed += 8) {
            Dice dice = Dice.of(seed, "any");
            pairs[3 * dice.between(0, 2) + dice.between(0, 2)]++;
        }
        assertThat(IntStream.of(pairs)).allSatisfy(count -> assertThat(count).isBetween(880, 1_120));
    }
}
