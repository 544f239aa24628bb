package io.minos.scenarios.scenario.etcd.api;

import com.google.protobuf.ByteString;
import io.minos.etcd.api.DeleteRangeRequest;
import io.minos.etcd.api.RequestOp;
import io.minos.etcd.api.TxnRequest;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/** Recognizes transactions that are known to damage some versions of etcd. */
final class Hazards {
    private Hazards() {}

    /** Returns whether a transaction that etcd replicates has a range at a revision, which may be compacted or future. */
    static boolean readsRevisionInWrite(TxnRequest txn) {
        return !Stream.concat(txn.getSuccessList().stream(), txn.getFailureList().stream())
                        .allMatch(RequestOp::hasRequestRange)
                && leaves(txn).anyMatch(operation -> operation.getRequestRange().getRevision() != 0);
    }

    /**
     * Returns a transaction without the ranges at its top level, if etcd replicates it. Before 3.7 only the member that
     * answers looks at these ranges, so the others apply a transaction that it denies for one of them.
     */
    static TxnRequest withoutRangesInWrite(TxnRequest txn) {
        List<RequestOp> success = txn.getSuccessList().stream()
                .filter(operation -> !operation.hasRequestRange())
                .toList();
        List<RequestOp> failure = txn.getFailureList().stream()
                .filter(operation -> !operation.hasRequestRange())
                .toList();
        return success.isEmpty() && failure.isEmpty()
                ? txn
                : txn.toBuilder()
                        .clearSuccess()
                        .addAllSuccess(success)
                        .clearFailure()
                        .addAllFailure(failure)
                        .build();
    }

    /**
     * Returns whether a transaction can both put and delete a key without etcd refusing it as a duplicate. etcd does not
     * see the overlap if the delete is open-ended, or is in a nested transaction (key.go, checkIntervals).
     */
    static boolean putsAndDeletesUnnoticed(TxnRequest txn) {
        return Stream.of(txn.getSuccessList(), txn.getFailureList()).anyMatch(branch -> {
            List<RequestOp> all = leaves(branch).toList();
            return all.stream()
                    .filter(RequestOp::hasRequestDeleteRange)
                    .filter(delete -> !branch.contains(delete) || isOpenEnded(delete.getRequestDeleteRange()))
                    .anyMatch(delete -> all.stream()
                            .anyMatch(put -> put.hasRequestPut()
                                    && covers(
                                            delete.getRequestDeleteRange(),
                                            put.getRequestPut().getKey())));
        });
    }

    private static boolean isOpenEnded(DeleteRangeRequest delete) {
        return delete.getRangeEnd().equals(Operands.bytes("\0"));
    }

    private static boolean covers(DeleteRangeRequest delete, ByteString key) {
        Comparator<ByteString> order = ByteString.unsignedLexicographicalComparator();
        return key.equals(delete.getKey())
                || order.compare(delete.getKey(), key) < 0
                        && (isOpenEnded(delete) || order.compare(key, delete.getRangeEnd()) < 0);
    }

    private static Stream<RequestOp> leaves(TxnRequest txn) {
        return Stream.concat(leaves(txn.getSuccessList()), leaves(txn.getFailureList()));
    }

    private static Stream<RequestOp> leaves(List<RequestOp> branch) {
        return branch.stream()
                .flatMap(operation ->
                        operation.hasRequestTxn() ? leaves(operation.getRequestTxn()) : Stream.of(operation));
    }
}
