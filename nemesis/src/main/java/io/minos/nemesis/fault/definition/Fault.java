package io.minos.nemesis.fault.definition;

import io.minos.nemesis.fault.Evidence;
import java.io.IOException;
import java.util.List;
import java.util.function.Consumer;

/**
 * A fault of one kind, aimed at nodes. Called from the nemesis thread, in this order: inject once, observe any number of times,
 * heal until it succeeds. What was done when inject failed half-way is known to the fault and undone by heal.
 */
public interface Fault {
    /** Breaks, and looks whether it is broken. For each thing broken there is evidence for or against. */
    void inject(Consumer<Evidence> seen) throws IOException;

    /** What there is to see since the last time. */
    default void observe(Consumer<Evidence> seen) throws IOException {}

    /** Ends the tracing of the nodes, so that a debugger can attach. It starts no node. Only the heal may follow. */
    default void detach(Consumer<Evidence> seen) throws IOException {}

    /** Mends, each part whatever happens to the others; may be called again. */
    void heal(Consumer<Evidence> seen) throws IOException;

    /**
     * Returns the evidence that the fault is still in force, after a heal that has succeeded.
     *
     * @param waits whether the fault gets some seconds to go
     */
    default List<Evidence> doubtsAboutHeal(boolean waits) {
        return List.of();
    }

    /** Returns whether a node still has the symptom that proved this healed fault. The store may be to blame. */
    default boolean lingers() {
        return false;
    }

    /** Returns whether the fault stays in force when Minos ends. Such a fault has {@link #healAtExit}. */
    default boolean outlivesMinos() {
        return false;
    }

    /** Heals because Minos ends, from any thread and whatever else is under way. Nothing is injected afterwards. */
    default void healAtExit(Consumer<Evidence> seen) throws IOException {}

    /** Returns the command lines with which a person heals what {@link #heal} could not. */
    default List<String> remedies() {
        return List.of();
    }
}
