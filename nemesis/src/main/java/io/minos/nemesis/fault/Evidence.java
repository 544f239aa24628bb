package io.minos.nemesis.fault;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.minos.checker.history.F;
import io.minos.checker.history.index.EvidenceFacts;
import java.util.Collection;
import java.util.List;
import java.util.stream.Stream;

/**
 * One observation of a fault.
 *
 * @param what in a word or two: {@code process-state}, {@code bytes-swallowed}, {@code exception} …
 * @param detail what was seen, with figures
 * @param data what the fault has read from the store, for a check to judge
 * @param malfunction whether it shows that the fault's mechanism does not work, and not only that it hit nothing
 * @param facts what it means to the checks, which read neither {@code what} nor {@code detail}
 */
public record Evidence(String what, String detail, Weight weight, List<Data> data, boolean malfunction,
        EvidenceFacts facts) {
    /** The field of {@link #hitAt}. The history has another origin of time, so it gets the age in its place. */
    static final String HIT_NANOS = "nanoTime";

    /** An event for the history, from which a check makes its verdict. It gets the fault's {@code id}. */
    public record Data(String f, ObjectNode value) {}

    public Evidence {
        data = List.copyOf(data);
    }

    public Evidence(String what, String detail, Weight weight, List<Data> data, boolean malfunction) {
        this(what, detail, weight, data, malfunction, EvidenceFacts.NONE);
    }

    public Evidence(String what, String detail, Weight weight, List<Data> data) {
        this(what, detail, weight, data, false);
    }

    public Evidence(String what, String detail, Weight weight) {
        this(what, detail, weight, List.of());
    }

    /** Returns the same with events of this name, which are recorded before it. */
    public Evidence with(String f, List<ObjectNode> values) {
        return new Evidence(what, detail, weight, Stream.concat(data.stream(), values.stream().map(value -> new Data(f, value))).toList(),
                malfunction, facts);
    }

    /** Returns the same with a meaning for the checks. */
    public Evidence stating(EvidenceFacts meaning) {
        return new Evidence(what, detail, weight, data, malfunction, meaning);
    }

    /** Returns the same with the time at which the fault took effect, by {@link System#nanoTime}. */
    public Evidence hitAt(long nanos) {
        return with(F.FAULT_HIT, List.of(JsonNodeFactory.instance.objectNode().put(HIT_NANOS, nanos)));
    }

    /** Leaves out the data, which may be all keys of a store. */
    @Override
    public String toString() {
        return "Evidence[what=" + what + ", detail=" + detail + ", weight=" + weight + "]";
    }

    /** A fault is effective when something speaks for it and nothing against. */
    public enum Weight {
        /** Proves that the fault is at work. */
        FOR,
        /** Shows that it is not, or that it could not be shown where it had to be. */
        AGAINST,
        /** Worth knowing. */
        NOTE
    }

    /** Whether something speaks for the fault and nothing against. */
    public static boolean prove(Collection<Evidence> seen) {
        return seen.stream().anyMatch(one -> one.weight() == Weight.FOR) && seen.stream().noneMatch(one -> one.weight() == Weight.AGAINST);
    }

    public static Evidence proof(String what, String detail) {
        return new Evidence(what, detail, Weight.FOR);
    }

    public static Evidence against(String what, String detail) {
        return new Evidence(what, detail, Weight.AGAINST);
    }

    /** Returns counter-evidence that makes a run UNKNOWN even if the fault is optional, such as traffic past a cut. */
    public static Evidence malfunction(String what, String detail) {
        return new Evidence(what, detail, Weight.AGAINST, List.of(), true);
    }

    public static Evidence note(String what, String detail) {
        return new Evidence(what, detail, Weight.NOTE);
    }
}
