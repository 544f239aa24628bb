package io.minos.checker.rule.linear;

import io.minos.checker.check.facts.Keys;
import io.minos.checker.check.facts.Workloads.Workload;
import io.minos.checker.history.Action;
import io.minos.checker.history.Kv;
import io.minos.checker.history.Operation;
import io.minos.checker.history.Seen;
import io.minos.checker.model.Cell;
import io.minos.checker.model.MultiRegister;
import io.minos.checker.model.Register;
import io.minos.checker.model.Span;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** The values of operations as the engines take them. Serializable reads promise less and are left out, certain failures too. */
final class Spans {
    private Spans() {}

    /** The spans of each register, by key. */
    static Map<String, List<Span<Register.Action>>> registers(Workload registers) {
        Map<String, List<Span<Register.Action>>> spans = new HashMap<>();
        for (Operation operation : registers.operations()) {
            if (operation.failed() || operation.action().serializable()) continue;
            for (MultiRegister.Part part : parts(operation, registers.keys())) {
                spans.computeIfAbsent(part.key(), absent -> new ArrayList<>()).add(span(operation, part.action()));
            }
        }
        return new TreeMap<>(spans);
    }

    /** Each operation that touches one of the keys, as one span; a range as one a key. */
    static List<Span<MultiRegister.Action>> transactions(Workload txns) {
        List<Span<MultiRegister.Action>> spans = new ArrayList<>();
        for (Operation operation : txns.operations()) {
            if (operation.failed() || operation.action().serializable()) continue;
            List<MultiRegister.Part> parts = parts(operation, txns.keys());
            if (operation.action() instanceof Action.Range) {
                // Key by key: as one span it would connect groups that nothing else connects.
                parts.forEach(part -> spans.add(span(operation, new MultiRegister.Action(List.of(part)))));
            } else if (!parts.isEmpty()) {
                spans.add(span(operation, new MultiRegister.Action(parts)));
            }
        }
        return spans;
    }

    private static <A> Span<A> span(Operation operation, A action) {
        return new Span<>(operation.index(), operation.index(), operation.completed(), action);
    }

    /** @param keys those it is asked for: a range reads others too, and nothing else does */
    private static List<MultiRegister.Part> parts(Operation operation, Keys keys) {
        List<MultiRegister.Part> parts = new ArrayList<>();
        if (operation.action() instanceof Action.Txn txn) {
            if (operation.indefinite()) guards(txn, keys, parts);
            for (Action.Micro micro : txn.micros()) part(micro, parts);
        } else if (operation.action() instanceof Action.Range range) {
            range(range, keys, parts);
        } else {
            single(operation, parts);
        }
        return parts;
    }

    /** An indeterminate transaction has no reads, but it can have written only where its guards held. */
    private static void guards(Action.Txn txn, Keys keys, List<MultiRegister.Part> into) {
        for (Action.Guard guard : txn.guards()) {
            Cell compared = new Cell(guard.value());
            if (keys.contains(guard.key())) into.add(new MultiRegister.Part(guard.key(), new Register.Action.Read(compared)));
        }
    }

    private static void single(Operation operation, List<MultiRegister.Part> into) {
        Action action = operation.action();
        if (action instanceof Action.Read read) {
            if (read.seen() != null) into.add(new MultiRegister.Part(read.key(), new Register.Action.Read(cell(read.seen()))));
        } else if (action instanceof Action.Write write) {
            into.add(new MultiRegister.Part(write.key(), new Register.Action.Write(write.value(), nullableCell(write.prev()))));
        } else if (action instanceof Action.Delete delete) {
            Boolean removed = delete.deleted() == null ? null : delete.deleted() > 0;
            // That nothing was there before is said by removed already, and by prev only if it was asked for.
            into.add(new MultiRegister.Part(delete.key(), new Register.Action.Delete(removed, delete.prev() == null || delete.prev().missing() ? null : cell(delete.prev()))));
        } else if (action instanceof Action.Cas cas) {
            boolean refused = Boolean.FALSE.equals(cas.succeeded());
            into.add(new MultiRegister.Part(cas.key(), new Register.Action.Cas(cas.expect(), cas.value(), cas.succeeded(), refused ? nullableCell(cas.seen()) : null)));
        }
    }

    private static void part(Action.Micro micro, List<MultiRegister.Part> into) {
        if (micro instanceof Action.Micro.Read read) {
            if (read.seen() != null) into.add(new MultiRegister.Part(read.key(), new Register.Action.Read(cell(read.seen()))));
        } else if (micro instanceof Action.Micro.Write write) {
            into.add(new MultiRegister.Part(write.key(), new Register.Action.Write(write.value(), null)));
        } else {
            into.add(new MultiRegister.Part(micro.key(), new Register.Action.Delete(null, null)));
        }
    }

    /** A range reads each key under its prefix, the missing ones too. */
    private static void range(Action.Range range, Keys keys, List<MultiRegister.Part> into) {
        List<String> read = keys.under(range.prefix());
        if (range.kvs() == null || read.isEmpty()) return;
        Map<String, Kv> there = new HashMap<>();
        for (Kv kv : range.kvs()) there.put(kv.key(), kv);
        for (String key : read) {
            Kv kv = there.get(key);
            into.add(new MultiRegister.Part(key, new Register.Action.Read(kv == null ? Cell.MISSING : new Cell(kv.value()))));
        }
    }

    private static Cell cell(Seen seen) {
        return new Cell(seen.value());
    }

    private static @Nullable Cell nullableCell(@Nullable Seen seen) {
        return seen == null ? null : cell(seen);
    }
}
