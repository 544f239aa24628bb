package io.minos.checker.internal.etcd.watch;

import io.minos.checker.check.Check;
import io.minos.checker.check.Ruling;
import io.minos.checker.history.History;
import io.minos.checker.history.Quantity;
import io.minos.checker.internal.etcd.report.ReportedWatch;
import io.minos.checker.internal.etcd.report.ReportedWatch.Batch;
import io.minos.checker.internal.etcd.report.ReportedWatch.Notice;
import io.minos.checker.internal.etcd.report.ReportedWatch.Previous;
import io.minos.checker.internal.etcd.report.ReportedWatch.Update;
import io.minos.checker.internal.etcd.watch.ReportedChanges.Branch;
import io.minos.checker.internal.etcd.watch.ReportedChanges.Proven;
import io.minos.checker.interop.Recorded;
import io.minos.checker.linear.Budget;
import io.minos.checker.model.named.Datum;
import io.minos.checker.verdict.CheckResult;
import io.minos.checker.verdict.Verdict;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Adds the watches of a robustness report to the check of its operations. The rules are those of etcd's
 * tests/robustness/validate/watch.go. A report does not date its faults, so no event counts as late.
 */
public final class ReportedWatchCheck implements Check {
    private final Check ofOperations;
    private final List<Recorded> operations;
    private final List<ReportedWatch> watches;

    /** @param watches as the reader of the report returns them */
    public ReportedWatchCheck(Check ofOperations, List<Recorded> operations, List<Datum> watches) {
        this.ofOperations = ofOperations;
        this.operations = operations;
        this.watches = watches.stream().map(ReportedWatch::of).toList();
    }

    @Override
    public String name() {
        return ofOperations.name();
    }

    @Override
    public CheckResult check(History history, Budget budget) {
        CheckResult rest = ofOperations.check(history, budget);
        Ruling ruling = new Ruling(rest.check(), rest.promise()
                + " A watch delivers every change of its keys once, atomically and in order.", history);
        ReportedChanges changes = new ReportedChanges(operations);
        boolean marksCreations = watches.stream().flatMap(watch -> watch.events().stream())
                .anyMatch(event -> event.isCreate() != null);
        List<Comparison> streams =
                watches.stream().map(watch -> new Comparison(watch, changes, marksCreations, ruling)).toList();
        streams.forEach(Comparison::explain);
        streams.forEach(Comparison::compare);
        ruling.include(rest);
        rest.facts().forEach(ruling::fact);
        if (rest.verdict() == Verdict.UNKNOWN) {
            ruling.doubt(rest.reason());
        }
        long events = watches.stream().mapToLong(watch -> watch.events().size()).sum();
        ruling.fact("streams", watches.size());
        ruling.fact("events", events);
        if (streams.stream().anyMatch(Comparison::passedUnacknowledgedRevision)) {
            ruling.noAnomalyFound();
        }
        return ruling.result(rest.reason() + (events == 0 ? "" : "; " + Quantity.of(events, "event") + " on "
                + Quantity.of(watches.size(), "stream") + ", in order and none missing"));
    }

    /** The comparison of one watch with the changes. */
    private static final class Comparison {
        private record Delivered(String key, long revision) {}

        private final ReportedWatch watch;
        private final ReportedChanges changes;
        private final boolean marksCreations;
        private final Ruling ruling;
        private final long first;
        private final Set<Delivered> delivered = new HashSet<>();
        /** The version that each delivered put has left, where the stream shows it. */
        private final Map<Delivered, Long> versions = new HashMap<>();
        private @Nullable Notice last;
        private long lastRevision;
        private long bookmark;

        Comparison(ReportedWatch watch, ReportedChanges changes, boolean marksCreations, Ruling ruling) {
            this.marksCreations = marksCreations;
            this.watch = watch;
            this.changes = changes;
            this.ruling = ruling;
            first = watch.firstRevision();
        }

        /** What one watch shows, the others have to deliver too, so all are explained before any is compared. */
        void explain() {
            for (Batch response : watch.responses()) {
                long nanos = response.nanos() == 0 ? Long.MAX_VALUE : response.nanos();
                for (Notice event : response.events()) {
                    String key = event.update().key();
                    if (!changes.show(event.update(), event.revision(), null, nanos)) {
                        anomaly("phantom", "delivered " + event + ", which no request can have made", key,
                                changes.byRevision().getOrDefault(event.revision(), List.of()).stream().findFirst()
                                        .orElse(null));
                    }
                    Previous previous = watch.prevKv() ? event.previous() : null;
                    if (previous != null && previous.revision() < event.revision()) {
                        changes.show(new Update(key, previous.value()), previous.revision(), null, nanos);
                    }
                }
            }
        }

        void compare() {
            for (Batch response : watch.responses()) {
                for (int i = 0; i < response.events().size(); i++) {
                    Notice event = response.events().get(i);
                    order(event, i == 0);
                    followsOnItsKey(event);
                    last = event;
                    lastRevision = Math.max(lastRevision, event.revision());
                }
                if (response.progress() && response.revision() < covered()) {
                    anomaly("bookmarkable", "reported progress up to revision " + response.revision()
                            + " after it had reached revision " + covered(), null, null);
                }
                bookmark = response.progress() ? Math.max(bookmark, response.revision()) : bookmark;
            }
            if (first <= covered()) {
                missing();
            }
        }

        private long covered() {
            return Math.max(lastRevision, bookmark);
        }

        boolean passedUnacknowledgedRevision() {
            return covered() > 1 && changes.firstUnacknowledged(2) <= covered();
        }

        private void order(Notice event, boolean beginsResponse) {
            String key = event.update().key();
            Proven change = changes.ofKey(key).get(event.revision());
            boolean isNew = delivered.add(new Delivered(key, event.revision()));
            if (!watch.covers(key)) {
                anomaly("filter", "delivered " + event + ", which it does not cover", key, change);
            } else if (!isNew) {
                anomaly("unique", "delivered " + event + " twice", key, change);
            } else if (event.revision() < lastRevision) {
                anomaly("ordered", "delivered " + event + " after revision " + lastRevision, key, change);
            } else if (event.revision() <= bookmark) {
                anomaly("bookmarkable", "delivered " + event + " after it had reported progress up to revision "
                        + bookmark, key, change);
            } else if (event.revision() < first) {
                anomaly("resumable", "delivered " + event + ", which precedes its start", key, change);
            } else if (last != null && last.revision() == event.revision()) {
                if (beginsResponse) {
                    anomaly("atomic", "split revision " + event.revision() + " over two responses", key, change);
                }
                withinTransaction(last, event, change);
            }
        }

        private void withinTransaction(Notice before, Notice event, @Nullable Proven change) {
            if (changes.mayEndWithLease(before.update()) && changes.mayEndWithLease(event.update())
                    && changes.firstUnacknowledged(event.revision()) == event.revision()) {
                return;
            }
            List<Branch> ofBefore = changes.makers(before.update(), event.revision());
            List<Branch> ofEvent = changes.makers(event.update(), event.revision());
            List<List<Update>> ofBoth = ofEvent.stream().map(Branch::updates)
                    .filter(updates -> updates.contains(before.update())).toList();
            if (ofBoth.isEmpty() && !ofBefore.isEmpty() && !ofEvent.isEmpty()) {
                anomaly("phantom", "delivered " + before + " and " + event + ", which no one request can have made",
                        event.update().key(), change);
            } else if (!ofBoth.isEmpty() && ofBoth.stream()
                    .allMatch(updates -> updates.lastIndexOf(event.update()) < updates.indexOf(before.update()))) {
                anomaly("ordered", "delivered " + event + " after " + before
                        + ", although their transaction made them in the opposite order", event.update().key(), change);
            }
        }

        /** As etcd does, this allows a missing previous value, which an unrecorded compaction may have removed. */
        private void followsOnItsKey(Notice event) {
            String key = event.update().key();
            Map.Entry<Long, Proven> entry = changes.ofKey(key).lowerEntry(event.revision());
            Proven before = entry == null ? null : entry.getValue();
            long since = before == null ? 1 : before.revision();
            boolean existed = before != null && before.update().value() != null;
            Previous previous = watch.prevKv() ? event.previous() : null;
            boolean certain = since + 1 >= first || previous != null || !changes.uncertainKeys().contains(key)
                    || changes.firstUnacknowledged(since + 1) >= event.revision();
            boolean wrongFlag = event.creates()
                    ? event.update().value() == null || existed && (certain || !changes.mayVanish(key))
                    : !existed && certain && (marksCreations || event.update().value() == null);
            long version = Math.max(versions.getOrDefault(new Delivered(key, since), 0L), changes.version(key, since));
            String state = before == null ? "the key did not exist" : "the change before it was " + before;
            if (previous != null && (before == null || previous.revision() != since
                    || !previous.value().equals(before.update().value())
                    || version > 0 && previous.version() > 0 && previous.version() != version)) {
                anomaly("prev-value", "delivered " + event + " with the previous value " + previous.value() + " (mod "
                        + previous.revision() + ", version " + previous.version() + "), although " + state
                        + (version > 0 ? " (version " + version + ")" : ""), key, before);
            } else if (wrongFlag) {
                anomaly("create-flag", "delivered " + event + (event.creates() ? " as" : " not as")
                        + " the creation of its key, although " + state, key, before);
            }
            long older = previous != null ? previous.version() : certain && marksCreations ? version : 0;
            if (event.creates() || older > 0) {
                versions.put(new Delivered(key, event.revision()), event.creates() ? 1 : older + 1);
            }
        }

        private void missing() {
            long firstDelivered = delivered.stream().mapToLong(Delivered::revision).min().orElse(Long.MAX_VALUE);
            String end = ", and went on to revision " + covered();
            for (List<Proven> ofRevision : changes.byRevision().subMap(first, true, covered(), true).values()) {
                for (Proven change : ofRevision) {
                    String key = change.update().key();
                    if (watch.covers(key) && !delivered.contains(new Delivered(key, change.revision()))) {
                        boolean atStart = watch.startRevision() > 0 && change.revision() < firstDelivered;
                        anomaly(atStart ? "resumable" : "reliable", "never delivered " + change + end, key, change);
                    }
                }
            }
            // Every revision changes a key, even if no response shows which.
            if (!changes.uncertainKeys().isEmpty() && changes.uncertainKeys().stream().allMatch(watch::covers)) {
                long revision = changes.firstUnacknowledged(Math.max(2, first));
                while (changes.byRevision().containsKey(revision)) {
                    revision = changes.firstUnacknowledged(revision + 1);
                }
                long unknown = revision;
                if (unknown <= covered() && delivered.stream().noneMatch(one -> one.revision() == unknown)) {
                    anomaly("reliable", "delivered nothing of revision " + unknown
                            + ", which can only have changed its keys" + end, null, null);
                }
            }
        }

        private void anomaly(String kind, String what, @Nullable String key, @Nullable Proven change) {
            Recorded proof = change == null ? null : change.proof();
            ruling.anomaly(kind, watch + " " + what + ".", key, proof == null ? List.of() : List.of(proof.index()),
                    proof == null ? List.of() : List.of("#" + proof.index() + " proves: " + change + "."));
        }
    }
}
