package io.minos.scenarios.bench.mutation;

import static io.minos.scenarios.bench.mutation.KeyValueRules.when;

import io.minos.checker.check.WatchLimits;
import io.minos.checker.history.Action;
import io.minos.checker.history.F;
import io.minos.checker.history.History;
import io.minos.checker.history.Kv;
import io.minos.checker.history.Operation;
import io.minos.checker.history.WatchStream;
import io.minos.checker.history.WatchStream.WatchEvent;
import io.minos.checker.rule.revision.Compactions;
import io.minos.checker.rule.revision.RevisionMonotonic;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;

/** The mutations of a watch's responses and of their events. */
final class WatchRules {
    private static final long FAR = 1_000_000;

    private final KnownWrites writes;
    private final HeaderRules headers;
    private final ApiCallRules calls;
    private final Map<Long, WatchStream> streams = new HashMap<>();
    private final List<Operation> compactions;
    private final boolean compactsItself;
    /** 0 if the store keeps every value for its watches. */
    private final int valuesKept;

    WatchRules(History history, KnownWrites writes, HeaderRules headers, ApiCallRules calls) {
        this.calls = calls;
        this.writes = writes;
        this.headers = headers;
        history.watches().forEach(stream -> streams.put(stream.request().index(), stream));
        valuesKept = WatchLimits.of(name -> history.run().path(name).asText()).history();
        compactions = history.operations(Action.Compact.class);
        compactsItself =
                history.run().has(Compactions.COMPACTS_ITSELF) || history.run().has(RevisionMonotonic.SHARED);
    }

    /** The result is empty if the field has no rule here. */
    Optional<List<HistoryMutation>> mutations(FieldSite site, RandomGenerator random) {
        return site.within(WatchStream.Message.class).map(message -> switch (site.field()) {
            case "Message.cancelReason" -> List.of();
            case "Message.revision" ->
                message.events().isEmpty()
                        ? headers.future(site)
                        : Stream.concat(
                                        headers.future(site).stream(),
                                        Stream.of(site.to(
                                                "below its event",
                                                message.events().get(0).revision() - 1)))
                                .toList();
            case "Message.canceled" ->
                when(
                        message.canceled() ? message.compactRevision() > 0 || message.watchId() != null : goesOn(site),
                        site.to("flipped", !message.canceled()));
            case "Message.watchId" -> watchId(site, message);
            case "Message.fragment" -> fragment(site, message);
            case "Message.compactRevision" ->
                when(!message.canceled() || !isCompactedAt(site.number() + 1), site.to("+1", site.number() + 1));
            case "Message.events" -> events(site, message.events(), random);
            case "WatchEvent.prev" -> prev(site, site.parent(WatchEvent.class));
            default -> KeyValueRules.byType(site);
        });
    }

    List<HistoryMutation> dropResponse(FieldSite site) {
        boolean missed = goesOn(site)
                && site.parent(WatchStream.Message.class).events().stream().anyMatch(event -> isMissed(site, event));
        return when(
                missed,
                new HistoryMutation(
                        site.field(),
                        F.WATCH_RESPONSE,
                        "dropped",
                        site.operation().index(),
                        site.event().index(),
                        Optional.empty()));
    }

    /** The server may choose any id, so only a later response can contradict its choice. */
    private List<HistoryMutation> watchId(FieldSite site, WatchStream.Message message) {
        if (message.watchId() == null) return List.of();
        boolean isChoice =
                message.created() && !message.canceled() && stream(site).watch().id() == 0;
        return Stream.concat(
                        when(
                                !isChoice || later(site).anyMatch(response -> !response.isOfNoWatch()),
                                site.to("far", site.number() + FAR))
                                .stream(),
                        when(
                                !message.progress() && site.number() != WatchStream.NO_WATCH_ID,
                                site.to("of no watch", WatchStream.NO_WATCH_ID))
                                .stream())
                .toList();
    }

    /** Where a response is split is the server's choice, unless that is within a revision. */
    private List<HistoryMutation> fragment(FieldSite site, WatchStream.Message message) {
        Optional<WatchStream.Response> next = later(site).findFirst();
        List<WatchEvent> events = message.events();
        if (message.fragment()) {
            return when(
                    next.filter(response -> response.events().get(0).revision()
                                    == events.get(events.size() - 1).revision())
                            .isPresent(),
                    site.to("cleared", false));
        }
        if (message.watchId() == null) return List.of();
        return !stream(site).watch().fragment() || events.isEmpty()
                ? List.of(site.to("set", true))
                : when(
                        next.filter(response -> response.revision() != message.revision())
                                .isPresent(),
                        site.to("set at the end", true));
    }

    private List<HistoryMutation> events(FieldSite site, List<WatchEvent> events, RandomGenerator random) {
        if (events.isEmpty()) return List.of();
        int at = random.nextInt(events.size());
        List<HistoryMutation> mutations =
                new ArrayList<>(List.of(site.to("duplicated", KeyValueRules.duplicated(events, at))));
        if (events.size() > 1 && isMissed(site, events.get(at)) && (at + 1 < events.size() || goesOn(site))) {
            mutations.add(site.to("dropped", KeyValueRules.without(events, at)));
        }
        Action.Watch watch = stream(site).watch();
        Kv kv = events.get(at).kv();
        if (watch.noDelete()) {
            List<WatchEvent> more = new ArrayList<>(events);
            more.add(at, new WatchEvent(true, new Kv(kv.key(), "", 0, kv.mod(), 0, 0), null));
            mutations.add(site.to("with a filtered deletion", more));
        }
        if (at > 0 && events.get(at - 1).revision() != events.get(at).revision()) {
            mutations.add(site.to("swapped", KeyValueRules.swapped(events, at - 1, at)));
        }
        return mutations;
    }

    private List<HistoryMutation> prev(FieldSite site, WatchEvent event) {
        Kv kv = event.kv();
        if (!stream(site).watch().prevKv()) {
            return List.of(site.to(
                    "not asked for",
                    new Kv(kv.key(), kv.value(), kv.create(), kv.mod() - 1, kv.version() - 1, kv.lease())));
        }
        if (event.prev() == null) {
            return when(
                    kv.version() == 1,
                    site.to("phantom", new Kv(kv.key(), kv.value(), kv.mod() - 1, kv.mod() - 1, 1, kv.lease())));
        }
        boolean removed = compactsItself
                || compactions.stream()
                        .anyMatch(request -> request.index() < site.event().index()
                                && ((Action.Compact) request.action()).revision() >= event.revision());
        boolean canceled = !stream(site).watch().stream().isEmpty()
                && site.operation().completed() < site.event().index();
        return when(!removed && !canceled, site.to("dropped", null));
    }

    private boolean isCompactedAt(long revision) {
        return compactsItself
                || compactions.stream().anyMatch(request -> ((Action.Compact) request.action()).revision() == revision);
    }

    /** In a key space of calls, an indeterminate write may leave open what a revision changed. */
    boolean isCertain(FieldSite site, WatchEvent event) {
        return !stream(site).watch().binary() || calls.isCertain(event.kv().key(), event.revision());
    }

    /** Returns whether the rest of the history proves the event. */
    private boolean isMissed(FieldSite site, WatchEvent event) {
        return writes.owner(event.revision()).isPresent() && isCertain(site, event) && !mayBeSkipped(site, event);
    }

    /** ZooKeeper and NATS keep only the last values of a key, so a watch may skip one that has been replaced. */
    private boolean mayBeSkipped(FieldSite site, WatchEvent event) {
        return valuesKept > 0
                && writes.mayBeReplaced(
                        event.kv(),
                        valuesKept,
                        later(site)
                                .filter(response -> !response.events().isEmpty())
                                .mapToLong(WatchStream.Response::index)
                                .findFirst()
                                .orElse(site.event().index()));
    }

    private WatchStream stream(FieldSite site) {
        return Objects.requireNonNull(streams.get(site.operation().index()));
    }

    private Stream<WatchStream.Response> later(FieldSite site) {
        return stream(site).responses().stream()
                .filter(response -> response.index() > site.event().index());
    }

    /** Returns whether the stream delivers events after this response. */
    private boolean goesOn(FieldSite site) {
        return later(site).anyMatch(response -> !response.events().isEmpty() && !response.fragment());
    }
}
