package io.minos.checker.judge.custom;

import io.minos.checker.check.Ruling;
import io.minos.checker.check.excuse.RepeatedSums;
import io.minos.checker.history.CustomAction;
import io.minos.checker.history.Datum;
import io.minos.checker.history.History;
import io.minos.checker.history.Operation;
import io.minos.checker.history.Sorted;
import io.minos.checker.history.imported.Accesses;
import io.minos.checker.history.imported.Recorded;
import io.minos.checker.history.imported.Recording;
import io.minos.checker.judge.custom.PowerSetModel.Move;
import io.minos.checker.linear.Budget;
import io.minos.checker.model.Span;
import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.Pattern;

/**
 * Finds results that the writes which had been sent by then cannot explain, however a fault has lost, repeated or
 * reordered them. A search reports only its first contradiction, and a fault may excuse that one.
 */
final class UnwrittenResults {
    /** A model with more states, such as a counter's, is not bounded. */
    private static final int STATES_MAX = 100;
    /** The built-in models whose responses show the written values themselves. */
    private static final Pattern SHOWING_VALUES =
            Pattern.compile("(cas-|rw-)?register|.*queue|(g-)?set|set-full|kafka|list-append");

    private static final Pattern WHOLE = Pattern.compile("-?\\d{1,18}");
    /** A search is all that judges this model, and to a search a value from nowhere looks like a lost one. */
    static final String FIFO = "fifo-queue";

    private UnwrittenResults() {}

    static void ofBuiltIn(String model, Recording recording, History history, Ruling ruling) {
        if (model.endsWith("counter")) ofCounters(recording, history, ruling);
        if (!SHOWING_VALUES.matcher(model).matches()) return;
        Map<String, Long> firstSent = new HashMap<>();
        for (Recorded write : recording.operations()) {
            Accesses.written(write).forEach(value -> firstSent.putIfAbsent(write.key() + " " + value, write.index()));
        }
        // A response that shows a list or a map is taken apart, so it cannot be compared with the request.
        boolean comparable = recording.operations().stream()
                .noneMatch(write -> write.f().equals("enqueue") && !(write.argument() instanceof Datum.Scalar));
        for (Recorded read : recording.operations()) {
            for (String value : Accesses.observed(read)) {
                long write = firstSent.getOrDefault(read.key() + " " + value, -1L);
                if (write < 0 && comparable && !value.equals(Datum.NIL.toString())) {
                    ruling.anomaly(
                            "unwritten",
                            "#" + read.index() + " observed " + value + ", which no request sent.",
                            read.key(),
                            history.operation(read.index()).orElseThrow());
                } else if (write > read.returned()) {
                    ruling.anomaly(
                            "future-read",
                            "#" + read.index() + " observed " + value + " before #" + write + " sent it.",
                            read.key(),
                            history.operation(read.index()).orElseThrow(),
                            history.operation(write).orElseThrow());
                }
            }
        }
    }

    private static void ofCounters(Recording recording, History history, Ruling ruling) {
        Map<String, RepeatedSums> byKey = new HashMap<>();
        Function<Recorded, RepeatedSums> sums =
                one -> byKey.computeIfAbsent(String.valueOf(one.key()), absent -> new RepeatedSums(history));
        for (Recorded add : recording.operations()) {
            if (add.f().equals("add") && !add.failed()) {
                sums.apply(add)
                        .add(
                                history.operation(add.index()).orElseThrow(),
                                add.argument().number(0));
            }
        }
        for (Recorded read : recording.operations()) {
            if (read.ok()
                    && read.f().equals("read")
                    && WHOLE.matcher(read.answered().toString()).matches()) {
                Operation operation = history.operation(read.index()).orElseThrow();
                sums.apply(read)
                        .whyImpossible(operation, read.answered().number(0))
                        .ifPresent(why -> ruling.anomaly(
                                "unwritten",
                                "#" + read.index() + " read " + read.answered() + ", " + why + ".",
                                read.key(),
                                operation));
            }
        }
    }

    /** Checks one key of a user's model, whose spans are in the order of their invocations. */
    static void ofModel(PowerSetModel object, List<Span<Move>> spans, History history, Ruling ruling, Budget budget) {
        List<Span<Move>> writes =
                spans.stream().filter(span -> !span.action().readOnly()).toList();
        // Each state that can be reached has the number of the writes that were tried on it.
        Map<Object, Integer> tried = new LinkedHashMap<>();
        object.initial().forEach(state -> tried.put(state, 0));
        try {
            for (Span<Move> span : spans.stream()
                    .filter(one -> !one.optional())
                    .sorted(Comparator.comparingLong(Span::returned))
                    .toList()) {
                reach(
                        object,
                        writes.subList(0, Sorted.firstNotBelow(span.returned(), writes, Span::invoked)),
                        tried,
                        budget);
                if (object.step(tried.keySet(), span.action()) == null) {
                    CustomAction action = span.action().action();
                    ruling.anomaly(
                            "unwritten",
                            "#" + span.id() + ", " + action.says() + ", is impossible in every"
                                    + " state that the writes sent by then can leave.",
                            action.key(),
                            history.operation(span.id()).orElseThrow());
                    return;
                }
            }
        } catch (PowerSetModel.TooManyStates | UserCode.Defect unbounded) {
            // A model may also throw in a state that only a fault can bring about.
        }
    }

    private static void reach(
            PowerSetModel object, List<Span<Move>> writes, Map<Object, Integer> tried, Budget budget) {
        Deque<Object> pending = new ArrayDeque<>(tried.keySet());
        while (!pending.isEmpty()) {
            Object state = pending.remove();
            for (Span<Move> write : writes.subList(tried.put(state, writes.size()), writes.size())) {
                if (tried.size() > STATES_MAX || !budget.spend(0, 1)) throw new PowerSetModel.TooManyStates();
                for (Move move : List.of(write.action(), write.action().with(null))) {
                    for (Object next : Objects.requireNonNullElse(object.step(Set.of(state), move), Set.of())) {
                        if (tried.putIfAbsent(next, 0) == null) pending.add(next);
                    }
                }
            }
        }
    }
}
