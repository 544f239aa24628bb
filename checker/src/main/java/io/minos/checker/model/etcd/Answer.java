package io.minos.checker.model.etcd;

import java.util.List;
import org.jspecify.annotations.Nullable;

/** What a request is answered. */
public sealed interface Answer {
    /** The header's; 0 where there is none. */
    long revision();

    /** @param count of all keys in the range, whatever the limit and the bounds leave out */
    record Range(long revision, List<KeyValue> kvs, boolean more, long count) implements Answer {
        public Range {
            kvs = List.copyOf(kvs);
        }
    }

    /** @param prev null: not asked for, or there was none */
    record Put(long revision, @Nullable KeyValue prev) implements Answer {}

    record DeleteRange(long revision, long deleted, List<KeyValue> prevs) implements Answer {
        public DeleteRange {
            prevs = List.copyOf(prevs);
        }
    }

    /** @param answers to the operations of the branch that was taken; of a transaction within another the revision is 0 */
    record Txn(long revision, boolean succeeded, List<Answer> answers) implements Answer {
        public Txn {
            answers = List.copyOf(answers);
        }
    }

    record Compaction(long revision) implements Answer {}

    record LeaseGrant(long revision, long id, long ttlSeconds) implements Answer {}

    record LeaseRevoke(long revision) implements Answer {}

    /** It was refused, and changed nothing. */
    record Refused(EtcdError error) implements Answer {
        @Override
        public long revision() {
            return 0;
        }

        @Override
        public String toString() {
            return error.text();
        }
    }
}
