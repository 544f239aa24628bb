package io.minos.scenarios.bench.mutation;

import static io.minos.scenarios.bench.mutation.KeyValueRules.when;

import io.minos.checker.check.Compactions;
import io.minos.checker.check.RevisionMonotonic;
import io.minos.checker.history.Action;
import io.minos.checker.history.F;
import io.minos.checker.history.History;
import io.minos.checker.history.Kv;
import io.minos.checker.history.Operation;
import io.minos.checker.history.WatchStream;
import io.minos.checker.history.WatchStream.WatchEvent;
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
    private final KnownWrites writes;
    private final HeaderRules headers;
    private final Map<Long, WatchStream> streams = new HashMap<>();
    private final List<Operation> compactions;
    private final boolean compactsItself;

    WatchRules(History history, KnownWrites writes, HeaderRules headers) {
        this.writes = writes;
        this.headers = headers;
        history.watches().forEach(stream -> streams.put(stream.request().index(), stream));
        compactions = history.operations(Action.Compact.class);
        compactsItself = history.run().has(Compactions.COMPACTS_ITSELF) || history.run().has(RevisionMonotonic.SHARED);
    }

    /** The result is empty if the field has no rule here. */
    Optional<List<HistoryMutation>> mutations(FieldSite site, RandomGenerator random) {
        return site.within(WatchStream.Message.class).map(message -> switch (site.field()) {
            case "Message.cancelReason" -> List.of();
            case "Message.revision" -> message.events().isEmpty() ? headers.future(site)
                    : Stream.concat(headers.future(site).stream(), Stream.of(site.to("below its event", message.events().get(0).revision() - 1))).toList();
            case "Message.canceled" -> when(message.canceled() ? message.compactRevision() > 0 : goesOn(site), site.to("flipped", !message.canceled()));
            case "Message.compactRevision" -> when(!message.canceled() || !isCompactedAt(site.number() + 1), site.to("+1", site.number() + 1));
            case "Message.events" -> events(site, message.events(), random);
            case "WatchEvent.prev" -> prev(site, site.parent(WatchEvent.class));
            default -> KeyValueRules.byType(site);
        });
    }

    List<HistoryMutation> dropResponse(FieldSite site) {
        boolean missed = goesOn(site) && site.parent(WatchStream.Message.class).events().stream().anyMatch(this::isAcknowledged);
        return when(missed, new HistoryMutation(site.field(), F.WATCH_RESPONSE, "dropped", site.operation().index(), site.event().index(), Optional.empty()));
    }

    private List<HistoryMutation> events(FieldSite site, List<WatchEvent> events, RandomGenerator random) {
        if (events.isEmpty()) return List.of();
        int at = random.nextInt(events.size());
        List<HistoryMutation> mutations = new ArrayList<>(List.of(site.to("duplicated", KeyValueRules.duplicated(events, at))));
        if (events.size() > 1 && isAcknowledged(events.get(at)) && (at + 1 < events.size() || goesOn(site))) {
            mutations.add(site.to("dropped", KeyValueRules.without(events, at)));
        }
        if (at > 0 && events.get(at - 1).revision() != events.get(at).revision()) {
            mutations.add(site.to("swapped", KeyValueRules.swapped(events, at - 1, at)));
        }
        return mutations;
    }

    private List<HistoryMutation> prev(FieldSite site, WatchEvent event) {
        Kv kv = event.kv();
        if (event.prev() == null) {
            return when(kv.version() == 1, site.to("phantom", new Kv(kv.key(), kv.value(), kv.mod() - 1, kv.mod() - 1, 1, kv.lease())));
        }
        boolean removed = compactsItself || compactions.stream()
                .anyMatch(request -> request.index() < site.event().index() && ((Action.Compact) request.action()).revision() >= event.revision());
        return when(!removed, site.to("dropped", null));
    }

    private boolean isCompactedAt(long revision) {
        return compactsItself || compactions.stream().anyMatch(request -> ((Action.Compact) request.action()).revision() == revision);
    }

    private boolean isAcknowledged(WatchEvent event) {
        return writes.owner(event.revision()).isPresent();
    }

    /** Returns whether the stream delivers events after this response. */
    private boolean goesOn(FieldSite site) {
        return Objects.requireNonNull(streams.get(site.operation().index())).responses().stream()
                .anyMatch(response -> response.index() > site.event().index() && !response.events().isEmpty());
    }
}
