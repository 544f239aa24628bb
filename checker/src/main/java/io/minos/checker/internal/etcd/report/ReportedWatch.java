package io.minos.checker.internal.etcd.report;

import io.minos.checker.model.named.Datum;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A watch of an {@link EtcdReport} (tests/robustness/model/watch.go). Go leaves out the fields with a zero value.
 *
 * @param startRevision 0: from now
 */
public record ReportedWatch(String client, String key, boolean prefix, long startRevision, boolean prevKv,
        List<Batch> responses) {
    /** The field in which the reader names the client whose file has the watch. */
    static final String CLIENT = "Client";

    /** A put, or with a null value a deletion. */
    public record Update(String key, @Nullable String value) {
        public String at(long revision) {
            return (value == null ? "delete " + key : "put " + key + "=" + value) + " at revision " + revision;
        }
    }

    /** @param nanos when it was received; 0 if the report does not say */
    public record Batch(long revision, long nanos, boolean progress, List<Notice> events) {}

    /** @param isCreate null if the event does not say: it is false, or the report is older than the field */
    public record Notice(Update update, long revision, @Nullable Boolean isCreate, @Nullable Previous previous) {
        public boolean creates() {
            return isCreate != null && isCreate;
        }

        @Override
        public String toString() {
            return update.at(revision);
        }
    }

    /** @param version 0 in reports that do not record it */
    public record Previous(String value, long revision, long version) {}

    /** @throws IllegalArgumentException if it is not in etcd's format */
    public static ReportedWatch of(Datum watch) {
        Datum request = watch.field("Request");
        request = request.equals(Datum.NIL) ? EtcdReportOperation.map() : request;
        return new ReportedWatch(text(watch.field(CLIENT)), text(request.field("Key")),
                isTrue(request.field("WithPrefix")), Math.max(0, request.field("Revision").number(0)),
                isTrue(request.field("WithPrevKV")),
                watch.field("Responses").itemsOrNone().stream().map(ReportedWatch::batch).toList());
    }

    private static Batch batch(Datum response) {
        return new Batch(response.field("Revision").number(0), response.field("Time").number(0),
                isTrue(response.field("IsProgressNotify")),
                response.field("Events").itemsOrNone().stream().map(ReportedWatch::notice).toList());
    }

    private static Notice notice(Datum event) {
        String value = switch (text(event.field("Type"))) {
            case "put-operation" -> EtcdReportOperation.value(event).toString();
            case "delete-operation" -> null;
            default -> throw new IllegalArgumentException("there is no event of type " + event.field("Type"));
        };
        Datum previous = event.field("PrevValue");
        Boolean isCreate = event.field("IsCreate").equals(Datum.NIL) ? null : isTrue(event.field("IsCreate"));
        return new Notice(new Update(event.field("Key").someText(), value), event.field("Revision").number(0),
                isCreate, previous.equals(Datum.NIL) ? null
                        : new Previous(EtcdReportOperation.value(previous).toString(),
                                previous.field("ModRevision").number(0), previous.field("Version").number(0)));
    }

    private static String text(Datum value) {
        return value.equals(Datum.NIL) ? "" : value.someText();
    }

    private static boolean isTrue(Datum value) {
        return text(value).equals("true");
    }

    public List<Notice> events() {
        return responses.stream().flatMap(response -> response.events().stream()).toList();
    }

    public boolean covers(String candidate) {
        return prefix ? candidate.startsWith(key) : candidate.equals(key);
    }

    /** Returns the first revision that it has to deliver. A report has no response that creates a watch. */
    public long firstRevision() {
        return startRevision > 0 ? startRevision : responses.stream()
                .filter(response -> response.progress() || !response.events().isEmpty()).findFirst()
                .map(first -> first.events().isEmpty() ? first.revision() + 1 : first.events().get(0).revision())
                .orElse(Long.MAX_VALUE);
    }

    @Override
    public String toString() {
        return "The watch of " + client + " on " + key + (prefix ? "*" : "")
                + (startRevision == 0 ? "" : " from revision " + startRevision);
    }
}
