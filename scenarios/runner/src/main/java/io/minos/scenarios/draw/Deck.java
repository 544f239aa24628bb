package io.minos.scenarios.draw;

import java.util.Collections;
import java.util.List;

/**
 * Deals choices without replacement, so that a short hunt misses none by bad luck. The position alone decides what is
 * dealt, so the seeds of a hunt do not depend on each other.
 *
 * @param cards at least one; a choice that is listed twice comes twice in each pass
 * @param reshuffled whether each pass has another order. If not, any stretch as long as a pass has every card.
 */
record Deck<T>(List<T> cards, boolean reshuffled) {
    /** @param visit counts the times that this choice has been dealt before */
    record Card<T>(T choice, long visit) {}

    Card<T> at(long position) {
        long pass = Math.floorDiv(position, cards.size());
        int index = Math.floorMod(position, cards.size());
        List<T> order = Dice.of(reshuffled ? pass : 0, "deck").shuffled(cards);
        T choice = order.get(index);
        return new Card<>(choice,
                pass * Collections.frequency(cards, choice) + Collections.frequency(order.subList(0, index), choice));
    }
}
