package io.minos.verifier.replay;

import io.minos.verifier.action.Branch;
import io.minos.verifier.action.Instruction;
import io.minos.verifier.action.LeaseInstructions.Revoke;
import io.minos.verifier.action.ObjectInstructions.Add;
import io.minos.verifier.history.RecordedOperation;
import io.minos.verifier.history.RecordedOperation.Moment;
import io.minos.verifier.history.RecordedOperation.Outcome;
import io.minos.verifier.history.Rejection;
import io.minos.verifier.replay.Allowances.Window;
import io.minos.verifier.replay.CertificateStep.Advance;
import io.minos.verifier.replay.CertificateStep.Deviate;
import io.minos.verifier.replay.CertificateStep.Expire;
import io.minos.verifier.replay.CertificateStep.Perform;
import io.minos.verifier.store.Cell;
import io.minos.verifier.store.Execution;
import io.minos.verifier.store.Execution.Conditions;
import io.minos.verifier.store.Journal;
import io.minos.verifier.store.Mismatch;
import io.minos.verifier.store.SequentialStore;
import io.minos.verifier.store.SequentialStore.LiveLease;
import io.minos.verifier.store.SequentialStore.View;
import io.minos.verifier.store.StoreContract;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.Optional;

/**
 * Takes the steps of a certificate, one at a time, on a store that is empty at first.
 *
 * <p>Real time is one rule. The <em>clock</em> is the earliest moment at which the last step can have happened. Each step
 * moves the clock to its own beginning, and an operation must not have completed before the clock. Together with
 * {@link #missing}, that puts every operation between its invocation and its response.
 */
public final class Replay {
    private final ReplayScope scope;
    private final StoreContract contract;
    private final SequentialStore store;
    private final Journal journal;
    private final Hindsight hindsight;
    private final List<RecordedOperation> operations;
    private final long[] ids;
    private final BitSet performed = new BitSet();
    private Moment clock = new Moment(Long.MIN_VALUE, Long.MIN_VALUE);
    private int position;
    /** The earliest time of the present step by itself, which is what the windows of faults are compared with. */
    private long beganNanos;

    public Replay(ReplayScope scope) {
        this.scope = scope;
        contract = scope.contract();
        store = new SequentialStore(scope.keys());
        journal = store.journal();
        hindsight = new Hindsight(store, () -> beganNanos, !scope.isExact());
        operations = scope.operations();
        ids = operations.stream().mapToLong(RecordedOperation::id).toArray();
    }

    public SequentialStore store() {
        return store;
    }

    public Moment clock() {
        return clock;
    }

    /** Returns the number of the steps that were taken. */
    public int position() {
        return position;
    }

    /** Returns an operation that has a response, and that no step has performed. */
    public Optional<RecordedOperation> missing() {
        for (int i = performed.nextClearBit(0); i < ids.length; i = performed.nextClearBit(i + 1)) {
            if (operations.get(i).outcome() == Outcome.ANSWERED) return Optional.of(operations.get(i));
        }
        return Optional.empty();
    }

    /**
     * Takes the next step. After an exception, the caller must undo the journal or give up the replay.
     *
     * @throws Mismatch if the step is impossible in this state
     * @throws Rejection if the step is impossible in every state
     */
    public void take(CertificateStep step) {
        Moment before = clock;
        position++;
        beganNanos = Long.MIN_VALUE;
        journal.onUndo(() -> {
            clock = before;
            position--;
        });
        if (step instanceof Perform perform) {
            RecordedOperation operation = admit(perform.operation());
            perform(operation, execution(operation.id()));
        } else if (step instanceof Expire expire) {
            expire(expire);
        } else if (step instanceof Advance advance) {
            advance(advance.revision());
        } else if (step instanceof Deviate deviate) {
            deviate(deviate);
        } else {
            throw new Rejection("only a weaker level has such a step");
        }
        hindsight.stepTaken();
    }

    private static void reject(boolean applies, String reason) {
        if (applies) throw new Rejection(reason);
    }

    private int find(long id) {
        int found = Arrays.binarySearch(ids, id);
        if (found < 0) throw new Rejection("line " + id + " is no operation that is covered");
        return found;
    }

    private void waitUntil(long index, long nanos) {
        beganNanos = Math.max(beganNanos, nanos);
        clock = new Moment(Math.max(clock.index(), index), Math.max(clock.nanos(), nanos));
    }

    /** Returns an operation whose own step comes now. */
    private RecordedOperation admit(long id) {
        int number = find(id);
        RecordedOperation operation = operations.get(number);
        reject(operation.outcome() == Outcome.FAILED, "the operation has failed");
        reject(performed.get(number), "the operation has already been performed");
        performed.set(number);
        journal.onUndo(() -> performed.clear(number));
        waitUntil(operation.invoked().index() + 1, operation.invoked().nanos());
        reject(
                operation.completed().index() < clock.index()
                        || operation.completed().nanos() < clock.nanos(),
                "the operation had completed before an earlier step began");
        return operation;
    }

    /** Returns the access to the store that the present step has. */
    public Execution execution(long operation) {
        return new Execution(store, contract, hindsight, position, operation);
    }

    private void perform(RecordedOperation operation, Execution execution) {
        long revision = operation.revision();
        if (operation.serializable()) {
            Mismatch.unless(
                    revision <= store.revision(),
                    Cell.REVISION,
                    () -> "the store has not reached its revision " + revision);
            execution.seeing(View.ofRevision(revision));
        }
        int unchanged = journal.mark();
        operation.instruction().perform(execution);
        List<Execution.Refusal> refusals = execution.refusals();
        if (operation.refusal() != null) {
            journal.undoTo(unchanged);
            execution.require(
                    refusals.stream().anyMatch(refusal -> refusal.error().equals(operation.refusal())),
                    Cell.REVISION,
                    Mismatch.Field.REFUSAL,
                    () -> "the store had no cause to refuse it with " + operation.refusal());
        } else if (!refusals.isEmpty()) {
            throw new Mismatch(
                    refusals.get(0).cell(),
                    Mismatch.Field.SUCCESS,
                    () -> "the store must refuse it with " + refusals.get(0).error());
        }
        long reached = execution.revision();
        if (!contract.agrees(revision, reached)) {
            throw new Mismatch(
                    Cell.REVISION,
                    Mismatch.Field.REVISION,
                    () -> "it has the revision " + revision + ", but the store is at revision " + reached);
        }
    }

    /** Behind an adapter, a lease and each of its keys end by themselves, and a revocation may end the keys early. */
    private void expire(Expire step) {
        var cell = new Cell.OfLease(step.lease());
        LiveLease lease = store.lease(step.lease());
        Execution execution = execution(scope.grantOf(step.lease()));
        String key = step.key();
        if (key != null) {
            reject(!contract.behindAdapter(), "the keys of a lease must end together");
            Mismatch.unless(
                    store.keysOf(step.lease()).contains(key),
                    new Cell.OfKey(key),
                    () -> key + " is not attached to " + cell);
            if (lease != null) {
                waitUntil(0, Math.min(lease.livesUntilNanos(), scope.firstRevocationNanos(step.lease())));
            }
            execution.delete(key);
            return;
        }
        if (lease == null) throw new Mismatch(cell, () -> cell + " does not exist");
        waitUntil(0, lease.livesUntilNanos());
        if (contract.behindAdapter()) execution.setLease(step.lease(), null);
        else new Revoke(step.lease(), true).perform(execution);
    }

    /** The history need not begin with a new store, so the first step may always name a revision. */
    private void advance(long revision) {
        reject(revision <= store.revision(), "the revision does not grow");
        if (position > 1) {
            Moment since = scope.gapsSince();
            if (since == null) throw new Rejection("no other writer can have made a revision");
            waitUntil(since.index() + 1, since.nanos());
        }
        store.advanceTo(revision);
    }

    private void deviate(Deviate step) {
        Deviation deviation = step.deviation();
        RecordedOperation operation = operations.get(find(step.operation()));
        Window window = scope.allowances().window(step, operation);
        waitUntil(0, window.fromNanos());
        Execution execution = execution(operation.id());
        switch (deviation) {
            case STALE_READ, LOST_UPDATE -> {
                reject(step.step() < 1 || step.step() > position, "it reads a state that has not existed");
                perform(admit(operation.id()), execution.seeing(new View(Long.MAX_VALUE, step.step())));
                Mismatch.unless(
                        execution.hasWritten() == (deviation == Deviation.LOST_UPDATE),
                        Cell.REVISION,
                        () -> "a lost update must write, and a stale read must not");
            }
            case WRONG_REFUSAL -> refusalOf(admit(operation.id())).perform(execution);
            case REPEATED_EVENT -> perform(admit(operation.id()), execution.repeatingEvents());
            case DIVERGENCE ->
                perform(
                        admit(operation.id()),
                        execution.waiving(
                                cell -> scope.mayDiffer(cell, window.toNanos(), operation.beganNanos()),
                                Conditions.AS_ANSWERED));
            case LOST_WRITE, DIRTY_READ -> lose(operation, step.step(), window, execution);
            case DUPLICATE_WRITE, FAILED_WRITE_APPLIED -> applyUnrecorded(operation, deviation, window, execution);
        }
    }

    /** Every later sum includes an addition, so its loss is a subtraction and brings no earlier value back. */
    private void lose(RecordedOperation operation, int step, Window window, Execution execution) {
        if (operation.instruction() instanceof Add add) {
            hindsight.markSubtracted(operation.id(), step, position);
            new Add(add.key(), Math.negateExact(add.delta())).perform(execution);
            hindsight.requireUnnoticed(position, window.toNanos());
        } else {
            hindsight.lose(operation.id(), step, position, window.toNanos());
        }
    }

    private static Instruction refusalOf(RecordedOperation operation) {
        reject(!operation.hasFailedCondition(), "the operation is no conditional write that was refused");
        return ((Branch) operation.instruction()).failure();
    }

    /** Applies a request's writes, although the history shows no such effect of it. */
    private void applyUnrecorded(RecordedOperation operation, Deviation deviation, Window window, Execution execution) {
        boolean isRefused = !operation.mayTakeEffect() || operation.hasFailedCondition();
        reject(
                deviation == Deviation.DUPLICATE_WRITE ? operation.outcome() == Outcome.FAILED : !isRefused,
                "the operation has another outcome");
        waitUntil(operation.invoked().index() + 1, operation.invoked().nanos());
        Conditions conditions = deviation == Deviation.DUPLICATE_WRITE ? Conditions.REPEATED : Conditions.FORCED;
        operation.instruction().perform(execution.unrecorded(conditions));
        hindsight.requireUnnoticed(position, window.toNanos());
    }
}
