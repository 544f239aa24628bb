package io.minos.checker.certificate.search;

import io.minos.verifier.history.RecordedOperation;
import io.minos.verifier.replay.CertificateStep;
import io.minos.verifier.store.Cell;
import io.minos.verifier.store.Mismatch;
import java.util.List;
import java.util.Set;

/** How a search for a certificate has ended. */
public sealed interface SearchResult {
    /** Steps that the verifier has yet to accept. */
    record Found(List<CertificateStep> steps) implements SearchResult {}

    /**
     * No certificate was found.
     *
     * @param isExhausted whether every order was tried, so that there is no certificate
     * @param cells the cells on which the failure depends
     */
    record Failed(boolean isExhausted, Obstacle obstacle, Set<Cell> cells) implements SearchResult {}

    /** The operation at which the search got stuck when it had come furthest, and what is wrong with its response. */
    record Obstacle(RecordedOperation operation, Mismatch cause) {
        /** Returns whether the store has not reached the operation's revision, which says nothing against its response. */
        public boolean awaitsChange() {
            return cause.field() == Mismatch.Field.GAP || cause.field() == Mismatch.Field.UNMADE_CHANGE;
        }

        /** Returns whether the operation may only be waiting for a revision, so that another one is likelier to be wrong. */
        boolean isOfRevision() {
            return cause.cell().equals(Cell.REVISION)
                    && cause.field() != Mismatch.Field.SHAPE
                    && operation.refusal() == null;
        }
    }
}
