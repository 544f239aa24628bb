package io.minos.client.operation;

import io.minos.checker.history.Action;
import io.minos.checker.history.F;

/**
 * A request of a client: an {@link Action} without its response, under the name that the history gives it. The action
 * is the only definition of an operation. Create requests with {@link #request}, and inspect them through {@link #asked}.
 * Only what an action cannot express has a record here: the second names {@code add}, {@code members} and
 * {@code final-read}, and the URL of a new member, which the history does not keep.
 */
public sealed interface Operation {
    /** Returns the request for this action, whose response fields must be empty. */
    static Operation request(Action action) {
        return new Asked(action);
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

    /** What operators ask of the cluster, apart from its keys. */
    sealed interface Administration extends Operation {
        /** @param peerUrl of the new member, where nobody has to listen yet */
        record MemberAdd(String peerUrl, boolean learner) implements Administration {
            @Override
            public Action asked() {
                return new Action.Administration.MemberAdd(learner, null);
            }
        }
    }
}
