package io.minos.checker.rule.lease;

import io.minos.checker.check.Guarantees;
import io.minos.checker.check.facts.FinalValues;
import io.minos.checker.check.facts.Keys;
import io.minos.checker.check.facts.Leases;
import io.minos.checker.check.facts.Told;
import io.minos.checker.history.Action;
import io.minos.checker.history.F;
import io.minos.checker.history.History;
import io.minos.checker.history.Kv;
import io.minos.checker.history.Operation;
import io.minos.checker.history.Sorted;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;

/** Every answer that shows whether leased keys are there: reads and ranges (with a revision, if the store has any), in order of invocation. */
final class Looks {
    /**
     * @param there the keys that were there, of those it asked for
     * @param mustShow whether the store's promises make it show an acknowledged change, where no revision says
     */
    record Look(Operation operation, String asked, boolean prefix, Map<String, Kv> there, Predicate<Operation> mustShow) {
        boolean covers(String key) {
            return prefix ? key.startsWith(asked) : key.equals(asked);
        }

        /** Returns whether it must show the effect of this acknowledged change. */
        boolean follows(Operation change) {
            return revision() == 0 ? mustShow.test(change) : change.revision() > 0 && change.revision() <= revision();
        }

        long revision() {
            return operation.revision();
        }
    }

    private final List<Look> looks = new ArrayList<>();

    static Looks of(History history) {
        return history.derived(Looks.class, Looks::new);
    }

    private Looks(History history) {
        Keys leased = new Keys(Leases.of(history).keys());
        boolean hasRevisions = Told.hasRevisions(history);
        for (Operation operation : history.operations(Action.Range.class, Action.Read.class)) {
            if (!operation.ok() || hasRevisions && operation.revision() == 0) continue;
            if (operation.action() instanceof Action.Range range && range.kvs() != null && !leased.under(range.prefix()).isEmpty()) {
                Map<String, Kv> there = new LinkedHashMap<>();
                for (Kv kv : range.kvs()) if (leased.contains(kv.key())) there.put(kv.key(), kv);
                looks.add(new Look(operation, range.prefix(), true, there, change -> mustShow(history, change, operation)));
            } else if (operation.action() instanceof Action.Read read && read.seen() != null && leased.contains(read.key())) {
                looks.add(new Look(operation, read.key(), false, read.seen().kv() == null ? Map.of() : Map.of(read.key(), read.seen().kv()),
                        change -> mustShow(history, change, operation)));
            }
        }
    }

    /** A read that may be stale still shows its own client's changes, and in the end those of all clients. */
    private static boolean mustShow(History history, Operation change, Operation read) {
        Guarantees guarantees = Guarantees.of(history);
        return change.completed() < read.index() && (guarantees.hasLinearizableReads()
                || guarantees.reads() != Guarantees.Reads.EVENTUAL && change.process().equals(read.process())
                || read.f().equals(F.FINAL_READ) && FinalValues.of(history).isDue(change, read));
    }

    List<Look> all() {
        return looks;
    }

    /** Those that were invoked after the event of this index. */
    List<Look> since(long index) {
        return looks.subList(Sorted.firstNotBelow(index, looks, look -> look.operation().index()), looks.size());
    }
}
