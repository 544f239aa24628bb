package io.minos.client.operation;

import io.minos.checker.history.Action;
import io.minos.checker.history.F;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * A request of a client: an {@link Action} without its response, under the name that the history gives it. The action
 * is the only definition of an operation. Create requests with {@link #request}, and inspect them through {@link #asked}.
 * Only what an action cannot express has a record here: the second names {@code add}, {@code members} and
 * {@code final-read}, and the URL of a new member, which the history does not keep. The deprecated records only
 * forward to their actions. A run still sends them to stores that do not come with Minos, which may test for them.
 */
@SuppressWarnings("deprecation")
public sealed interface Operation
        permits Operation.Asked, Operation.Read, Operation.Write, Operation.Delete, Operation.Cas, Operation.Txn, Operation.Range, Operation.Add, Operation.Members, Operation.FinalRead, Operation.Compact, Operation.ReadAt, Operation.Administration,
                LeaseOperation, LockOperation {
    /** Returns the request for this action, whose response fields must be empty. */
    static Operation request(Action action) {
        return new Asked(action);
    }

    /** Returns the same request as one of the deprecated records, for a store that tests for these. */
    static Operation of(Action action) {
        return ReleasedOperations.of(action);
    }

    /** As the history tells it while it has no answer. */
    Action asked();

    /** Its name in the history. */
    default String f() {
        return asked().f();
    }

    /** Whether it certainly changes nothing, so that any error means that nothing happened. */
    default boolean readOnly() {
        return asked().readOnly();
    }

    /** Any action: one that is new needs no record here. */
    record Asked(Action asked) implements Operation {}

    /** @deprecated use {@link Operation#request} with an {@link Action.Read} */
    @Deprecated
    record Read(String key, boolean serializable) implements Operation {
        public Read(String key) {
            this(key, false);
        }

        @Override
        public Action asked() {
            return new Action.Read(key, serializable, null);
        }
    }

    /** @deprecated use {@link Operation#request} with an {@link Action.Write} */
    @Deprecated
    record Write(String key, String value) implements Operation {
        @Override
        public Action asked() {
            return new Action.Write(key, value, null);
        }
    }

    /** @deprecated use {@link Operation#request} with an {@link Action.Delete} */
    @Deprecated
    record Delete(String key) implements Operation {
        @Override
        public Action asked() {
            return new Action.Delete(key, null, null);
        }
    }

    /** @deprecated use {@link Operation#request} with an {@link Action.Cas} */
    @Deprecated
    record Cas(String key, @Nullable String expect, String value) implements Operation {
        @Override
        public Action asked() {
            return new Action.Cas(key, expect, value, null, null);
        }
    }

    /** @deprecated use {@link Operation#request} with an {@link Action.Txn} */
    @Deprecated
    record Txn(List<MicroOp> ops) implements Operation {
        public Txn {
            ops = List.copyOf(ops);
            Set<String> written = new HashSet<>();
            for (MicroOp op : ops) {
                if (!(op instanceof MicroOp.Read) && !written.add(op.key())) {
                    throw new IllegalArgumentException("two writes of " + op.key() + " in one transaction");
                }
            }
        }

        @Override
        public Action asked() {
            return new Action.Txn(ops.stream().map(MicroOp::asked).toList());
        }
    }

    /** @deprecated use {@link Operation#request} with an {@link Action.Micro} */
    @Deprecated
    sealed interface MicroOp {
        String key();

        Action.Micro asked();

        record Read(String key) implements MicroOp {
            @Override
            public Action.Micro asked() {
                return new Action.Micro.Read(key, null);
            }
        }

        record Write(String key, String value) implements MicroOp {
            @Override
            public Action.Micro asked() {
                return new Action.Micro.Write(key, value);
            }
        }

        record Delete(String key) implements MicroOp {
            @Override
            public Action.Micro asked() {
                return new Action.Micro.Delete(key);
            }
        }
    }

    /** @deprecated use {@link Operation#request} with an {@link Action.Range} */
    @Deprecated
    record Range(String prefix) implements Operation {
        @Override
        public Action asked() {
            return new Action.Range(prefix, false);
        }
    }

    /** A set's element: a key of its own, written once. */
    record Add(String key, String value) implements Operation {
        @Override
        public String f() {
            return F.ADD;
        }

        @Override
        public Action asked() {
            return new Action.Write(key, value, null);
        }
    }

    record Members(String prefix) implements Operation {
        @Override
        public String f() {
            return F.MEMBERS;
        }

        @Override
        public Action asked() {
            return new Action.Range(prefix, false);
        }
    }

    record FinalRead(String prefix, boolean serializable) implements Operation {
        @Override
        public String f() {
            return F.FINAL_READ;
        }

        @Override
        public Action asked() {
            return new Action.Range(prefix, serializable);
        }
    }

    /** @deprecated use {@link Operation#request} with an {@link Action.Compact} */
    @Deprecated
    record Compact(long revision) implements Operation {
        public Compact {
            if (revision < 1) {
                throw new IllegalArgumentException("revision must be positive: " + revision);
            }
        }

        @Override
        public Action asked() {
            return new Action.Compact(revision);
        }
    }

    /** @deprecated use {@link Operation#request} with an {@link Action.ReadAt} */
    @Deprecated
    record ReadAt(String key, long revision, boolean serializable) implements Operation {
        public ReadAt {
            if (revision < 1) {
                throw new IllegalArgumentException("revision must be positive: " + revision);
            }
        }

        @Override
        public Action asked() {
            return new Action.ReadAt(key, revision, serializable, null);
        }
    }

    /** What operators ask of the cluster, apart from its keys. */
    sealed interface Administration extends Operation {
        /** @deprecated use {@link Operation#request} with an {@link Action.Administration.MemberList} */
        @Deprecated
        record MemberList() implements Administration {
            @Override
            public Action asked() {
                return new Action.Administration.MemberList(null);
            }
        }

        /** @param peerUrl of the new member, where nobody has to listen yet */
        record MemberAdd(String peerUrl, boolean learner) implements Administration {
            @Override
            public Action asked() {
                return new Action.Administration.MemberAdd(learner, null);
            }
        }

        /** @deprecated use {@link Operation#request} with an {@link Action.Administration.MemberRemove} */
        @Deprecated
        record MemberRemove(String id) implements Administration {
            @Override
            public Action asked() {
                return new Action.Administration.MemberRemove(id);
            }
        }

        /** @deprecated use {@link Operation#request} with an {@link Action.Administration.MemberPromote} */
        @Deprecated
        record MemberPromote(String id) implements Administration {
            @Override
            public Action asked() {
                return new Action.Administration.MemberPromote(id);
            }
        }

        /** @deprecated use {@link Operation#request} with an {@link Action.Administration.Alarms} */
        @Deprecated
        record Alarms() implements Administration {
            @Override
            public Action asked() {
                return new Action.Administration.Alarms(null);
            }
        }

        /** @deprecated use {@link Operation#request} with an {@link Action.Administration.Disarm} */
        @Deprecated
        record Disarm(Action.Alarm alarm) implements Administration {
            @Override
            public Action asked() {
                return new Action.Administration.Disarm(alarm);
            }
        }

        /** @deprecated use {@link Operation#request} with an {@link Action.Administration.Defragment} */
        @Deprecated
        record Defragment() implements Administration {
            @Override
            public Action asked() {
                return new Action.Administration.Defragment();
            }
        }

        /** @deprecated use {@link Operation#request} with an {@link Action.Administration.Leases} */
        @Deprecated
        record Leases() implements Administration {
            @Override
            public Action asked() {
                return new Action.Administration.Leases(null);
            }
        }
    }
}
