package io.minos.verifier.replay;

import io.minos.verifier.action.Instruction;
import io.minos.verifier.action.KeyInstructions.Listing;
import io.minos.verifier.history.Disturbance;
import io.minos.verifier.history.HistoryHeader;
import io.minos.verifier.history.OperationFamily;
import io.minos.verifier.history.ParsedHistory;
import io.minos.verifier.history.RecordedOperation;
import io.minos.verifier.history.RecordedOperation.Moment;
import io.minos.verifier.history.RecordedOperation.Outcome;
import io.minos.verifier.store.KeySpan;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;

/** The operations that are replayed together against one {@link Level}. To them, all other writes are foreign. */
public final class WeakScope {
    /** The workloads that have a level and an order of their own. */
    public enum Part {
        /** Registers and sets. */
        READS,
        TRANSACTIONS,
        /** The lists that a store implements itself. */
        LISTS;

        Optional<Level> level(HistoryHeader header) {
            if (this == READS) return Level.ofReads(header.reads());
            boolean isStrict = header.hasLinearizableReads() && header.isStrict();
            return isStrict || (this == LISTS && !header.asksFor("list-append"))
                    ? Optional.empty()
                    : Level.ofIsolation(header.isolation());
        }

        @Override
        public String toString() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    private final HistoryHeader header;
    private final Part part;
    private final Level level;
    private final Set<String> keysOfTransactions = new HashSet<>();
    private final NavigableMap<String, Boolean> writtenKeys = new TreeMap<>();
    /** How many final reads have shown each state. */
    private final Map<Object, Integer> finalStates = new HashMap<>();

    private final Moment lastWrite;
    private final long quietNanos;
    private final List<RecordedOperation> operations;
    private final Predicate<String> isListed;
    private final boolean isWhole;

    /** Returns the parts of a history that have a weaker level and some response. */
    public static List<WeakScope> allOf(ParsedHistory history) {
        List<WeakScope> scopes = new ArrayList<>();
        for (Part part : Part.values()) {
            part.level(history.header()).ifPresent(level -> scopes.add(new WeakScope(history, part, level)));
        }
        scopes.removeIf(scope -> scope.operations.stream().noneMatch(one -> one.outcome() == Outcome.ANSWERED));
        return scopes;
    }

    private WeakScope(ParsedHistory history, Part part, Level level) {
        this.header = history.header();
        this.part = part;
        this.level = level;
        List<RecordedOperation> all = history.operations();
        all.stream()
                .filter(one -> one.family() == OperationFamily.TRANSACTIONS)
                .forEach(transaction -> keysOfTransactions.addAll(keysOf(transaction, access -> true)));
        all.stream()
                .filter(RecordedOperation::isFinalRead)
                .forEach(read -> finalStates.merge(shown(read), 1, Integer::sum));
        lastWrite = all.stream()
                .filter(this::isAcknowledgedWrite)
                .map(RecordedOperation::completed)
                .reduce(Moment::orLater)
                .orElse(Moment.NEVER);
        quietNanos = history.disturbances().stream()
                .filter(fault -> !fault.kinds().isEmpty())
                .mapToLong(Disturbance::endNanos)
                .reduce(lastWrite.nanos(), Math::max);
        var scope = new ReplayScope(history, this::isMember);
        isListed = scope.contract().isListed();
        isWhole =
                scope.operations().size() == all.stream().filter(this::isMember).count();
        scope.operations().forEach(one -> keysOf(one, Instruction::writes).forEach(key -> writtenKeys.put(key, true)));
        operations = scope.operations().stream()
                .filter(one -> !(one.instruction() instanceof Listing listing)
                        || !listing.keys().within(writtenKeys).isEmpty())
                .toList();
    }

    /** Returns the single keys that the chosen instructions of an operation name. */
    static List<String> keysOf(RecordedOperation operation, Predicate<Instruction> chosen) {
        List<String> keys = new ArrayList<>();
        operation.instruction().visit(access -> {
            KeySpan span = chosen.test(access) ? access.keys() : null;
            if (span != null && span.isSingleKey()) keys.add(span.first());
        });
        return keys;
    }

    /** A transaction whose guard has failed counts as a read. */
    private boolean isAcknowledgedWrite(RecordedOperation operation) {
        return operation.outcome() == Outcome.ANSWERED
                && isOnOwnKeys(operation)
                && !keysOf(operation, Instruction::writes).isEmpty()
                && !(operation.family().isOfTransactions() && operation.hasFailedCondition());
    }

    private boolean isOnOwnKeys(RecordedOperation operation) {
        if (operation.instruction() instanceof Listing listing) {
            return part != Part.LISTS
                    || header.workloadOf(listing.keys().first()).equals("list-append");
        }
        if (part == Part.LISTS || operation.family() == OperationFamily.LISTS) {
            return part == Part.LISTS && operation.family() == OperationFamily.LISTS;
        }
        return keysOf(operation, access -> true).stream().allMatch(key -> {
            String type = header.typeOfKey(key).orElse(keysOfTransactions.contains(key) ? "transactions" : "registers");
            return part == Part.READS ? type.equals("registers") || type.equals("sets") : type.equals("transactions");
        });
    }

    /** A plain read has the level of {@code reads}, so only a final one says something about transactions. */
    private boolean isMember(RecordedOperation operation) {
        Instruction instruction = operation.instruction();
        if (instruction.equals(Instruction.NOTHING) || instruction instanceof Instruction.Begin) return false;
        boolean coversMembers = part != Part.LISTS && !header.hasLinearizableReads();
        if (operation.serializable() && !(coversMembers && operation.isFinalRead())) return false;
        return isOnOwnKeys(operation)
                && switch (operation.family()) {
                    case REGISTERS, SETS, LISTINGS -> part == Part.READS || operation.writes() || isFinal(operation);
                    case TRANSACTIONS -> part == Part.TRANSACTIONS;
                    case LISTS -> true;
                    default -> false;
                };
    }

    /** Returns whether an operation only reads, and is so late that it must see every acknowledged write. */
    boolean isFinal(RecordedOperation operation) {
        if (operation.invoked().index() < lastWrite.index() || operation.writes()) return false;
        boolean isSettled = quietNanos <= operation.invoked().nanos() - header.settleNanos();
        return isSettled || (operation.isFinalRead() && (part == Part.READS || header.hasLinearizableReads()));
    }

    /** Returns whether two final reads show the same, so that no transaction can have committed in their middle. */
    boolean showsOneState(RecordedOperation read) {
        return part != Part.READS && read.isFinalRead() && finalStates.getOrDefault(shown(read), 0) > 1;
    }

    private static Object shown(RecordedOperation read) {
        return read.instruction() instanceof Listing listing
                ? List.of(listing.keys(), Set.copyOf(listing.shown()))
                : read.id();
    }

    /** Returns whether a read of a prefix must be right about a key. */
    boolean isListed(String key) {
        return writtenKeys.containsKey(key) || isListed.test(key);
    }

    Set<String> writtenKeys() {
        return writtenKeys.keySet();
    }

    /** Returns whether no operation had to be left out because of a foreign key. */
    boolean isWhole() {
        return isWhole;
    }

    /** Returns whether a write may be lost in a window. Losses in lists, and in real time, are not covered. */
    public boolean mayLose(RecordedOperation write, Allowances.Window window) {
        Moment since = write.outcome() == Outcome.ANSWERED ? write.completed() : write.invoked();
        return part != Part.LISTS && level.order() != Level.Order.REAL_TIME && since.nanos() <= window.toNanos();
    }

    public Part part() {
        return part;
    }

    public Level level() {
        return level;
    }

    /** Returns the operations that are covered, in the order of their ids. */
    public List<RecordedOperation> operations() {
        return operations;
    }
}
