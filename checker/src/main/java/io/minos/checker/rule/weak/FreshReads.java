package io.minos.checker.rule.weak;

import io.minos.checker.check.Check;
import io.minos.checker.check.Guarantees;
import io.minos.checker.check.Ruling;
import io.minos.checker.check.facts.FinalValues;
import io.minos.checker.check.facts.RegisterAccess;
import io.minos.checker.history.History;
import io.minos.checker.history.Operation;
import io.minos.checker.history.Quantity;
import io.minos.checker.linear.Budget;
import io.minos.checker.verdict.CheckResult;
import io.minos.checker.verdict.Impossible;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Finds stale reads of registers: a read misses an acknowledged write that a later read observes, so the write was not
 * lost. Linearizability forbids more, but cannot say which of the two went wrong.
 */
public final class FreshReads implements Check {
    public static final String NAME = "fresh-reads";

    @Override
    public String name() {
        return NAME;
    }

    @Override
    public boolean concerns(History history) {
        Guarantees guarantees = Guarantees.of(history);
        return guarantees.stated()
                && guarantees.hasLinearizableReads()
                && !RegisterAccess.byKey(history).isEmpty();
    }

    @Override
    public CheckResult check(History history, Budget budget) {
        Ruling ruling = new Ruling(NAME, "No read misses an acknowledged write that the store still has.", history);
        long reads = 0;
        for (List<RegisterAccess> accesses : RegisterAccess.byKey(history).values()) {
            if (RegisterAccess.writers(accesses).isPresent()) reads += judge(accesses, history, ruling);
        }
        ruling.fact("reads", reads);
        if (reads == 0) ruling.doubt("no read of a register with unique values was answered");
        return ruling.result(Quantity.of(reads, "read") + ", none of which missed a write that a later read showed");
    }

    private static long judge(List<RegisterAccess> accesses, History history, Ruling ruling) {
        String key = accesses.get(0).key();
        List<RegisterAccess> reads =
                accesses.stream().filter(RegisterAccess::observes).toList();
        Map<@Nullable String, Operation> lastReader = new HashMap<>();
        reads.forEach(read -> lastReader.put(read.expected(), read.operation()));
        FinalValues.of(history).of(key).forEach(shown -> lastReader.put(shown.value(), shown.read()));
        lastReader.remove(null);
        MissedWrites missed = new MissedWrites(accesses);
        for (RegisterAccess access : reads) {
            Operation read = access.operation();
            missed.by(read, access.expected())
                    .filter(write -> lastReader.containsKey(write.written())
                            && lastReader.get(write.written()).index() > read.completed())
                    .findFirst()
                    .ifPresent(write -> {
                        Operation later = Objects.requireNonNull(lastReader.get(write.written()));
                        List<Operation> involved = List.of(write.operation(), read, later);
                        ruling.anomaly(
                                "stale",
                                "A stale read: #" + read.index() + " observed " + key + " as "
                                        + RegisterAccess.inWords(access.expected()) + " after the write of "
                                        + write.written()
                                        + " was acknowledged. That write was not lost, since #" + later.index()
                                        + " observed it.",
                                key,
                                involved.stream().map(Operation::index).toList(),
                                involved.stream()
                                        .map(operation -> operation.describe() + ".")
                                        .toList(),
                                new Impossible(read.index(), null, write.written() + ", or a later value"));
                    });
        }
        return reads.size();
    }
}
