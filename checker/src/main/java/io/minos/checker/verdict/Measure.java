package io.minos.checker.verdict;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/** What is measured of how long the service was away, and may be limited. */
public enum Measure {
    /** Spans without one success, with clients at work. */
    @JsonProperty("withoutSuccess") WITHOUT_SUCCESS("withoutSuccess"),
    /** From a fault that cost a leader its place to its successor. */
    @JsonProperty("newLeader") NEW_LEADER("newLeader"),
    /** An outage of writes, at whichever node, that ends after the first fault. */
    @JsonProperty("writesAgain") WRITES_AGAIN("writesAgain"),
    /** An outage of the nodes that a fault did not hit. */
    @JsonProperty("elsewhere") ELSEWHERE("elsewhere"),
    /** An outage of one node, or of its reads or writes, as far as it follows a heal. */
    @JsonProperty("everywhereAfterHeal") EVERYWHERE_AFTER_HEAL("everywhereAfterHeal");

    private final String text;

    Measure(String text) {
        this.text = text;
    }

    /** As scenarios and files call it. */
    public String text() {
        return text;
    }

    /** Empty: no measure is called so. */
    public static Optional<Measure> of(String text) {
        return Arrays.stream(values()).filter(measure -> measure.text.equals(text)).findFirst();
    }

    /** The texts of all. */
    public static List<String> texts() {
        return Arrays.stream(values()).map(Measure::text).toList();
    }
}
