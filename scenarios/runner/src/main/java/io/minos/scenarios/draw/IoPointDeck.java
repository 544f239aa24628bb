package io.minos.scenarios.draw;

import io.minos.nemesis.fault.IoActivity;
import io.minos.nemesis.fault.IoPoints.Point;
import java.util.Collections;
import java.util.List;

/**
 * Deals a store's I/O points without replacement. The activities take turns, and each goes through all its points
 * before it begins another pass. Independent draws would take about four times as long to try each of 30 points.
 *
 * <p>A position in the deck alone decides what is dealt, so the seeds of a hunt do not depend on each other. All passes
 * have the same shuffled order, so a hunt that begins in the middle of one also meets every point before any repeats.
 */
final class IoPointDeck {
    /**
     * A rename is how a store commits a file, so its recovery has to handle a crash before it, a crash after it and its
     * failure. It therefore comes this often in a pass, each time with a newly drawn action.
     */
    private static final int RENAME_COPIES = 3;

    /** @param visit counts the times that this point has been dealt before */
    record Card(Point point, long visit) {}

    private final List<Point> points;
    private final List<IoActivity> activities;

    /** @param points at least one */
    IoPointDeck(List<Point> points) {
        this.points = List.copyOf(points);
        activities = points.stream().map(Point::activity).distinct().toList();
    }

    Card at(long position) {
        IoActivity activity = activities.get(Math.floorMod(position, activities.size()));
        List<Point> cards = points.stream().filter(point -> point.activity() == activity)
                .flatMap(point -> Collections.nCopies(copies(point), point).stream()).toList();
        long turn = Math.floorDiv(position, activities.size());
        long pass = Math.floorDiv(turn, cards.size());
        int index = Math.floorMod(turn, cards.size());
        List<Point> shuffled = Dice.of(1, "deck " + activity.text()).shuffled(cards);
        Point point = shuffled.get(index);
        return new Card(point, pass * copies(point) + Collections.frequency(shuffled.subList(0, index), point));
    }

    private static int copies(Point point) {
        return point.call().equals("rename") ? RENAME_COPIES : 1;
    }
}
