package io.minos.checker.rule.ledger;

import io.minos.checker.check.facts.LossWindows;
import io.minos.checker.history.ObjectAction;
import io.minos.checker.rule.ledger.Posting.Change;
import io.minos.checker.rule.ledger.Posting.Condition;
import io.minos.checker.rule.objects.WorkloadOperations.Performed;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The operations on counters, or on the accounts of banks, that did not fail.
 *
 * @param keys postings name them by their position
 * @param ofAccounts whether the keys are accounts, which exist only while their opening is in effect
 * @param postings in the order of completion, and then the indeterminate ones in the order of invocation
 * @param windows in which writes may be undone
 * @param opened the balance of each account, if the accounts were opened before the history; otherwise empty
 */
record Ledger(List<String> keys, boolean ofAccounts, List<Posting> postings, LossWindows windows, List<Long> opened) {
    Ledger(List<String> keys, boolean ofAccounts, List<Posting> postings, LossWindows windows) {
        this(keys, ofAccounts, postings, windows, List.of());
    }

    Ledger {
        postings = postings.stream()
                .sorted(Comparator.comparingLong(Posting::completed).thenComparingLong(Posting::invoked))
                .toList();
    }

    /**
     * @param finalReads the indices of the operations that are final reads
     * @throws ArithmeticException if a sum of the changes may exceed 64 bits
     */
    static Ledger of(List<Performed> operations, Set<Long> finalReads, LossWindows windows) {
        List<String> keys = operations.stream()
                .flatMap(one -> one.action().keys().stream())
                .distinct()
                .sorted()
                .toList();
        Map<String, Integer> numbers = new TreeMap<>();
        keys.forEach(key -> numbers.put(key, numbers.size()));
        List<Posting> postings = new ArrayList<>();
        long[] magnitudes = new long[keys.size()];
        for (Performed one : operations) {
            if (one.operation().failed()) continue;
            Posting posting = new Posting(
                    one.operation(),
                    conditions(one.action(), numbers),
                    changes(one.action(), numbers),
                    finalReads.contains(one.operation().index()));
            for (Change change : posting.changes()) {
                magnitudes[change.key()] = Math.addExact(magnitudes[change.key()], Math.absExact(change.amount()));
            }
            postings.add(posting);
        }
        return new Ledger(keys, operations.get(0).action() instanceof ObjectAction.OpenAccounts, postings, windows);
    }

    private static List<Condition> conditions(ObjectAction action, Map<String, Integer> numbers) {
        int first = Objects.requireNonNull(numbers.get(action.keys().get(0)));
        if (action instanceof ObjectAction.CounterRead read) {
            return List.of(Condition.exactly(first, Objects.requireNonNull(read.value())));
        }
        if (action instanceof ObjectAction.Transfer transfer) {
            return List.of(
                    transfer.writes()
                            ? new Condition(first, transfer.amount(), Long.MAX_VALUE, false)
                            : new Condition(first, Long.MIN_VALUE, Math.subtractExact(transfer.amount(), 1), true));
        }
        if (!(action instanceof ObjectAction.Balances read)) return List.of();
        Map<String, Long> shown = new TreeMap<>();
        Objects.requireNonNull(read.balances()).forEach(one -> shown.put(one.account(), one.balance()));
        return read.keys().stream()
                .distinct()
                .map(account -> {
                    int key = Objects.requireNonNull(numbers.get(account));
                    Long balance = shown.get(account);
                    return balance == null ? Condition.missing(key) : Condition.exactly(key, balance);
                })
                .toList();
    }

    private static List<Change> changes(ObjectAction action, Map<String, Integer> numbers) {
        Map<String, Long> amounts = new TreeMap<>();
        if (action instanceof ObjectAction.CounterAdd add) {
            amounts.put(add.key(), add.delta());
        } else if (action instanceof ObjectAction.OpenAccounts opening) {
            opening.keys().forEach(account -> amounts.put(account, opening.balance()));
        } else if (action instanceof ObjectAction.Transfer transfer && transfer.writes()) {
            amounts.put(transfer.from(), Math.negateExact(transfer.amount()));
            amounts.merge(transfer.to(), transfer.amount(), Long::sum);
        }
        return amounts.entrySet().stream()
                .map(one -> new Change(
                        Objects.requireNonNull(numbers.get(one.getKey())),
                        one.getValue(),
                        action instanceof ObjectAction.OpenAccounts))
                .toList();
    }

    /** Returns one ledger with the keys and postings of all. */
    static Ledger joined(List<Ledger> ledgers) {
        List<String> keys = new ArrayList<>();
        List<Posting> postings = new ArrayList<>();
        for (Ledger ledger : ledgers) {
            ledger.postings().forEach(posting -> postings.add(posting.shifted(keys.size())));
            keys.addAll(ledger.keys());
        }
        return new Ledger(
                keys,
                ledgers.get(0).ofAccounts(),
                postings,
                ledgers.get(0).windows(),
                ledgers.stream().flatMap(ledger -> ledger.opened().stream()).toList());
    }

    Ledger withoutLosses() {
        return new Ledger(keys, ofAccounts, postings, LossWindows.NONE, opened);
    }

    Ledger with(List<Posting> others) {
        return new Ledger(keys, ofAccounts, others, windows, opened);
    }

    /** Returns this ledger with a posting for each key of each read, so that each may have a point of its own. */
    Ledger keyByKey() {
        return with(postings.stream()
                .flatMap(one -> one.writes()
                        ? Stream.of(one)
                        : one.conditions().stream()
                                .map(condition ->
                                        new Posting(one.operation(), List.of(condition), List.of(), one.isFinal())))
                .toList());
    }

    long[] initialState() {
        long[] state = new long[2 * keys.size()];
        for (int key = 0; key < keys.size(); key++) state[2 * key + 1] = ofAccounts && opened.isEmpty() ? 0 : 1;
        for (int key = 0; key < opened.size(); key++) state[2 * key] = opened.get(key);
        return state;
    }

    /** Returns the last event of all windows that have begun by this event, or -1. Writes until then may be undone. */
    long losableUntil(long event) {
        long until = -1;
        for (LossWindows.Window window : windows.all()) {
            if (window.from() <= event) until = Math.max(until, window.to());
        }
        return until;
    }

    /** Returns the key in words, with the others if there are any. */
    String subject(int key) {
        return keys.get(key) + (keys.size() == 1 ? "" : " and the other " + (ofAccounts ? "accounts" : "counters"));
    }

    /** Returns the state of the keys that the posting reads, as in {@code a=3, b is missing}. */
    String describe(long[] state, Posting reader) {
        return reader.conditions().stream()
                .map(Condition::key)
                .map(key -> keys.get(key) + (state[2 * key + 1] == 0 ? " is missing" : "=" + state[2 * key]))
                .collect(Collectors.joining(", "));
    }
}
