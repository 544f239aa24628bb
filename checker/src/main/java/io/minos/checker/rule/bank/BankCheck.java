package io.minos.checker.rule.bank;

import io.minos.checker.check.Guarantees;
import io.minos.checker.check.Ruling;
import io.minos.checker.check.facts.FinalStates;
import io.minos.checker.check.facts.LossWindows;
import io.minos.checker.check.facts.SettledReads;
import io.minos.checker.history.Action;
import io.minos.checker.history.History;
import io.minos.checker.history.ObjectAction;
import io.minos.checker.history.Operation;
import io.minos.checker.history.Quantity;
import io.minos.checker.history.Seen;
import io.minos.checker.history.StoredValues;
import io.minos.checker.linear.Budget;
import io.minos.checker.rule.ledger.LedgerJudge;
import io.minos.checker.rule.ledger.LedgerLevel;
import io.minos.checker.rule.objects.WorkloadCheck;
import io.minos.checker.rule.objects.WorkloadOperations;
import io.minos.checker.rule.objects.WorkloadOperations.Performed;
import io.minos.checker.verdict.Anomaly;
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
import java.util.function.Predicate;

/**
 * Judges the workload {@code bank} with {@link LedgerJudge}. A read with a wrong total or a negative balance is
 * reported as such first, because it needs no other operation to explain it.
 */
public final class BankCheck extends WorkloadCheck {
    public BankCheck() {
        super(
                "bank",
                "Every read of a bank's accounts shows the total that they were opened with, "
                        + "and no account is overdrawn.",
                ObjectAction.OpenAccounts.class,
                ObjectAction.Transfer.class,
                ObjectAction.Balances.class);
    }

    @Override
    public boolean modelsLosses() {
        return true;
    }

    @Override
    protected CheckResult judge(WorkloadOperations operations, History history, Ruling ruling, Budget budget) {
        LedgerLevel level = LedgerLevel.of(Guarantees.of(history).isolation());
        Map<String, List<Performed>> banks = banks(operations, ruling);
        LedgerJudge judge = new LedgerJudge(operations, history, level, ruling, budget);
        List<Performed> evidence = new ArrayList<>();
        Predicate<Operation> isFinal = SettledReads.finalAmong(operations.all(), history);
        for (List<Performed> bank : banks.values()) {
            ObjectAction.OpenAccounts opened =
                    (ObjectAction.OpenAccounts) bank.get(0).action();
            if (total(opened).bitLength() < Long.SIZE) {
                ruling.fact("total", total(opened).longValue());
            }
            List<Anomaly> anomalies = new ArrayList<>();
            for (Performed one : bank) {
                if (one.action() instanceof ObjectAction.Balances read) {
                    boolean atomic = level.keepsTotals()
                            || (isFinal.test(one.operation())
                                    && FinalStates.of(history)
                                            .reads()
                                            .contains(one.operation().index()));
                    anomalies.addAll(judge(one.operation(), read, opened, atomic, LossWindows.of(history)));
                }
            }
            anomalies.forEach(ruling::anomaly);
            // A read of some accounts cannot show a wrong total, so it is no evidence that the total is right.
            List<Performed> whole = bank.stream()
                    .filter(one -> !(one.action() instanceof ObjectAction.Balances read)
                            || Set.copyOf(read.keys()).containsAll(opened.keys()))
                    .toList();
            if (whole.stream().noneMatch(one -> one.action() instanceof ObjectAction.Balances)) {
                ruling.doubt("no read of the accounts was answered");
            }
            evidence.addAll(whole);
            if (anomalies.isEmpty()) judge.judge(bank);
        }
        String judged = judge.finish();
        long transfers = requireWrites(evidence, ObjectAction.Transfer.class, "transfer", ruling);
        long reads = requireReads(operations, evidence, ruling);
        ruling.fact("banks", banks.size());
        ruling.fact("transfers", transfers);
        ruling.fact("reads", reads);
        return judge.illustrated(ruling.result(Quantity.of(reads, "read") + " of " + Quantity.of(banks.size(), "bank")
                + " with " + Quantity.of(transfers, "transfer")
                + (level.keepsTotals() ? ", each with the right total" : ", whose totals may differ") + judged));
    }

    /** Returns each bank's opening, and then its transfers and reads. */
    private static Map<String, List<Performed>> banks(WorkloadOperations operations, Ruling ruling) {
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
                if (concerns(one)) bank.add(one);
            } else if (!operations.planned() && !one.operation().failed()) {
                // Without this operation the balances of the others would seem wrong.
                ruling.doubt(
                        "#" + one.operation().index() + " uses accounts that no earlier open-accounts opened together");
                return Map.of();
            }
        }
        return banks;
    }

    /** A guarded transaction that fails says nothing of the funds, so only a store's own refusals count. */
    private static boolean concerns(Performed one) {
        return one.action() instanceof ObjectAction.Balances
                || one.action().writes()
                || one.operation().action() instanceof ObjectAction.Transfer;
    }

    private static BigInteger total(ObjectAction.OpenAccounts opened) {
        return BigInteger.valueOf(opened.balance())
                .multiply(BigInteger.valueOf(Set.copyOf(opened.keys()).size()));
    }

    /** Returns what is wrong with one read by itself. */
    private static List<Anomaly> judge(
            Operation operation,
            ObjectAction.Balances read,
            ObjectAction.OpenAccounts opened,
            boolean atomic,
            LossWindows windows) {
        List<Anomaly> anomalies = new ArrayList<>();
        List<Long> index = List.of(operation.index());
        List<String> steps = List.of(operation.describe() + ".");
        String saw = "#" + operation.index() + " read ";
        // The loss of a deposit that was spent leaves a negative balance.
        boolean neverNegative = opened.balance() >= 0
                && windows.all().stream().noneMatch(window -> window.from() <= operation.completed());
        List<ObjectAction.Balance> shown = Objects.requireNonNull(read.balances());
        BigInteger sum =
                shown.stream().map(one -> BigInteger.valueOf(one.balance())).reduce(BigInteger.ZERO, BigInteger::add);
        boolean whole =
                shown.stream().map(ObjectAction.Balance::account).toList().containsAll(opened.keys());
        int excess = sum.compareTo(total(opened));
        if (atomic && (whole ? excess != 0 : neverNegative && excess > 0)) {
            anomalies.add(new Anomaly(
                    "wrong-total",
                    saw + "a total of " + sum
                            + (whole
                                    ? ", where the accounts hold "
                                    : " in some of the accounts, where all of them hold ")
                            + total(opened) + ".",
                    null,
                    index,
                    steps));
        } else if (atomic
                && neverNegative
                && !whole
                && !shown.isEmpty()
                && read.keys().containsAll(opened.keys())) {
            anomalies.add(new Anomaly(
                    "missing-account",
                    saw + "only some of the accounts that were opened together.",
                    null,
                    index,
                    steps));
        }
        for (ObjectAction.Balance one : shown) {
            if (!opened.keys().contains(one.account())) {
                anomalies.add(new Anomaly(
                        "unexpected-account",
                        saw + "account " + one.account() + ", which was not opened with the others.",
                        one.account(),
                        index,
                        steps));
            } else if (neverNegative && one.balance() < 0) {
                anomalies.add(new Anomaly(
                        "overdrawn",
                        saw + one.balance() + " in account " + one.account() + ".",
                        one.account(),
                        index,
                        steps));
            }
        }
        return anomalies;
    }

    /** A read may have only some accounts of a bank. */
    private static List<ObjectAction> meaning(Action.Txn txn) {
        return txn.readOnly() ? balances(txn) : txn.guards().isEmpty() ? opening(txn) : transfer(txn);
    }

    private static List<ObjectAction> balances(Action.Txn txn) {
        Map<String, Map<String, Seen>> banks = new TreeMap<>();
        // The accounts of one bank share their keys up to the last slash.
        WorkloadOperations.values(txn)
                .forEach((key, seen) -> banks.computeIfAbsent(
                                key.substring(0, key.lastIndexOf('/') + 1), absent -> new TreeMap<>())
                        .put(key, seen));
        return banks.values().stream()
                .<ObjectAction>map(bank -> new ObjectAction.Balances(
                        List.copyOf(bank.keySet()),
                        bank.entrySet().stream()
                                .filter(account -> !account.getValue().missing())
                                .map(account -> new ObjectAction.Balance(
                                        account.getKey(),
                                        StoredValues.number(account.getValue().value())))
                                .toList()))
                .toList();
    }

    private static List<ObjectAction> opening(Action.Txn txn) {
        Map<String, Long> balances = WorkloadOperations.differences(txn);
        return balances.values().stream()
                .limit(1)
                .<ObjectAction>map(balance -> new ObjectAction.OpenAccounts(List.copyOf(balances.keySet()), balance))
                .toList();
    }

    private static List<ObjectAction> transfer(Action.Txn txn) {
        List<Map.Entry<String, Long>> changes = WorkloadOperations.differences(txn).entrySet().stream()
                .sorted(Map.Entry.comparingByValue())
                .toList();
        return changes.size() != 2
                ? List.of()
                : List.of(new ObjectAction.Transfer(
                        changes.get(0).getKey(),
                        changes.get(1).getKey(),
                        changes.get(1).getValue(),
                        txn.succeeded()));
    }
}
