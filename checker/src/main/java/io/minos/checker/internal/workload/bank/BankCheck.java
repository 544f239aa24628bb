package io.minos.checker.internal.workload.bank;

import io.minos.checker.check.Guarantees;
import io.minos.checker.check.Ruling;
import io.minos.checker.history.Action;
import io.minos.checker.history.History;
import io.minos.checker.history.ObjectAction;
import io.minos.checker.history.Operation;
import io.minos.checker.history.Quantity;
import io.minos.checker.history.Seen;
import io.minos.checker.history.StoredValues;
import io.minos.checker.internal.facts.FinalValues;
import io.minos.checker.internal.workload.counter.Counter;
import io.minos.checker.internal.workload.counter.LedgerSearch;
import io.minos.checker.internal.workload.counter.Reading;
import io.minos.checker.internal.workload.counter.StaleCounter;
import io.minos.checker.internal.workload.objects.WorkloadCheck;
import io.minos.checker.internal.workload.objects.WorkloadOperations;
import io.minos.checker.internal.workload.objects.WorkloadOperations.Performed;
import io.minos.checker.interop.Recorded;
import io.minos.checker.interop.Recording;
import io.minos.checker.linear.Budget;
import io.minos.checker.model.named.Datum;
import io.minos.checker.verdict.CheckResult;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.LongBinaryOperator;

/**
 * Judges the workload {@code bank} with {@link Bank}. Under strict serializability each account is also a
 * {@link Counter}, which finds a transfer that was lost as a whole and so left the total unchanged, and a
 * refusal that the balance does not explain. Under weaker promises it is a {@link StaleCounter}, and
 * {@link FinalBalances} finds the lost transfer.
 */
public final class BankCheck extends WorkloadCheck {
    public BankCheck() {
        super("bank", "Every read of a bank's accounts shows the total that they were opened with, "
                + "and no account is overdrawn.",
                ObjectAction.OpenAccounts.class, ObjectAction.Transfer.class, ObjectAction.Balances.class);
    }

    @Override
    protected CheckResult judge(WorkloadOperations operations, History history, Ruling ruling, Budget budget) {
        Guarantees guarantees = Guarantees.of(history);
        boolean strict = guarantees.isStrictlySerializable();
        Map<String, List<Performed>> banks = banks(operations, strict, FinalValues.of(history), ruling);
        // The check linearizable-txn orders the transfers that are built from transactions.
        boolean searched = strict && !operations.usesGuards();
        LedgerSearch search = new LedgerSearch(ruling, budget);
        for (List<Performed> bank : banks.values()) {
            Performed opening = bank.get(0);
            judge(bank, guarantees, ruling);
            if (searched) search.judge(openingBalances(opening), bank.subList(1, bank.size()));
            if (!strict) FinalBalances.judge(bank.stream().filter(one -> !isRefusal(one)).toList(), history, ruling);
            // A read of some accounts cannot show a wrong total, so it is no evidence that the total is right.
            bank.removeIf(one -> isPartialRead(one, opening));
        }
        List<Performed> all = banks.values().stream().flatMap(List::stream).toList();
        long transfers = requireWrites(all, ObjectAction.Transfer.class, "transfer", ruling);
        long reads = requireReads(operations, all, ruling);
        ruling.fact("banks", banks.size());
        ruling.fact("transfers", transfers);
        ruling.fact("reads", reads);
        return ruling.result(Quantity.of(reads, "read") + " of " + Quantity.of(banks.size(), "bank") + " with "
                + Quantity.of(transfers, "transfer")
                + (guarantees.hasSnapshots() ? ", each with the right total" : ", whose totals are not checked")
                + (strict ? search.summary() : ", and the final balances show every acknowledged transfer"));
    }

    private static Map<String, Long> openingBalances(Performed opening) {
        ObjectAction.OpenAccounts opened = (ObjectAction.OpenAccounts) opening.action();
        Map<String, Long> balances = new TreeMap<>();
        opened.keys().forEach(account -> balances.put(account, opened.balance()));
        return balances;
    }

    /** Returns each bank's opening, and then its transfers and reads. */
    private static Map<String, List<Performed>> banks(WorkloadOperations operations, boolean strict, FinalValues finals,
            Ruling ruling) {
        Map<String, List<Performed>> banks = new TreeMap<>();
        Map<String, String> bankOf = new HashMap<>();
        for (Performed one : operations.performed(BankCheck::meaning)) {
            List<String> accounts = one.action().keys();
            if (one.action() instanceof ObjectAction.OpenAccounts) {
                if (!one.operation().ok() || accounts.isEmpty()) continue;
                if (!operations.planned() && accounts.stream().anyMatch(bankOf::containsKey)) {
                    ruling.doubt("#" + one.operation().index() + " opens an account a second time");
                    return Map.of();
                }
                String name = Collections.min(accounts);
                banks.put(name, new ArrayList<>(List.of(one)));
                accounts.forEach(account -> bankOf.put(account, name));
                continue;
            }
            List<String> names = accounts.stream().map(bankOf::get).distinct().toList();
            List<Performed> bank = names.size() == 1 && names.get(0) != null ? banks.get(names.get(0)) : null;
            if (bank != null) {
                if (concerns(one, bank.get(0), strict, finals)) bank.add(one);
            } else if (!operations.planned() && !one.operation().failed()) {
                // Without this operation the balances of the others would seem wrong.
                ruling.doubt("#" + one.operation().index() + " uses accounts that no earlier open-accounts opened together");
                return Map.of();
            }
        }
        return banks;
    }

    /** Without real-time order a read may show a time before the accounts existed. */
    private static boolean concerns(Performed one, Performed opening, boolean strict, FinalValues finals) {
        if (!(one.action() instanceof ObjectAction.Balances read)) return one.action().writes() || isRefusal(one);
        return one.operation().index() > opening.operation().completed()
                && (strict || balances(read).size() >= Set.copyOf(read.keys()).size()
                        || one.isFinalRead() && finals.isDue(opening.operation(), one.operation()));
    }

    private static boolean isPartialRead(Performed one, Performed opening) {
        return one.action() instanceof ObjectAction.Balances read
                && !Set.copyOf(read.keys()).containsAll(opening.action().keys());
    }

    /** A guarded transaction that fails says nothing of the funds, so only a store's own transfers count. */
    private static boolean isRefusal(Performed one) {
        return one.operation().ok() && one.operation().action() instanceof ObjectAction.Transfer transfer
                && !transfer.writes();
    }

    private static void judge(List<Performed> bank, Guarantees guarantees, Ruling ruling) {
        ObjectAction.OpenAccounts opened = (ObjectAction.OpenAccounts) bank.get(0).action();
        long total = opened.balance() * opened.keys().size();
        List<Recorded> ofBank = new ArrayList<>();
        List<Recorded> ofAccounts = new ArrayList<>();
        boolean strict = guarantees.isStrictlySerializable();
        if (strict) opened.keys().forEach(account -> ofAccounts.add(add(bank.get(0), account, opened.balance())));
        for (Performed one : bank) {
            if (one.action() instanceof ObjectAction.Transfer transfer && transfer.writes()) {
                ofBank.add(one.recorded("transfer", null, new Datum.Fields(Map.of("from", Datum.of(transfer.from()),
                        "to", Datum.of(transfer.to()), "amount", number(transfer.amount()))), Datum.NIL));
                ofAccounts.add(add(one, transfer.from(), -transfer.amount()));
                ofAccounts.add(add(one, transfer.to(), transfer.amount()));
            } else if (one.action() instanceof ObjectAction.Balances read) {
                Map<String, Datum> balances = balances(read);
                if (!isPartialRead(one, bank.get(0))) {
                    ofBank.add(one.recorded("read", null, Datum.NIL, new Datum.Fields(balances)));
                } else if (guarantees.hasSnapshots()) {
                    judgePartialRead(one.operation(), read, total, ruling);
                }
                balances.forEach((account, balance) ->
                        ofAccounts.add(one.recorded("read", account, Datum.NIL, balance)));
                read.keys().stream().filter(account -> !balances.containsKey(account))
                        .forEach(account -> missing(account, bank.get(0).operation(), one.operation(), ruling));
            }
        }
        if (guarantees.hasSnapshots()) new Bank(WorkloadOperations.recording(ofBank, List.of()), total, false).opened(opened.keys()).judge(ruling);
        for (Recording account : WorkloadOperations.recording(ofAccounts, List.of()).objects()) {
            String name = account.operations().get(0).key();
            if (!strict) {
                new StaleCounter(account, " in account " + name, opened.balance(), Guarantees.Reads.EVENTUAL)
                        .judge(Reading.of(account), ruling);
                continue;
            }
            Counter counter = new Counter(account);
            counter.judge(ruling);
            LongBinaryOperator least = counter.least();
            bank.stream().filter(BankCheck::isRefusal)
                    .filter(one -> one.action().firstKey().equals(name))
                    .forEach(one -> judgeRefusal(one.operation(), least, ruling));
        }
    }

    /** No account is overdrawn, so some of the accounts cannot hold more than all of them. */
    private static void judgePartialRead(Operation operation, ObjectAction.Balances read, long total, Ruling ruling) {
        BigInteger sum = BigInteger.ZERO;
        for (ObjectAction.Balance shown : Objects.requireNonNull(read.balances())) {
            sum = sum.add(BigInteger.valueOf(shown.balance()));
            if (shown.balance() >= 0) continue;
            ruling.anomaly("overdrawn", "#" + operation.index() + " read " + shown.balance() + " in account "
                    + shown.account() + ".", shown.account(), operation);
        }
        if (sum.compareTo(BigInteger.valueOf(total)) > 0) {
            ruling.anomaly("wrong-total", "#" + operation.index() + " read a total of " + sum
                    + " in some of the accounts, where all of them hold " + total + ".", null, operation);
        }
    }

    private static void judgeRefusal(Operation refusal, LongBinaryOperator least, Ruling ruling) {
        ObjectAction.Transfer transfer = (ObjectAction.Transfer) refusal.action();
        long balance = least.applyAsLong(refusal.index(), refusal.completed());
        if (balance < transfer.amount()) return;
        ruling.anomaly("wrong-refusal", "#" + refusal.index() + " was refused a transfer of " + transfer.amount()
                + " from " + transfer.from() + ", which held at least " + balance + ".", transfer.from(), refusal);
    }

    private static void missing(String account, Operation opening, Operation read, Ruling ruling) {
        ruling.anomaly("missing-account", "#" + read.index() + " did not find the account " + account + ", which #"
                + opening.index() + " had opened.", account, opening, read);
    }

    private static Recorded add(Performed one, String account, long amount) {
        return one.recorded("add", account, number(amount), Datum.NIL);
    }

    private static Map<String, Datum> balances(ObjectAction.Balances read) {
        Map<String, Datum> balances = new TreeMap<>();
        Objects.requireNonNull(read.balances()).forEach(one -> balances.put(one.account(), number(one.balance())));
        return balances;
    }

    /** A read may have only some accounts of a bank. */
    private static List<ObjectAction> meaning(Action.Txn txn) {
        return txn.readOnly() ? balances(txn) : txn.guards().isEmpty() ? opening(txn) : transfer(txn);
    }

    private static List<ObjectAction> balances(Action.Txn txn) {
        Map<String, Map<String, Seen>> banks = new TreeMap<>();
        // The accounts of one bank share their keys up to the last slash.
        WorkloadOperations.values(txn).forEach((key, seen) -> banks
                .computeIfAbsent(key.substring(0, key.lastIndexOf('/') + 1), absent -> new TreeMap<>()).put(key, seen));
        return banks.values().stream().<ObjectAction>map(bank -> new ObjectAction.Balances(List.copyOf(bank.keySet()),
                bank.entrySet().stream().filter(account -> !account.getValue().missing()).map(account ->
                        new ObjectAction.Balance(account.getKey(), StoredValues.number(account.getValue().value())))
                        .toList())).toList();
    }

    private static List<ObjectAction> opening(Action.Txn txn) {
        Map<String, Long> balances = WorkloadOperations.differences(txn);
        return balances.values().stream().limit(1).<ObjectAction>map(balance ->
                new ObjectAction.OpenAccounts(List.copyOf(balances.keySet()), balance)).toList();
    }

    private static List<ObjectAction> transfer(Action.Txn txn) {
        List<Map.Entry<String, Long>> changes =
                WorkloadOperations.differences(txn).entrySet().stream().sorted(Map.Entry.comparingByValue()).toList();
        return changes.size() != 2 ? List.of() : List.of(new ObjectAction.Transfer(changes.get(0).getKey(),
                changes.get(1).getKey(), changes.get(1).getValue(), txn.succeeded()));
    }
}
