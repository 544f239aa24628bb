package io.minos.checker.check.told;

import io.minos.checker.check.Ruling;
import io.minos.checker.history.Quantity;
import io.minos.checker.interop.Recorded;
import io.minos.checker.interop.Recording;
import io.minos.checker.model.named.Datum;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Money moves between accounts, and the sum stays the same: in every read, whatever moves meanwhile. */
final class Bank implements Promise {
    private record Read(long operation, SortedMap<String, Long> balances) {
        long total() {
            return balances.values().stream().mapToLong(Long::longValue).sum();
        }
    }

    /** The accounts that transfers name. */
    private final Set<String> used = new HashSet<>();
    private final List<Read> reads;
    private final NamedCheck.Terms terms;

    Bank(Recording recording, NamedCheck.Terms terms) {
        this.reads = recording.each(this::read);
        this.terms = terms;
    }

    private @Nullable Read read(Recorded operation) {
        if (operation.f().equals("transfer")) {
            if (operation.argument() instanceof Datum.Fields transfer) used.addAll(List.of(transfer.field("from").toString(), transfer.field("to").toString()));
            return null;
        }
        Words.only(operation, "read");
        if (!operation.ok()) return null;
        SortedMap<String, Long> balances = new TreeMap<>();
        operation.answered().fieldsOrNone().forEach((account, balance) -> {
            if (balance.equals(Datum.NIL)) throw new IllegalArgumentException("account " + account + " has no balance");
            balances.put(account, Words.whole(balance));
        });
        return new Read(operation.index(), balances);
    }

    @Override
    public String judge(Ruling ruling) {
        if (reads.isEmpty()) ruling.doubt("no read of the accounts was answered");
        else compare(ruling);
        return Quantity.of(reads.size(), "read") + ", each with the same total";
    }

    private void compare(Ruling ruling) {
        long total = terms.total() != null ? terms.total() : usual();
        ruling.fact("total", total);
        findUnknownAccounts(ruling);
        for (Read read : reads) {
            String saw = "#" + read.operation() + " read ";
            if (read.total() != total) {
                String wrong = saw + "a total of " + read.total() + ", where the accounts hold " + total + ".";
                ruling.anomaly("wrong-total", wrong, null, List.of(read.operation()), List.of(saw + read.balances()));
            }
            if (terms.overdrafts()) continue;
            read.balances().forEach((account, balance) -> {
                if (balance < 0) ruling.anomaly("overdrawn", saw + balance + " in account " + account + ".", account, List.of(read.operation()), List.of(saw + read.balances()));
            });
        }
    }

    /** An account exists if a transfer names it, or at least half of the reads have it. */
    private void findUnknownAccounts(Ruling ruling) {
        Map<String, Integer> readsWith = new HashMap<>();
        for (Read read : reads) for (String account : read.balances().keySet()) readsWith.merge(account, 1, Integer::sum);
        for (Read read : reads) for (String account : read.balances().keySet()) {
            if (used.contains(account) || 2 * readsWith.get(account) >= reads.size()) continue;
            ruling.anomaly("unexpected-account", "#" + read.operation() + " read account " + account + ", which no transfer names and most reads do not have.", account,
                    List.of(read.operation()), List.of());
        }
    }

    /** What most reads saw; of several the first. */
    private long usual() {
        Map<Long, Integer> seen = new LinkedHashMap<>();
        for (Read read : reads) seen.merge(read.total(), 1, Integer::sum);
        long usual = reads.get(0).total();
        for (Map.Entry<Long, Integer> total : seen.entrySet()) if (total.getValue() > seen.get(usual)) usual = total.getKey();
        return usual;
    }
}
