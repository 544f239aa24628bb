package io.minos.checker.rule.revision;

import io.minos.checker.check.Check;
import io.minos.checker.check.Ruling;
import io.minos.checker.check.facts.Changes;
import io.minos.checker.check.facts.ForeignWrites;
import io.minos.checker.check.facts.RunOrigin;
import io.minos.checker.check.facts.Timeline;
import io.minos.checker.check.facts.Told;
import io.minos.checker.history.Action;
import io.minos.checker.history.Effects;
import io.minos.checker.history.History;
import io.minos.checker.history.Kv;
import io.minos.checker.history.LeaseAction;
import io.minos.checker.history.Operation;
import io.minos.checker.history.Quantity;
import io.minos.checker.history.SegmentEnd;
import io.minos.checker.history.WatchStream;
import io.minos.checker.linear.Budget;
import io.minos.checker.verdict.CheckResult;
import io.minos.checker.verdict.Impossible;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * {@code header.revision} orders the store's life: it never falls from one answer to the next request, every change has one of
 * its own, no answer shows anything newer than itself, and no revision comes from nowhere.
 */
public final class RevisionMonotonic implements Check {
    /** Of the run event: true when others than the run write to the store, and may compact it: keys of their own, of which the history knows nothing. */
    public static final String SHARED = ForeignWrites.SHARED;

    /** Of the run event: true when the store's revisions order its changes and leave gaps, as ZooKeeper's zxids do. */
    public static final String SPARSE = "sparseRevisions";

    @Override
    public String name() {
        return "revision";
    }

    @Override
    public boolean concerns(History history) {
        return history.namesNodes() || !Told.of(history).answers().isEmpty();
    }

    @Override
    public CheckResult check(History history, Budget budget) {
        Ruling ruling = new Ruling(name(), "Revisions never decrease, every change has its own revision, and every revision has a change.", history);
        List<Operation> told = Told.of(history).answers();
        ownRevisions(told, ruling);
        withoutRevision(history, ruling);
        realTime(history, ruling);
        afterEarlierSegments(history, ruling);
        for (Operation operation : told) newerThanItself(operation, ruling);
        Timeline timeline = Timeline.of(history);
        contradictions(timeline, ruling);
        appliedTwice(timeline, ruling);
        RevisionGaps.check(history, budget, ruling);
        RevisionCeiling.checkFromFirst(history, ruling);
        ruling.fact("answersWithRevision", told.size());
        if (told.isEmpty()) ruling.doubt("no response had a revision");
        return ruling.result(Quantity.of(told.size(), "answer") + ", their revisions in order");
    }

    private static void ownRevisions(List<Operation> told, Ruling ruling) {
        Map<Long, Operation> owners = new HashMap<>();
        for (Operation operation : told) {
            if (!Changes.madeRevision(operation)) continue;
            Operation other = owners.putIfAbsent(operation.revision(), operation);
            if (other != null) contradict("shared", "Two changes were both given revision " + operation.revision() + ".", new Report(other, other.completed(), other.revision()), operation, ruling);
        }
    }

    /** A response without a header says nothing about revisions, but a header without one contradicts the other writes. */
    private static void withoutRevision(History history, Ruling ruling) {
        // Minos's own clients record an empty header where a store has sent none.
        if (RunOrigin.of(history) != RunOrigin.FOREIGN || Told.of(history).answers().stream().noneMatch(Changes::madeRevision)) return;
        history.operations().stream().filter(one -> one.ok() && one.facts() != null && one.facts().memberId() == null
                        && one.revision() == 0 && isOrdered(one.action()))
                .forEach(one -> ruling.anomaly("incomplete", "The response to #" + one.index() + " has revision 0 in its header.", null, one));
    }

    /** A revision that some response reported, at this index of the history. */
    private record Report(Operation operation, long index, long revision) {}

    /**
     * A member reports only committed revisions, in whatever response. So a request that goes through consensus and is sent
     * later may not be given a lower revision, and a write must be given a higher one.
     */
    private static void realTime(History history, Ruling ruling) {
        List<Report> reports = new ArrayList<>();
        for (Operation operation : history.operations()) {
            if (operation.ok() && operation.revision() != 0) reports.add(new Report(operation, operation.completed(), operation.revision()));
        }
        for (WatchStream stream : history.watches()) {
            stream.responses().forEach(response -> reports.add(new Report(stream.request(), response.index(), response.revision())));
        }
        reports.sort(Comparator.comparingLong(Report::index));
        int done = 0;
        Report newest = null;
        for (Operation operation : history.operations()) {
            if (!isLinearizable(operation)) continue;
            for (; done < reports.size() && reports.get(done).index() < operation.index(); done++) {
                if (newest == null || reports.get(done).revision() > newest.revision()) newest = reports.get(done);
            }
            if (newest == null || operation.revision() > newest.revision()) continue;
            boolean shared = Changes.madeRevision(newest.operation());
            if (operation.revision() < newest.revision()) {
                contradict("went-back", "The revision went back from " + newest.revision() + " to " + operation.revision() + " in the response to a later request.", newest, operation, ruling);
            } else if (Changes.madeRevision(operation) && !shared) {
                contradict("not-new", "A change was given revision " + operation.revision() + ", which the store had before.", newest, operation, ruling);
            }
        }
    }

    /** In a long run, the long-lived keys were written before this segment's first request. */
    private static void afterEarlierSegments(History history, Ruling ruling) {
        Kv newest = SegmentEnd.of(history).flatMap(end -> end.kept().stream().max(Comparator.comparingLong(Kv::mod))).orElse(null);
        if (newest == null) return;
        history.operations().stream()
                .filter(operation -> isLinearizable(operation) && operation.revision() < newest.mod() + (made(operation) ? 1 : 0))
                .findFirst().ifPresent(operation -> ruling.anomaly("went-back", "An earlier segment wrote " + newest.key()
                        + " at revision " + newest.mod() + ", and a later request was given revision " + operation.revision() + ".",
                        null, operation));
    }

    private static boolean isLinearizable(Operation operation) {
        return operation.ok() && operation.revision() != 0 && isOrdered(operation.action()) && !operation.action().serializable();
    }

    private static boolean isOrdered(Action action) {
        Effects effects = action.effects();
        return effects.isOfKeys() || effects.subject() == Effects.Subject.REVISIONS
                || effects.subject() == Effects.Subject.LEASE && !(action instanceof LeaseAction.KeepAlive) && !action.readOnly();
    }

    private static void newerThanItself(Operation operation, Ruling ruling) {
        Changes.shown(operation, kv -> {
            if (kv.mod() > operation.revision() || kv.create() > kv.mod()) {
                ruling.anomaly("newer-than-header", "A response at revision " + operation.revision() + " shows " + kv + ", created at " + kv.create() + ".", kv.key(), operation);
            }
        });
    }

    private static void contradictions(Timeline timeline, Ruling ruling) {
        for (Timeline.Contradiction contradiction : timeline.contradictions()) {
            if (contradiction.one().source() == Timeline.Source.WATCHED || contradiction.other().source() == Timeline.Source.WATCHED) continue;
            ruling.anomaly("contradiction", "Two responses contradict each other: " + contradiction.one() + ", and " + contradiction.other() + ".", contradiction.one().key(),
                    List.of(contradiction.one().proof(), contradiction.other().proof()), List.of());
        }
    }

    /** A value that was sent once, and put there twice. */
    private static void appliedTwice(Timeline timeline, Ruling ruling) {
        for (String key : timeline.keys()) {
            if (timeline.of(key).size() < 2) continue;
            Map<String, Timeline.Known> first = new HashMap<>();
            for (Timeline.Place place : timeline.of(key)) {
                Timeline.Known known = place.known();
                if (known.value() == null) continue;
                Timeline.Known before = first.putIfAbsent(known.value(), known);
                if (before == null) continue;
                List<Operation> attempts = place.attempts();
                if (attempts.size() != 1) continue;
                ruling.anomaly("applied-twice", attempts.get(0).describe() + " was applied twice, at revisions " + before.revision() + " and " + known.revision() + ".", key,
                        List.of(attempts.get(0).index(), before.proof(), known.proof()), List.of("#" + before.proof() + " proves: " + before + ".", "#" + known.proof() + " proves: " + known + "."));
            }
        }
    }

    /** Whether it made the revision that it was told. */
    private static boolean made(Operation operation) {
        return operation.revision() > 0 && Changes.madeRevision(operation);
    }

    private static void contradict(String kind, String summary, Report one, Operation other, Ruling ruling) {
        Operation reporter = one.operation();
        String report = reporter.action() instanceof Action.Watch ? "; its response #" + one.index() + " has revision " + one.revision() : "";
        ruling.anomaly(kind, summary, null, List.of(reporter.index(), other.index()), List.of(reporter.describe() + report + ".", other.describe() + "."),
                new Impossible(other.index(), null, "revision " + (made(other) ? one.revision() + 1 : one.revision()) + " or later"));
    }
}
