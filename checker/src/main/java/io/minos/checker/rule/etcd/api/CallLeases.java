package io.minos.checker.rule.etcd.api;

import io.minos.checker.history.ApiCall;
import io.minos.checker.history.Event;
import io.minos.checker.history.History;
import io.minos.checker.history.Operation;
import io.minos.checker.model.etcd.Answer;
import io.minos.checker.model.etcd.Request;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Says whether a lease of the {@link ApiCall}s can have been absent during an operation. A grant makes no revision, so
 * this goes by real time.
 */
public final class CallLeases {
    private final Map<Long, List<ModelledCall>> grants = new HashMap<>();
    private final Map<Long, List<Operation>> revocations = new HashMap<>();
    private final long runSeconds;

    public static CallLeases of(List<ModelledCall> calls, History history) {
        List<Event> events = history.events();
        return new CallLeases(
                calls, events.isEmpty() ? 0 : events.get(events.size() - 1).timeNanos() / 1_000_000_000);
    }

    private CallLeases(List<ModelledCall> calls, long runSeconds) {
        this.runSeconds = runSeconds;
        for (ModelledCall call : calls) {
            if (call.operation().failed()) {
                continue;
            }
            if (call.request() instanceof Request.LeaseGrant grant) {
                long id = call.response() instanceof Answer.LeaseGrant granted ? granted.id() : grant.id();
                grants.computeIfAbsent(id, absent -> new ArrayList<>()).add(call);
            } else if (call.request() instanceof Request.LeaseRevoke revoke) {
                revocations
                        .computeIfAbsent(revoke.id(), absent -> new ArrayList<>())
                        .add(call.operation());
            }
        }
    }

    boolean mayBeGranted(long id) {
        return id != 0 && grants.containsKey(id);
    }

    /** Returns whether the lease can have been absent during the operation, by the doing of other operations. */
    public boolean mayBeAbsent(long id, Operation during) {
        return grants.getOrDefault(id, List.of()).stream()
                .noneMatch(grant -> grant.operation().completed() < during.index()
                        && !mayExpire(grant)
                        && revocations(id, during)
                                .noneMatch(revocation -> revocation.index() < during.completed()
                                        && revocation.completed()
                                                > grant.operation().index()));
    }

    private Stream<Operation> revocations(long id, Operation operation) {
        return revocations.getOrDefault(id, List.of()).stream().filter(other -> other.index() != operation.index());
    }

    /** Returns whether the lease's time to live is short enough to end within the run, on a clock twice as fast. */
    private boolean mayExpire(ModelledCall grant) {
        return ((Request.LeaseGrant) grant.request()).ttlSeconds() <= 2 * runSeconds + 2;
    }
}
