package io.minos.checker.judge;

import io.minos.checker.verdict.Distribution;
import io.minos.checker.verdict.Segment;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.LongStream;

/** Finds the figures of a long run that grow steadily, as those of a leak do. */
final class Growth {
    private static final int POINTS_MIN = 8;
    /** More add nothing to the test, whose time is quadratic. */
    private static final int POINTS_MAX = 200;
    /** The first fifth is left out, in which caches fill and code is compiled. */
    private static final int WARM_UP_PARTS = 5;
    /** Kendall's rank correlation with time, from which growth counts as steady. */
    private static final double CORRELATION_MIN = 0.6;

    private static final double FACTOR_MIN = 1.2;
    private static final Unit MEBIBYTES = new Unit("MiB", 1 << 20, 8);
    private static final Unit MILLISECONDS = new Unit("ms", 1e6, 1);

    /** @param noticeable the least growth that is reported, in this unit */
    private record Unit(String name, double size, double noticeable) {}

    private Growth() {}

    /** Returns a sentence for each figure that grows. */
    static List<String> of(List<Segment> segments) {
        List<Segment> warm = segments.subList(segments.size() / WARM_UP_PARTS, segments.size());
        List<Optional<String>> found = new ArrayList<>();
        for (String node : warm.stream()
                .flatMap(segment -> segment.nodes().keySet().stream())
                .distinct()
                .toList()) {
            List<Segment.Node> figures = warm.stream()
                    .map(segment -> segment.nodes().get(node))
                    .filter(Objects::nonNull)
                    .toList();
            found.add(of("The memory of " + node, figures.stream().mapToLong(Segment.Node::memoryBytes), MEBIBYTES));
            found.add(of("The disk use of " + node, figures.stream().mapToLong(Segment.Node::diskBytes), MEBIBYTES));
            found.add(of(
                    "The median latency of " + node, figures.stream().mapToLong(Segment.Node::p50Nanos), MILLISECONDS));
        }
        found.add(of("The heap of Minos", warm.stream().mapToLong(Segment::driverHeapBytes), MEBIBYTES));
        return found.stream().flatMap(Optional::stream).toList();
    }

    private static Optional<String> of(String subject, LongStream figures, Unit unit) {
        long[] all = figures.filter(figure -> figure > 0).toArray();
        int count = Math.min(all.length, POINTS_MAX);
        long[] points = IntStream.range(0, count)
                .mapToLong(i -> all[i * all.length / count])
                .toArray();
        if (count < POINTS_MIN || correlation(points) < CORRELATION_MIN) {
            return Optional.empty();
        }
        double early = median(Arrays.copyOfRange(points, 0, count / 3)) / unit.size();
        double late = median(Arrays.copyOfRange(points, count - count / 3, count)) / unit.size();
        return late < early * FACTOR_MIN || late - early < unit.noticeable()
                ? Optional.empty()
                : Optional.of(String.format(
                        Locale.ROOT, "%s grows steadily, from %,.1f to %,.1f %s.", subject, early, late, unit.name()));
    }

    private static double correlation(long[] points) {
        long rises = 0;
        for (int later = 1; later < points.length; later++) {
            for (int earlier = 0; earlier < later; earlier++) {
                rises += Long.signum(points[later] - points[earlier]);
            }
        }
        return rises / (points.length * (points.length - 1) / 2.0);
    }

    private static long median(long[] points) {
        Arrays.sort(points);
        return Distribution.rank(points, 0.5);
    }
}
