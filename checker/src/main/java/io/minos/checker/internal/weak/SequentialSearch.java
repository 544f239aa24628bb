package io.minos.checker.internal.weak;

import io.minos.checker.history.Operation;
import io.minos.checker.internal.facts.RegisterAccess;
import io.minos.checker.internal.facts.RegisterAccess.Condition;
import io.minos.checker.linear.Budget;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Searches for one order of accesses to registers that keeps each process's order and explains every response (Lamport,
 * 1979). No value may be written twice to a key.
 *
 * <p>The search is depth-first over the positions of the processes. Four rules cut it without losing an order:
 * <ol>
 * <li>An access that only reads is placed as soon as it fits, since it changes nothing.
 * <li>So is a write if no access depends on what it writes or on what it overwrites.
 * <li>A value is not overwritten while an access still needs it, since it never comes back.
 * <li>An indeterminate write that no read observed is placed only when it lets a waiting access go on. In any order it
 *     can be delayed until the next access to its key, and dropped unless that access needs it.
 * </ol>
 */
final class SequentialSearch {
    enum Outcome { ORDERED, CONTRADICTORY, UNDECIDED }

    private static final int WORDS_PER_STATE = 12;

    /**
     * An access, with numbers for its key and values. The number of a key is also that of its missing value.
     *
     * @param nextWriteCompleted when this or the next write of its process completed
     */
    private record Step(RegisterAccess access, int key, int expected, int written, boolean optional,
            long nextWriteCompleted) {
        boolean fits(int value) {
            return access.condition() == Condition.NONE
                    || (value == expected) == (access.condition() == Condition.EQUAL);
        }

        boolean needsValue() {
            return !optional && access.condition() == Condition.EQUAL;
        }
    }

    private record Value(String key, @Nullable String value) {}

    /** A hash of 128 bits of all positions and values. */
    private record State(long low, long high) {}

    private record Move(int process, int valueBefore) {}

    private record Choice(Iterator<Integer> processes, int movesBefore) {}

    private final Step[][] steps;
    private final boolean realTimeWrites;
    private final int[] position;
    private final int[] current;
    /** By value: the steps that still need it, and those that can still write it. */
    private final int[] readersLeft;
    private final int[] writersLeft;
    /** By key: the steps whose condition is that some value is not there. */
    private final int[] exclusionsLeft;
    private final Deque<Move> moves = new ArrayDeque<>();
    private int stepsLeft;
    private long low;
    private long high;

    /**
     * @param accesses in order of invocation
     * @param realTimeWrites whether to try only orders in which writes respect real time, as they do in a store with a
     *     leader. That is quick, and a failure proves nothing.
     */
    SequentialSearch(List<RegisterAccess> accesses, boolean realTimeWrites) {
        this.realTimeWrites = realTimeWrites;
        Map<Value, Integer> numbers = new HashMap<>();
        Set<Value> observed = observed(accesses);
        Map<String, List<RegisterAccess>> byProcess = new LinkedHashMap<>();
        for (RegisterAccess access : accesses) {
            byProcess.computeIfAbsent(access.operation().process(), absent -> new ArrayList<>()).add(access);
        }
        steps = byProcess.values().stream().map(own -> steps(own, observed, numbers)).toArray(Step[][]::new);
        position = new int[steps.length];
        current = IntStream.range(0, numbers.size()).toArray();
        readersLeft = new int[numbers.size()];
        writersLeft = new int[numbers.size()];
        exclusionsLeft = new int[numbers.size()];
        for (Step[] own : steps) for (Step step : own) count(step, 1);
    }

    /** Returns the values that were certainly written: those observed, and those that their writers replaced. */
    private static Set<Value> observed(List<RegisterAccess> accesses) {
        Map<Value, RegisterAccess> writers = new HashMap<>();
        accesses.forEach(access -> writers.put(new Value(access.key(), access.written()), access));
        Set<Value> observed = new HashSet<>();
        for (RegisterAccess access : accesses) {
            RegisterAccess reader = access.observes() ? access : null;
            while (reader != null && reader.condition() == Condition.EQUAL && reader.expected() != null) {
                Value value = new Value(reader.key(), reader.expected());
                reader = observed.add(value) ? writers.get(value) : null;
            }
        }
        return observed;
    }

    private static Step[] steps(List<RegisterAccess> own, Set<Value> observed, Map<Value, Integer> numbers) {
        Step[] steps = new Step[own.size()];
        long nextWriteCompleted = Operation.NEVER;
        for (int i = own.size() - 1; i >= 0; i--) {
            RegisterAccess access = own.get(i);
            if (access.writes()) nextWriteCompleted = access.operation().completed();
            boolean optional = !access.operation().ok() && !observed.contains(new Value(access.key(), access.written()));
            steps[i] = new Step(access, number(access.key(), null, numbers),
                    number(access.key(), access.expected(), numbers), number(access.key(), access.written(), numbers),
                    optional, nextWriteCompleted);
        }
        return steps;
    }

    private static int number(String key, @Nullable String value, Map<Value, Integer> numbers) {
        return numbers.computeIfAbsent(new Value(key, value), absent -> numbers.size());
    }

    /** Searches once. */
    Outcome run(Budget budget) {
        Set<State> visited = new HashSet<>();
        Deque<Choice> choices = new ArrayDeque<>();
        while (true) {
            placeReads();
            if (stepsLeft == 0) return Outcome.ORDERED;
            boolean isNew = visited.add(new State(low, high));
            if (!budget.spend(isNew ? WORDS_PER_STATE : 0, steps.length)) return Outcome.UNDECIDED;
            if (isNew) choices.push(new Choice(possibleWrites().iterator(), moves.size()));
            while (!choices.isEmpty() && !choices.peek().processes().hasNext()) choices.pop();
            if (choices.isEmpty()) return realTimeWrites ? Outcome.UNDECIDED : Outcome.CONTRADICTORY;
            while (moves.size() > choices.peek().movesBefore()) undo();
            place(choices.peek().processes().next());
        }
    }

    private @Nullable Step next(int process) {
        return position[process] < steps[process].length ? steps[process][position[process]] : null;
    }

    private void placeReads() {
        for (int process = 0; process < steps.length; process++) {
            Step step = next(process);
            while (step != null && !step.access().writes() && step.fits(current[step.key()])) {
                place(process);
                step = next(process);
            }
        }
    }

    /** Returns the processes whose next step is a write that can be placed, the one that completed first in front. */
    private List<Integer> possibleWrites() {
        List<Integer> possible = new ArrayList<>();
        List<Step> waiting = new ArrayList<>();
        long horizon = Operation.NEVER;
        for (int process = 0; process < steps.length; process++) {
            Step step = next(process);
            if (step == null) continue;
            if (realTimeWrites) horizon = Math.min(horizon, step.nextWriteCompleted());
            if (!step.fits(current[step.key()])) {
                if (!step.optional()) waiting.add(step);
            } else if (mayOverwrite(step)) {
                possible.add(process);
            }
        }
        long invokedMax = horizon;
        possible.removeIf(process -> {
            Step step = steps[process][position[process]];
            return step.access().operation().index() > invokedMax || step.optional()
                    && waiting.stream().noneMatch(other -> other.key() == step.key() && other.fits(step.written()));
        });
        for (int process : possible) if (isIndifferent(steps[process][position[process]])) return List.of(process);
        possible.sort(Comparator.comparingLong(process -> steps[process][position[process]].nextWriteCompleted()));
        return possible;
    }

    private boolean isIndifferent(Step write) {
        return !write.optional() && exclusionsLeft[write.key()] == 0 && readersLeft[write.written()] == 0
                && readersLeft[current[write.key()]] == (write.needsValue() ? 1 : 0);
    }

    private boolean mayOverwrite(Step step) {
        int value = current[step.key()];
        return writersLeft[value] > 0 || readersLeft[value] == (step.needsValue() ? 1 : 0);
    }

    private void place(int process) {
        Step step = steps[process][position[process]];
        moves.push(new Move(process, current[step.key()]));
        count(step, -1);
        toggle(-1L - process - ((long) position[process]++ << Integer.SIZE));
        if (step.access().writes()) set(step.key(), step.written());
    }

    private void undo() {
        Move move = moves.pop();
        toggle(-1L - move.process() - ((long) --position[move.process()] << Integer.SIZE));
        Step step = steps[move.process()][position[move.process()]];
        count(step, 1);
        set(step.key(), move.valueBefore());
    }

    private void count(Step step, int change) {
        if (!step.optional()) stepsLeft += change;
        if (step.needsValue()) readersLeft[step.expected()] += change;
        if (step.access().condition() == Condition.DIFFERENT) exclusionsLeft[step.key()] += change;
        if (step.access().writes()) writersLeft[step.written()] += change;
    }

    private void set(int key, int value) {
        toggle(current[key]);
        toggle(value);
        current[key] = value;
    }

    /** Adds a value (not negative) or a placed step (negative) to the hash, or takes it out again. */
    private void toggle(long feature) {
        low ^= mix(feature + 0x9E3779B97F4A7C15L);
        high ^= mix(mix(feature) + 0xD1B54A32D192ED03L);
    }

    private static long mix(long bits) {
        long mixed = (bits ^ bits >>> 32) * 0x9E3779B97F4A7C15L;
        mixed = (mixed ^ mixed >>> 29) * 0xBF58476D1CE4E5B9L;
        return mixed ^ mixed >>> 32;
    }
}
