package io.minos.checker.rule.etcd.election;

import io.minos.checker.check.Check;
import io.minos.checker.check.Ruling;
import io.minos.checker.check.facts.Leases;
import io.minos.checker.history.ElectionAction;
import io.minos.checker.history.History;
import io.minos.checker.history.Operation;
import io.minos.checker.history.Quantity;
import io.minos.checker.linear.Budget;
import io.minos.checker.rule.lease.LeaseCheck;
import io.minos.checker.rule.lease.LeaseLives;
import io.minos.checker.rule.lease.LeaseResponses;
import io.minos.checker.verdict.CheckResult;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;

/**
 * Judges etcd's lock service or its election service. The kinds of anomaly:
 *
 * <ul>
 *   <li>two-holders: a key was first while an older one had to exist.
 *   <li>wrong-refusal: no leader was reported, or a proclamation was refused, while the leader's key had to exist.
 *   <li>gone: one of the above, or a renewal, shows that a lease ended while an answered renewal covered it.
 *   <li>unreleased, not-leader: a key was first, or could proclaim, after it was deleted.
 *   <li>out-of-order: the holders do not follow each other in the order of their keys' creation, or an
 *       observer misses a value.
 *   <li>wrong-key: a key, lease, value, version or revision is not the one that the requests made.
 *   <li>outlives: a key was first long after its lease must have expired.
 * </ul>
 */
public final class ElectionCheck implements Check {
    private static final double DRIFT = 0.01;
    /** So many streams must have had something to deliver before their silence counts. */
    private static final int SILENT_STREAMS_MIN = 3;

    private final String name;
    private final Class<? extends ElectionAction> acquisition;

    private ElectionCheck(String name, Class<? extends ElectionAction> acquisition) {
        this.name = name;
        this.acquisition = acquisition;
    }

    public static ElectionCheck ofLocks() {
        return new ElectionCheck("lock-service", ElectionAction.Lock.class);
    }

    public static ElectionCheck ofElections() {
        return new ElectionCheck("election", ElectionAction.Campaign.class);
    }

    @Override
    public String name() {
        return name;
    }

    @Override
    public boolean concerns(History history) {
        return !history.operations(acquisition).isEmpty();
    }

    @Override
    public CheckResult check(History history, Budget budget) {
        Ruling ruling = new Ruling(
                name,
                "One candidate is first at a time, in the order of arrival, until it resigns or its lease ends.",
                history);
        Map<String, List<Operation>> byName = new TreeMap<>();
        history.operations(acquisition)
                .forEach(call -> byName.putIfAbsent(call.action().firstKey(), new ArrayList<>()));
        history.operations(ElectionAction.class).stream()
                .filter(call -> byName.containsKey(call.action().firstKey()))
                .forEach(call -> byName.get(call.action().firstKey()).add(call));
        long acquisitions = 0;
        for (List<Operation> calls : byName.values()) {
            acquisitions += new CandidateQueue(history, calls, DRIFT, ruling).judge();
            doubtSilentObservers(calls, ruling);
        }
        if (!new LeaseCheck().concerns(history)) {
            Leases.of(history).all().forEach(new LeaseLives(history, DRIFT, ruling)::judge);
            LeaseResponses.check(history, ruling);
        }
        long reads = byName.values().stream()
                .flatMap(List::stream)
                .filter(call -> call.ok() && call.action().readOnly())
                .count();
        ruling.fact("acquisitions", acquisitions);
        ruling.fact("reads", reads);
        if (acquisitions <= byName.size()) {
            ruling.tooLittleLoad("no candidate took over from another");
        }
        return ruling.result(
                Quantity.of(acquisitions, "holder") + ", one at a time, as " + Quantity.of(reads, "read") + " confirm");
    }

    /**
     * etcd promises no time by which a stream delivers, so silence is no violation. But if no stream ever gets past its first
     * response although the leader's value changes, nothing shows that {@code Observe} works.
     */
    private static void doubtSilentObservers(List<Operation> calls, Ruling ruling) {
        List<Operation> streams = calls.stream()
                .filter(call -> call.ok() && call.action() instanceof ElectionAction.Observe)
                .toList();
        if (streams.stream().anyMatch(stream -> responses(stream).size() > 1)) {
            return;
        }
        long silent = streams.stream()
                .filter(stream -> calls.stream().anyMatch(call -> isUndelivered(call, stream)))
                .count();
        if (silent >= SILENT_STREAMS_MIN) {
            ruling.doubt("no Observe stream delivered a change, although the leader or its value changed during "
                    + silent + " of them");
        }
    }

    private static boolean isUndelivered(Operation change, Operation stream) {
        return change.ok()
                && (change.action() instanceof ElectionAction.Proclaim
                        || change.action() instanceof ElectionAction.Campaign)
                && change.completed() > stream.index()
                && change.completed() < stream.completed()
                && responses(stream).stream().allMatch(response -> response.revision() < change.revision());
    }

    private static List<ElectionAction.Observed> responses(Operation stream) {
        return Objects.requireNonNull(((ElectionAction.Observe) stream.action()).responses());
    }
}
