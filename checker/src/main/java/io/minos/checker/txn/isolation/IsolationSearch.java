package io.minos.checker.txn.isolation;

import io.minos.checker.check.facts.LossWindows;
import io.minos.checker.linear.Budget;
import io.minos.checker.txn.ConsistencyModel;
import io.minos.checker.txn.isolation.ReadSources.ImpossibleRead;
import io.minos.checker.txn.isolation.ReadSources.Undecidable;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Decides whether a history satisfies an isolation level. The solver proposes an order, the replay answers with the
 * constraints that the order violates, and they repeat that until an order passes or the constraints contradict each
 * other.
 */
public final class IsolationSearch {
    /** The steps that may go into finding losses that the explanation does not need. */
    private static final long PRUNING_STEPS = 30_000_000;

    final OrderEvents events;
    private final StepMeter meter;
    private final int @Nullable [] order;
    private final int[] core;

    /** Searches. @throws ImpossibleRead, Undecidable and StepMeter.Exhausted as their names say */
    IsolationSearch(TxnTable table, IsolationRules rules, LossWindows windows, StepMeter meter) {
        this.meter = meter;
        events = new OrderEvents(table, rules, windows, meter);
        // The solver is no field, so that the verifier can have its memory.
        var solver = new OrderSolver(
                events.constraints, events.priorities(), event -> events.kind(event) == OrderEvents.Kind.LOSS, meter);
        int[] candidate = solver.solve();
        while (candidate != null && !new OrderReplay(events, candidate, meter).run()) candidate = solver.solve();
        order = candidate;
        core = candidate == null ? solver.core() : new int[0];
    }

    /** The search allows losses only if no order without them exists. */
    public static Decision decide(TxnTable table, ConsistencyModel level, LossWindows windows, Budget budget) {
        IsolationRules rules = IsolationRules.of(level);
        Optional<OrderCertificate> likely = LikelyOrder.of(table, rules, budget);
        if (likely.isPresent()) {
            return proof(table, rules, LossWindows.NONE, likely.get(), new StepMeter(Budget.unlimited()));
        }
        if (!windows.isEmpty()) {
            try {
                var meter = new StepMeter(budget.share(2));
                var search = new IsolationSearch(table, rules, LossWindows.NONE, meter);
                if (search.order != null) return proof(table, rules, LossWindows.NONE, search.certificate(), meter);
            } catch (ImpossibleRead | Undecidable | StepMeter.Exhausted e) {
                // The search with losses decides.
            }
        }
        try {
            var meter = new StepMeter(budget.share(1));
            Neighbourhoods.interleave(meter, table, rules, windows, budget);
            var search = new IsolationSearch(table, rules, windows, meter);
            meter.cancelAlarm();
            if (search.order == null) return new Decision.Refuted(CoreShrinker.explain(search, windows, level));
            return proof(table, rules, windows, search.certificate(), meter);
        } catch (Neighbourhoods.Refuted e) {
            return new Decision.Refuted(e.shrinker.explain(e.part, level));
        } catch (ImpossibleRead e) {
            return new Decision.Refuted(ContradictionText.of(table, e));
        } catch (Undecidable e) {
            return new Decision.Undecided(e.getMessage());
        } catch (StepMeter.Exhausted e) {
            return new Decision.Undecided("the search for an order ran out of time or memory");
        }
    }

    /**
     * Decides as {@link #decide} does, without the cost of a counterexample. Returns nothing if it gives up.
     *
     * @param found gets the order, if there is one
     */
    public static Optional<Boolean> isStrictlySerializable(
            TxnTable table, LossWindows windows, Budget budget, Consumer<FoundOrder> found) {
        IsolationRules rules = IsolationRules.of(ConsistencyModel.STRICT_SERIALIZABLE);
        try {
            var meter = new StepMeter(budget);
            var search = new IsolationSearch(table, rules, windows, meter);
            if (search.order == null) return Optional.of(false);
            OrderCertificate order = new OrderReplay(search.events, search.order, meter).certificate();
            OrderVerifier.verify(table, rules, windows, order, meter);
            found.accept(new FoundOrder(table, order));
            return Optional.of(true);
        } catch (ImpossibleRead e) {
            return Optional.of(false);
        } catch (Undecidable | StepMeter.Exhausted e) {
            return Optional.empty();
        }
    }

    boolean isRefuted() {
        return order == null;
    }

    /** Returns the constraints that contradict each other, if the history {@link #isRefuted}. */
    int[] core() {
        return core;
    }

    /** Returns the explanation, unless the history {@link #isRefuted}. */
    OrderCertificate certificate() {
        return new OrderReplay(events, withFewerLosses(Objects.requireNonNull(order)), meter).certificate();
    }

    /** It is static, so that the verifier can have the memory of the search. */
    private static Decision proof(
            TxnTable table, IsolationRules rules, LossWindows windows, OrderCertificate order, StepMeter meter) {
        OrderVerifier.verify(table, rules, windows, order, meter);
        return new Decision.Proved(
                windows.isEmpty()
                        ? List.of()
                        : IntStream.range(0, table.size())
                                .filter(txn -> order.losses[txn] != OrderCertificate.NEVER)
                                .mapToObj(table::id)
                                .distinct()
                                .toList(),
                new FoundOrder(table, order));
    }

    /** The solver may leave a loss behind that a later move has made needless. */
    private int[] withFewerLosses(int[] found) {
        int[] best = found;
        int[] losses = Arrays.stream(found)
                .takeWhile(event -> event != events.end)
                .filter(event -> events.kind(event) == OrderEvents.Kind.LOSS)
                .limit(PRUNING_STEPS / found.length / 8)
                .toArray();
        for (int loss : losses) {
            int[] without = IntStream.concat(Arrays.stream(best).filter(event -> event != loss), IntStream.of(loss))
                    .toArray();
            if (new OrderReplay(events, without, meter).run()) best = without;
        }
        return best;
    }
}
