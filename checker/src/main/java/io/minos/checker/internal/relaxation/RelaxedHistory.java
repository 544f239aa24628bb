package io.minos.checker.internal.relaxation;

import io.minos.checker.history.Action;
import io.minos.checker.history.Event;
import io.minos.checker.history.F;
import io.minos.checker.history.ObjectAction;
import io.minos.checker.history.Operation;
import io.minos.checker.internal.facts.LossWindows;
import io.minos.checker.internal.isolation.Decision;
import io.minos.checker.internal.isolation.IsolationSearch;
import io.minos.checker.internal.isolation.TxnTable;
import io.minos.checker.internal.weak.AccessSearch;
import io.minos.checker.internal.workload.ledger.LedgerJudge;
import io.minos.checker.linear.Budget;
import io.minos.checker.txn.ConsistencyModel;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.stream.Stream;

/** The operations on one object, rewritten so that they are linearizable if they satisfy a weaker guarantee. */
final class RelaxedHistory {
    private static final long BEFORE_ALL = -1;

    private final WeakerGuarantee guarantee;
    private final FaultPeriods periods;
    private final List<Operation> steps = new ArrayList<>();
    /** For each step, the index of the operation from which it comes. */
    private final List<Long> ids = new ArrayList<>();
    /** The values that the object has certainly held. */
    private final Set<String> held = new HashSet<>();

    RelaxedHistory(List<Operation> operations, WeakerGuarantee guarantee, FaultPeriods periods) {
        this.guarantee = guarantee;
        this.periods = periods;
        operations.stream().filter(Operation::didChange).flatMap(write -> write.effects().writes().stream())
                .flatMap(write -> Stream.ofNullable(write.value())).forEach(held::add);
        for (Operation operation : operations) {
            if (!operation.failed()) addResponse(operation);
            if (!operation.action().readOnly()) addFurtherEffects(operation);
            while (ids.size() < steps.size()) ids.add(operation.index());
        }
    }

    private boolean allows(Relaxation relaxation, long from, long to) {
        return periods.after(guarantee.after(relaxation)).anyMatch(one -> one.from() <= to && from <= one.to());
    }

    private boolean allows(Relaxation relaxation, Operation operation) {
        return allows(relaxation, operation.index(), operation.completed());
    }

    private void addResponse(Operation one) {
        Action action = one.action();
        if (!one.mayHaveChanged()) {
            if (action instanceof Action.Cas cas && cas.seen() == null && allows(Relaxation.WRONG_REFUSAL, one)) return;
            boolean isStale = allows(Relaxation.STALE_READ, one) && !one.f().equals(F.FINAL_READ);
            add(one, isStale ? BEFORE_ALL : one.index(), one.ok(), action);
        } else if (action instanceof Action.Cas cas && allows(Relaxation.LOST_UPDATE, one)
                && (one.ok() || cas.expect() == null || held.contains(cas.expect()))) {
            if (one.ok()) add(one, BEFORE_ALL, true, ObjectHistory.read(cas.key(), cas.expect()));
            add(one, one.index(), one.ok(), new Action.Write(cas.key(), cas.value()));
        } else {
            steps.add(one);
        }
    }

    private void addFurtherEffects(Operation one) {
        Action request = request(one.action());
        boolean isRefused = !one.mayHaveChanged();
        if (isRefused && allows(Relaxation.FAILED_WRITE, one)) {
            add(one, one.index(), false,
                    one.ok() && request instanceof Action.Cas cas ? new Action.Write(cas.key(), cas.value()) : request);
        }
        if (one.failed()) return;
        // A restart may replay any earlier write.
        OptionalLong again = periods.after(guarantee.after(Relaxation.REPEATED_WRITE))
                .filter(period -> period.to() >= one.index()).mapToLong(LossWindows.Window::from).min();
        if (again.isPresent()) {
            add(one, Math.max(one.index(), again.getAsLong()), false, request);
        } else if (allows(Relaxation.RETRIED_WRITE, one)) {
            // To perform a plain write twice in a row is to perform it once, so its copy need not be optional.
            if (isRefused || !one.ok() || request instanceof ObjectAction) add(one, one.index(), false, request);
            else if (!(request instanceof Action.Cas)) add(one, one.index(), true, request);
        }
    }

    private static Action request(Action action) {
        if (action instanceof Action.Cas cas) return new Action.Cas(cas.key(), cas.expect(), cas.value());
        if (action instanceof Action.Write write) return new Action.Write(write.key(), write.value());
        if (action instanceof Action.Delete delete) return new Action.Delete(delete.key());
        return action instanceof Action.Txn txn
                ? new Action.Txn(txn.micros().stream().filter(one -> !(one instanceof Action.Micro.Read)).toList())
                : action;
    }

    private void add(Operation of, long from, boolean isCertain, Action action) {
        steps.add(new Operation(from, isCertain ? of.completed() : Operation.NEVER, of.invokedNanos(),
                of.completedNanos(), of.process(), of.node(), of.f(), isCertain ? Event.Type.OK : Event.Type.INFO,
                action, null, null));
    }

    /** Returns nothing if the search gives up. */
    Optional<Boolean> isLegal(Budget budget) {
        return isCounter() ? LedgerJudge.isLinearizable(steps, periods.losses(guarantee), budget)
                : IsolationSearch.isStrictlySerializable(table(), periods.losses(guarantee), budget);
    }

    private boolean isCounter() {
        return steps.stream().anyMatch(step -> step.action() instanceof ObjectAction);
    }

    /** Returns the indices of a few operations that contradict each other; none if the search cannot tell. */
    List<Long> contradiction(Budget budget) {
        return !isCounter() && IsolationSearch.decide(table(), ConsistencyModel.STRICT_SERIALIZABLE,
                periods.losses(guarantee), budget) instanceof Decision.Refuted refuted
                ? refuted.anomaly().operations().stream().distinct().sorted().toList() : List.of();
    }

    private TxnTable table() {
        return AccessSearch.withoutSessions(steps, ids);
    }
}
