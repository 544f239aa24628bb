package io.minos.checker.history.imported.etcd;

import static io.minos.checker.history.imported.etcd.EtcdReportOperation.isSet;
import static io.minos.checker.history.imported.etcd.EtcdReportOperation.map;
import static io.minos.checker.history.imported.etcd.EtcdReportOperation.value;

import io.minos.checker.history.Datum;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * A watch of an {@link EtcdReport} (tests/robustness/model/watch.go), with the fields that a watch has in Minos's own
 * histories. Go leaves out the fields with a zero value.
 */
record ReportedWatch(Datum request, List<Response> responses) {
    /** @param nanos when it was received; 0 if the report does not say */
    record Response(Datum value, long nanos) {}

    /** Returns whether any event says if it creates its key. In an older report, none does. */
    static boolean marksCreations(Datum watch) {
        return watch.field("Responses").itemsOrNone().stream()
                .flatMap(response -> response.field("Events").itemsOrNone().stream())
                .anyMatch(event -> !event.field("IsCreate").equals(Datum.NIL));
    }

    /** @throws IllegalArgumentException if it is not in etcd's format */
    static ReportedWatch of(String name, Datum watch, boolean marksCreations) {
        Datum asked = new Datum.Fields(watch.field("Request").fieldsOrNone());
        Datum key = asked.field("Key").equals(Datum.NIL) ? Datum.of("") : asked.field("Key");
        Datum request = map(
                "watch",
                Datum.of(name),
                isSet(asked.field("WithPrefix")) ? "prefix" : "key",
                key,
                "startRevision",
                Datum.of(Long.toString(Math.max(0, asked.field("Revision").number(0)))));
        return new ReportedWatch(
                request,
                watch.field("Responses").itemsOrNone().stream()
                        .map(response -> {
                            List<Datum> events = response.field("Events").itemsOrNone();
                            long revision = events.stream()
                                    .mapToLong(event -> event.field("Revision").number(0))
                                    .reduce(response.field("Revision").number(0), Math::max);
                            Datum progress = response.field("IsProgressNotify");
                            // A report has no response that creates a watch, so a watch from now on begins at its first
                            // response.
                            return new Response(
                                    map(
                                            "revision",
                                            Datum.of(Long.toString(revision)),
                                            "progress",
                                            progress,
                                            "created",
                                            progress,
                                            "events",
                                            new Datum.Items(events.stream()
                                                    .map(event -> event(
                                                            event, isSet(asked.field("WithPrevKV")), marksCreations))
                                                    .toList())),
                                    response.field("Time").number(0));
                        })
                        .toList());
    }

    /** As etcd's own validation does, this allows a missing previous value. */
    private static Datum event(Datum event, boolean asksForPrevious, boolean marksCreations) {
        Datum key = Datum.of(event.field("Key").someText());
        Datum previous = event.field("PrevValue");
        Map<String, Datum> fields = new HashMap<>();
        fields.put(
                "type",
                switch (event.field("Type").toString()) {
                    case "put-operation" -> Datum.of("put");
                    case "delete-operation" -> Datum.of("delete");
                    default -> throw new IllegalArgumentException("there is no event of type " + event.field("Type"));
                });
        fields.put("kv", map("key", key, "value", value(event), "mod", event.field("Revision")));
        if (marksCreations) fields.put("creates", Datum.of(Boolean.toString(isSet(event.field("IsCreate")))));
        if (asksForPrevious && !previous.equals(Datum.NIL)) {
            fields.put(
                    "prev",
                    map(
                            "key",
                            key,
                            "value",
                            value(previous),
                            "mod",
                            previous.field("ModRevision"),
                            "version",
                            previous.field("Version")));
        }
        return new Datum.Fields(fields);
    }
}
