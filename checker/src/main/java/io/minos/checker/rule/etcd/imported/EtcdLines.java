package io.minos.checker.rule.etcd.imported;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.minos.checker.history.Datum;
import io.minos.checker.history.F;
import io.minos.checker.history.imported.Recorded;
import io.minos.checker.history.imported.Recording;
import io.minos.checker.history.imported.etcd.EtcdReport;
import io.minos.checker.model.ImpossibleResponse;
import io.minos.checker.model.etcd.EtcdError;
import io.minos.checker.model.etcd.Request;
import io.minos.checker.model.etcd.Validation;
import io.minos.checker.rule.etcd.ApiErrors;
import io.minos.checker.rule.etcd.api.ApiMessages;
import io.minos.checker.verdict.Anomaly;
import io.minos.verifier.action.LeaseInstructions;
import io.minos.verifier.history.HistoryParser;
import io.minos.verifier.history.ParsedHistory;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Translates the operations on one etcd into the lines that the verifier reads. Every operation keeps its index, which
 * is also its time. The lines that the history lacks come first, and have negative indexes.
 */
final class EtcdLines {
    private static final Map<String, String> RPCS = Map.of(
            "put",
            "Put",
            "range",
            "Range",
            "delete-range",
            "DeleteRange",
            "txn",
            "Txn",
            "lease-grant",
            "LeaseGrant",
            "lease-revoke",
            "LeaseRevoke");
    /** etcd's other errors depend on the request alone. */
    private static final Set<EtcdError> OF_STATE = EnumSet.of(
            EtcdError.KEY_NOT_FOUND,
            EtcdError.COMPACTED,
            EtcdError.FUTURE_REVISION,
            EtcdError.LEASE_NOT_FOUND,
            EtcdError.LEASE_EXISTS);
    /** One and a half times the election timeout of 1 s, in whole seconds (etcdserver/server.go, minTTL). */
    private static final long TTL_SECONDS_MIN = 2;
    /** The verifier is told that every lease has this time to live, so that none expires. */
    private static final long TTL_SECONDS_MAX = 9_000_000_000L;

    private static final long FIRST_LINE = Integer.MIN_VALUE;

    private final NavigableMap<Long, JsonNode> lines = new TreeMap<>();
    private final Map<Long, String> watches = new HashMap<>();
    private final Set<String> watchNames = new HashSet<>();
    private final List<Anomaly> wrongRefusals = new ArrayList<>();
    private final ParsedHistory parsed;
    private long operations;
    private boolean hasUnnamedGrant;

    /** @throws io.minos.checker.history.HarnessFailure one line with the place of an operation that etcd does not have */
    EtcdLines(Recording recording) {
        line(
                FIRST_LINE,
                "runner",
                "info",
                F.RUN,
                object().put("target", EtcdReport.MODEL).put("concurrency", 1).put("hasRevisions", true));
        // This grant shows that the store begins at revision 1, and that it has no lease from earlier times.
        ObjectNode grant = object().put("ID", Long.MIN_VALUE).put("TTL", TTL_SECONDS_MAX);
        line(FIRST_LINE + 1, "first", "invoke", "api-lease-grant", object().set("request", grant));
        line(FIRST_LINE + 2, "first", "ok", "api-lease-grant", object().set("response", grant))
                .putObject("facts")
                .put("revision", 1);
        recording.operations().stream()
                .filter(operation -> operation.f().equals(EtcdReport.WATCH_RESPONSE))
                .forEach(this::openWatch);
        // A line is parsed as soon as no other can precede it, because all lines together would fill the heap.
        var parser = new HistoryParser();
        recording.each(operation -> {
            if (operation.f().equals(EtcdReport.WATCH_RESPONSE)) {
                line(
                        operation.invoked(),
                        watchName(operation),
                        "info",
                        F.WATCH_RESPONSE,
                        EtcdJson.of(operation.answered()));
            } else {
                addCall(operation);
            }
            while (!lines.isEmpty() && lines.firstKey() <= operation.invoked()) {
                parser.add(lines.pollFirstEntry().getValue());
            }
            return null;
        });
        lines.values().forEach(parser::add);
        parsed = parser.finish();
    }

    ParsedHistory parsed() {
        return parsed;
    }

    /** Returns the number of the calls that have a response, or may have changed the store. */
    long operations() {
        return operations;
    }

    /** Returns the calls whose refusal, or the lack of one, is wrong in every state. */
    List<Anomaly> wrongRefusals() {
        return wrongRefusals;
    }

    /** Returns whether a request names a lease that only an indeterminate grant without an id can have created. */
    boolean usesUnnamedLease() {
        if (!hasUnnamedGrant) return false;
        Set<Long> named = new HashSet<>();
        Set<Long> granted = new HashSet<>(Set.of(0L));
        parsed.operations()
                .forEach(one -> one.instruction()
                        .visit(part -> (part instanceof LeaseInstructions.Grant ? granted : named).add(part.lease())));
        return !granted.containsAll(named);
    }

    boolean hasWatches() {
        return !watches.isEmpty();
    }

    /** Returns the name of the watch that was opened at an index. */
    String watch(long opened) {
        return watches.getOrDefault(opened, "");
    }

    private static ObjectNode object() {
        return JsonNodeFactory.instance.objectNode();
    }

    private ObjectNode line(long index, String process, String type, String f, JsonNode value) {
        ObjectNode line = object().put("index", index)
                .put("time", index)
                .put("process", process)
                .put("type", type)
                .put("f", f);
        lines.put(index, line.set("value", value));
        return line;
    }

    private static String watchName(Recorded response) {
        return "watch " + response.asked().fieldsOrNone().get("watch");
    }

    private void openWatch(Recorded response) {
        String name = watchName(response);
        if (!watchNames.add(name)) return;
        long opened = FIRST_LINE + 3 + watches.size();
        watches.put(opened, name);
        ObjectNode request = EtcdJson.of(response.asked());
        line(
                opened,
                name,
                "invoke",
                F.WATCH,
                request.put("prefix", request.path("prefix").asText()));
    }

    private void addCall(Recorded operation) {
        String f = operation.f();
        boolean isCompaction = f.equals(F.COMPACT);
        if (!isCompaction && !RPCS.containsKey(f)) {
            throw new IllegalArgumentException(f + " is not an operation of this model (etcd)");
        }
        ObjectNode request = EtcdJson.of(operation.argument());
        Request parsed = isCompaction
                ? new Request.Compaction(request.path("revision").asLong())
                : ApiMessages.request(RPCS.get(f), request);
        Map.Entry<String, EtcdError> refusal = refusal(operation);
        // A member that lags may refuse a serializable read of any revision.
        if (operation.failed()
                && (refusal == null || request.path("serializable").asBoolean())) return;
        boolean isAnswered = operation.ok() || refusal != null;
        if (isAnswered || !parsed.readsOnly()) operations++;
        Optional<EtcdError> invalid = request.path("TTL").asLong() > TTL_SECONDS_MAX
                ? Optional.of(EtcdError.LEASE_TTL_TOO_LARGE)
                : Validation.of(parsed, Validation.TXN_OPERATIONS_MAX);
        if (invalid.isPresent() || (refusal != null && !OF_STATE.contains(refusal.getValue()))) {
            if (isAnswered && !invalid.equals(Optional.ofNullable(refusal).map(Map.Entry::getValue))) {
                wrongRefusal(operation, invalid);
            }
            return;
        }
        ObjectNode response = operation.ok() && refusal == null ? EtcdJson.of(operation.answered()) : object();
        if (parsed instanceof Request.LeaseGrant grant) {
            // An id that etcd chooses is known from its response alone.
            hasUnnamedGrant |= grant.id() == 0 && !isAnswered;
            if (grant.id() == 0 && !isAnswered) return;
            stopClock(request, response);
        }
        String process = "#" + operation.index();
        String name = isCompaction ? f : "api-" + f;
        line(
                operation.invoked(),
                process,
                "invoke",
                name,
                isCompaction
                        ? request.put("revision", request.path("revision").asLong())
                        : object().set("request", request));
        if (!isAnswered) return;
        line(operation.returned(), process, refusal == null ? "ok" : "fail", name, object().set("response", response))
                .put("error", refusal == null ? null : refusal.getKey())
                .putObject("facts")
                .put("revision", response.path("header").path("revision").asLong());
    }

    /**
     * Returns the error with its name in Minos's histories; null if etcd did not refuse the operation. A failure with any
     * other error only says that nothing happened.
     */
    private static Map.@Nullable Entry<String, EtcdError> refusal(Recorded operation) {
        if (!operation.ok() && !operation.failed()) return null;
        Datum error = operation.ok()
                ? operation.answered().field("error")
                : operation.error().equals(Datum.NIL) ? operation.answered() : operation.error();
        if (!(error instanceof Datum.Scalar said) || said.text().isEmpty()) return null;
        var known = ApiErrors.OF_MODEL.entrySet().stream()
                .filter(one -> said.text().endsWith(one.getValue().text()))
                .findFirst();
        if (known.isEmpty() && operation.ok()) {
            throw new IllegalArgumentException("\"" + error + "\" is not an error of this model (etcd)");
        }
        return known.orElse(null);
    }

    private void wrongRefusal(Recorded operation, Optional<EtcdError> due) {
        wrongRefusals.add(new Anomaly(
                EtcdModelCheck.KIND,
                due.map(error -> "etcd must refuse #" + operation.index() + " with \"" + error.text() + "\".")
                        .orElse("Nothing in the request of #" + operation.index() + " is a cause for its error."),
                null,
                List.of(operation.index()),
                List.of()));
    }

    private static void stopClock(ObjectNode request, ObjectNode response) {
        long due = Math.max(request.path("TTL").asLong(), TTL_SECONDS_MIN);
        long granted = response.path("TTL").asLong(due);
        if (granted != due) throw new ImpossibleResponse("it grants " + granted + " s, and not " + due + " s");
        request.put("TTL", TTL_SECONDS_MAX);
        response.remove("TTL");
    }
}
