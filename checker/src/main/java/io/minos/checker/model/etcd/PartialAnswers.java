package io.minos.checker.model.etcd;

import java.util.List;
import java.util.function.BiPredicate;
import java.util.stream.IntStream;

/**
 * Compares answers as etcd's robustness reports record them. They have no create revisions, no leases of keys, no TTLs,
 * no {@code more} and no headers within a transaction; older reports have no versions either.
 */
final class PartialAnswers {
    private PartialAnswers() {}

    static boolean fits(Answer recorded, Answer whole) {
        return recorded.revision() == whole.revision() && sameContent(recorded, whole);
    }

    private static boolean sameContent(Answer recorded, Answer whole) {
        if (recorded.getClass() != whole.getClass()) return false;
        if (recorded instanceof Answer.Range range && whole instanceof Answer.Range other) {
            return range.count() == other.count() && pairwise(range.kvs(), other.kvs(), PartialAnswers::sameKey);
        } else if (recorded instanceof Answer.Txn txn && whole instanceof Answer.Txn other) {
            return txn.succeeded() == other.succeeded()
                    && pairwise(txn.answers(), other.answers(), PartialAnswers::sameContent);
        } else if (recorded instanceof Answer.DeleteRange delete && whole instanceof Answer.DeleteRange other) {
            return delete.deleted() == other.deleted();
        }
        return !(recorded instanceof Answer.Refused) || recorded.equals(whole);
    }

    private static boolean sameKey(KeyValue recorded, KeyValue whole) {
        return recorded.key().equals(whole.key()) && recorded.value().equals(whole.value())
                && recorded.mod() == whole.mod()
                && (recorded.version() == 0 || recorded.version() == whole.version());
    }

    private static <T> boolean pairwise(List<T> recorded, List<T> whole, BiPredicate<T, T> same) {
        return recorded.size() == whole.size()
                && IntStream.range(0, whole.size()).allMatch(i -> same.test(recorded.get(i), whole.get(i)));
    }
}
