package io.minos.verifier.action;

import io.minos.verifier.store.Cell;
import io.minos.verifier.store.Execution;
import io.minos.verifier.store.Mismatch.Field;

/** The instructions about revisions and compactions. */
public final class RevisionInstructions {
    public static final String COMPACTED = "compacted";
    public static final String FUTURE_REVISION = "future-revision";

    private RevisionInstructions() {}

    /** Notes why the store refuses to read at a revision. Returns whether that revision has been reached. */
    static boolean isReadable(Execution execution, long revision) {
        execution.refuseIf(revision > execution.revisionBefore(), FUTURE_REVISION, Cell.REVISION);
        // A member that lags may not have applied a compaction yet.
        execution.refuseIf(
                execution.isCurrent() && revision < execution.store().compactRevision(), COMPACTED, Cell.COMPACTION);
        return revision <= execution.revisionBefore();
    }

    /** In a transaction, etcd compares even a negative revision with the compacted one (txn.go, checkRange). */
    public record NegativeRevision(long revision) implements Instruction {
        @Override
        public void perform(Execution execution) {
            isReadable(execution, revision);
        }
    }

    /** Claims the revision in the header of a response within a transaction. */
    public record InnerHeader(long revision) implements Instruction {
        @Override
        public void perform(Execution execution) {
            execution.require(
                    revision == execution.revision(),
                    Cell.REVISION,
                    Field.REVISION,
                    () -> "a part of it has the revision " + revision);
        }
    }

    /** Compacts the store. */
    public record Compact(long revision) implements Instruction {
        @Override
        public void perform(Execution execution) {
            execution.refuseIf(revision > execution.revision(), FUTURE_REVISION, Cell.REVISION);
            execution.refuseIf(revision <= execution.store().compactRevision(), COMPACTED, Cell.COMPACTION);
            execution.store().compact(revision);
        }

        @Override
        public boolean writes() {
            return true;
        }
    }

    /** Claims that a compaction has been performed. etcd reads the revision of its response only afterwards. */
    public record AfterCompaction(Instruction.Begin compaction) implements Instruction {
        @Override
        public void perform(Execution execution) {
            execution.require(
                    compaction.position(execution) != null,
                    Cell.COMPACTION,
                    () -> "its compaction has not been performed");
        }
    }
}
