package io.minos.scenarios.hunt.draw;

import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Deals choices without replacement, so that a short hunt misses none by bad luck. The position alone decides what is
 * dealt, so the seeds of a hunt do not depend on each other.
 *
 * @param cards at least one; a choice that is listed twice comes twice in each pass
 * @param reshuffled whether each pass has another order. If not, any stretch as long as a pass has every card.
 * @param between are dealt before each of the cards
 */
record Deck<T>(List<T> cards, boolean reshuffled, List<T> between) {
    Deck(List<T> cards, boolean reshuffled) {
        this(cards, reshuffled, List.of());
    }

    /** @param visit counts the times that this choice has been dealt before */
    record Card<T>(T choice, long visit) {}

    Card<T> at(long position) {
        T choice = order(position).get(Math.floorMod(position, size()));
        return new Card<>(choice, countBefore(position, choice::equals));
    }

    /** Returns how many such cards are dealt before this position. */
    long countBefore(long position, Predicate<T> counted) {
        return Math.floorDiv(position, size())
                        * order(position).stream().filter(counted).count()
                + order(position).stream()
                        .limit(Math.floorMod(position, size()))
                        .filter(counted)
                        .count();
    }

    private List<T> order(long position) {
        return Dice.of(reshuffled ? Math.floorDiv(position, size()) : 0, "deck").shuffled(cards).stream()
                .flatMap(card -> Stream.concat(between.stream(), Stream.of(card)))
                .toList();
    }

    private int size() {
        return (1 + between.size()) * cards.size();
    }
}
