package io.minos.checker.rule.etcd.api;

import io.minos.checker.check.facts.Timeline;
import io.minos.checker.history.ApiCall;
import io.minos.checker.history.ByteText;
import io.minos.checker.history.History;
import io.minos.checker.history.Kv;
import io.minos.checker.history.Operation;
import io.minos.checker.history.WatchStream;
import io.minos.checker.model.etcd.Answer;
import io.minos.checker.model.etcd.KeyValue;
import io.minos.checker.model.etcd.Request;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The events that the responses to the {@link ApiCall}s prove by themselves. Their values are not unique, so an event is
 * known by its revision, and not by who wrote its value. {@link CallOrder} holds the watches to all other changes.
 */
public final class CallEvents {
    private final RewrittenKeys rewritten;
    private final List<Timeline.Known> known = new ArrayList<>();
    private final Timeline timeline;
    /** By key and value, the first invocation that may have put it. */
    private final Map<List<String>, Long> firstPuts = new HashMap<>();

    private CallEvents(History history) {
        List<ModelledCall> calls = ModelledCall.of(history);
        rewritten = new RewrittenKeys(calls);
        for (ModelledCall call : calls) {
            if (call.operation().failed()) continue;
            call.puts()
                    .forEach(put -> firstPuts.putIfAbsent(
                            List.of(put.key(), put.value()), call.operation().index()));
            for (ModelledCall.Part part : call.performed()) {
                if (part.request() instanceof Request.Put put && !put.ignoreValue()) {
                    add(call.operation(), put.key(), put.value());
                }
                if (part.request() instanceof Request.DeleteRange delete
                        && part.response() instanceof Answer.DeleteRange gone
                        && gone.deleted() > 0) {
                    (delete.range().end().isEmpty()
                                    ? Stream.of(delete.range().key())
                                    : gone.prevs().stream().map(KeyValue::key))
                            .forEach(key -> add(call.operation(), key, null));
                }
            }
        }
        timeline = new Timeline(
                history,
                known,
                history.watches().stream()
                        .filter(stream -> stream.watch().binary())
                        .toList(),
                event -> !isWithinTransaction(event));
    }

    public static CallEvents of(History history) {
        return history.derived(CallEvents.class, CallEvents::new);
    }

    private void add(Operation maker, String bytes, @Nullable String value) {
        String key = ByteText.abbreviate(bytes);
        if (rewritten.contains(key, maker.revision())) return;
        known.add(new Timeline.Known(
                key,
                maker.revision(),
                value == null ? null : ByteText.abbreviate(value),
                null,
                Timeline.Source.ACKNOWLEDGED,
                maker.index(),
                maker.completedNanos(),
                List.of()));
    }

    public Timeline timeline() {
        return timeline;
    }

    /** Returns whether the event shows a state within a transaction; see {@link RewrittenKeys}. */
    public boolean isWithinTransaction(WatchStream.WatchEvent event) {
        return rewritten.contains(event.kv().key(), event.revision());
    }

    /** Returns whether a call that began before this line may have put the value. */
    public boolean mayBeWritten(@Nullable Kv kv, long line) {
        return kv == null
                || firstPuts.getOrDefault(
                                List.of(ByteText.expandOrKeep(kv.key()), ByteText.expandOrKeep(kv.value())),
                                Operation.NEVER)
                        < line;
    }
}
