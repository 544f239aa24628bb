package io.minos.verifier.action;

import io.minos.verifier.store.Cell;
import io.minos.verifier.store.Execution;
import io.minos.verifier.store.KeySpan;
import io.minos.verifier.store.Mismatch.Field;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * A part of a request together with its part of the response. It changes the store, or claims something about the
 * store, or both. Every operation of a history is a short program of these, much like a transaction of etcd.
 */
public interface Instruction {
    Instruction NOTHING = new Sequence(List.of());

    /** @throws io.minos.verifier.store.Mismatch if the response contradicts the state */
    void perform(Execution execution);

    /** Returns the keys that the instruction itself reads or writes. */
    default @Nullable KeySpan keys() {
        return null;
    }

    /** Returns the lease that the instruction itself names; 0 if it names none. */
    default long lease() {
        return 0;
    }

    /** Returns whether the instruction itself may change the store. */
    default boolean writes() {
        return false;
    }

    /** Returns what the request does to the store, without any claim of its response. */
    default Instruction request() {
        return writes() ? this : NOTHING;
    }

    /** Visits the instruction and all instructions within it, whether they are performed or not. */
    default void visit(Consumer<Instruction> visitor) {
        visitor.accept(this);
    }

    /** Returns whether the instruction or one within it passes a test. */
    default boolean contains(Predicate<Instruction> test) {
        boolean[] found = {false};
        visit(part -> found[0] |= test.test(part));
        return found[0];
    }

    static Instruction of(List<Instruction> parts) {
        List<Instruction> kept =
                parts.stream().filter(part -> !part.equals(NOTHING)).toList();
        return kept.isEmpty() ? NOTHING : kept.size() == 1 ? kept.get(0) : new Sequence(kept);
    }

    static Instruction of(Instruction... parts) {
        return of(List.of(parts));
    }

    /** Instructions in order, of which each sees the changes of those before it. */
    record Sequence(List<Instruction> parts) implements Instruction {
        @Override
        public void perform(Execution execution) {
            for (Instruction part : parts) part.perform(execution);
        }

        @Override
        public void visit(Consumer<Instruction> visitor) {
            for (Instruction part : parts) part.visit(visitor);
        }

        @Override
        public Instruction request() {
            return of(parts.stream().map(Instruction::request).toList());
        }
    }

    /** A response that does not fit its request, so that no state explains it. */
    record Malformed(String reason) implements Instruction {
        @Override
        public void perform(Execution execution) {
            execution.require(false, Cell.REVISION, Field.SHAPE, this::reason);
        }
    }

    /** A request that the verifier does not know. It is never performed, and whatever it names is not replayed. */
    record Opaque(@Nullable KeySpan keys, long lease) implements Instruction {
        @Override
        public void perform(Execution execution) {
            throw new IllegalStateException("an unknown request cannot be replayed");
        }

        @Override
        public boolean writes() {
            return true;
        }
    }

    /** The first step of an operation that need not be atomic. */
    record Begin(long operation) implements Instruction {
        @Override
        public void perform(Execution execution) {
            execution.memory().remember(this, execution.position());
        }

        /** Returns the number of this step; null if it was not taken yet. */
        public @Nullable Integer position(Execution execution) {
            return execution.memory().recall(this, Integer.class);
        }
    }
}
