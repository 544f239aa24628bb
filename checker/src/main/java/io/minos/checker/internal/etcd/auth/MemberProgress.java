package io.minos.checker.internal.etcd.auth;

import io.minos.checker.history.ApiCall;
import io.minos.checker.history.AuthCall;
import io.minos.checker.history.Event;
import io.minos.checker.history.F;
import io.minos.checker.history.History;
import io.minos.checker.history.Operation;
import java.util.HashMap;
import java.util.Map;
import java.util.NavigableMap;
import java.util.NavigableSet;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Bounds how far a member can lag. One that has answered a linearizable call has applied every change that completed
 * before that call was invoked, until it is restarted.
 */
final class MemberProgress {
    /** For each member, the invocations of the linearizable calls that it answered, by their completions. */
    private final Map<String, NavigableMap<Long, Long>> answered = new HashMap<>();
    private final Map<String, NavigableSet<Long>> restarts = new HashMap<>();

    MemberProgress(History history) {
        for (Operation call : history.operations(ApiCall.class, AuthCall.class)) {
            if (call.ok() && !call.action().serializable()) {
                answered.computeIfAbsent(String.valueOf(call.node()), absent -> new TreeMap<>()).put(call.completed(), call.index());
            }
        }
        for (Event note : history.notes(F.NODE_STATE)) {
            if (note.value() != null) {
                restarts.computeIfAbsent(note.value().path("node").asText(), absent -> new TreeSet<>()).add(note.index());
            }
        }
    }

    /** Returns an index such that the operation's member had applied all changes that completed before it. */
    long appliedBefore(Operation operation) {
        Map.Entry<Long, Long> last = answered.getOrDefault(String.valueOf(operation.node()), new TreeMap<>()).lowerEntry(operation.index());
        return last == null || mayRestart(last.getValue(), operation) ? 0 : last.getValue();
    }

    /** Returns whether the operation's member stopped or started between an index and the operation's completion. */
    boolean mayRestart(long from, Operation operation) {
        Long next = restarts.getOrDefault(String.valueOf(operation.node()), new TreeSet<>()).higher(from);
        return next != null && next < operation.completed();
    }
}
