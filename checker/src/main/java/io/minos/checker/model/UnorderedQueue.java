package io.minos.checker.model;

import io.minos.checker.model.Footprint.Fact;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * A queue that gives what is in it in any order. It is empty at first. Which value was taken by somebody who was not answered is not known,
 * so the state is every content that is possible, each sorted.
 */
public record UnorderedQueue(String name) implements Model<Set<List<String>>, FifoQueue.Action> {
    @Override
    public Set<List<String>> initial() {
        return Set.of(List.of());
    }

    @Override
    public @Nullable Set<List<String>> step(Set<List<String>> state, FifoQueue.Action action) {
        Set<List<String>> next = new LinkedHashSet<>();
        for (List<String> content : state) {
            if (action instanceof FifoQueue.Action.Enqueue enqueue) next.add(with(content, enqueue.value()));
            else take(content, ((FifoQueue.Action.Dequeue) action).taken(), next);
        }
        return next.isEmpty() ? null : Collections.unmodifiableSet(next);
    }

    /** A dequeue without a response has to take a value that no later dequeue returns, and any such value will do. */
    @Override
    public boolean allows(List<FifoQueue.Action> actions) {
        Map<String, Integer> needed = new HashMap<>();
        for (FifoQueue.Action action : actions) {
            if (action instanceof FifoQueue.Action.Enqueue enqueue && needed.put(enqueue.value(), 0) != null) {
                return Model.super.allows(actions);
            }
            if (action instanceof FifoQueue.Action.Dequeue dequeue && dequeue.taken() != null) {
                needed.computeIfPresent(dequeue.taken().value(), (value, times) -> times + 1);
            }
        }
        Set<String> content = new HashSet<>();
        Deque<String> spare = new ArrayDeque<>();
        for (FifoQueue.Action action : actions) {
            if (action instanceof FifoQueue.Action.Enqueue enqueue) {
                content.add(enqueue.value());
                if (needed.get(enqueue.value()) == 0) spare.add(enqueue.value());
            } else {
                Cell taken = ((FifoQueue.Action.Dequeue) action).taken();
                String value = taken == null ? spare.poll() : taken.value();
                if (value == null ? !content.isEmpty() : !content.remove(value)) return false;
            }
        }
        return true;
    }

    private static List<String> with(List<String> content, String value) {
        List<String> more = new ArrayList<>(content);
        more.add(value);
        Collections.sort(more);
        return List.copyOf(more);
    }

    private static void take(List<String> content, @Nullable Cell taken, Set<List<String>> into) {
        if (content.isEmpty() && (taken == null || taken.missing())) into.add(content);
        for (int i = 0; i < content.size(); i++) {
            if (taken != null && !content.get(i).equals(taken.value())) continue;
            List<String> less = new ArrayList<>(content);
            less.remove(i);
            into.add(List.copyOf(less));
        }
    }

    /** Whoever took something, known or not, may have left it empty. */
    @Override
    public Footprint footprint(FifoQueue.Action action) {
        if (action instanceof FifoQueue.Action.Enqueue enqueue) {
            return new Footprint(List.of(new Fact(name, enqueue.value())), List.of(), List.of());
        }
        Cell taken = ((FifoQueue.Action.Dequeue) action).taken();
        Fact empty = new Fact(name, null);
        if (taken == null) return new Footprint(List.of(empty), List.of(), List.of());
        return taken.missing()
                ? new Footprint(List.of(), List.of(empty), List.of())
                : new Footprint(List.of(empty), List.of(new Fact(name, taken.value())), List.of());
    }

    @Override
    public FifoQueue.@Nullable Action unanswered(FifoQueue.Action action) {
        return new FifoQueue(name).unanswered(action);
    }

    @Override
    public String describe(Set<List<String>> state) {
        return name + " "
                + state.stream()
                        .map(content -> content.isEmpty() ? "is empty" : "holds " + String.join(", ", content))
                        .collect(Collectors.joining(" or "));
    }

    @Override
    public String describeAction(FifoQueue.Action action) {
        return new FifoQueue(name).describeAction(action);
    }
}
