package io.minos.checker.rule.watch;

import io.minos.checker.check.WatchLimits;
import io.minos.checker.check.facts.Changes;
import io.minos.checker.check.facts.Timeline;
import io.minos.checker.history.History;
import io.minos.checker.history.Operation;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Decides which events a watch may skip, in a store that keeps only the last values of a key. */
final class ReplacedValues {
    private final int history;
    private final Timeline timeline;
    private final Map<String, List<Operation>> writes = new HashMap<>();

    static ReplacedValues of(History history) {
        return history.derived(ReplacedValues.class, ReplacedValues::new);
    }

    private ReplacedValues(History whole) {
        history = WatchLimits.of(whole).history();
        timeline = Timeline.of(whole);
        if (history > 0) {
            for (Changes.Change change : Changes.of(whole)) {
                writes.computeIfAbsent(change.key(), absent -> new ArrayList<>())
                        .add(change.operation());
            }
        }
    }

    boolean arePossible() {
        return history > 0;
    }

    /** Returns whether the key may have vanished with a lease before a watch could read it. */
    boolean mayHaveExpired(Timeline.Known event) {
        return arePossible() && timeline.mayRunOut(event.key());
    }

    /** Returns whether enough later writes were requested before this line of the history to push the value out. */
    boolean mayBeGone(Timeline.Known event, long index) {
        if (!arePossible() || mayHaveExpired(event)) {
            return arePossible();
        }
        Operation own = event.attempts().size() == 1 ? event.attempts().get(0) : null;
        return writes.getOrDefault(event.key(), List.of()).stream()
                        .takeWhile(write -> write.index() < index)
                        .filter(write ->
                                !write.equals(own) && (write.revision() == 0 || write.revision() > event.revision()))
                        .limit(history)
                        .count()
                == history;
    }
}
