package io.minos.verifier.history;

import com.fasterxml.jackson.databind.JsonNode;
import io.minos.verifier.action.EntryField;
import io.minos.verifier.action.WatchDelivery;
import io.minos.verifier.action.WatchDelivery.Ending;
import io.minos.verifier.action.WatchDelivery.Previous;
import io.minos.verifier.history.RecordedOperation.Moment;
import io.minos.verifier.store.KeyEntry;
import io.minos.verifier.store.KeySpan;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Follows one watch through the history, and translates its responses. */
final class WatchTranslator {
    private final Fields fields;
    private final JsonNode request;
    private final Moment opened;
    private final KeySpan keys;
    private final long startRevision;
    private long first;
    private long established = Long.MAX_VALUE;
    private boolean isCreated;
    private boolean isCanceled;
    private boolean isClosedByClient;

    WatchTranslator(Fields fields, JsonNode invocation) {
        this.fields = fields;
        request = invocation.path("value");
        opened = Exchange.moment(invocation);
        String key = EntryField.expand(request.path("key").asText(""));
        keys = key.isEmpty()
                ? KeySpan.ofPrefix(fields.key(request, "prefix"))
                : KeySpan.ofRange(
                        key, EntryField.expand(request.path("rangeEnd").asText("")));
        startRevision = request.path("startRevision").asLong();
        first = startRevision;
    }

    void closedByClient() {
        isClosedByClient = true;
    }

    /** Returns null for a watch from a negative revision, which older versions of etcd begin wherever they like. */
    @Nullable
    WatchDelivery delivery(JsonNode line) {
        if (startRevision < 0) return null;
        JsonNode response = line.path("value");
        long revision = response.path("revision").asLong();
        List<WatchDelivery.Event> events =
                response.path("events").valueStream().map(this::event).toList();
        if (response.path("created").asBoolean() && !isCreated && startRevision == 0) {
            first = first == 0 ? revision + 1 : first;
            established = Fields.number(line, "index");
        }
        if (first == 0 && !events.isEmpty()) first = events.get(0).entry().mod();
        isCreated |= response.path("created").asBoolean();
        Ending ending = ending(response);
        isCanceled |= response.path("canceled").asBoolean();
        var watch = new WatchDelivery.Watch(
                opened.index(),
                opened.nanos(),
                keys,
                first,
                established,
                request.path("noPut").asBoolean(),
                request.path("noDelete").asBoolean());
        return new WatchDelivery(
                watch,
                revision,
                events,
                ending,
                response.path("compactRevision").asLong(),
                previous(response));
    }

    /** The progress of a whole stream says nothing about a watch that the stream does not have yet, or any more. */
    private Ending ending(JsonNode response) {
        boolean isOfThisWatch =
                !isCanceled && (isCreated || response.path("watchId").asLong() != -1);
        if (response.path("progress").asBoolean() && isOfThisWatch) return Ending.AFTER_HEADER;
        return response.path("fragment").asBoolean() || response.path("events").isEmpty()
                ? Ending.WITHIN_REVISION
                : Ending.AFTER_LAST_EVENT;
    }

    /**
     * etcd forgets {@code prev_kv} when it reads the request to cancel, and still sends the events that it has queued.
     */
    private Previous previous(JsonNode response) {
        if (request.path("prevKv").asBoolean()) return isClosedByClient ? Previous.OPTIONAL : Previous.REQUIRED;
        return response.hasNonNull("watchId") ? Previous.FORBIDDEN : Previous.OPTIONAL;
    }

    private WatchDelivery.Event event(JsonNode event) {
        KeyEntry previous = fields.entryOrNull(event.path("prev"));
        return new WatchDelivery.Event(
                event.path("type").asText().equals("delete"),
                inBytes(fields.entry(event.path("kv"))),
                previous == null ? null : inBytes(previous),
                Fields.flag(event, "creates"));
    }

    private KeyEntry inBytes(KeyEntry entry) {
        String key = request.path("binary").asBoolean() ? EntryField.expand(entry.key()) : entry.key();
        return key.equals(entry.key())
                ? entry
                : new KeyEntry(key, entry.value(), entry.create(), entry.mod(), entry.version(), entry.lease());
    }
}
