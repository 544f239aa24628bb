package io.minos.checker.rule.watch;

import io.minos.checker.check.Ruling;
import io.minos.checker.check.facts.Changes;
import io.minos.checker.check.facts.Timeline;
import io.minos.checker.check.facts.Timeline.Known;
import io.minos.checker.check.facts.Timeline.Place;
import io.minos.checker.check.facts.Told;
import io.minos.checker.history.History;
import io.minos.checker.history.Operation;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Finds the request of each revision with an event that only watches show. One request makes one revision, whole. */
final class RevisionOwners {
    private final Timeline timeline;
    private final Ruling ruling;
    /** The event by which each request is known to own a revision, by the request's index. */
    private final Map<Long, Known> owned = new HashMap<>();

    private final List<Known> implied = new ArrayList<>();

    private RevisionOwners(Timeline timeline, Ruling ruling) {
        this.timeline = timeline;
        this.ruling = ruling;
    }

    /** Reports the revisions that no request can own, and returns the puts of the owners that no response shows. */
    static List<Known> check(History history, Ruling ruling) {
        if (!Told.revisesEveryWrite(history)) {
            return List.of();
        }
        Timeline timeline = Timeline.of(history);
        List<Known> all = timeline.keys().stream()
                .flatMap(key -> timeline.of(key).stream())
                .map(Place::known)
                .filter(known -> !known.attempts().isEmpty() && !(known.delete() && timeline.mayRunOut(known.key())))
                .toList();
        Map<Long, List<Known>> byRevision = new TreeMap<>();
        all.stream()
                .filter(RevisionOwners::isWatched)
                .forEach(known -> byRevision
                        .computeIfAbsent(known.revision(), absent -> new ArrayList<>())
                        .add(known));
        all.stream()
                .filter(known -> !isWatched(known) && byRevision.containsKey(known.revision()))
                .forEach(known ->
                        byRevision.getOrDefault(known.revision(), List.of()).add(known));
        RevisionOwners owners = new RevisionOwners(timeline, ruling);
        byRevision.values().forEach(owners::check);
        return owners.implied;
    }

    private static boolean isWatched(Known known) {
        return known.source() == Timeline.Source.WATCHED;
    }

    private void check(List<Known> events) {
        Known first = events.get(0);
        List<Operation> owners = first.attempts().stream()
                .filter(one -> !one.ok() || one.revision() == 0 || one.revision() == first.revision())
                .filter(one -> events.stream()
                        .allMatch(
                                event -> Changes.of(one).contains(new Changes.Change(one, event.key(), event.value()))))
                .toList();
        if (owners.isEmpty()) {
            phantom("No one operation explains ", events);
        } else if (owners.size() == 1) {
            Known other = owned.putIfAbsent(owners.get(0).index(), first);
            if (other != null) {
                phantom("Only #" + owners.get(0).index() + " explains two revisions: ", List.of(other, first));
            }
            for (Changes.Change change : Changes.of(owners.get(0))) {
                if (change.value() != null
                        && events.stream().noneMatch(event -> event.key().equals(change.key()))) {
                    implied.add(new Known(
                            change.key(),
                            first.revision(),
                            change.value(),
                            null,
                            first.source(),
                            first.proof(),
                            first.provenAt(),
                            owners));
                }
            }
        }
    }

    private void phantom(String beginning, List<Known> events) {
        ruling.anomaly(
                "phantom",
                beginning
                        + String.join(
                                " and ", events.stream().map(Known::toString).toList()) + ".",
                events.get(0).key(),
                events.stream().map(Known::proof).toList(),
                events.stream()
                        .map(event -> "#" + event.proof() + " says: " + event + ".")
                        .toList());
    }
}
