package io.minos.checker.linear.direct;

import static io.minos.checker.linear.direct.Violation.before;
import static io.minos.checker.linear.direct.Violation.name;

import io.minos.checker.linear.direct.IntervalOrders.Axis;
import io.minos.checker.linear.direct.IntervalOrders.Precedence;
import io.minos.checker.model.Cell;
import io.minos.checker.model.FifoQueue.Action;
import io.minos.checker.model.Span;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Decides a queue in which no value is enqueued twice, in n log n.
 *
 * <p>A value is certainly in the queue from the return of its enqueue to the invocation of its dequeue. A dequeue that
 * finds nothing needs a point outside all these intervals. Such points cut the history into parts that begin and end
 * with an empty queue, and every value fits into one part. A FIFO queue also needs one order of the values that
 * respects the real-time order of their enqueues and that of their dequeues.
 *
 * <p>An indeterminate enqueue matters only if its value was dequeued. The values that no response shows go to the
 * indeterminate dequeues, the first enqueue to return to the first dequeue that was invoked. No other assignment is
 * better, because a value whose enqueue returned earlier has to leave no later.
 */
final class QueueOrder {
    private static final int VALUES_NAMED_MAX = 5;

    private static final class Passage {
        private final String value;
        private final Span<Action> enqueue;
        private @Nullable Span<Action> dequeue;
        /** The position among the values that no response shows, or -1. */
        private int unseen = -1;

        private Passage(String value, Span<Action> enqueue) {
            this.value = value;
            this.enqueue = enqueue;
        }

        /** Returns the operation by whose return the value had been enqueued. */
        private Span<Action> enteredBy() {
            return dequeue != null && dequeue.returned() < enqueue.returned() ? dequeue : enqueue;
        }

        private long leavesFrom() {
            return dequeue == null ? Span.NEVER : dequeue.invoked();
        }

        private long leavesBy() {
            return dequeue == null ? Span.NEVER : dequeue.returned();
        }
    }

    private final Map<String, Passage> passages = new LinkedHashMap<>();
    private final List<Span<Action>> takers = new ArrayList<>();
    private final List<Span<Action>> empties = new ArrayList<>();
    private final List<Span<Action>> indeterminate = new ArrayList<>();
    private final List<Passage> unseen = new ArrayList<>();

    private QueueOrder() {}

    static Optional<List<Long>> of(List<Span<Action>> spans, boolean fifo) throws Violation {
        QueueOrder queue = new QueueOrder();
        if (!spans.stream().allMatch(queue::accept)) return Optional.empty();
        List<Passage> values = queue.match();
        if (fifo) {
            values = IntervalOrders.sort(
                    values,
                    List.of(
                            new Axis<>(
                                    value -> value.enqueue.invoked(),
                                    value -> value.enteredBy().returned()),
                            new Axis<>(Passage::leavesFrom, Passage::leavesBy)),
                    queue::overtaking);
        }
        return Optional.of(queue.order(values, fifo));
    }

    private boolean accept(Span<Action> span) {
        if (span.action() instanceof Action.Enqueue enqueue) {
            return passages.put(enqueue.value(), new Passage(enqueue.value(), span)) == null;
        }
        Cell taken = ((Action.Dequeue) span.action()).taken();
        (taken == null ? indeterminate : taken.missing() ? empties : takers).add(span);
        return span.optional() == (taken == null);
    }

    /** Gives each value its dequeue, and returns those that were certainly enqueued. */
    private List<Passage> match() throws Violation {
        for (Span<Action> taker : takers) {
            String value = Objects.requireNonNull(((Action.Dequeue) taker.action()).taken())
                    .value();
            Passage passage = passages.get(value);
            String took = name(taker) + " dequeued " + value;
            if (passage == null) throw new Violation(took + ", which no operation enqueued", taker);
            if (passage.dequeue != null) {
                throw new Violation(
                        took + ", and so did " + name(passage.dequeue) + ", but only " + name(passage.enqueue)
                                + " enqueued it",
                        taker,
                        passage.dequeue,
                        passage.enqueue);
            }
            if (taker.returned() < passage.enqueue.invoked()) {
                throw new Violation(took + " before " + name(passage.enqueue) + " enqueued it", taker, passage.enqueue);
            }
            passage.dequeue = taker;
        }
        List<Passage> values = passages.values().stream()
                .filter(value -> value.dequeue != null || !value.enqueue.optional())
                .toList();
        values.stream()
                .filter(value -> value.dequeue == null)
                .sorted(Comparator.comparingLong(value -> value.enqueue.returned()))
                .forEach(unseen::add);
        indeterminate.sort(Comparator.comparingLong(Span::invoked));
        for (int i = 0; i < unseen.size(); i++) {
            unseen.get(i).unseen = i;
            if (i < indeterminate.size()) unseen.get(i).dequeue = indeterminate.get(i);
        }
        return values;
    }

    /** The step of a point is the time of the last empty dequeue before it, which keeps the parts apart. */
    private List<Long> order(List<Passage> values, boolean fifo) throws Violation {
        LinearizationPoints points = new LinearizationPoints();
        PresenceCover<Passage> cover =
                new PresenceCover<>(values, value -> value.enqueue.returned(), Passage::leavesFrom);
        TreeSet<Long> cuts = new TreeSet<>(List.of(Long.MIN_VALUE));
        for (Span<Action> empty : empties) {
            long time = cover.firstGap(empty.invoked());
            if (time > empty.returned()) throw notEmpty(empty, cover.covering(empty.invoked(), empty.returned()));
            cuts.add(time);
            points.add(empty, time, time);
        }
        Map<Long, long[]> lastOfPart = new LinkedHashMap<>();
        for (Passage value : values) {
            long part = Objects.requireNonNull(cuts.lower(Math.max(value.enqueue.invoked(), value.leavesFrom())));
            long[] last =
                    fifo ? lastOfPart.computeIfAbsent(part, time -> new long[] {time, time}) : new long[] {part, part};
            last[0] = Math.max(last[0], value.enqueue.invoked());
            last[1] = Math.max(last[1], Math.max(last[0], value.leavesFrom()));
            points.add(value.enqueue, last[0], part);
            if (value.dequeue != null) points.add(value.dequeue, last[1], part);
        }
        return points.order();
    }

    private Violation overtaking(List<Precedence<Passage>> cycle) {
        Precedence<Passage> entries = cycle.get(cycle.get(0).axis() == 0 ? 0 : 1);
        Passage first = entries.first();
        Passage second = entries.second();
        Span<Action> early = Objects.requireNonNull(second.dequeue);
        List<Span<Action>> culprits = new ArrayList<>(List.of(early, second.enqueue, first.enqueue));
        if (first.unseen < 0) culprits.add(Objects.requireNonNull(first.dequeue));
        String why = name(early) + " dequeued " + second.value + " while " + first.value + " was ahead of it: "
                + before(first.enteredBy(), second.enqueue)
                + (first.unseen < 0
                        ? ", and " + before(early, Objects.requireNonNull(first.dequeue)) + ", which dequeued "
                                + first.value
                        : neverDequeued(first));
        return new Violation(why, culprits);
    }

    private Violation notEmpty(Span<Action> empty, List<Passage> chain) {
        List<Span<Action>> culprits = new ArrayList<>(List.of(empty));
        for (Passage value : chain) {
            culprits.add(value.enqueue);
            if (value.unseen < 0) culprits.add(Objects.requireNonNull(value.dequeue));
        }
        String values =
                chain.stream().limit(VALUES_NAMED_MAX).map(value -> value.value).collect(Collectors.joining(" or "))
                        + (chain.size() > VALUES_NAMED_MAX ? " or a later value" : "");
        String why = name(empty) + " found the queue empty, but all that time it held " + values;
        return new Violation(
                why
                        + chain.stream()
                                .filter(value -> value.unseen >= 0)
                                .reduce((one, later) -> later)
                                .map(this::neverDequeued)
                                .orElse(""),
                culprits);
    }

    private String neverDequeued(Passage value) {
        String never = ", and no dequeue returned " + value.value;
        return indeterminate.isEmpty()
                ? never
                : never + "; by then fewer dequeues were indeterminate than values " + "were missing ("
                        + (value.unseen + 1) + "), so the same holds for one of those values";
    }
}
