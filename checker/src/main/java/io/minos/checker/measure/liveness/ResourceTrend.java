package io.minos.checker.measure.liveness;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * One figure after each round, summed over the nodes, because a leak may move with the leader. The runner decides by
 * it whether to play another round, and the check whether there is a leak. Growth counts from the end of the first
 * round, which fills pools and caches.
 *
 * @param nodes those whose figures can be compared: a restart frees everything but files
 * @param growthMin the least growth that is a leak
 */
public record ResourceTrend(String figure, List<String> nodes, List<Long> values, long growthMin) {

    /** Pools of idle connections grow by tens in a few rounds by chance, but hardly eight times without a fall. */
    private static final int RISES_MIN = 8;
    /** Half as many rises suffice for this growth. */
    private static final int LARGE_GROWTH = 100;
    /** Netty and others start the threads of a pool of this size one by one, as connections come. */
    private static final int POOLED_THREADS_PER_PROCESSOR = 2;

    /** Returns the trend of each figure that some node has in all rounds. */
    public static List<ResourceTrend> of(List<ResourceSample> samples) {
        List<ResourceSample> rounds = rounds(samples);
        Map<String, List<String>> nodesByFigure = new TreeMap<>();
        rounds.stream()
                .skip(Math.max(0, rounds.size() - 1))
                .forEach(last -> last.nodes().values().stream()
                        .flatMap(node -> node.figures().keySet().stream())
                        .distinct()
                        .forEach(figure -> nodesByFigure.put(
                                figure,
                                last.nodes().entrySet().stream()
                                        .filter(node -> rounds.stream()
                                                .allMatch(one -> continues(
                                                        node.getValue(),
                                                        one.nodes().get(node.getKey()),
                                                        figure)))
                                        .map(Map.Entry::getKey)
                                        .toList())));
        nodesByFigure.values().removeIf(List::isEmpty);
        List<ResourceTrend> trends = new ArrayList<>();
        nodesByFigure.forEach((figure, nodes) -> {
            long pooled = !figure.equals(ResourceSample.THREADS)
                    ? 0
                    : rounds.get(0).nodes().entrySet().stream()
                            .filter(node -> nodes.contains(node.getKey()))
                            .mapToLong(node -> (long) POOLED_THREADS_PER_PROCESSOR
                                    * node.getValue().processors())
                            .sum();
            trends.add(new ResourceTrend(
                    figure,
                    nodes,
                    rounds.stream().map(one -> one.sum(figure, nodes)).toList(),
                    pooled));
        });
        return trends;
    }

    static List<ResourceSample> rounds(List<ResourceSample> samples) {
        return samples.stream()
                .filter(sample -> sample.round() > 0 && sample.waitedMillis() == 0)
                .toList();
    }

    private static boolean continues(ResourceSample.OfNode last, ResourceSample.@Nullable OfNode other, String figure) {
        return other != null && other.has(figure) && (other.pid() == last.pid() || figure.equals(ResourceSample.FILES));
    }

    /** Returns whether only a further round can tell if there is a leak. */
    public static boolean needsAnotherRound(List<ResourceSample> samples) {
        List<ResourceTrend> trends = of(samples);
        return rounds(samples).size() < 2
                || (trends.stream().noneMatch(ResourceTrend::looksLikeLeak)
                        && trends.stream().anyMatch(trend -> trend.keepsGrowing() && trend.steps(1) < RISES_MIN));
    }

    /** Counts the rounds in which it rose (1), stayed the same (0) or fell (-1). */
    private long steps(int sign) {
        return IntStream.range(1, values.size())
                .filter(i -> Long.signum(values.get(i) - values.get(i - 1)) == sign)
                .count();
    }

    /** A fault may miss, and an error may not occur, so a figure may stay the same in a third of the rounds. */
    private boolean keepsGrowing() {
        return steps(-1) == 0 && steps(1) >= 2 * steps(0);
    }

    /** Returns whether it has grown in enough rounds, and does not level off as a pool or a cache does. */
    public boolean looksLikeLeak() {
        int last = values.size() - 1;
        int half = last / 2;
        return keepsGrowing()
                && steps(1) >= (growth() >= LARGE_GROWTH ? RISES_MIN / 2 : RISES_MIN)
                && growth() >= growthMin
                && 2 * (values.get(last) - values.get(last - half)) >= values.get(half) - values.get(0);
    }

    /** Returns whether it looks like a leak, and three quarters of the growth are still there in a later sample. */
    public boolean isConfirmedBy(ResourceSample later) {
        return looksLikeLeak() && 4 * (later.sum(figure, nodes) - values.get(0)) >= 3 * growth();
    }

    long growth() {
        return values.get(values.size() - 1) - values.get(0);
    }
}
