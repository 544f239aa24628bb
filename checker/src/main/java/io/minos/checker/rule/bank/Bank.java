package io.minos.checker.rule.bank;

import io.minos.checker.check.Ruling;
import io.minos.checker.history.Datum;
import io.minos.checker.history.Quantity;
import io.minos.checker.history.imported.Recorded;
import io.minos.checker.history.imported.Recording;
import io.minos.checker.history.imported.Words;
import io.minos.checker.rule.ledger.RecordedLedger;
import io.minos.checker.workload.Promise;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Money moves between accounts, and the sum stays the same: in every read, whatever moves meanwhile. */
public final class Bank implements Promise {
    private record Read(long operation, SortedMap<String, Long> balances) {
        BigInteger total() {
            return balances.values().stream().map(BigInteger::valueOf).reduce(BigInteger.ZERO, BigInteger::add);
        }
    }

    /** So many transfers do not cancel out between all reads by chance. */
    private static final int UNSEEN_MIN = 10;

    /** The accounts that transfers name. */
    private final Set<String> used = new HashSet<>();
    /** The acknowledged transfers that moved money. */
    private final List<Long> transfers = new ArrayList<>();

    private final List<Read> reads;
    private final @Nullable Long expected;
    private final boolean overdrafts;

    /** @param expected the total of all accounts; null if it is the one that the first read shows */
    public Bank(Recording recording, @Nullable Long expected, boolean overdrafts) {
        this.reads = recording.each(this::read);
        this.expected = expected;
        this.overdrafts = overdrafts;
    }

    private @Nullable Read read(Recorded operation) {
        if (operation.f().equals("transfer")) {
            if (operation.argument() instanceof Datum.Fields transfer) {
                used.addAll(List.of(
                        transfer.field("from").toString(), transfer.field("to").toString()));
            }
            if (operation.ok() && movesMoney(operation.argument())) transfers.add(operation.index());
            return null;
        }
        Words.only(operation, "read");
        if (!operation.ok()) return null;
        return new Read(operation.index(), RecordedLedger.balances(operation.answered()));
    }

    private static boolean movesMoney(Datum request) {
        return request instanceof Datum.Fields transfer
                && !transfer.field("from").equals(transfer.field("to"))
                && !transfer.field("amount").toString().equals("0");
    }

    @Override
    public String judge(Ruling ruling) {
        if (reads.isEmpty()) ruling.doubt("no read of the accounts was answered");
        else compare(ruling);
        return Quantity.of(reads.size(), "read") + ", each with the same total";
    }

    private void compare(Ruling ruling) {
        BigInteger total =
                expected != null ? BigInteger.valueOf(expected) : reads.get(0).total();
        if (total.bitLength() < Long.SIZE) ruling.fact("total", total.longValue());
        if (expected == null && total.signum() == 0 && !overdrafts && !transfers.isEmpty()) {
            Read empty = reads.stream()
                    .filter(read -> read.total().signum() == 0)
                    .findFirst()
                    .orElseThrow();
            ruling.anomaly(
                    "wrong-total",
                    "#" + empty.operation() + " read a total of 0, although #" + transfers.get(0)
                            + " moved money and no account may be overdrawn.",
                    null,
                    Stream.of(empty.operation(), transfers.get(0)).sorted().toList(),
                    List.of());
        }
        if (transfers.size() >= UNSEEN_MIN
                && reads.size() > 1
                && reads.stream()
                        .allMatch(read -> read.balances().equals(reads.get(0).balances()))) {
            ruling.doubt("all reads have the same balances, so none shows one of " + transfers.size() + " transfers");
        }
        findUnknownAccounts(ruling);
        for (Read read : reads) {
            String saw = "#" + read.operation() + " read ";
            if (!read.total().equals(total) && expected == null) {
                long first = reads.get(0).operation();
                ruling.anomaly(
                        "wrong-total",
                        saw + "a total of " + read.total() + ", but #" + first + " read " + total
                                + ", and no transfer changes the total.",
                        null,
                        List.of(first, read.operation()),
                        List.of());
            } else if (!read.total().equals(total)) {
                String wrong = saw + "a total of " + read.total() + ", where the accounts hold " + total + ".";
                ruling.anomaly("wrong-total", wrong, null, List.of(read.operation()), List.of(saw + read.balances()));
            }
            if (overdrafts) continue;
            read.balances().forEach((account, balance) -> {
                if (balance < 0) {
                    ruling.anomaly(
                            "overdrawn",
                            saw + balance + " in account " + account + ".",
                            account,
                            List.of(read.operation()),
                            List.of(saw + read.balances()));
                }
            });
        }
    }

    /** An account exists if a transfer names it, the first read has money in it, or at least half of the reads have it. */
    private void findUnknownAccounts(Ruling ruling) {
        Map<String, Integer> readsWith = new HashMap<>();
        for (Read read : reads) {
            for (String account : read.balances().keySet()) readsWith.merge(account, 1, Integer::sum);
        }
        for (Read read : reads) {
            for (String account : read.balances().keySet()) {
                if (used.contains(account) || 2 * readsWith.get(account) >= reads.size()) continue;
                if (reads.get(0).balances().getOrDefault(account, 0L) != 0) continue;
                ruling.anomaly(
                        "unexpected-account",
                        "#" + read.operation() + " read account " + account
                                + ", which no transfer names and most reads do not have.",
                        account,
                        List.of(read.operation()),
                        List.of());
            }
        }
    }
}
