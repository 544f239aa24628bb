package io.minos.checker.rule.etcd.admin;

import io.minos.checker.check.facts.Calm;
import io.minos.checker.history.Action.Administration;
import io.minos.checker.history.Action.Alarm;
import io.minos.checker.history.History;
import io.minos.checker.history.Operation;
import io.minos.checker.history.index.EventIndex;
import io.minos.checker.history.index.FaultTrait;
import io.minos.checker.history.index.RecordedFault;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/**
 * When an alarm certainly stood, and what may have raised or disarmed it. Alarms are raised, listed and disarmed through
 * the Raft log, so every member's answer is linearizable.
 */
final class AlarmTimeline {
    /** The client's name for "etcdserver: mvcc: database space exceeded". */
    static final String NO_SPACE = "no-space";
    /** Within this time of a stable cluster, a proposal is applied everywhere or lost for good. */
    static final long SETTLES_NANOS = 5_000_000_000L;

    /**
     * From the answer that listed the alarm to the invocation that may have ended it.
     *
     * @param to an index of the history
     */
    record Standing(Alarm alarm, Operation listed, long to) {
        boolean covers(Operation operation) {
            return operation.index() > listed.completed() && operation.completed() < to;
        }
    }

    private final Calm calm;
    private final List<Operation> listings;
    private final List<Operation> disarmings;
    private final EventIndex events;
    private final List<Standing> standings = new ArrayList<>();

    AlarmTimeline(History history) {
        calm = Calm.of(history);
        events = EventIndex.of(history);
        listings = history.operations(Administration.Alarms.class).stream()
                .filter(Operation::ok)
                .toList();
        disarmings = history.operations(Administration.Disarm.class).stream()
                .filter(one -> !one.failed())
                .toList();
        for (Operation listing : listings) {
            for (Alarm alarm : shown(listing)) {
                long to = disarmingsAfter(listing, alarm)
                        .mapToLong(Operation::index)
                        .min()
                        .orElse(Long.MAX_VALUE);
                boolean known = standings.stream().anyMatch(one -> one.alarm().equals(alarm) && one.covers(listing));
                if (to > listing.completed() && !known) {
                    standings.add(new Standing(alarm, listing, to));
                }
            }
        }
    }

    /** Returns the alarms that a listing or a disarming has found raised. */
    static List<Alarm> shown(Operation operation) {
        List<Alarm> alarms = operation.action() instanceof Administration.Alarms listing
                ? listing.alarms()
                : operation.action() instanceof Administration.Disarm disarm ? disarm.disarmed() : null;
        return alarms == null ? List.of() : alarms;
    }

    static boolean isNoSpace(Alarm alarm) {
        return alarm.kind().equals(Alarm.NOSPACE);
    }

    static Alarm asked(Operation disarming) {
        return ((Administration.Disarm) disarming.action()).alarm();
    }

    /** Returns the answered listings. */
    List<Operation> listings() {
        return listings;
    }

    /** Returns the disarmings that may have taken effect. */
    List<Operation> disarmings() {
        return disarmings;
    }

    List<Standing> standings() {
        return standings;
    }

    /** Returns the disarmings of the alarm that may take effect after the operation was invoked. */
    Stream<Operation> disarmingsAfter(Operation operation, Alarm alarm) {
        return disarmings.stream().filter(disarm -> asked(disarm).equals(alarm) && mayApplyAfter(disarm, operation));
    }

    /** A request with an unknown outcome does not stay possible for ever. */
    boolean mayApplyAfter(Operation request, Operation operation) {
        return request.indefinite()
                ? !hasSettled(request.completedNanos(), operation)
                : request.completed() > operation.index();
    }

    /** Returns whether the cluster has been stable for long enough between that time and the operation. */
    boolean hasSettled(long nanos, Operation operation) {
        long stableSince = Math.max(nanos, calm.sinceNanos(operation.invokedNanos()));
        return stableSince < Long.MAX_VALUE && operation.invokedNanos() - stableSince >= SETTLES_NANOS;
    }

    /** Returns whether a member may lag at the operation, since a fault or a change of leader came just before it. */
    boolean mayLag(Operation operation) {
        return calm.sinceNanos(operation.invokedNanos()) != 0 && !hasSettled(0, operation);
    }

    /** Returns, for each fault with this trait that was injected before the operation ended, when it was healed. */
    LongStream healedNanos(FaultTrait trait, Operation operation) {
        return events.faults(trait).stream()
                .filter(fault -> fault.injectedNanos() <= operation.completedNanos())
                .mapToLong(RecordedFault::healedNanos);
    }
}
