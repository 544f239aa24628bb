package io.minos.scenarios.hunt.draw;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

final class DeckTest {
    private static final List<String> CARDS = List.of("a", "a", "b", "c", "d");

    private static List<Deck.Card<String>> dealt(boolean reshuffled, long from, int count) {
        return LongStream.range(from, from + count)
                .mapToObj(new Deck<>(CARDS, reshuffled)::at)
                .toList();
    }

    @Test
    void from_any_position_a_fixed_order_deals_every_card_before_one_repeats() {
        assertThat(LongStream.of(-13, 0, 7, 8_000_000_000_003L))
                .allSatisfy(from -> assertThat(dealt(false, from, 5))
                        .map(Deck.Card::choice)
                        .containsExactlyInAnyOrderElementsOf(CARDS));
    }

    @Test
    void the_visits_of_a_choice_are_counted_across_passes() {
        assertThat(dealt(true, 0, 15))
                .filteredOn(card -> card.choice().equals("a"))
                .map(Deck.Card::visit)
                .containsExactly(0L, 1L, 2L, 3L, 4L, 5L);
    }

    @Test
    void a_shard_that_takes_one_place_of_each_pass_still_gets_every_choice() {
        assertThat(LongStream.range(0, 40)
                        .mapToObj(pass -> dealt(true, 5 * pass, 1).get(0).choice()))
                .containsAll(CARDS);
    }
}
