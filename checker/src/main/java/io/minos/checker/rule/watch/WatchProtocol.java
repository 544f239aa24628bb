package io.minos.checker.rule.watch;

import io.minos.checker.check.Guarantees;
import io.minos.checker.check.Ruling;
import io.minos.checker.check.WatchLimits;
import io.minos.checker.check.facts.Calm;
import io.minos.checker.check.facts.ForeignWrites;
import io.minos.checker.check.facts.RunOrigin;
import io.minos.checker.history.Action;
import io.minos.checker.history.AuthCall;
import io.minos.checker.history.History;
import io.minos.checker.history.Operation;
import io.minos.checker.history.WatchStream;
import io.minos.checker.history.WatchStream.Response;
import io.minos.checker.verdict.Anomaly;
import io.minos.checker.verdict.Impossible;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Checks what etcd's watch protocol says besides events: ids, refusals, cancellations, fragments, and who may get
 * progress notifications. The rules are those of {@code rpc.proto} and {@code v3rpc/watch.go}. They apply to responses
 * that carry a watch id, so not to stores with plain prefix watches.
 */
final class WatchProtocol {
    private static final String EMPTY_RANGE = "watcher range is empty";
    private static final String DUPLICATE_ID = "duplicate watch ID";
    private static final String COMPACTED = "required revision has been compacted";

    /** A watch that was created, with its id and the line of the response that canceled it first. */
    private record Created(WatchStream watch, long id, long createdAt, long canceledAt) {}

    private final History history;
    private final Ruling ruling;
    /** A part of a history may lack watches and responses. */
    private final boolean whole;

    private final boolean mayCancelWithoutReason;
    private final Map<String, List<Created>> byStreamAndId = new HashMap<>();

    private WatchProtocol(History history, Ruling ruling) {
        this.history = history;
        this.ruling = ruling;
        this.whole = history.isWhole();
        this.mayCancelWithoutReason = WatchLimits.of(history).cancelsWithoutReason();
    }

    static void check(History history, Ruling ruling) {
        WatchProtocol protocol = new WatchProtocol(history, ruling);
        history.watches().forEach(protocol::check);
    }

    private void check(WatchStream watch) {
        Long id = null;
        Response cancellation = null;
        Response previous = null;
        for (Response response : watch.responses()) {
            if (response.watchId() == null) {
                continue;
            }
            if (response.created() && response.canceled()) {
                refusal(watch, response);
            } else if (response.created()) {
                id = response.watchId();
                creation(watch, response);
            } else {
                later(watch, response, id, cancellation);
            }
            fragment(watch, response, previous);
            previous = response;
            cancellation = response.canceled() ? response : cancellation;
        }
    }

    private void refusal(WatchStream watch, Response response) {
        Action.Watch request = watch.watch();
        String reason = response.cancelReason();
        if (!response.isOfNoWatch()) {
            ruling.anomaly(
                    found("watch-id", watch, response, "refuses the watch, and gives it the id " + response.watchId())
                            .ofVariant("in-refusal"));
        }
        boolean wrong = reason.isEmpty()
                || Stream.of(EMPTY_RANGE, COMPACTED, DUPLICATE_ID).noneMatch(reason::contains) && !mayGiveUp(response)
                || reason.contains(EMPTY_RANGE) && !request.keys().isEmpty()
                || reason.contains(COMPACTED) && request.startRevision() == 0
                || reason.contains(DUPLICATE_ID) && whole && !mayBeDuplicate(watch);
        if (wrong) {
            anomaly(
                    "wrong-refusal",
                    watch,
                    response,
                    "refuses the watch "
                            + (reason.isEmpty() ? "without a reason" : "for a reason that does not apply: " + reason));
        }
    }

    /** A reason is free text, but something must be behind it: users, a slow reader or a recent disturbance. */
    private boolean mayGiveUp(Response response) {
        return mayCancelWithoutReason
                || !whole
                || RunOrigin.of(history) != RunOrigin.RUN
                || ForeignWrites.isShared(history.run())
                || !history.operations(AuthCall.class).isEmpty()
                || history.watches().stream().anyMatch(stream -> stream.watch().readPauseMillis() > 0)
                || Calm.of(history).sinceNanos(response.timeNanos())
                        > response.timeNanos() - Guarantees.of(history).settle().toNanos();
    }

    /** A watch that is canceled for compaction keeps its id until the client cancels it too. */
    private boolean mayBeDuplicate(WatchStream watch) {
        Predicate<Response> freesId = response ->
                response.index() < watch.request().index() && response.canceled() && response.compactRevision() == 0;
        return watch.watch().id() != 0
                && holders(watch.watch(), watch.watch().id()).stream()
                        .anyMatch(holder -> holder.watch().responses().stream().noneMatch(freesId));
    }

    private void creation(WatchStream watch, Response response) {
        Action.Watch request = watch.watch();
        long id = Objects.requireNonNull(response.watchId());
        if (request.keys().isEmpty()) {
            anomaly("wrong-success", watch, response, "creates a watch on an empty range");
        }
        if (request.id() == 0 ? id < 0 : id != request.id()) {
            anomaly(
                    "watch-id",
                    watch,
                    response,
                    "gives the watch the id " + id + (request.id() == 0 ? "" : ", not the one that the client chose"));
        }
        List<Created> holders = holders(request, id);
        for (Created holder : holders) {
            if (holder.createdAt() < response.index() && response.index() < holder.canceledAt()) {
                anomaly(
                        "watch-id",
                        watch,
                        response,
                        "gives the watch the id " + id + ", which watch #"
                                + holder.watch().request().index() + " of the same stream has",
                        holder.watch().request());
            }
        }
        holders.add(new Created(
                watch,
                id,
                response.index(),
                watch.responses().stream()
                        .filter(Response::canceled)
                        .mapToLong(Response::index)
                        .findFirst()
                        .orElse(Operation.NEVER)));
    }

    private List<Created> holders(Action.Watch request, long id) {
        return request.stream().isEmpty()
                ? new ArrayList<>()
                : byStreamAndId.computeIfAbsent(id + " " + request.stream(), absent -> new ArrayList<>());
    }

    private void later(WatchStream watch, Response response, @Nullable Long id, @Nullable Response cancellation) {
        if (response.progress() && response.isOfNoWatch()) {
            if (!watch.watch().askProgress()) {
                anomaly("unrequested", watch, response, "reports the progress of the whole stream without a request");
            }
            return;
        }
        if (id == null && cancellation == null) {
            anomaly("watch-id", watch, response, "comes before the response that creates the watch");
        } else if (id != null && !id.equals(response.watchId())) {
            anomaly("watch-id", watch, response, "has the id " + response.watchId() + ", and the watch has " + id);
        }
        boolean acknowledges = response.canceled() && watch.wasCanceledByClientBefore(response);
        boolean freesId = acknowledges && response.compactRevision() == 0;
        boolean hasCause = acknowledges
                || response.compactRevision() != 0
                || !response.cancelReason().isEmpty() && mayGiveUp(response);
        if (cancellation != null && !(freesId && cancellation.compactRevision() != 0)) {
            anomaly(
                    "after-cancel",
                    watch,
                    response,
                    "follows response #" + cancellation.index() + ", which canceled the watch");
        } else if (response.progress() && watch.watch().noProgressNotify()) {
            anomaly(
                    "unrequested",
                    watch,
                    response,
                    "is a progress notification, and the watch did not set progress_notify");
        } else if (response.canceled() && !hasCause && !mayCancelWithoutReason) {
            anomaly("unrequested", watch, response, "cancels the watch without a request, a compaction or a cause");
        }
    }

    /** When a response is split is the server's choice. Its fragments follow each other, and have the same header. */
    private void fragment(WatchStream watch, Response response, @Nullable Response previous) {
        if (response.fragment() && !watch.watch().fragment()) {
            anomaly("fragment", watch, response, "is a fragment, and the watch did not allow fragments");
        } else if (response.fragment() && response.events().isEmpty() && whole) {
            anomaly("fragment", watch, response, "is a fragment without events");
        } else if (whole
                && previous != null
                && previous.fragment()
                && (response.events().isEmpty() || response.revision() != previous.revision())) {
            anomaly("fragment", watch, response, "does not continue the fragment #" + previous.index());
        }
    }

    private void anomaly(String kind, WatchStream watch, Response response, String what, Operation... others) {
        ruling.anomaly(found(kind, watch, response, what, others));
    }

    private static Anomaly found(String kind, WatchStream watch, Response response, String what, Operation... others) {
        List<Operation> involved =
                Stream.concat(Stream.of(others), Stream.of(watch.request())).toList();
        String summary = "Response #" + response.index() + " of watch #"
                + watch.request().index() + " " + what + ".";
        return new Anomaly(
                        kind,
                        summary,
                        null,
                        involved.stream().map(Operation::index).toList(),
                        involved.stream().map(one -> one.describe() + ".").toList())
                .with(new Impossible(watch.request().index(), response.index(), null));
    }
}
