package io.minos.verifier.history;

import io.minos.verifier.action.Branch;
import io.minos.verifier.action.Instruction;
import io.minos.verifier.action.WatchDelivery;
import org.jspecify.annotations.Nullable;

/**
 * What one step of a certificate performs: a request with its response, or one response of a watch. A read that need
 * not be atomic, a compaction and a call that waits in a queue are two of these, with the same invocation and completion.
 *
 * @param id the index of a line, by which a certificate names the operation
 * @param revision of the response's header; 0 if there is none
 * @param serializable whether a member may have answered from its own state, which is that of {@code revision}
 * @param refusal the error by which the response claims something about the store; null if it has none
 */
public record RecordedOperation(
        long id,
        String process,
        String f,
        OperationFamily family,
        Outcome outcome,
        Moment invoked,
        Moment completed,
        long revision,
        boolean serializable,
        @Nullable String refusal,
        Instruction instruction) {

    /** Creates an operation that belongs to no client's session. */
    public RecordedOperation(
            long id,
            String f,
            OperationFamily family,
            Outcome outcome,
            Moment invoked,
            Moment completed,
            long revision,
            boolean serializable,
            @Nullable String refusal,
            Instruction instruction) {
        this(id, "", f, family, outcome, invoked, completed, revision, serializable, refusal, instruction);
    }

    public enum Outcome {
        /** The operation has taken effect, or the store has refused it because of its state. */
        ANSWERED,
        /** The operation may take effect at any time after its invocation, or never. */
        INDETERMINATE,
        /** The operation has not taken effect, and says nothing about the store. */
        FAILED
    }

    /** The place of a line in the history. The index orders operations, and the time bounds leases and faults. */
    public record Moment(long index, long nanos) {
        public static final Moment NEVER = new Moment(Long.MAX_VALUE, Long.MAX_VALUE);

        public Moment orLater(Moment other) {
            return new Moment(Math.max(index, other.index), Math.max(nanos, other.nanos));
        }
    }

    /** Returns whether the request may change the store, whatever its outcome. */
    public boolean writes() {
        return instruction.contains(Instruction::writes);
    }

    /** Returns the operation as it would be if its response had been lost. */
    public RecordedOperation unanswered() {
        return outcome != Outcome.ANSWERED
                ? this
                : new RecordedOperation(
                        id,
                        process,
                        f,
                        family,
                        Outcome.INDETERMINATE,
                        invoked,
                        Moment.NEVER,
                        0,
                        false,
                        null,
                        instruction.request());
    }

    /** Returns when the operation was invoked, or when the watch of a response was opened. */
    public long beganNanos() {
        return instruction instanceof WatchDelivery delivery ? delivery.watch().openedNanos() : invoked.nanos();
    }

    public boolean isFinalRead() {
        return f.equals("final-read");
    }

    /** Returns whether a correct store may have changed its state for this operation. */
    public boolean mayTakeEffect() {
        return outcome != Outcome.FAILED && refusal == null;
    }

    /** Returns whether this is a conditional write whose response says that its condition did not hold. */
    public boolean hasFailedCondition() {
        return instruction instanceof Branch branch && Boolean.FALSE.equals(branch.succeeded());
    }

    @Override
    public String toString() {
        return "#" + id + " (" + f + ")";
    }
}
