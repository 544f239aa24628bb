package io.minos.checker.internal.workload.counter;

import io.minos.checker.check.Ruling;
import io.minos.checker.history.ObjectAction;
import io.minos.checker.internal.workload.objects.WorkloadOperations.Performed;
import io.minos.checker.linear.Budget;
import io.minos.checker.linear.Finding;
import io.minos.checker.linear.Span;
import io.minos.checker.linear.justintime.JustInTime;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * Searches for a linearization of each bank or counter. Totals and bounds miss a transfer that is undone or applied in
 * part, and a counter that goes back. The search is exponential in the number of indeterminate writes, so it is
 * bounded, and the result says how many objects it left to the bounds alone.
 */
public final class LedgerSearch {
    private static final long WORDS_MIN = 500_000;
    private static final long WORDS_PER_OPERATION = 500;
    /** A search that is slow rarely ends at all, so the searches get only a part of the check's time. */
    private static final int TIME_DIVISOR = 4;
    private static final int PRECEDING_SHOWN = 3;

    private final Ruling ruling;
    private final Budget budget;
    private long linearizable;
    private long undecided;

    public LedgerSearch(Ruling ruling, Budget budget) {
        this.ruling = ruling;
        this.budget = budget.share(TIME_DIVISOR);
    }

    /** Searches unless a violation is known already, since a wrong total or bound is easier to read. */
    public void judge(Map<String, Long> initial, List<Performed> operations) {
        if (ruling.hasAnomalies()) return;
        Ledger ledger = new Ledger(initial);
        List<Span<ObjectAction>> spans = operations.stream().filter(one -> !one.operation().failed())
                .map(one -> new Span<>(one.operation().index(), one.operation().index(), one.operation().completed(),
                        one.action())).toList();
        // Most requests that time out in a partition have no effect, and an order without them is found quickly.
        List<Span<ObjectAction>> definite = spans.stream().filter(span -> !span.optional()).toList();
        Finding finding = search(definite, ledger);
        if (!(finding instanceof Finding.Linearizable) && definite.size() < spans.size()) finding = search(spans, ledger);
        if (finding instanceof Finding.NotLinearizable violation) report(violation, ledger, operations);
        else if (finding instanceof Finding.Linearizable) linearizable++;
        else undecided++;
    }

    private Finding search(List<Span<ObjectAction>> spans, Ledger ledger) {
        return JustInTime.both().check(spans, ledger, budget.limited(WORDS_MIN + WORDS_PER_OPERATION * spans.size()));
    }

    private void report(Finding.NotLinearizable violation, Ledger ledger, List<Performed> operations) {
        List<Long> order = violation.prefix();
        List<Long> involved = new ArrayList<>(order.subList(Math.max(0, order.size() - PRECEDING_SHOWN), order.size()));
        List<String> steps = new ArrayList<>();
        for (long index : involved) {
            operations.stream().filter(one -> one.operation().index() == index)
                    .forEach(one -> steps.add("In the longest valid order: " + one.operation().describe() + "."));
        }
        for (Finding.Blocked blocked : violation.blocked()) {
            involved.add(blocked.id());
            steps.add("#" + blocked.id() + " cannot come next: " + blocked.why() + ".");
        }
        List<String> keys = List.copyOf(ledger.initial().keySet());
        ruling.anomaly("nonlinearizable", "No order of the operations on " + keys.get(0)
                + (keys.size() == 1 ? "" : " and the other accounts of its bank")
                + " respects real time and explains their responses.", keys.get(0), involved, steps);
    }

    /** Records the counts as facts, and returns what they add to the reason of a VALID. */
    public String summary() {
        if (linearizable + undecided == 0) return "";
        ruling.fact("linearizable", linearizable);
        ruling.fact("boundsOnly", undecided);
        return undecided == 0 ? "; linearizable" : "; the search for a linearization gave up on " + undecided + " of "
                + (linearizable + undecided) + ", for which only the bounds are checked";
    }
}
