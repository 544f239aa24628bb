package io.minos.checker.rule.watch;

import io.minos.checker.check.facts.Timeline;
import io.minos.checker.check.facts.Told;
import io.minos.checker.history.History;
import io.minos.checker.history.Operation;
import io.minos.checker.history.Sorted;
import io.minos.checker.rule.revision.KeyStep;
import io.minos.checker.rule.revision.KeySteps;
import java.util.ArrayList;
import java.util.List;

/**
 * Finds the deletions that responses prove without saying at which revision they happened: a key existed at one revision and
 * was missing, or created anew, at a later one. The end of a lease and an indeterminate deletion are known only in this way.
 */
final class UndatedDeletions {
    /** The key was deleted at a revision above {@code after} and up to {@code by}, as the operation {@code proof} shows. */
    record Deletion(String key, long after, long by, Operation proof) {}

    private UndatedDeletions() {}

    /** Returns those that no watch delivered either, since {@link Timeline} dates the others. */
    static List<Deletion> of(History history) {
        List<Deletion> deletions = new ArrayList<>();
        if (!Told.revisesEveryWrite(history)) return deletions;
        Timeline timeline = Timeline.of(history);
        KeySteps.of(history).forEach((key, ofKey) -> {
            long existed = 0;
            for (KeyStep step : ofKey.steps()) {
                if (step instanceof KeyStep.Change change) {
                    if (change.value() == null) {
                        add(new Deletion(key, existed, step.revision(), change.operation()), timeline, deletions);
                    }
                    existed = change.value() == null ? 0 : step.revision();
                } else if (step instanceof KeyStep.Observation seen && seen.claim() instanceof KeyStep.Is is) {
                    if (seen.line() == null) {
                        add(new Deletion(key, existed, is.kv().create() - 1, seen.operation()), timeline, deletions);
                    }
                    existed = step.revision();
                } else if (step instanceof KeyStep.Observation seen
                        && seen.claim().equals(KeySteps.MISSING)) {
                    add(new Deletion(key, existed, step.revision(), seen.operation()), timeline, deletions);
                    existed = 0;
                }
            }
        });
        return deletions;
    }

    private static void add(Deletion deletion, Timeline timeline, List<Deletion> into) {
        if (deletion.after() == 0 || deletion.by() <= deletion.after()) return;
        List<Timeline.Place> places = timeline.of(deletion.key());
        int next = Sorted.firstNotBelow(deletion.after() + 1, places, Timeline.Place::revision);
        if (next == places.size() || places.get(next).revision() > deletion.by()) into.add(deletion);
    }
}
