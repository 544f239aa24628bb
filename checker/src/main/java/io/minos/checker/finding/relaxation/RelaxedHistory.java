package io.minos.checker.finding.relaxation;

import io.minos.checker.check.facts.LossWindows;
import io.minos.checker.check.facts.OrderedStep;
import io.minos.checker.history.Action;
import io.minos.checker.history.Event;
import io.minos.checker.history.F;
import io.minos.checker.history.ObjectAction;
import io.minos.checker.history.Operation;
import io.minos.checker.linear.Budget;
import io.minos.checker.rule.ledger.LedgerJudge;
import io.minos.checker.rule.weak.AccessSearch;
import io.minos.checker.txn.ConsistencyModel;
import io.minos.checker.txn.isolation.Decision;
import io.minos.checker.txn.isolation.FoundOrder;
import io.minos.checker.txn.isolation.IsolationSearch;
import io.minos.checker.txn.isolation.TxnTable;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/** The operations on one object, rewritten so that they are linearizable if they satisfy a weaker guarantee. */
final class RelaxedHistory {
    private static final long BEFORE_ALL = -1;

    /** What a step stands for. A compare-and-set that is not atomic is a comparison and an update. */
    enum Role {
        EXACT,
        STALE_READ,
        COMPARISON,
        UPDATE,
        REPETITION,
        FAILED_WRITE
    }

    /** The operation from which a step comes. */
    record Source(Operation operation, Role role) {}

    private final WeakerGuarantee guarantee;
    private final FaultPeriods periods;
    private final Set<Long> atomic;
    private final List<Operation> steps = new ArrayList<>();
    private final List<Source> sources = new ArrayList<>();
    /** These have no step, since they fit every state. */
    private final List<Operation> wrongRefusals = new ArrayList<>();
    /** The values that the object has certainly held. */
    private final Set<String> held = new HashSet<>();

    RelaxedHistory(List<Operation> operations, WeakerGuarantee guarantee, FaultPeriods periods) {
        this(operations, guarantee, periods, Set.of());
    }

    /** @param atomic the indices of the compare-and-sets that may not lose an update */
    RelaxedHistory(List<Operation> operations, WeakerGuarantee guarantee, FaultPeriods periods, Set<Long> atomic) {
        this.atomic = atomic;
        // The search for the order of a counter cannot tell the losses of acknowledged additions from the others.
        this.guarantee = operations.stream().anyMatch(one -> one.action() instanceof ObjectAction)
                ? guarantee.with(Relaxation.DIRTY_READ, Set.of())
                : guarantee;
        this.periods = periods;
        operations.stream()
                .filter(Operation::didChange)
                .flatMap(write -> write.effects().writes().stream())
                .flatMap(write -> Stream.ofNullable(write.value()))
                .forEach(held::add);
        for (Operation operation : operations) {
            if (!operation.failed()) addResponse(operation);
            if (!operation.action().readOnly()) addFurtherEffects(operation);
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
            if (action instanceof Action.Cas cas && cas.seen() == null && allows(Relaxation.WRONG_REFUSAL, one)) {
                wrongRefusals.add(one);
                return;
            }
            boolean isStale = allows(Relaxation.STALE_READ, one) && !one.f().equals(F.FINAL_READ);
            add(one, isStale ? Role.STALE_READ : Role.EXACT, isStale ? BEFORE_ALL : one.index(), one.ok(), action);
        } else if (action instanceof Action.Cas cas
                && allows(Relaxation.LOST_UPDATE, one)
                && !atomic.contains(one.index())
                && (one.ok() || cas.expect() == null || held.contains(cas.expect()))) {
            if (one.ok()) add(one, Role.COMPARISON, BEFORE_ALL, true, ObjectHistory.read(cas.key(), cas.expect()));
            add(one, Role.UPDATE, one.index(), one.ok(), new Action.Write(cas.key(), cas.value()));
        } else {
            steps.add(one);
            sources.add(new Source(one, Role.EXACT));
        }
    }

    private void addFurtherEffects(Operation one) {
        Action request = request(one.action());
        boolean isRefused = !one.mayHaveChanged();
        if (isRefused && allows(Relaxation.FAILED_WRITE, one)) {
            add(
                    one,
                    Role.FAILED_WRITE,
                    one.index(),
                    false,
                    one.ok() && request instanceof Action.Cas cas ? new Action.Write(cas.key(), cas.value()) : request);
        }
        if (one.failed()) return;
        // A restart may replay any earlier write.
        OptionalLong again = periods.after(guarantee.after(Relaxation.REPEATED_WRITE))
                .filter(period -> period.to() >= one.index())
                .mapToLong(LossWindows.Window::from)
                .min();
        if (again.isPresent()) {
            add(one, Role.REPETITION, Math.max(one.index(), again.getAsLong()), false, request);
        } else if (allows(Relaxation.RETRIED_WRITE, one)) {
            // To perform a plain write twice in a row is to perform it once, so its copy need not be optional.
            boolean isOptional = isRefused || !one.ok() || request instanceof ObjectAction;
            if (isOptional || !(request instanceof Action.Cas)) {
                add(one, Role.REPETITION, one.index(), !isOptional, request);
            }
        }
    }

    static Action request(Action action) {
        if (action instanceof Action.Cas cas) return new Action.Cas(cas.key(), cas.expect(), cas.value());
        if (action instanceof Action.Write write) return new Action.Write(write.key(), write.value());
        if (action instanceof Action.Delete delete) return new Action.Delete(delete.key());
        return action instanceof Action.Txn txn
                ? new Action.Txn(txn.micros().stream()
                        .filter(one -> !(one instanceof Action.Micro.Read))
                        .toList())
                : action;
    }

    private void add(Operation of, Role role, long from, boolean isCertain, Action action) {
        sources.add(new Source(of, role));
        steps.add(new Operation(
                from,
                isCertain ? of.completed() : Operation.NEVER,
                of.invokedNanos(),
                of.completedNanos(),
                of.process(),
                of.node(),
                of.f(),
                isCertain ? Event.Type.OK : Event.Type.INFO,
                action,
                null,
                null));
    }

    /** Returns nothing if the search gives up. */
    Optional<Boolean> isLegal(Budget budget) {
        LossWindows losses = periods.losses(guarantee);
        return isCounter()
                ? LedgerJudge.isLinearizable(steps, losses, budget, order -> {})
                : IsolationSearch.isStrictlySerializable(table(), losses, budget, order -> {});
    }

    /** Returns an order of the steps; an empty one if the search finds none. */
    List<OrderedStep> order(Budget budget) {
        List<OrderedStep> order = new ArrayList<>();
        LossWindows losses = periods.losses(guarantee);
        if (isCounter()) {
            LedgerJudge.isLinearizable(steps, losses, budget, order::addAll);
        } else {
            TxnTable numbered = AccessSearch.withoutSessions(
                    steps, LongStream.range(0, steps.size()).boxed().toList());
            IsolationSearch.isStrictlySerializable(numbered, losses, budget, found -> order.addAll(inOrder(found)));
        }
        return order;
    }

    private static Collection<OrderedStep> inOrder(FoundOrder found) {
        Map<Integer, OrderedStep> byTime = new TreeMap<>();
        for (FoundOrder.Entry entry : found.entries()) {
            byTime.put(entry.commit(), new OrderedStep((int) entry.operation(), false));
            if (entry.isLost()) byTime.put(entry.loss(), new OrderedStep((int) entry.operation(), true));
        }
        return byTime.values();
    }

    Source source(int step) {
        return sources.get(step);
    }

    List<Operation> wrongRefusals() {
        return wrongRefusals;
    }

    /** Returns the names of the relaxations, with the losses that the store's own guarantees allow. */
    List<String> allowed() {
        return (periods.losses(guarantee.with(Relaxation.DIRTY_READ, Set.of())).isEmpty()
                        ? guarantee
                        : guarantee.with(Relaxation.LOST_WRITE, WeakerGuarantee.ALWAYS))
                .names();
    }

    private boolean isCounter() {
        return steps.stream().anyMatch(step -> step.action() instanceof ObjectAction);
    }

    /** Returns the indices of a few operations that contradict each other; none if the search cannot tell. */
    List<Long> contradiction(Budget budget) {
        return !isCounter()
                        && IsolationSearch.decide(
                                        table(),
                                        ConsistencyModel.STRICT_SERIALIZABLE,
                                        periods.losses(guarantee),
                                        budget)
                                instanceof Decision.Refuted refuted
                ? refuted.anomaly().operations().stream().distinct().sorted().toList()
                : List.of();
    }

    private TxnTable table() {
        return AccessSearch.withoutSessions(
                steps, sources.stream().map(one -> one.operation().index()).toList());
    }
}
