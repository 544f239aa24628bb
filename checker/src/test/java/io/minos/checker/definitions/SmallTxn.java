package io.minos.checker.definitions;

import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;

/**
 * One operation of a small history. Every operation of every workload is a transaction of a few steps.
 *
 * @param f its name in a history
 * @param start in milliseconds, as is {@code end}
 */
record SmallTxn(int process, String f, Ending ending, int start, int end, List<Step> steps) {
    enum Ending {
        OK,
        FAIL,
        INFO
    }

    enum Verb {
        WRITE,
        APPEND,
        ADD,
        /** The key has the value. */
        READ,
        /** The key has another value, as a refused compare-and-set shows. */
        DIFFERS,
        /** The account covers the amount of a transfer. */
        COVERS,
        /** The account does not cover the amount of a transfer. */
        LACKS
    }

    /** @param value the elements of a list, or the one number of anything else; empty for nil */
    record Step(Verb verb, int key, List<Integer> value) {
        boolean writes() {
            return verb == Verb.WRITE || verb == Verb.APPEND || verb == Verb.ADD;
        }

        boolean accepts(List<Integer> state) {
            return switch (verb) {
                case DIFFERS -> !state.equals(value);
                case COVERS -> !state.isEmpty() && state.get(0) >= value.get(0);
                case LACKS -> state.isEmpty() || state.get(0) < value.get(0);
                default -> state.equals(value);
            };
        }

        @Override
        public String toString() {
            return verb.name().toLowerCase(Locale.ROOT) + " k" + key + " " + value;
        }
    }

    boolean ok() {
        return ending == Ending.OK;
    }

    boolean writes() {
        for (Step step : steps) {
            if (step.writes()) return true;
        }
        return false;
    }

    /** A refused compare-and-set, and a delete that finds nothing, are still requests to write. */
    boolean isReadRequest() {
        return !writes() && !f.equals("cas") && !f.equals("delete");
    }

    boolean writes(int key) {
        for (Step step : steps) {
            if (step.writes() && step.key() == key) return true;
        }
        return false;
    }

    boolean conflictsWith(SmallTxn other) {
        for (Step step : steps) {
            if (step.writes() && other.writes(step.key())) return true;
        }
        return false;
    }

    SmallTxn with(List<Step> others) {
        return new SmallTxn(process, f, ending, start, end, others);
    }

    @Override
    public String toString() {
        return "%5d..%-5d p%-3d %-4s %s: %s"
                .formatted(
                        start,
                        end,
                        process,
                        ending.name().toLowerCase(Locale.ROOT),
                        f,
                        steps.stream().map(Step::toString).collect(Collectors.joining(", ")));
    }
}
