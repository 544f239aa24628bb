package io.minos.checker.rule.etcd.api;

import io.minos.checker.check.Ruling;
import io.minos.checker.check.excuse.ViolationExcuses;
import io.minos.checker.history.ByteText;
import io.minos.checker.history.History;
import io.minos.checker.history.Kv;
import io.minos.checker.history.Operation;
import io.minos.checker.history.WatchStream;
import io.minos.checker.model.etcd.Answer;
import io.minos.checker.model.etcd.KeyRange;
import io.minos.checker.model.etcd.KeyValue;
import io.minos.checker.model.etcd.Request;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Checks what holds of a call in every state of its key space: the response fits the request, and shows only what some
 * request has sent. The search demands more, but a fault may excuse what it finds.
 */
final class StatelessRules {
    /** No store limits its requests to fewer bytes. */
    private static final int SMALL_BYTES = 256;

    /** A key with its value, or with the id of its lease. */
    private record Sent(String key, Object valueOrLease) {}

    private final Ruling ruling;
    /** The index of the first request for each. */
    private final Map<Sent, Long> firstSent = new HashMap<>();

    private StatelessRules(Ruling ruling) {
        this.ruling = ruling;
    }

    /** A space of one key is left out, because Kubernetes shares it with its own writes. */
    static void check(History history, Ruling ruling) {
        List<ModelledCall> calls = ModelledCall.of(history).stream()
                .filter(call -> call.call().space().endsWith("/"))
                .toList();
        var rules = new StatelessRules(ruling);
        calls.forEach(rules::addPuts);
        for (ModelledCall call : calls) {
            Answer response = call.response();
            (response == null
                            ? refusal(call)
                            : rules.problem(
                                    call.request(), response, call.operation().completed()))
                    .ifPresent(what -> rules.report(call.operation(), what));
        }
        List<String> prefixes =
                calls.stream().map(call -> call.call().space()).distinct().toList();
        history.watches().stream()
                .filter(stream -> stream.watch().binary()
                        && prefixes.stream().anyMatch(stream.watch().prefix()::startsWith))
                .forEach(rules::events);
    }

    private void addPuts(ModelledCall call) {
        for (Request leaf : call.request().leaves()) {
            if (leaf instanceof Request.Put put) {
                firstSent.merge(
                        new Sent(put.key(), put.value()), call.operation().index(), Math::min);
                firstSent.merge(new Sent(put.key(), 0L), call.operation().index(), Math::min);
                firstSent.merge(
                        new Sent(put.key(), put.lease()), call.operation().index(), Math::min);
            }
        }
    }

    private static Optional<String> refusal(ModelledCall call) {
        String error = String.valueOf(call.operation().error());
        if (!(call.request() instanceof Request.Range read)) {
            return Optional.empty();
        }
        boolean groundless = (Set.of("compacted", "future-revision").contains(error) && read.revision() == 0)
                || (error.equals("empty-key") && !read.range().key().isEmpty())
                || (error.equals("request-too-large")
                        && read.range().key().length() + read.range().end().length() < SMALL_BYTES);
        return when(groundless, "is the error " + error + ", which the request cannot cause");
    }

    private Optional<String> problem(Request request, Answer response, long index) {
        if (request instanceof Request.Range read && response instanceof Answer.Range range) {
            return keyValues(range.kvs(), read.range(), !read.keysOnly(), index).or(() -> range(read, range));
        } else if (request instanceof Request.Put put && response instanceof Answer.Put answer) {
            return keyValues(Stream.ofNullable(answer.prev()).toList(), KeyRange.of(put.key()), true, index);
        } else if (request instanceof Request.DeleteRange delete && response instanceof Answer.DeleteRange answer) {
            return keyValues(answer.prevs(), delete.range(), true, index);
        } else if (request instanceof Request.Txn txn && response instanceof Answer.Txn answer) {
            List<Request> branch = answer.succeeded() ? txn.success() : txn.failure();
            return when(branch.size() != answer.answers().size(), "does not have one response for each operation")
                    .or(() -> IntStream.range(0, branch.size())
                            .mapToObj(
                                    i -> problem(branch.get(i), answer.answers().get(i), index))
                            .flatMap(Optional::stream)
                            .findFirst());
        } else if (request instanceof Request.LeaseGrant grant && response instanceof Answer.LeaseGrant answer) {
            return when(
                    answer.id() == 0
                            || (grant.id() != 0 && grant.id() != answer.id())
                            || answer.ttlSeconds() < Math.max(1, grant.ttlSeconds()),
                    "grants another lease than was requested");
        }
        return when(
                !(request instanceof Request.LeaseRevoke || request instanceof Request.Nothing),
                "answers another kind of request");
    }

    private static Optional<String> range(Request.Range read, Answer.Range range) {
        List<KeyValue> kvs = range.kvs();
        int direction = read.order() == Request.SortOrder.DESCEND ? -1 : 1;
        boolean isWhole = !read.countOnly() && !range.more() && read.bounds().equals(Request.Bounds.NONE);
        if (isWhole ? range.count() != kvs.size() : range.count() < kvs.size()) {
            return Optional.of("has a count that does not fit its keys");
        }
        return when(
                read.target() == Request.SortTarget.KEY
                        && IntStream.range(1, kvs.size())
                                .anyMatch(i -> Integer.signum(kvs.get(i - 1)
                                                        .key()
                                                        .compareTo(kvs.get(i).key()))
                                                * direction
                                        > 0),
                "is not sorted");
    }

    private Optional<String> keyValues(List<KeyValue> kvs, KeyRange requested, boolean hasValues, long index) {
        if (kvs.stream().map(KeyValue::key).distinct().count() < kvs.size()) {
            return Optional.of("lists a key twice");
        }
        for (KeyValue kv : kvs) {
            String key = ByteText.escape(kv.key());
            if (!requested.contains(kv.key())) {
                return Optional.of("shows " + key + ", which it did not ask for");
            } else if (kv.create() > kv.mod()
                    || kv.version() - 1 > kv.mod() - kv.create()
                    || (kv.version() == 1 && kv.create() != kv.mod())) {
                return Optional.of("shows " + key + " with a version and revisions that contradict each other");
            } else if (!wasSent(kv.key(), kv.lease(), index) || (hasValues && !wasSent(kv.key(), kv.value(), index))) {
                return Optional.of("shows " + key + " with a value or a lease that no request had sent");
            }
        }
        return Optional.empty();
    }

    private void events(WatchStream stream) {
        for (WatchStream.Response response : stream.responses()) {
            response.events().stream()
                    .flatMap(event -> Stream.of(event.delete() ? null : event.kv(), event.prev()))
                    .filter(Objects::nonNull)
                    .filter(kv -> !wasSent(kv, response.index()))
                    .findFirst()
                    .ifPresent(kv -> report(
                            stream.request(),
                            "shows " + ByteText.escape(kv.key())
                                    + " with a value or a lease that no request had sent"));
        }
    }

    private boolean wasSent(Kv kv, long index) {
        String key = ByteText.expandOrKeep(kv.key());
        return wasSent(key, kv.lease(), index) && wasSent(key, ByteText.expandOrKeep(kv.value()), index);
    }

    private boolean wasSent(String key, Object valueOrLease, long index) {
        return firstSent.getOrDefault(new Sent(key, valueOrLease), Long.MAX_VALUE) < index;
    }

    private static Optional<String> when(boolean wrong, String what) {
        return wrong ? Optional.of(what) : Optional.empty();
    }

    private void report(Operation operation, String what) {
        ruling.anomaly(ViolationExcuses.inexcusable(
                "wrong-response", "The response to #" + operation.index() + " " + what + ".", operation));
    }
}
