package io.minos.checker.linear.witness;

import io.minos.checker.certificate.internal.ExactSearch;
import io.minos.checker.linear.Budget;
import io.minos.checker.linear.witness.Testimony.Explained;
import io.minos.verifier.internal.action.Branch;
import io.minos.verifier.internal.action.Comparison;
import io.minos.verifier.internal.action.EntryField;
import io.minos.verifier.internal.action.Instruction;
import io.minos.verifier.internal.action.KeyInstructions;
import io.minos.verifier.internal.action.RangeQuery;
import io.minos.verifier.internal.history.OperationFamily;
import io.minos.verifier.internal.history.RecordedOperation;
import io.minos.verifier.internal.history.RecordedOperation.Moment;
import io.minos.verifier.internal.history.RecordedOperation.Outcome;
import io.minos.verifier.internal.replay.CertificateStep;
import io.minos.verifier.internal.store.KeyEntry;
import io.minos.verifier.internal.store.KeySpan;
import io.minos.verifier.internal.store.SequentialStore;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Has the {@link ExactSearch} choose the indeterminate writes for the revisions without a known maker. */
final class GapSearch {
    private static final long ATTEMPTS = 100_000;
    private static final long ATTEMPTS_PER_OPERATION = 20;
    /** A certificate may begin at any revision. This operation comes before all others, and pins the first one. */
    private static final RecordedOperation EMPTY_STORE = new RecordedOperation(-1, "", OperationFamily.REGISTERS,
            Outcome.ANSWERED, new Moment(-3, 0), new Moment(-2, 0), 1, false, null, Instruction.NOTHING);
    private static final RangeQuery.Options COUNT_ONLY = new RangeQuery.Options(0, RangeQuery.Order.NONE,
            EntryField.KEY, false, true, RangeQuery.Options.NONE.bounds());

    private final Columns columns;
    private final Budget budget;
    private final long attemptsMax;
    /** The operations in the order of their invocations, by which the steps name them. */
    private final List<Integer> byInvocation;

    GapSearch(Columns columns, Budget budget) {
        this.columns = columns;
        this.budget = budget;
        attemptsMax = ATTEMPTS + ATTEMPTS_PER_OPERATION * columns.size;
        byInvocation = IntStream.range(0, columns.size).boxed()
                .sorted(Comparator.comparingInt(op -> columns.invoked[op])).toList();
    }

    /** Returns the order of the whole run's certificate. */
    Optional<Explained> borrow(ExactSearch run) {
        return order(run.steps(budget, attemptsMax));
    }

    ExactSearch.ExactOrder search() {
        List<RecordedOperation> operations = new ArrayList<>(List.of(EMPTY_STORE));
        byInvocation.forEach(op -> operations.add(operation(op)));
        return ExactSearch.search(operations, columns.others, budget, attemptsMax);
    }

    /** Returns the order of a certificate, with the revision after each operation, if it explains the columns. */
    Optional<Explained> order(List<CertificateStep> steps) {
        IntStream.Builder order = IntStream.builder();
        IntStream.Builder at = IntStream.builder();
        int revision = 1;
        int placed = 0;
        for (CertificateStep step : steps) {
            if (step instanceof CertificateStep.Advance advance) revision = (int) advance.revision();
            if (!(step instanceof CertificateStep.Perform perform)) continue;
            int op = invokedAt(perform.operation());
            if (columns.invoked[op] != perform.operation()) continue;
            // The search takes an indeterminate write only where that write makes a revision.
            revision = columns.isIndefinite(op) ? revision + 1 : columns.revision[op];
            order.add(op);
            at.add(revision);
            if (columns.isIndefinite(op)) placed++;
        }
        return Optional.of(new Explained(order.build().toArray(), at.build().toArray(), placed))
                .filter(explained -> Verifier.holds(explained, columns));
    }

    /** Returns the operation that was invoked at an index of the history, or else a neighbour. */
    int invokedAt(long index) {
        int place = SequentialStore.countWhile(byInvocation, op -> columns.invoked[op] < index);
        return byInvocation.get(Math.min(place, columns.size - 1));
    }

    private RecordedOperation operation(int op) {
        boolean isAnswered = !columns.isIndefinite(op);
        return new RecordedOperation(columns.invoked[op], "", OperationFamily.REGISTERS,
                isAnswered ? Outcome.ANSWERED : Outcome.INDETERMINATE, new Moment(columns.invoked[op], 0),
                isAnswered ? new Moment(columns.returned[op], 0) : Moment.NEVER, isAnswered ? columns.revision[op] : 0,
                false, null, instructions(op, columns.firstPart[op]));
    }

    /** Translates the parts of an operation from one on. What follows a comparison depends on it. */
    private Instruction instructions(int op, int first) {
        List<Instruction> instructions = new ArrayList<>();
        int end = columns.firstPart[op + 1];
        for (int part = first; part < end; part++) {
            if (columns.kind[part] == Part.COUNT) {
                instructions.add(listing(part, end));
            } else if (columns.kind[part] == Part.EXPECT || columns.kind[part] == Part.REFUSE) {
                instructions.add(branch(op, part, instructions(op, part + 1)));
                break;
            } else {
                instructions.add(onKey(part));
            }
        }
        return Instruction.of(instructions);
    }

    private Instruction onKey(int part) {
        String key = columns.keyText(columns.key[part]);
        return switch (columns.kind[part]) {
            case Part.PUT -> new KeyInstructions.Put(key, columns.valueText(columns.value[part]), 0);
            case Part.DELETE -> new KeyInstructions.Delete(KeySpan.of(key), KeyInstructions.UNSTATED);
            case Part.DELETE_SOME -> new KeyInstructions.Delete(KeySpan.of(key), 1);
            case Part.DELETE_NONE -> new KeyInstructions.Delete(KeySpan.of(key), 0);
            default -> new KeyInstructions.Get(key, entry(part));
        };
    }

    private Instruction branch(int op, int part, Instruction rest) {
        String key = columns.keyText(columns.key[part]);
        List<Comparison> comparison = List.of(columns.value[part] == Columns.MISSING ? Comparison.isAbsent(key)
                : Comparison.hasValue(key, columns.valueText(columns.value[part])));
        return columns.kind[part] == Part.REFUSE ? new Branch(comparison, false, Instruction.NOTHING, rest)
                : new Branch(comparison, columns.isIndefinite(op) ? null : true, rest, Instruction.NOTHING);
    }

    /** A count says which keys are absent only if the reads after it list that many keys. */
    private Instruction listing(int count, int end) {
        KeySpan keys = KeySpan.ofPrefix(columns.prefixText(columns.key[count]));
        List<KeyEntry> shown = new ArrayList<>();
        for (int part = count + 1; part < end && columns.kind[part] == Part.READ; part++) {
            KeyEntry entry = entry(part);
            if (entry != null && keys.contains(entry.key())) shown.add(entry);
        }
        return shown.size() == columns.value[count] ? new KeyInstructions.Listing(keys, shown, null)
                : new RangeQuery(keys, 0, COUNT_ONLY, new RangeQuery.Page(List.of(), columns.value[count], false));
    }

    private @Nullable KeyEntry entry(int part) {
        return columns.value[part] == Columns.MISSING ? null : new KeyEntry(columns.keyText(columns.key[part]),
                columns.valueText(columns.value[part]), columns.create[part], columns.mod[part], columns.version[part],
                0);
    }
}
