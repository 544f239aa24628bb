package io.minos.checker.linear.direct;

import io.minos.checker.model.Span;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/** Collects the points at which operations take effect, and sorts them into one order. */
final class LinearizationPoints {
    private record Point(long id, long time, long step) {}

    private final List<Point> points = new ArrayList<>();

    /**
     * @param time {@link Span#NEVER} if the operation takes no effect
     * @param step orders the points of one time; if it is equal too, the one that was added first comes first
     */
    void add(Span<?> span, long time, long step) {
        if (time != Span.NEVER) points.add(new Point(span.id(), time, step));
    }

    List<Long> order() {
        points.sort(Comparator.comparingLong(Point::time).thenComparingLong(Point::step));
        return points.stream().map(Point::id).toList();
    }
}
