package io.minos.checker.rule.ledger;

import com.fasterxml.jackson.databind.node.TextNode;
import io.minos.checker.check.facts.LossWindows;
import io.minos.checker.history.Action;
import io.minos.checker.history.Datum;
import io.minos.checker.history.Event;
import io.minos.checker.history.Operation;
import io.minos.checker.history.imported.Accesses;
import io.minos.checker.history.imported.Recorded;
import io.minos.checker.history.imported.Recording;
import io.minos.checker.history.imported.Refusals;
import io.minos.checker.history.imported.Words;
import io.minos.checker.model.ImpossibleResponse;
import io.minos.checker.rule.ledger.Posting.Change;
import io.minos.checker.rule.ledger.Posting.Condition;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Translates a counter or a bank of another tool's history into a {@link Ledger}. */
public final class RecordedLedger {
    /** Jepsen's clients say {@code :negative} or {@code [:negative 2 -1]}. In a sentence, the word needs a balance. */
    private static final Pattern NO_FUNDS = Pattern.compile("(?i)^\\W*negative\\W*$|\\[:?negative(\\]| [^\\]]*\\d\\])"
            + "|(type|error) :?negative[,}]|negative.?(balance|funds)|(balance|account)\\b.{0,30}\\bnegative\\b"
            + "|insufficient.?(funds|balance)|overdra");

    private static final int OPENINGS_MAX = 1 << 12;

    private final boolean isBank;
    private final boolean overdrafts;
    private final Predicate<Recorded> isRefusal;
    private final @Nullable String name;
    private final Map<String, Integer> accounts = new LinkedHashMap<>();
    private final List<Posting> postings;
    /** The number of accounts that some read shows. */
    private final int read;

    private long magnitude;

    /**
     * The balances with which a bank may have begun, the likeliest first.
     *
     * @param complete whether it cannot have begun with any others
     */
    record Openings(List<List<Long>> balances, boolean complete) {}

    /** @param failuresAreRefusals whether a failed transfer lacked the funds, unless its error says otherwise */
    RecordedLedger(Recording object, boolean isBank, boolean overdrafts, boolean failuresAreRefusals) {
        this.isBank = isBank;
        this.overdrafts = overdrafts;
        isRefusal = one -> failuresAreRefusals
                ? Refusals.mayBeAnswer(one)
                : NO_FUNDS.matcher(one.error().toString()).find()
                        || NO_FUNDS.matcher(one.answered().toString()).find();
        name = object.operations().get(0).key();
        if (isBank) object.each(RecordedLedger::accountsOf).forEach(named -> named.forEach(this::number));
        read = accounts.size();
        long quiet = object.operations().stream()
                .filter(one -> one.ok() && Accesses.writes(one))
                .mapToLong(Recorded::returned)
                .max()
                .orElse(-1);
        postings = object.each(one -> one.f().equals("read")
                ? read(one, one.finalPhase() && one.invoked() > quiet)
                : isBank ? transfer(one) : addition(one));
    }

    /** Reads balances from a map, from pairs of an account and its balance, or from a vector by position. */
    public static SortedMap<String, Long> balances(Datum read) {
        if (read.equals(Datum.NIL)) throw new IllegalArgumentException("the read has no balances");
        Map<String, Datum> shown = new TreeMap<>();
        if (read instanceof Datum.Items vector) {
            for (Datum item : vector.items()) {
                List<Datum> pair = item instanceof Datum.Items
                        ? item.items(2)
                        : List.of(Datum.of(Integer.toString(shown.size())), item);
                if (shown.put(pair.get(0).someText(), pair.get(1)) != null) {
                    throw new ImpossibleResponse("account " + pair.get(0) + " has two balances");
                }
            }
        } else {
            shown = read.fieldsOrNone();
        }
        SortedMap<String, Long> balances = new TreeMap<>();
        shown.forEach((account, balance) -> {
            if (balance.equals(Datum.NIL)) throw new ImpossibleResponse("account " + account + " has no balance");
            balances.put(account, Words.whole(balance));
        });
        return balances;
    }

    private static Set<String> accountsOf(Recorded one) {
        return one.f().equals("read") && one.ok() ? balances(one.answered()).keySet() : Set.of();
    }

    private int number(String account) {
        return accounts.computeIfAbsent(account, absent -> accounts.size());
    }

    /** Some stores delete an empty account, so a missing one holds 0. */
    private @Nullable Posting read(Recorded read, boolean isFinal) {
        if (!read.ok()) return null;
        if (!isBank) {
            return posting(read, List.of(Condition.exactly(0, read.answered().number(0))), List.of(), isFinal);
        }
        Map<String, Long> shown = balances(read.answered());
        return posting(
                read,
                accounts.entrySet().stream()
                        .map(account -> Condition.exactly(account.getValue(), shown.getOrDefault(account.getKey(), 0L)))
                        .toList(),
                List.of(),
                isFinal);
    }

    private @Nullable Posting addition(Recorded add) {
        return add.failed()
                ? null
                : posting(add, List.of(), List.of(new Change(0, Words.whole(add.argument()), false)), false);
    }

    private @Nullable Posting transfer(Recorded transfer) {
        Datum request = transfer.argument();
        if (transfer.failed() && !(request instanceof Datum.Fields && isRefusal.test(transfer))) return null;
        int from = number(request.field("from").someText());
        int to = number(request.field("to").someText());
        long amount = Words.whole(request.field("amount"));
        magnitude += Math.abs(amount);
        if (magnitude < 0) throw new IllegalArgumentException("the transfers exceed 64 bits");
        if (from == to || amount == 0) return null;
        int payer = amount > 0 ? from : to;
        long due = Math.abs(amount);
        if (transfer.failed()) {
            return overdrafts
                    ? null
                    : posting(transfer, List.of(new Condition(payer, Long.MIN_VALUE, due - 1, true)), List.of(), false);
        }
        return posting(
                transfer,
                overdrafts ? List.of() : List.of(new Condition(payer, due, Long.MAX_VALUE, false)),
                List.of(new Change(from, -amount, false), new Change(to, amount, false)),
                false);
    }

    /** A refusal is a response, so it has a place in the order. */
    private static Posting posting(Recorded one, List<Condition> conditions, List<Change> changes, boolean isFinal) {
        var words = new Action.Other(TextNode.valueOf(one.words() + (one.failed() ? " → refused" : "")));
        return new Posting(
                new Operation(
                        one.invoked(),
                        one.returned(),
                        one.invokedNanos(),
                        one.returnedNanos(),
                        one.process(),
                        one.node(),
                        one.f(),
                        one.failed() ? Event.Type.OK : one.outcome(),
                        words,
                        null,
                        null),
                conditions,
                changes,
                isFinal);
    }

    /**
     * A history does not say how its bank began. It began as its first read shows it, without some of the transfers
     * that this read may have seen.
     *
     * @param initial the balance of every account, or the balances as in a read; null if the user names none
     */
    Openings openings(@Nullable Datum initial, LedgerLevel level) {
        if (!isBank) return new Openings(List.of(List.of(initial == null ? 0 : Words.whole(initial))), true);
        if (initial != null) {
            return new Openings(
                    List.of(accounts.keySet().stream()
                            .map(account -> initial instanceof Datum.Scalar
                                    ? Words.whole(initial)
                                    : balances(initial).getOrDefault(account, 0L))
                            .toList()),
                    true);
        }
        Posting first = postings.stream()
                .filter(one -> one.operation().f().equals("read"))
                .min(Comparator.comparingLong(Posting::completed))
                .orElse(null);
        if (first == null || first.conditions().isEmpty()) return new Openings(List.of(), false);
        List<Long> seen = new ArrayList<>(Collections.nCopies(accounts.size(), 0L));
        first.conditions().forEach(one -> seen.set(one.key(), one.least()));
        Set<List<Long>> possible = Set.of(seen);
        for (Posting write : postings) {
            if (!write.writes() || write.invoked() > first.completed() || possible.size() > OPENINGS_MAX) continue;
            Set<List<Long>> earlier = new LinkedHashSet<>(level.orders(write, first) ? Set.of() : possible);
            for (List<Long> after : possible) {
                List<Long> before = new ArrayList<>(after);
                write.changes().forEach(change -> before.set(change.key(), before.get(change.key()) - change.amount()));
                earlier.add(before);
            }
            possible = earlier;
        }
        // Jepsen's tests put all money into the first account, or the same amount into each.
        long total = seen.stream().mapToLong(Long::longValue).sum();
        Stream<List<Long>> usual = Stream.of(
                Collections.nCopies(seen.size(), total / seen.size()),
                IntStream.range(0, seen.size())
                        .mapToObj(account -> account == 0 ? total : 0)
                        .toList());
        boolean listed = possible.size() <= OPENINGS_MAX;
        List<List<Long>> all = (listed ? Stream.concat(usual.filter(possible::contains), possible.stream()) : usual)
                .distinct()
                .filter(balances -> overdrafts || Collections.min(balances) >= 0)
                .toList();
        return new Openings(
                all.isEmpty() ? List.of(seen) : all, listed && (level.keepsTotals() || possible.size() == 1));
    }

    /** Returns an account that transfers name and no read shows, as when they number the accounts differently. */
    Optional<String> unreadAccount() {
        return accounts.keySet().stream().skip(read).findFirst();
    }

    Ledger opening(List<Long> opened) {
        List<String> keys = accounts.keySet().stream()
                .map(one -> name == null ? one : name + "/" + one)
                .toList();
        return new Ledger(
                isBank ? keys : List.of(Objects.requireNonNullElse(name, "the counter")),
                isBank,
                postings,
                LossWindows.NONE,
                opened);
    }
}
