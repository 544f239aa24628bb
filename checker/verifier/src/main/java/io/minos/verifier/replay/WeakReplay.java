package io.minos.verifier.replay;

import static io.minos.verifier.action.ObjectInstructions.encode;

import io.minos.verifier.action.Instruction;
import io.minos.verifier.action.KeyInstructions.Delete;
import io.minos.verifier.action.KeyInstructions.Listing;
import io.minos.verifier.history.RecordedOperation;
import io.minos.verifier.history.RecordedOperation.Outcome;
import io.minos.verifier.history.Rejection;
import io.minos.verifier.replay.CertificateStep.Commit;
import io.minos.verifier.replay.CertificateStep.Commit.Read;
import io.minos.verifier.replay.CertificateStep.Deviate;
import io.minos.verifier.replay.CertificateStep.Perform;
import io.minos.verifier.replay.KeyStates.State;
import io.minos.verifier.replay.Level.Order;
import io.minos.verifier.replay.Level.Sight;
import io.minos.verifier.replay.WeakExecution.Sighting;
import io.minos.verifier.replay.WeakScope.Part;
import io.minos.verifier.store.KeyEntry;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Takes the steps of one part of a certificate, and holds them against the part's {@link Level}. */
final class WeakReplay {
    /** Operations that must commit in their real order: those of one client, or all of them. */
    private static final class Session {
        private long lastInvoked = Long.MIN_VALUE;
        /** By the index of a response: the last step of the operations that had completed by then. */
        private final NavigableMap<Long, Integer> steps = new TreeMap<>(Map.of(Long.MIN_VALUE, 0));

        void add(RecordedOperation operation, int step, boolean mustBeSeen) {
            long completed = operation.completed().index();
            Rejection.unless(completed > lastInvoked, "the operation had completed before an earlier step began");
            lastInvoked = Math.max(lastInvoked, operation.invoked().index());
            if (!mustBeSeen) return;
            steps.tailMap(completed).clear();
            steps.put(completed, step);
        }

        int lastStepBefore(RecordedOperation operation) {
            return Objects.requireNonNull(steps.lowerEntry(operation.invoked().index()))
                    .getValue();
        }
    }

    private final WeakScope scope;
    private final Level level;
    private final Allowances allowances;
    private final Map<Long, RecordedOperation> operations = new HashMap<>();
    private final Map<Long, Integer> performedAt = new HashMap<>();
    private final Set<Long> tombstones = new HashSet<>();
    private final NavigableMap<String, KeyStates> keys = new TreeMap<>();
    private final Map<List<String>, Session> sessions = new HashMap<>();
    /** By the name of an order: its last acknowledged write or loss, and whether a final read has ended those. */
    private final Map<String, Integer> lastChanges = new HashMap<>();

    private final Set<String> finished = new HashSet<>();
    private boolean areOrdersOver;
    private int position;

    WeakReplay(WeakScope scope, Allowances allowances) {
        this.scope = scope;
        this.level = scope.level();
        this.allowances = allowances;
        scope.writtenKeys().forEach(this::states);
        scope.operations().forEach(operation -> operations.put(operation.id(), operation));
    }

    /** Returns an operation that has a response, and that no step has performed. */
    Optional<RecordedOperation> missing() {
        return scope.operations().stream()
                .filter(one -> one.outcome() == Outcome.ANSWERED && !performedAt.containsKey(one.id()))
                .findFirst();
    }

    /** @throws Rejection if the level does not allow the step */
    void take(CertificateStep step) {
        position++;
        if (step instanceof Perform perform) commit(new Commit(perform.operation(), position, List.of()));
        else if (step instanceof Commit commit) commit(commit);
        else if (step instanceof Deviate loss && loss.deviation() == Deviation.LOST_WRITE) lose(loss);
        else throw new Rejection("a weaker level has no such step");
    }

    private RecordedOperation find(long id) {
        RecordedOperation operation = operations.get(id);
        if (operation == null) throw new Rejection("line " + id + " is no operation that is covered");
        return operation;
    }

    private KeyStates states(String key) {
        return keys.computeIfAbsent(key, absent -> new KeyStates());
    }

    /** Returns the name of the order to which a key belongs. */
    private String orderOf(String key) {
        return level.order() == Order.SESSION_PER_KEY ? key : "";
    }

    /** A plain read on the keys of transactions belongs to no session. */
    private Session session(RecordedOperation operation, String key) {
        boolean isPlainRead =
                scope.part() != Part.READS && !operation.family().isOfTransactions() && !operation.writes();
        if (level.order() == Order.NONE || isPlainRead) return new Session();
        String client = level.order() == Order.REAL_TIME ? "" : operation.process();
        return sessions.computeIfAbsent(List.of(client, orderOf(key)), absent -> new Session());
    }

    private void commit(Commit step) {
        RecordedOperation operation = find(step.operation());
        Rejection.unless(operation.outcome() != Outcome.FAILED, "the operation has failed");
        boolean spansOrders = level.order() == Order.SESSION_PER_KEY && operation.instruction() instanceof Listing;
        Rejection.unless(spansOrders || !areOrdersOver, "a read of a prefix must follow the orders of all keys");
        areOrdersOver = spansOrders;
        if (performedAt.putIfAbsent(operation.id(), position) != null) {
            leaveTombstone(operation);
            return;
        }
        if (operation.instruction() instanceof Listing listing) {
            list(operation, listing);
            return;
        }
        requireForm(step);
        var execution =
                new WeakExecution(this::states, step, scope.part() == Part.READS && level.sight() == Sight.SERIAL);
        execution.perform(operation.instruction());
        execution.sightings.forEach(read -> requireVisible(operation, read, execution.written.containsKey(read.key())));
        execution.written.forEach((key, value) -> write(operation, key, value, step.snapshot()));
        boolean mustBeSeen = level.sight() != Sight.OWN_WRITES || !execution.written.isEmpty();
        session(
                        operation,
                        WeakScope.keysOf(operation, access -> true).stream()
                                .findFirst()
                                .orElse(""))
                .add(operation, position, mustBeSeen && operation.outcome() == Outcome.ANSWERED);
    }

    private void requireForm(Commit step) {
        boolean seesOneState = level.sight() == Sight.SNAPSHOT || level.sight() == Sight.SERIAL;
        Rejection.unless(!seesOneState || step.reads().isEmpty(), "its reads must see one state");
        Rejection.unless(level.sight() == Sight.SNAPSHOT || step.snapshot() == position, "the level has no snapshots");
        Rejection.unless(
                IntStream.concat(
                                IntStream.of(step.snapshot()),
                                step.reads().stream().mapToInt(Read::step))
                        .allMatch(before -> before >= 1 && before <= position),
                "it reads a state that has not existed");
    }

    private void requireVisible(RecordedOperation operation, Sighting read, boolean isWritten) {
        Rejection.unless(read.before() > mustSee(operation, read.key()), "it reads a state that is too old");
        Rejection.unless(read.state().isKnownTo(operation), "it reads a state that began after its response");
        boolean isGuarded = read.followsAppend() || (level.writersConflict() && isWritten);
        Rejection.unless(!isGuarded || states(read.key()).lastWrite().step() < read.before(), "it loses an update");
    }

    private void write(RecordedOperation operation, String key, @Nullable String value, int snapshot) {
        State last = states(key).lastWrite();
        Rejection.unless(!level.writersConflict() || last.step() < snapshot, "it overlaps another writer of its keys");
        if (operation.outcome() == Outcome.ANSWERED) change(key);
        states(key)
                .write(
                        scope.part() != Part.LISTS
                                ? new State(position, value, operation.invoked())
                                : new State(
                                        position,
                                        Objects.requireNonNullElse(last.value(), "") + value,
                                        last.since().orLater(operation.invoked())));
    }

    /** Returns the last step that an operation's read of a key must see. A final read also ends all changes. */
    private int mustSee(RecordedOperation operation, String key) {
        int step =
                level.sight() == Sight.COMMITTED ? 0 : session(operation, key).lastStepBefore(operation);
        if (!scope.isFinal(operation)) return step;
        finished.add(orderOf(key));
        return Math.max(step, lastChanges.getOrDefault(orderOf(key), 0));
    }

    private void change(String key) {
        Rejection.unless(!finished.contains(orderOf(key)), "it changes a key after a final read");
        lastChanges.put(orderOf(key), position);
    }

    /** A read of a prefix need not be atomic, so each key may show any state that the read may see. */
    private void list(RecordedOperation operation, Listing listing) {
        boolean isAtomic = scope.showsOneState(operation);
        Map<String, String> shown = new HashMap<>();
        for (KeyEntry entry : listing.shown()) {
            if (!scope.isListed(entry.key())) continue;
            Rejection.unless(keys.containsKey(entry.key()), "it shows a key that no request writes");
            if (scope.part() != Part.LISTS) {
                shown.put(entry.key(), entry.value());
            } else if (!entry.value().isEmpty()) {
                shown.put(entry.key(), encode(List.of(entry.value().split(" ", -1))));
            }
        }
        listing.keys().within(keys).forEach((key, states) -> {
            int oldest = mustSee(operation, key) + 1;
            List<State> visible = states.from(isAtomic ? position : oldest);
            for (int i = visible.size() - 1; i >= 0; i--) {
                State state = visible.get(i);
                if (Objects.equals(state.value(), shown.get(key)) && state.isKnownTo(operation)) return;
            }
            throw new Rejection("it shows " + key + " in no state that it may see");
        });
        if (level.order() == Order.SESSION) session(operation, "").add(operation, position, true);
    }

    /** Where replicas merge their writes, a deletion that has found nothing may still delete the key later. */
    private void leaveTombstone(RecordedOperation operation) {
        boolean foundNothing =
                operation.instruction().contains(part -> part instanceof Delete one && one.deleted() == 0);
        Rejection.unless(
                foundNothing && level.order() == Order.SESSION_PER_KEY && tombstones.add(operation.id()),
                "the operation has already been performed");
        performedAt.put(operation.id(), position);
        WeakScope.keysOf(operation, Instruction::writes)
                .forEach(key -> states(key).write(new State(position, null, operation.invoked())));
    }

    private void lose(Deviate step) {
        RecordedOperation operation = find(step.operation());
        Allowances.Window window = allowances.window(step, operation);
        Rejection.unless(scope.mayLose(operation, window), "that write may not be lost");
        Integer lost = performedAt.get(operation.id());
        if (lost == null) throw new Rejection("the operation has not been performed");
        for (String key : WeakScope.keysOf(operation, Instruction::writes)) {
            change(key);
            states(key).lose(lost, window.fromNanos(), position);
        }
    }
}
