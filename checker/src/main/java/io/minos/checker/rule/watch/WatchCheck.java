package io.minos.checker.rule.watch;

import io.minos.checker.certificate.DeadEnd;
import io.minos.checker.certificate.Mismatches;
import io.minos.checker.check.Check;
import io.minos.checker.check.Ruling;
import io.minos.checker.check.WatchLimits;
import io.minos.checker.check.facts.Changes;
import io.minos.checker.check.facts.Timeline;
import io.minos.checker.check.facts.Told;
import io.minos.checker.history.History;
import io.minos.checker.history.Quantity;
import io.minos.checker.history.WatchStream;
import io.minos.checker.history.index.EventIndex;
import io.minos.checker.linear.Budget;
import io.minos.checker.rule.etcd.api.CallEvents;
import io.minos.checker.rule.etcd.api.CallOrder;
import io.minos.checker.rule.revision.CompactionRequests;
import io.minos.checker.verdict.CheckResult;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * etcd's promises to watchers, stream by stream, against the {@link Timeline} of everything the history proves. The kinds of
 * anomaly: filter, ordered, unique, atomic, reliable, resumable, bookmarkable, prev-value, create-flag, compacted, live, and
 * phantom, wrong-event and contradiction for events that nothing explains. {@link WatchProtocol} has the rules that are not about events.
 */
public final class WatchCheck implements Check {
    /** Why the check is skipped for a store whose nodes may apply writes in different orders. */
    public static final String NO_ORDER =
            "the store has no revisions and does not guarantee sequential reads, so the order of events is open";

    private final @Nullable Duration liveBound;

    public WatchCheck() {
        this.liveBound = null;
    }

    /** @param liveBound how soon after it happened, and after all faults were healed, an event must have been delivered */
    public WatchCheck(Duration liveBound) {
        this.liveBound = liveBound;
    }

    @Override
    public String name() {
        return "watch";
    }

    @Override
    public boolean concerns(History history) {
        return !history.watches().isEmpty();
    }

    @Override
    public Optional<String> skipReason(History history) {
        return Told.hasRevisions(history) || UnversionedWatches.haveOneOrder(history) ? Optional.empty()
                : Optional.of(NO_ORDER);
    }

    @Override
    public CheckResult check(History history, Budget budget) {
        long liveBoundNanos = (liveBound == null ? WatchLimits.of(history).delay() : liveBound).toNanos();
        if (!Told.hasRevisions(history)) return new UnversionedWatches(name(), history, liveBoundNanos).judge();
        Ruling ruling = new Ruling(name(), "A watcher receives every change of its keys from its start revision, once, atomically, in order, with the previous value, and in time.", history);
        WatchProtocol.check(history, ruling);
        new StreamRequests(history, liveBoundNanos, ruling).check();
        CallEvents calls = history.watches().stream().anyMatch(stream -> stream.watch().binary()) ? CallEvents.of(history) : null;
        Stream.concat(Stream.of(Timeline.of(history)), Stream.ofNullable(calls).map(CallEvents::timeline))
                .flatMap(timeline -> timeline.contradictions().stream()).forEach(contradiction -> contradiction(contradiction, ruling));
        Map<Long, StreamJudge> faultless = new HashMap<>();
        List<WatchStream> negative = history.watches().stream().filter(WatchCheck::wasAcceptedFromNegativeRevision).toList();
        long healed = EventIndex.of(history).allHealedNanos();
        List<UndatedDeletions.Deletion> undated = UndatedDeletions.of(history);
        List<Timeline.Known> implied = RevisionOwners.check(history, ruling);
        long events = 0;
        long expected = 0;
        long progress = 0;
        long excused = 0;
        long skipped = 0;
        for (WatchStream stream : history.watches()) {
            CallEvents space = stream.watch().binary() ? calls : null;
            StreamJudge judge = new StreamJudge(stream, space == null ? Timeline.of(history) : space.timeline(), space,
                    CompactionRequests.of(history), ReplacedValues.of(history), negative.stream().anyMatch(other -> overlapOnOneNode(stream, other)), ruling);
            judge.received();
            expected += judge.missing();
            undated.forEach(judge::missing);
            implied.forEach(judge::missingFromTransaction);
            excused += judge.prevsExcused();
            skipped += judge.skipped();
            if (space != null && !judge.isViolated()) faultless.put(stream.request().index(), judge);
            judge.late(new WatchDelays(history, stream, liveBoundNanos, healed));
            events += stream.responses().stream().mapToLong(response -> response.events().size()).sum();
            progress += stream.responses().stream().filter(WatchStream.Response::progress).count();
        }
        CallOrder.ofWatches(history, faultless.keySet(), budget).ifPresent(mismatches -> report(mismatches, faultless, ruling));
        ruling.fact("streams", history.watches().size());
        ruling.fact("events", events);
        ruling.fact("progressNotifications", progress);
        ruling.fact("fragments", count(history, WatchStream.Response::fragment));
        ruling.fact("refusals", count(history, response -> response.created() && response.canceled()));
        ruling.fact("eventsProvenAndExpected", expected);
        if (events == 0) ruling.tooLittleLoad("no watcher received any change");
        if (skipped + excused == 0 && calls == null && knowsEveryChange(history)) ruling.proved();
        else ruling.noAnomalyFound();
        return ruling.result(Quantity.of(events, "event") + " on " + Quantity.of(history.watches().size(), "stream") + "; all " + expected + " that others prove were delivered"
                + (skipped == 0 ? "" : "; " + skipped + " more were skipped, which later writes may have replaced")
                + (excused == 0 ? "" : "; " + excused + " without a previous value, which a compaction may have removed"));
    }

    /**
     * Returns whether the streams were compared with all changes of their keys. An unobserved indeterminate write,
     * or the end of a lease, may have made an event that is missing unnoticed.
     */
    private static boolean knowsEveryChange(History history) {
        Timeline timeline = Timeline.of(history);
        List<String> prefixes = history.watches().stream().map(stream -> stream.watch().prefix()).distinct().toList();
        return history.isWhole() && Told.revisesEveryWrite(history) && Changes.of(history).stream()
                .filter(change -> prefixes.stream().anyMatch(change.key()::startsWith))
                .allMatch(change -> !timeline.mayRunOut(change.key())
                        && (change.operation().revision() > 0 && change.operation().ok() || wasSeen(change, timeline)));
    }

    private static boolean wasSeen(Changes.Change change, Timeline timeline) {
        return timeline.of(change.key()).stream().anyMatch(place -> place.attempts().size() == 1
                && place.attempts().get(0).index() == change.operation().index());
    }

    private static void report(Mismatches mismatches, Map<Long, StreamJudge> judges, Ruling ruling) {
        for (DeadEnd deadEnd : mismatches.all()) {
            StreamJudge judge = judges.get(deadEnd.culprit());
            if (judge != null) judge.mismatch(deadEnd);
        }
        mismatches.doubt().ifPresent(ruling::unfinished);
    }

    private static long count(History history, Predicate<WatchStream.Response> which) {
        return history.watches().stream().flatMap(stream -> stream.responses().stream()).filter(which).count();
    }

    private static boolean wasAcceptedFromNegativeRevision(WatchStream stream) {
        return stream.watch().startRevision() < 0 && stream.responses().stream().noneMatch(response -> response.canceled()
                && (response.created() || response.compactRevision() != 0));
    }

    private static boolean overlapOnOneNode(WatchStream one, WatchStream other) {
        return Objects.equals(one.request().node(), other.request().node())
                && one.request().invokedNanos() <= other.request().completedNanos()
                && other.request().invokedNanos() <= one.request().completedNanos();
    }

    private static void contradiction(Timeline.Contradiction contradiction, Ruling ruling) {
        Timeline.Known one = contradiction.one();
        Timeline.Known other = contradiction.other();
        if (one.source() != Timeline.Source.WATCHED && other.source() != Timeline.Source.WATCHED) return;
        ruling.anomaly("contradiction", "Two responses disagree on what happened to " + one.key() + " at revision " + one.revision() + ": " + one + ", and " + other + ".", one.key(), List.of(one.proof(), other.proof()),
                List.of("#" + one.proof() + " says: " + one + ".", "#" + other.proof() + " says: " + other + "."));
    }
}
