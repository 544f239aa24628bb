package io.minos.reports.compare;

import io.minos.reports.plot.Units;
import io.minos.reports.runs.RecordedRun;
import io.minos.reports.runs.RecordedRuns;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * One of the two that are compared.
 *
 * @param name A or B
 * @param alone runs for which the other side has none of the same scenario and seed
 */
public record Side(String name, RecordedRuns recorded, List<RecordedRun> alone) {
    public Side {
        alone = List.copyOf(alone);
    }

    /** {@code etcd 3.4.23}; several with commas. */
    public String stores() {
        String stores = recorded.runs().stream()
                .map(RecordedRun::store)
                .filter(store -> !store.isEmpty())
                .distinct()
                .collect(Collectors.joining(", "));
        return stores.isEmpty() ? "an unnamed store" : stores;
    }

    /** What is not compared, and why: a sentence each. */
    List<String> leftOut() {
        return Stream.of(
                        recorded.unusable().stream()
                                .map(each -> each.directory() + " in " + name + " is not compared. " + each.why()),
                        recorded.runs().stream()
                                .flatMap(run -> run.judgement().harnessFailures().stream()
                                        .limit(1)
                                        .map(failure ->
                                                "Minos failed in " + run.directory() + " in " + name + ". " + failure)),
                        alone.stream()
                                .map(run -> run.directory() + " in " + name + " has no counterpart: " + Pair.name(run)
                                        + " was not run on the other side."),
                        Stream.of(recorded.copies())
                                .filter(copies -> copies > 0)
                                .map(copies -> Units.count(copies, "run") + " in " + name
                                        + " occurred more than once, and counted once."))
                .flatMap(each -> each)
                .toList();
    }
}
