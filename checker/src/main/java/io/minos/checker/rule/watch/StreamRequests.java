package io.minos.checker.rule.watch;

import io.minos.checker.check.Ruling;
import io.minos.checker.check.WatchLimits;
import io.minos.checker.check.facts.Changes;
import io.minos.checker.check.facts.RunOrigin;
import io.minos.checker.history.Event;
import io.minos.checker.history.F;
import io.minos.checker.history.History;
import io.minos.checker.history.Operation;
import io.minos.checker.history.WatchStream;
import io.minos.checker.history.WatchStream.Response;
import io.minos.checker.verdict.AnomalyKind;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * Checks that the requests to create a watch, to cancel one and to report progress are answered.
 *
 * <p>A response may wait behind events, so each stream has its own clock: once it has delivered a revision, it has
 * delivered all that was queued before that revision's write was invoked. A backlog or a slow reader stops this clock.
 */
final class StreamRequests {
    private static final AnomalyKind UNANSWERED = new AnomalyKind(
            "unanswered",
            "Unanswered watch request",
            "a request to create or cancel a watch gets no response",
            "Every request on a watch stream is answered.");
    private static final AnomalyKind NO_PROGRESS = new AnomalyKind(
            "unanswered-progress",
            "Unanswered progress request",
            "a stream whose watches are up to date ignores progress requests",
            "A progress request is answered unless a watch of its stream is behind.");
    /** etcd drops a request while a watch is behind, as after each snapshot (watchable_store.go, progressIfSync). */
    private static final int IGNORED_MIN = 5;
    /** etcd brings watches up to date every 100 ms. */
    private static final long CATCH_UP_NANOS = 1_000_000_000L;

    private final History history;
    private final long boundNanos;
    private final Ruling ruling;
    /** When the write of each revision was invoked. */
    private final NavigableMap<Long, Long> writtenNanos = new TreeMap<>();

    StreamRequests(History history, long boundNanos, Ruling ruling) {
        this.history = history;
        this.boundNanos = boundNanos;
        this.ruling = ruling;
    }

    void check() {
        if (!history.isWhole() || RunOrigin.of(history) == RunOrigin.TEST) return;
        Changes.operations(history).stream()
                .filter(write -> Changes.madeRevision(write) && write.revision() > 0)
                .forEach(write -> writtenNanos.putIfAbsent(write.revision(), write.invokedNanos()));
        Map<String, List<Event>> requests = history.notes(F.WATCH_PROGRESS_REQUEST).stream()
                .collect(Collectors.groupingBy(note ->
                        note.value() == null ? "" : note.value().path("stream").asText()));
        history.watches().stream()
                .filter(watch -> !watch.watch().stream().isEmpty())
                .collect(Collectors.groupingBy(watch -> watch.watch().stream(), TreeMap::new, Collectors.toList()))
                .forEach((name, watches) -> new Shared(watches).check(requests.getOrDefault(name, List.of())));
    }

    /** The watches of one stream. The first of them gets every response to a progress request. */
    private final class Shared {
        private final List<WatchStream> watches;
        private final WatchStream first;
        private final long lastResponseNanos;
        /** The highest revision that the stream had reported by each index. */
        private final NavigableMap<Long, Long> revisions = new TreeMap<>(Map.of(Long.MIN_VALUE, 0L));
        /** When each creation and cancellation was answered, by when it was sent. */
        private final NavigableMap<Long, Long> answeredNanos = new TreeMap<>();

        Shared(List<WatchStream> watches) {
            this.watches = watches;
            first = watches.get(0);
            lastResponseNanos = watches.stream()
                    .flatMap(watch -> watch.responses().stream())
                    .mapToLong(Response::timeNanos)
                    .max()
                    .orElse(0);
            watches.forEach(watch -> watch.responses().stream()
                    .filter(one -> one.created() || one.canceled())
                    .forEach(one -> answeredNanos.merge(
                            one.created() ? watch.request().invokedNanos() : cancelSentNanos(watch),
                            one.timeNanos(),
                            Math::max)));
            // Creations and cancellations have a queue of their own, in which they overtake events and progress.
            watches.stream()
                    .flatMap(watch -> watch.responses().stream())
                    .filter(response -> !response.created() && !response.canceled())
                    .sorted(Comparator.comparingLong(Response::index))
                    .forEach(response -> revisions.put(
                            response.index(),
                            Math.max(response.revision(), revisions.lastEntry().getValue())));
        }

        void check(List<Event> progressRequests) {
            for (WatchStream watch : watches) {
                Operation request = watch.request();
                if (watch.responses().isEmpty()) {
                    if (isOverdue(request.invokedNanos()) || (watch.equals(first) && isSilent())) {
                        unanswered("create", request);
                    }
                } else if (request.ok()
                        && watch.responses().stream().noneMatch(Response::canceled)
                        && isOverdue(cancelSentNanos(watch))) {
                    unanswered("cancel", request);
                }
            }
            // Watches that poll a database, as kine's do, are behind after every write.
            if (NodeHealth.of(history).servesOwnState()
                    && !WatchLimits.of(history).cancelsWithoutReason()) {
                progress(progressRequests);
            }
        }

        private void unanswered(String verb, Operation watch) {
            ruling.anomaly(
                    UNANSWERED,
                    watch.node() + " did not answer the request to " + verb + " watch #" + watch.index() + " within "
                            + boundNanos / 1_000_000 + " ms, in which no fault hit it.",
                    null,
                    watch);
        }

        private static long cancelSentNanos(WatchStream watch) {
            return Math.max(
                    watch.request().completedNanos(), watch.responses().get(0).timeNanos());
        }

        /** Events can overtake these responses too, so the wait begins with the last response to an earlier request. */
        private boolean isOverdue(long sentNanos) {
            long turn = answeredNanos.headMap(sentNanos, true).values().stream().reduce(sentNanos, Math::max);
            return clockNanos(Long.MAX_VALUE) - turn >= boundNanos && isUndisturbed(sentNanos, turn + boundNanos);
        }

        /** A stream without any response has no clock, so the watches that its node has created later serve as one. */
        private boolean isSilent() {
            Operation request = first.request();
            return request.ok()
                    && isUndisturbed(request.invokedNanos(), request.completedNanos())
                    && history.watches().stream()
                            .anyMatch(other -> !other.responses().isEmpty()
                                    && Objects.equals(other.request().node(), request.node())
                                    && other.request().invokedNanos() - request.invokedNanos() >= boundNanos
                                    && other.responses().get(0).timeNanos() + CATCH_UP_NANOS
                                            < request.completedNanos());
        }

        private void progress(List<Event> requests) {
            long end = first.responses().stream()
                    .filter(Response::canceled)
                    .mapToLong(Response::index)
                    .findFirst()
                    .orElse(first.request().completed());
            TreeSet<Long> answers = first.responses().stream()
                    .filter(one -> one.progress() && one.isOfNoWatch())
                    .map(Response::index)
                    .collect(Collectors.toCollection(TreeSet::new));
            Map<Long, List<Event>> ignoredUntil = new TreeMap<>();
            for (Event request : requests) {
                long next = Objects.requireNonNullElse(answers.higher(request.index()), end);
                if (clockNanos(next) - request.timeNanos() >= CATCH_UP_NANOS
                        && keepsUp(request)
                        && watches.stream().noneMatch(watch -> mayBeBehind(watch, request))
                        && isUndisturbed(request.timeNanos(), request.timeNanos() + CATCH_UP_NANOS)) {
                    ignoredUntil
                            .computeIfAbsent(next, absent -> new ArrayList<>())
                            .add(request);
                }
            }
            ignoredUntil.values().stream()
                    .filter(ignored -> ignored.size() >= IGNORED_MIN
                            && ignored.get(ignored.size() - 1).timeNanos()
                                            - ignored.get(0).timeNanos()
                                    >= boundNanos)
                    .forEach(ignored -> ruling.anomaly(
                            NO_PROGRESS,
                            first.request().node() + " answered none of "
                                    + ignored.size() + " progress requests from #"
                                    + ignored.get(0).index() + " on, although "
                                    + "all watches of stream " + first.watch().stream() + " were up to date.",
                            null,
                            first.request()));
        }

        /** etcd also drops a request if the stream's queue is full, which a stream that keeps up rules out. */
        private boolean keepsUp(Event request) {
            return request.timeNanos() - clockNanos(request.index()) < boundNanos / 2;
        }

        /** A watch from the past or the future, or a compacted one that the client has not canceled, is behind. */
        private boolean mayBeBehind(WatchStream watch, Event request) {
            if (watch.request().index() > request.index()) return false;
            List<Response> responses = watch.responses();
            if (responses.isEmpty() || watch.watch().readPauseMillis() > 0) return true;
            Response creation = responses.get(0);
            if (creation.canceled()
                    || (watch.request().completed() < request.index()
                            && creation.index() < watch.request().completed())) {
                return false;
            }
            long start = watch.watch().startRevision();
            return start > revisions.floorEntry(request.index()).getValue()
                    || start < 0
                    || (start > 0 && clockNanos(request.index()) - creation.timeNanos() < CATCH_UP_NANOS)
                    || responses.stream().anyMatch(response -> response.compactRevision() != 0);
        }

        private long clockNanos(long index) {
            Map.Entry<Long, Long> written =
                    writtenNanos.floorEntry(revisions.lowerEntry(index).getValue());
            // Members that have diverged give one revision to different writes, so the clock could run ahead.
            return written == null ? 0 : Math.min(written.getValue(), lastResponseNanos);
        }

        /** After a fault, TCP may wait as long as the fault lasted before it sends the client's requests again. */
        private boolean isUndisturbed(long fromNanos, long toNanos) {
            long faulty = 0;
            for (NodeHealth.Period period : NodeHealth.of(history).periods(first)) {
                if (period.fromNanos() > toNanos) break;
                faulty = period.state() == NodeHealth.State.FAULTY ? faulty + period.toNanos() - period.fromNanos() : 0;
                if (faulty > 0 && period.toNanos() >= Math.max(first.request().invokedNanos(), fromNanos - faulty)) {
                    return false;
                }
            }
            return true;
        }
    }
}
