package io.minos.checker.rule.watch;

import io.minos.checker.certificate.DeadEnd;
import io.minos.checker.check.Ruling;
import io.minos.checker.check.excuse.ViolationExcuses;
import io.minos.checker.check.facts.Timeline;
import io.minos.checker.check.facts.Timeline.Known;
import io.minos.checker.check.facts.Timeline.Place;
import io.minos.checker.history.Action;
import io.minos.checker.history.ByteText;
import io.minos.checker.history.Kv;
import io.minos.checker.history.Operation;
import io.minos.checker.history.WatchStream;
import io.minos.checker.history.WatchStream.Response;
import io.minos.checker.history.WatchStream.WatchEvent;
import io.minos.checker.history.WatchedKeys;
import io.minos.checker.rule.etcd.api.CallEvents;
import io.minos.checker.rule.revision.CompactionRequests;
import io.minos.checker.verdict.Anomaly;
import io.minos.checker.verdict.Impossible;
import io.minos.checker.verdict.Shapes;
import io.minos.verifier.store.Cell;
import io.minos.verifier.store.KeyEntry;
import io.minos.verifier.store.KeyVersion;
import io.minos.verifier.store.Mismatch;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** One watch stream against the promises. */
final class StreamJudge {
    private final WatchStream stream;
    private final Action.Watch watch;
    private final Timeline timeline;
    private final CompactionRequests compactions;
    private final ReplacedValues replaced;
    private final Ruling ruling;
    private final WatchedKeys keys;
    /** Null unless the watch is on a key space of calls. */
    private final @Nullable CallEvents space;
    /** Whether its node has accepted a watch from a negative revision meanwhile. */
    private final boolean besideNegativeStart;
    /** The last event of each key on this stream. */
    private final Map<String, WatchEvent> lastEvents = new HashMap<>();

    private record OldestChange(Response response, Known known) {}

    /** Of each response, the change that was known first. */
    private final List<OldestChange> oldestChanges = new ArrayList<>();
    private @Nullable WatchEvent lastEvent;
    /** The numbers of the known events that were told. */
    private final BitSet delivered = new BitSet();
    /** The first revision the stream has to deliver; 0 until it is known. */
    private long first;
    private long firstDelivered;
    private long lastRevision;
    private long lastRevisionResponse = -1;
    /** Whether the last response with events was a fragment, so that its last revision may have more events. */
    private boolean inFragments;
    private long bookmark;
    /** The greatest progress that was reported for this watch alone, and not in response to a progress request. */
    private long ownBookmark;
    private long prevsExcused;
    private long skipped;
    private boolean isViolated;

    StreamJudge(WatchStream stream, Timeline timeline, @Nullable CallEvents space, CompactionRequests compactions,
            ReplacedValues replaced, boolean besideNegativeStart, Ruling ruling) {
        this.replaced = replaced;
        this.keys = stream.watch().keys();
        this.space = space;
        this.besideNegativeStart = besideNegativeStart;
        this.compactions = compactions;
        this.stream = stream;
        this.watch = stream.watch();
        this.timeline = timeline;
        this.ruling = ruling;
        // etcd refuses a negative start, or in older versions starts at a revision that it does not name.
        this.first = Math.max(0, watch.startRevision());
    }

    /** Judges what was received, in the order it was. Progress after the watch's cancellation is that of the connection, and says nothing of it. */
    void received() {
        boolean created = false;
        boolean canceled = false;
        for (Response response : stream.responses()) {
            // From now: the first revision after the one the server created the watch at.
            if (response.created() && first == 0 && watch.startRevision() == 0) first = response.revision() + 1;
            created |= response.created();
            // etcd holds a watch's events back until it has announced the watch, but not the progress of the whole stream.
            if (response.progress() && !canceled && (created || !response.isOfNoWatch())) progress(response);
            for (WatchEvent event : response.events()) event(response, event);
            if (!response.events().isEmpty()) inFragments = response.fragment();
            canceled |= response.canceled();
            if (response.canceled() && response.compactRevision() > 0) compacted(response);
        }
    }

    private void progressTooLow(String shape, Response response, String why) {
        ruling.anomaly(found("bookmarkable", shape, "Progress said revision " + response.revision() + why + ".", null, response, List.of())
                .ofVariant("too-low"));
    }

    private void progress(Response response) {
        long revision = response.revision();
        if (revision < bookmark) anomaly("bookmarkable", Shapes.PROGRESS_OUT_OF_STEP, "The progress notifications went back from revision " + bookmark + " to " + revision + ".", null, response, List.of());
        else if (revision < lastRevision) progressTooLow(Shapes.PROGRESS_OUT_OF_STEP, response, " after an event of revision " + lastRevision);
        else if (first > 0 && revision < first - 1) progressTooLow(Shapes.PROGRESS_BEFORE_START, response, ", below the watch's start " + first);
        bookmark = Math.max(bookmark, revision);
        if (!response.isOfNoWatch()) ownBookmark = Math.max(ownBookmark, revision);
    }

    private void event(Response response, WatchEvent event) {
        long revision = event.revision();
        String key = event.kv().key();
        if (!keys.contains(key)) anomaly("filter", "The watch on " + keys + " received " + event + ".", key, response, List.of());
        else if (!wants(key, event.delete())) anomaly("filter", "The watch's filter excludes " + event + ", which it received.", key, response, List.of());
        if (!watch.prevKv() && event.prev() != null && response.watchId() != null) {
            ruling.anomaly(found("prev-value", null, "The event " + event + " came with a previous value, which the"
                    + " watch did not ask for.", key, response, List.of()).ofVariant(ViolationExcuses.INEXCUSABLE));
        }
        if (first > 0 && revision < first) anomaly("resumable", Shapes.EVENT_BEFORE_START, "The watch from revision " + first + " received " + event + ".", key, response, List.of());
        if (revision <= bookmark) anomaly("bookmarkable", revision < lastRevision ? Shapes.BACK_IN_TIME : Shapes.PROGRESS_OUT_OF_STEP, "A progress notification had reported revision " + bookmark + ", then came " + event + ".", key, response, List.of());
        if (space != null && space.isWithinTransaction(event)) {
            order(response, event, false);
            lastEvents.remove(key);
        } else {
            contents(response, event, timeline.told(event));
        }
        if (lastEvent != null && lastEvent.revision() == revision) withinTransaction(response, lastEvent, event);
        lastEvent = event;
        if (firstDelivered == 0) firstDelivered = revision;
        if (revision >= lastRevision) {
            lastRevision = revision;
            lastRevisionResponse = response.index();
        }
    }

    /** A store that keeps only the last values of its keys does not keep the order within a transaction either. */
    private void withinTransaction(Response response, WatchEvent before, WatchEvent event) {
        if (replaced.arePossible() || space != null) return;
        TransactionOrder.reversedBy(before, event, timeline).ifPresent(transaction -> anomaly("ordered", null, "After " + before + " came " + event
                + ", although transaction #" + transaction.index() + " made them in the opposite order.",
                event.kv().key(), response, List.of(new Known(event.kv().key(), event.revision(),
                        event.delete() ? null : event.kv().value(), null,
                        transaction.ok() ? Timeline.Source.ACKNOWLEDGED : Timeline.Source.WATCHED, transaction.index(),
                        0, List.of()))));
    }

    private boolean wants(String key, boolean delete) {
        return !(delete ? watch.noDelete() : watch.noPut()) && keys.contains(key);
    }

    private boolean wants(Place place) {
        return wants(place.known().key(), place.known().delete());
    }

    /** Returns the revision up to which the stream claims to have delivered every event. */
    private long covered() {
        return Math.max(inFragments ? lastRevision - 1 : lastRevision, bookmark);
    }

    private void contents(Response response, WatchEvent event, Place place) {
        order(response, event, delivered.get(place.number()));
        delivered.set(place.number());
        int last = oldestChanges.size() - 1;
        if (last < 0 || oldestChanges.get(last).response().index() != response.index()) {
            oldestChanges.add(new OldestChange(response, place.known()));
        } else if (place.known().provenAt() < oldestChanges.get(last).known().provenAt()) {
            oldestChanges.set(last, new OldestChange(response, place.known()));
        }
        if (space == null) explained(response, event, place);
        else written(response, event, space);
        if (watch.prevKv()) prev(response, event, place.before());
        if (!event.delete()) created(response, event, place.before() == null ? null : place.before().known());
        follows(response, event, lastEvents.put(event.kv().key(), event), place);
    }

    private void written(Response response, WatchEvent event, CallEvents calls) {
        if (!event.delete() && !calls.mayBeWritten(event.kv(), response.index())) {
            anomaly("phantom", "No operation explains " + event + ".", event.kv().key(), response, List.of());
        } else if (!calls.mayBeWritten(event.prev(), response.index())) {
            prevAnomaly("came with a previous value that no operation wrote: " + event.prev(), response, event, null);
        }
    }

    boolean isViolated() {
        return isViolated;
    }

    /** Reports a response that the verifier's store contradicts. */
    void mismatch(DeadEnd deadEnd) {
        Response response = stream.responses().stream().filter(one -> one.index() == deadEnd.operation().id()).findFirst().orElseThrow();
        KeyVersion due = deadEnd.mismatch().due();
        Mismatch.Field field = deadEnd.mismatch().field();
        if (due != null && (field == Mismatch.Field.FIRST_EVENT || field == Mismatch.Field.NEXT_EVENT)) {
            KeyEntry put = due.entry();
            missing(new Known(ByteText.abbreviate(due.key()), due.revision(), put == null ? null : put.value(), null,
                    Timeline.Source.ACKNOWLEDGED, due.operation(), 0, List.of()), due.revision());
            return;
        }
        String kind = field == Mismatch.Field.EVENT_ORDER ? "ordered" : field == Mismatch.Field.PREVIOUS ? "prev-value"
                : due != null && deadEnd.mismatch().cell().equals(new Cell.OfKey(due.key())) ? "wrong-event" : "phantom";
        anomaly(kind, "Response #" + response.index() + " is wrong: " + deadEnd.mismatch().getMessage() + ".", null, response, List.of());
    }

    private void order(Response response, WatchEvent event, boolean toldBefore) {
        long revision = event.revision();
        String key = event.kv().key();
        if (toldBefore) anomaly("unique", revision < lastRevision ? Shapes.BACK_IN_TIME : null, "Delivered twice: " + event + ".", key, response, List.of());
        else if (revision < lastRevision) anomaly("ordered", Shapes.BACK_IN_TIME, "After revision " + lastRevision + " came " + event + ".", key, response, List.of());
        else if (revision == lastRevision && response.index() != lastRevisionResponse && !inFragments) anomaly("atomic", "Revision " + revision + " was split over two responses, the second with " + event + ".", key, response, List.of());
    }

    /** Somebody must have asked for it, and before it was told. */
    private void explained(Response response, WatchEvent event, Place place) {
        String value = event.delete() ? null : event.kv().value();
        // What contradicts the known event has explanations of its own.
        List<Operation> attempts = Objects.equals(value, place.known().value()) ? place.attempts() : timeline.attempts(event.kv().key(), value);
        for (Operation attempt : attempts) if (attempt.index() < response.index()) return;
        if (event.delete() && timeline.mayRunOut(event.kv().key())) return;
        anomaly("phantom", "No operation explains " + event + ".", event.kv().key(), response, List.of());
    }

    /** @param before the last event known to lie before, of this key */
    private void prev(Response response, WatchEvent event, @Nullable Place place) {
        Known before = place == null ? null : place.known();
        String key = event.kv().key();
        Kv prev = event.prev();
        if (prev == null) {
            long create = event.kv().create();
            boolean wasThere = event.delete() || (create == 0 ? before != null && !before.delete() : create != event.revision());
            // etcd forgets prev_kv when it reads the cancel request, and still sends the events that it has queued.
            if (stream.wasCanceledByClientBefore(response)) return;
            // etcd reads the previous value when it sends the event, so only a compaction before that can have removed it.
            if (!wasThere) return;
            boolean mayBeCompacted = compactions.removed(event.revision() - 1, response.index())
                    || compactions.mayHaveDroppedPrevious(event.revision(), stream.request().node(), response.index());
            if (mayBeCompacted) prevsExcused++;
            else ruling.anomaly(found("prev-value", null, "The event " + event + " came without its previous value.", key, response,
                    before == null ? List.of() : List.of(before)).ofVariant("missing"));
            return;
        }
        if (!prev.key().equals(key) || prev.mod() >= event.revision()) prevAnomaly("came with the previous value " + prev, response, event, before);
        else if (before != null && prev.mod() < before.revision()) prevAnomaly("came with a stale previous value: " + prev, response, event, before);
        else if (before != null && prev.mod() == before.revision() && !prev.value().equals(before.value())) prevAnomaly("came with a wrong previous value: " + prev, response, event, before);
        else if (space == null && attempts(prev, place).isEmpty()) prevAnomaly("came with a previous value that no operation wrote: " + prev, response, event, before);
    }

    private List<Operation> attempts(Kv prev, @Nullable Place before) {
        return before != null && prev.value().equals(before.known().value()) ? before.attempts() : timeline.attempts(prev.key(), prev.value());
    }

    private void prevAnomaly(String what, Response response, WatchEvent event, @Nullable Known before) {
        anomaly("prev-value", "The event " + event + " " + what + ".", event.kv().key(), response, before == null ? List.of() : List.of(before));
    }

    /** create_revision, mod_revision and version must say the same of the key's beginning, and follow on what was before. */
    private void created(Response response, WatchEvent event, @Nullable Known before) {
        Kv kv = event.kv();
        if (kv.create() == 0) return;
        boolean creates = kv.create() == kv.mod();
        Kv prev = event.prev();
        String wrong = null;
        if (kv.create() > kv.mod()) wrong = "was created after it was changed";
        else if (kv.version() > 0 && creates != (kv.version() == 1)) wrong = "has version " + kv.version() + " and create revision " + kv.create();
        else if (prev != null && prev.create() > 0 && (kv.create() != prev.create() || kv.version() + prev.version() > 0 && kv.version() != prev.version() + 1)) wrong = "has create revision " + kv.create() + " and version " + kv.version() + " after " + prev.create() + " and " + prev.version();
        else if (before != null && before.delete() && kv.create() <= before.revision()) wrong = "has create revision " + kv.create() + " although it was deleted at " + before.revision();
        else if (before != null && before.kv() != null && kv.create() < before.kv().create()) wrong = "has create revision " + kv.create() + ", below the one before, " + before.kv().create();
        else if (creates && before != null && !before.delete() && before.revision() == kv.mod() - 1) wrong = "claims to create the key, which was there one revision before";
        else if (creates && prev != null) wrong = "claims to create the key, and has a previous value";
        if (wrong != null) anomaly("create-flag", "The event " + event + " " + wrong + ".", kv.key(), response, before == null ? List.of() : List.of(before));
    }

    /**
     * Versions reveal a change that the stream left out, even one that nothing else proves. A change that others prove is
     * reported by {@link #missing()}.
     */
    private void follows(Response response, WatchEvent event, @Nullable WatchEvent last, Place place) {
        if (replaced.arePossible() || last == null || place.before() == null || place.before().revision() != last.revision()) return;
        long version = event.kv().version();
        // A filter hides the put between two deletions, and the deletion before a creation.
        if (watch.noPut() || watch.noDelete() && version == 1) return;
        boolean skips = event.delete() ? last.delete() : version > 0 && (last.delete() || last.kv().version() > 0) && version != last.kv().version() + 1;
        if (!skips) return;
        String summary = "After " + last + " came " + event + (event.delete() ? "" : " with version " + version) + ": a change in between was never delivered.";
        leftOut(summary, event.kv().key(), last.revision(), event.revision() - 1, version == 1, response, List.of());
    }

    /** Reports the deletion if the stream covered every revision at which it can have happened. */
    void missing(UndatedDeletions.Deletion deletion) {
        long start = first > 0 ? first : firstDelivered;
        long end = covered();
        if (replaced.arePossible() || start == 0 || start > deletion.after() + 1 || end < deletion.by() || !wants(deletion.key(), true)) return;
        String summary = "The deletion of " + deletion.key() + " after revision " + deletion.after() + " and by revision " + deletion.by()
                + " was never delivered; the stream went on to revision " + end + ".";
        Known proof = new Known(deletion.key(), deletion.by(), null, null, Timeline.Source.READ, deletion.proof().index(), 0, List.of());
        leftOut(summary, deletion.key(), deletion.after(), deletion.by(), true, null, List.of(proof));
    }

    /** Reports a put that no response shows, and that follows from another event of its transaction. */
    void missingFromTransaction(Known put) {
        long start = first > 0 ? first : firstDelivered;
        boolean due = start > 0 && start <= put.revision() && put.revision() <= covered() && wants(put.key(), false);
        if (due && !replaced.arePossible()) missing(put, put.revision());
    }

    /** Gives a change of unknown revision the shapes of {@link #missing(Known, long)}, by which known bugs are recognised. */
    private void leftOut(String summary, String key, long after, long by, boolean deletion, @Nullable Response at, List<Known> knowns) {
        boolean below = after < timeline.compactRevisionMax();
        String shape = deletion && timeline.compactedWithin(after, by) ? Shapes.DELETION_AT_COMPACTION : below ? Shapes.GAP_BELOW_COMPACTION : null;
        anomaly(below ? "compacted" : "reliable", at == null ? gapUpTo(by, shape) : gap(shape), summary, key, at, knowns);
    }

    /** As {@link #gap}, but names a gap without another shape as overtaken if only requested progress has passed it. */
    private @Nullable String gapUpTo(long revision, @Nullable String shape) {
        boolean overtaken = revision > Math.max(lastRevision, ownBookmark);
        return gap(overtaken && shape == null ? Shapes.PROGRESS_OUT_OF_STEP : shape);
    }

    private @Nullable String gap(@Nullable String shape) {
        return besideNegativeStart ? Shapes.GAP_BESIDE_NEGATIVE_START : shape;
    }

    /** Returns the number of events that lack their previous value because a compaction may have removed it. */
    long prevsExcused() {
        return prevsExcused;
    }

    private void compacted(Response response) {
        if (!compactions.mayBeAt(response.compactRevision(), response.index())) {
            Anomaly unasked = found("compacted", null, "The watch was cancelled for compaction at revision "
                    + response.compactRevision() + ", which no request had asked for.", null, response, List.of());
            boolean isInexcusable = compactions.isNeverAt(response.compactRevision(), response.index());
            ruling.anomaly(isInexcusable ? unasked.ofVariant(ViolationExcuses.INEXCUSABLE) : unasked);
        }
        long next = Math.max(lastRevision + 1, first);
        if (next >= response.compactRevision() && watch.startRevision() >= 0) anomaly("compacted", "The watch was cancelled for compaction at revision " + response.compactRevision() + ", although the next event to deliver was at revision " + next + ".", null, response, List.of());
    }

    /** Every proven event between the start and the last one told must have been told. How many there are. */
    long missing() {
        long start = first > 0 ? first : firstDelivered;
        if (start == 0) return 0;
        List<Place> due = timeline.between(watch.prefix(), start, covered()).stream().filter(this::wants).toList();
        int passing = 0;
        long gapStart = start;
        for (Place place : due) {
            if (delivered.get(place.number())) {
                gapStart = place.revision() + 1;
                continue;
            }
            while (!passes(stream.responses().get(passing), place.revision())) passing++;
            if (replaced.mayBeGone(place.known(), stream.responses().get(passing).index())) skipped++;
            else missing(place.known(), gapStart);
        }
        return due.size() - skipped;
    }

    private static boolean passes(Response response, long revision) {
        return response.progress() && response.revision() >= revision || response.events().stream().anyMatch(event -> event.revision() >= revision);
    }

    /** Returns the number of events that the stream left out because later writes may have replaced their values. */
    long skipped() {
        return skipped;
    }

    /** @param gapStart the first revision after the last event that the stream delivered before this one */
    private void missing(Known known, long gapStart) {
        boolean below = known.revision() < timeline.compactRevisionMax();
        boolean beforeFirst = firstDelivered == 0 || known.revision() < firstDelivered;
        String kind = below ? "compacted" : beforeFirst && watch.startRevision() > 0 ? "resumable" : "reliable";
        String summary = "The watch never delivered " + known + (below ? ", compacted since, without the watch being cancelled" : "") + "; the stream went on to revision " + Math.max(lastRevision, bookmark) + ".";
        // A watch that skips ahead instead of being cancelled also loses the events above the compaction.
        boolean beginsBelow = below || gapStart < timeline.compactRevisionMax() && known.revision() < lastRevision;
        String shape = known.delete() && timeline.compactedAt(known.revision()) ? Shapes.DELETION_AT_COMPACTION : beginsBelow ? Shapes.GAP_BELOW_COMPACTION : null;
        anomaly(kind, gapUpTo(known.revision(), shape), summary, known.key(), null, List.of(known));
    }

    /** Reports the events that were due for too long, whether they arrived in the end or not. */
    void late(WatchDelays delays) {
        long next = Math.max(first, Math.max(lastRevision, bookmark) + 1);
        for (Place place : first == 0 ? List.<Place>of() : timeline.between(watch.prefix(), next, Long.MAX_VALUE)) {
            Known known = place.known();
            if (!wants(place) || replaced.mayHaveExpired(known)) continue;
            long waited = delays.overdueNanos(known.provenAt(), known.revision(), null);
            if (waited == 0) continue;
            anomaly("live", gap(null), "The watch did not deliver this change within " + waited / 1_000_000 + " ms: " + known + ".", known.key(), null, List.of(known));
        }
        for (OldestChange change : oldestChanges) {
            Known known = change.known();
            long waited = delays.overdueNanos(known.provenAt(), known.revision(), change.response());
            if (waited == 0) continue;
            anomaly("live", "The watch delivered this change only after it was due for " + waited / 1_000_000 + " ms on a healthy node: "
                    + known + ".", known.key(), change.response(), List.of(known));
        }
    }

    private void anomaly(String kind, String summary, @Nullable String key, @Nullable Response at, List<Known> knowns) {
        anomaly(kind, null, summary, key, at, knowns);
    }

    private void anomaly(String kind, @Nullable String shape, String summary, @Nullable String key, @Nullable Response at, List<Known> knowns) {
        ruling.anomaly(found(kind, shape, summary, key, at, knowns));
    }

    private Anomaly found(String kind, @Nullable String shape, String summary, @Nullable String key, @Nullable Response at, List<Known> knowns) {
        isViolated = true;
        List<Long> operations = new ArrayList<>();
        operations.add(stream.request().index());
        List<String> steps = new ArrayList<>();
        steps.add(stream.request().describe() + ".");
        for (Known known : knowns) {
            operations.add(known.proof());
            steps.add("#" + known.proof() + " proves: " + known + " (" + known.source().name().toLowerCase(Locale.ROOT) + ").");
        }
        if (at != null) steps.add("Response #" + at.index() + " at revision " + at.revision() + ": " + (at.events().isEmpty() ? "no events" : String.join(", ", at.events().stream().limit(8).map(Object::toString).toList())) + ".");
        Impossible impossible = new Impossible(stream.request().index(), at == null ? null : at.index(), possible(kind, knowns));
        UnaryOperator<String> shown = watch.binary() ? ByteText::escape : UnaryOperator.identity();
        steps.replaceAll(shown);
        return new Anomaly(kind, shown.apply(summary), watch.binary() ? null : key, operations.stream().distinct().sorted().toList(), steps).shaped(shape).with(impossible);
    }

    private static String before(Known known) {
        return known.delete() ? "no previous value" : known.key() + "=" + known.value() + " (mod " + known.revision() + ") before it";
    }

    /** What could have been told instead. */
    private @Nullable String possible(String kind, List<Known> knowns) {
        return switch (kind) {
            case "prev-value", "create-flag" -> knowns.isEmpty() ? null : before(knowns.get(0));
            case "resumable", "reliable", "compacted", "live" -> knowns.isEmpty() ? "revision " + first + " or later" : knowns.get(0) + " is delivered";
            case "bookmarkable", "ordered", "unique" -> !knowns.isEmpty() ? knowns.get(0) + " comes earlier" : "revision " + Math.max(first, Math.max(bookmark, lastRevision) + 1) + " or later";
            default -> null;
        };
    }
}
