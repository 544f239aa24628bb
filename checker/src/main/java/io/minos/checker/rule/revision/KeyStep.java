package io.minos.checker.rule.revision;

import io.minos.checker.history.Kv;
import io.minos.checker.history.Operation;
import org.jspecify.annotations.Nullable;

/** One fact about one key at one revision: a change that certainly happened, or what a response says of its state. */
public sealed interface KeyStep {
    long revision();

    /**
     * A put or a deletion. Deleting a missing key changes nothing.
     *
     * @param value null for a deletion
     */
    record Change(
            long revision, Operation operation, @Nullable String value, long lease) implements KeyStep {}

    /** A response mentions this revision, so it matters whether an indeterminate write happened exactly there. */
    record Mention(long revision) implements KeyStep {}

    /**
     * What a response says of the key's state after all changes of the revision.
     *
     * @param line the index of the watch response that says it; null if the operation's own response does
     */
    record Observation(
            long revision, Operation operation, @Nullable Long line, Claim claim) implements KeyStep {}

    /** A statement about a key's state. Its text completes "the response says that the key …". */
    sealed interface Claim {
        /** Returns whether the state fits, where an unknown value fits every value. */
        boolean fits(KeyState state);
    }

    /** Fields that are 0 were not reported. A lease of 0 is reported if the version is. */
    record Is(Kv kv) implements Claim {
        @Override
        public boolean fits(KeyState state) {
            return state.exists()
                    && same(kv.mod(), state.mod())
                    && same(kv.create(), state.create())
                    && same(kv.version(), state.version())
                    && (state.hasUnknownValue() || holds(state.value(), state.lease()));
        }

        boolean holds(@Nullable String value, long lease) {
            return kv.value().equals(value) && (kv.lease() == lease || kv.lease() == 0 && kv.version() == 0);
        }

        private static boolean same(long reported, long actual) {
            return reported == 0 || reported == actual;
        }

        @Override
        public String toString() {
            return "was " + KeyState.describe(kv);
        }
    }

    record Exists(boolean exists) implements Claim {
        @Override
        public boolean fits(KeyState state) {
            return state.exists() == exists;
        }

        @Override
        public String toString() {
            return exists ? "existed" : "was missing";
        }
    }

    /** The result of a comparison that failed. */
    record DiffersFrom(String value) implements Claim {
        @Override
        public boolean fits(KeyState state) {
            return !value.equals(state.value());
        }

        @Override
        public String toString() {
            return "was not " + value;
        }
    }

    /** The result of comparing the create revision, as locks do. */
    record CreatedAt(long create, boolean holds) implements Claim {
        @Override
        public boolean fits(KeyState state) {
            return (state.create() == create) == holds;
        }

        @Override
        public String toString() {
            return (holds ? "had" : "did not have") + " create revision " + create;
        }
    }
}
