package io.minos.checker.internal.workload.bank;

import io.minos.checker.check.Ruling;
import io.minos.checker.history.History;
import io.minos.checker.history.ObjectAction;
import io.minos.checker.history.Operation;
import io.minos.checker.internal.facts.FinalValues;
import io.minos.checker.internal.workload.counter.Addition;
import io.minos.checker.internal.workload.counter.EventualCounter;
import io.minos.checker.internal.workload.objects.WorkloadOperations.Performed;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;

/**
 * Without real-time order any read may miss a transfer. The final balances must still be the result of all acknowledged
 * transfers and some of the indeterminate ones.
 */
final class FinalBalances {

    private FinalBalances() {}

    /** @param bank its opening, and then its transfers and reads */
    static void judge(List<Performed> bank, History history, Ruling ruling) {
        ObjectAction.OpenAccounts opened = (ObjectAction.OpenAccounts) bank.get(0).action();
        List<Operation> writes = bank.stream().filter(one -> one.action().writes() && one.operation().ok())
                .map(Performed::operation).toList();
        FinalValues finals = FinalValues.of(history);
        List<Performed> due = bank.stream().filter(Performed::isFinalRead)
                .filter(read -> writes.stream().allMatch(write -> finals.isDue(write, read.operation()))).toList();
        if (due.stream().noneMatch(read -> Set.copyOf(read.action().keys()).containsAll(opened.keys()))) {
            ruling.doubt("no final read of the balances came after the store had to settle");
        }
        for (String account : opened.keys()) {
            TreeSet<Long> changes = EventualCounter.possibleSums(additions(bank, account));
            if (changes.size() > EventualCounter.SUMS_MAX) {
                ruling.doubt("too many transfers are indeterminate");
                continue;
            }
            for (Performed read : due) {
                Objects.requireNonNull(((ObjectAction.Balances) read.action()).balances()).stream()
                        .filter(shown -> shown.account().equals(account))
                        .filter(shown -> !changes.contains(shown.balance() - opened.balance()))
                        .forEach(shown -> report(shown, read.operation(), opened.balance(), changes, ruling));
            }
        }
    }

    private static List<Addition> additions(List<Performed> bank, String account) {
        List<Addition> additions = new ArrayList<>();
        for (Performed one : bank) {
            Operation request = one.operation();
            if (request.failed() || !(one.action() instanceof ObjectAction.Transfer transfer)) continue;
            long amount = (transfer.to().equals(account) ? transfer.amount() : 0)
                    - (transfer.from().equals(account) ? transfer.amount() : 0);
            if (amount != 0) additions.add(new Addition(request.index(), request.index(), request.completed(), amount));
        }
        return additions;
    }

    private static void report(ObjectAction.Balance shown, Operation read, long opening, TreeSet<Long> changes,
            Ruling ruling) {
        String possible = changes.size() == 1 ? Long.toString(opening + changes.first())
                : "one of " + changes.size() + " other balances from " + (opening + changes.first()) + " to "
                        + (opening + changes.last());
        ruling.anomaly("wrong-balance", "The final read #" + read.index() + " shows " + shown.balance() + " in account "
                + shown.account() + ", where the transfers leave " + possible + ".", shown.account(), read);
    }
}
