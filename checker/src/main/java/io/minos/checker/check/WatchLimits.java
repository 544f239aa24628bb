package io.minos.checker.check;

import io.minos.checker.history.History;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.UnaryOperator;

/**
 * What a store's watches guarantee less than etcd's, as the run event states it.
 *
 * @param history how many values of a key the store keeps. A watch may skip a value that so many later writes have
 *     replaced. 0: it may skip none.
 * @param delay how long after a change, and after the last heal, its event may arrive
 * @param cancelsWithoutReason whether the store may cancel a watch of its own accord and give no reason
 */
public record WatchLimits(int history, Duration delay, boolean cancelsWithoutReason) {
    public static final WatchLimits OF_ETCD = new WatchLimits(0, Duration.ofSeconds(5));

    private static final String HISTORY = "watchHistory";
    private static final String DELAY = "watchDelayMillis";
    private static final String CANCELS = "watchCancelsWithoutReason";

    public WatchLimits(int history, Duration delay) {
        this(history, delay, false);
    }

    /** @param fact returns a field of the run event as text, which is no number if the field is missing */
    public static WatchLimits of(UnaryOperator<String> fact) {
        return new WatchLimits(
                number(fact.apply(HISTORY), 0),
                Duration.ofMillis(number(fact.apply(DELAY), (int) OF_ETCD.delay.toMillis())),
                Boolean.parseBoolean(fact.apply(CANCELS)));
    }

    public static WatchLimits of(History history) {
        return of(name -> history.run().path(name).asText());
    }

    private static int number(String text, int otherwise) {
        return text.matches("\\d{1,9}") ? Integer.parseInt(text) : otherwise;
    }

    /** Returns the fields of the run event. */
    public Map<String, String> facts() {
        Map<String, String> facts = new LinkedHashMap<>();
        if (history > 0) {
            facts.put(HISTORY, Integer.toString(history));
        }
        facts.put(DELAY, Long.toString(delay.toMillis()));
        if (cancelsWithoutReason) {
            facts.put(CANCELS, "true");
        }
        return facts;
    }
}
