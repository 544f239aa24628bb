package io.minos.checker.judge.custom;

import io.minos.checker.check.Ruling;
import io.minos.checker.check.facts.LossWindows;
import io.minos.checker.history.History;
import io.minos.checker.history.Operation;
import io.minos.checker.judge.custom.PowerSetModel.Move;
import io.minos.checker.linear.Budget;
import io.minos.checker.linear.Finding;
import io.minos.checker.linear.justintime.JustInTime;
import io.minos.checker.model.Span;
import io.minos.checker.verdict.AnomalyKind;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Bounds what lost writes can explain on one key of a user's model. Every result must be possible in a state that some
 * of the writes leave, and between the faults' windows the key must be linearizable from one such state. The bound
 * gives up where these states become too many, and the faults then excuse the rest.
 */
final class LossBound {
    private static final AnomalyKind BEYOND_LOSS = new AnomalyKind(
            "beyond-loss",
            "Not explained by lost writes",
            "a result is impossible whichever writes the faults undid",
            "A fault may undo writes until the store has settled, and the model holds for those that remain.");
    private static final int OUTCOMES_MAX = 2_000;

    /** @param used the writes under way that have taken effect in this state */
    private record Outcome(Object state, Set<Long> used) {}

    private final String key;
    private final PowerSetModel object;
    private final List<Span<Move>> spans;
    private final History history;
    private final Budget budget;
    private final List<Span<Move>> openWrites = new ArrayList<>();
    private final Map<List<Object>, Set<Object>> steps = new HashMap<>();
    private Set<Outcome> outcomes = new LinkedHashSet<>();

    LossBound(String key, PowerSetModel object, List<Span<Move>> spans, History history, Budget budget) {
        this.key = key;
        this.object = object;
        this.spans = spans;
        this.history = history;
        this.budget = budget;
        object.initial().forEach(state -> outcomes.add(new Outcome(state, Set.of())));
    }

    void check(Ruling ruling) {
        List<LossWindows.Window> windows = LossWindows.of(history).all();
        if (windows.stream().noneMatch(window -> spans.get(0).invoked() <= window.to())) return;
        try {
            List<Long> impossible = sweep(windows);
            // Before the first fault, the search without losses has the better counterexample.
            if (spans.stream()
                    .anyMatch(span -> impossible.contains(span.id())
                            && span.returned() > windows.get(0).from())) {
                ruling.anomaly(
                        BEYOND_LOSS,
                        "No order of the operations on " + key + " explains their results, "
                                + "whichever writes the faults undid.",
                        key,
                        impossible.stream()
                                .map(history::operation)
                                .flatMap(Optional::stream)
                                .toArray(Operation[]::new));
            }
        } catch (PowerSetModel.TooManyStates | UserCode.Defect unbounded) {
            // A model may also throw in a state that only a loss can bring about.
        }
    }

    /** Returns the first operations that no loss explains, or none. */
    private List<Long> sweep(List<LossWindows.Window> windows) {
        NavigableMap<Long, Span<Move>> events = new TreeMap<>();
        for (Span<Move> span : spans) {
            events.put(span.invoked(), span);
            if (!span.optional()) events.put(span.returned(), span);
        }
        long checkedUntil = windows.get(0).from();
        for (Map.Entry<Long, Span<Move>> event : events.entrySet()) {
            long index = event.getKey();
            Span<Move> span = event.getValue();
            if (index > checkedUntil && windows.stream().noneMatch(one -> one.from() <= index && index <= one.to())) {
                checkedUntil = windows.stream()
                        .mapToLong(LossWindows.Window::from)
                        .filter(from -> from > index)
                        .min()
                        .orElse(Long.MAX_VALUE);
                List<Long> blocked = blockedBetween(index, checkedUntil);
                if (!blocked.isEmpty() || checkedUntil == Long.MAX_VALUE) return blocked;
            }
            if (index == span.invoked()) {
                if (!span.action().readOnly()) begin(span);
            } else if (outcomes.stream()
                    .allMatch(outcome -> outcome.used().contains(span.id())
                            || next(outcome.state(), span.action()).isEmpty())) {
                return List.of(span.id());
            } else if (openWrites.remove(span)) {
                forget(span.id());
            }
        }
        return List.of();
    }

    /** After a loss, a write may have another effect than the one that its result told. */
    private void begin(Span<Move> write) {
        openWrites.add(write);
        Deque<Outcome> pending = new ArrayDeque<>(outcomes);
        while (!pending.isEmpty()) {
            Outcome before = pending.remove();
            for (Span<Move> open : openWrites) {
                Set<Long> used = new HashSet<>(before.used());
                if (!used.add(open.id())) continue;
                Stream.of(open.action(), open.action().with(null))
                        .flatMap(move -> next(before.state(), move).stream())
                        .filter(state -> !state.equals(before.state()))
                        .map(state -> new Outcome(state, used))
                        .filter(outcomes::add)
                        .forEach(pending::add);
            }
            if (outcomes.size() > OUTCOMES_MAX) throw new PowerSetModel.TooManyStates();
        }
    }

    private void forget(long write) {
        outcomes = outcomes.stream()
                .map(outcome -> new Outcome(
                        outcome.state(),
                        outcome.used().stream().filter(id -> id != write).collect(Collectors.toSet())))
                .collect(Collectors.toCollection(LinkedHashSet::new));
    }

    private Set<Object> next(Object state, Move move) {
        if (!budget.spend(0, 1)) throw new PowerSetModel.TooManyStates();
        if (steps.size() > 50 * OUTCOMES_MAX) steps.clear();
        return steps.computeIfAbsent(
                List.of(state, move), absent -> Objects.requireNonNullElse(object.step(Set.of(state), move), Set.of()));
    }

    /** An operation that overlaps a window counts as indeterminate. */
    private List<Long> blockedBetween(long from, long until) {
        List<Span<Move>> part = new ArrayList<>();
        for (Span<Move> span : spans) {
            if (span.invoked() >= from && span.returned() < until) {
                part.add(span);
            } else if (span.invoked() < until
                    && span.returned() >= from
                    && !span.action().readOnly()) {
                part.add(new Span<>(
                        span.id(), span.invoked(), Span.NEVER, span.action().with(null)));
            }
        }
        Set<Object> states = outcomes.stream().map(Outcome::state).collect(Collectors.toCollection(LinkedHashSet::new));
        Finding finding = JustInTime.both().check(part, new PowerSetModel(object, states), budget.share(2));
        return finding instanceof Finding.NotLinearizable not
                ? not.blocked().stream().map(Finding.Blocked::id).toList()
                : List.of();
    }
}
