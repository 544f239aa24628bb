package io.minos.checker.measure.liveness;

import io.minos.checker.check.Check;
import io.minos.checker.check.Ruling;
import io.minos.checker.history.History;
import io.minos.checker.history.Quantity;
import io.minos.checker.linear.Budget;
import io.minos.checker.verdict.Anomaly;
import io.minos.checker.verdict.AnomalyKind;
import io.minos.checker.verdict.CheckResult;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Checks that the nodes give back what a round of load and faults has made them take, and that none holds more and more
 * memory for a stalled peer.
 */
public final class LeakCheck implements Check {

    public static final String NAME = "leaks";

    private static final String GUARANTEE = "When its clients are gone, a node frees what it held for them.";
    private static final String OF_BACKLOG = "A node holds only a bounded amount of memory for a stalled peer.";
    private static final AnomalyKind UNBOUNDED_BACKLOG =
            new AnomalyKind("leak-backlog", "Leak", "memory keeps growing while a peer is stalled", OF_BACKLOG);

    @Override
    public String name() {
        return NAME;
    }

    @Override
    public boolean concerns(History history) {
        return !history.notes(LivenessNotes.RESOURCES).isEmpty()
                || !stalls(history).isEmpty();
    }

    @Override
    public CheckResult check(History history, Budget budget) {
        List<ResourceSample> samples = history.notes(LivenessNotes.RESOURCES).stream()
                .map(LivenessNotes::value)
                .map(ResourceSample::read)
                .toList();
        List<StallMemory> stalls = stalls(history);
        boolean judgesRounds = !samples.isEmpty() || stalls.isEmpty();
        Ruling ruling = new Ruling(NAME, judgesRounds ? GUARANTEE : OF_BACKLOG, history);
        List<String> reasons = new ArrayList<>();
        if (judgesRounds) reasons.add(judgeRounds(samples, ruling));
        if (!stalls.isEmpty()) reasons.add(judgeStalls(stalls, ruling));
        ruling.noAnomalyFound();
        return ruling.result(String.join("; ", reasons));
    }

    private static List<StallMemory> stalls(History history) {
        return history.notes(LivenessNotes.STALL_MEMORY).stream()
                .map(LivenessNotes::value)
                .map(StallMemory::read)
                .filter(StallMemory::isComplete)
                .toList();
    }

    /** Returns the reason for a pass. */
    private static String judgeStalls(List<StallMemory> stalls, Ruling ruling) {
        List<String> noticed = new ArrayList<>();
        for (StallMemory stall : stalls) {
            for (String node : stall.bytes().keySet()) {
                switch (stall.of(node)) {
                    case VIOLATION -> ruling.anomaly(backlog(stall, node));
                    case TO_CONFIRM -> ruling.suspect(doubt(stall, node));
                    case NOTICED -> noticed.add(doubt(stall, node));
                    case EXPLAINED -> {
                        /* The data, garbage or a bounded buffer account for it. */
                    }
                }
            }
        }
        ruling.fact("stalls", stalls.size());
        if (noticed.isEmpty()) {
            return "no node outgrew its bound in " + Quantity.of(stalls.size(), "stall") + " of a peer";
        }
        ruling.fact("memoryGrowth", noticed);
        return noticed.get(0);
    }

    private static String growth(StallMemory stall, String node) {
        List<Long> floors = stall.floors(node);
        long ofPeers = stall.bytes().entrySet().stream()
                .filter(peer -> !peer.getKey().equals(node))
                .mapToLong(peer -> Collections.max(peer.getValue()))
                .max()
                .orElseThrow();
        return "the memory of " + node + " grew from " + (floors.get(0) >> 20) + " to "
                + mebibytes(floors.get(floors.size() - 1)) + " during a stall of " + String.join(", ", stall.stalled())
                + ", while no healthy peer had more than " + mebibytes(ofPeers);
    }

    private static String doubt(StallMemory stall, String node) {
        return growth(stall, node) + "; " + stall.doubt(node).orElseThrow();
    }

    private static Anomaly backlog(StallMemory stall, String node) {
        List<String> steps = stall.bytes().keySet().stream()
                .map(each -> "In the four quarters of "
                        + stall.millis() / 1000 + " s, " + each + " had at least "
                        + stall.floors(each).stream().map(LeakCheck::mebibytes).collect(Collectors.joining(", ")) + ".")
                .toList();
        return new Anomaly(
                        UNBOUNDED_BACKLOG,
                        "Without levelling off, " + growth(stall, node) + ". The store's profile allows a backlog of "
                                + mebibytes(stall.backlogBytesMax().orElseThrow()) + ".",
                        null,
                        List.of(),
                        steps)
                .at(List.of(node));
    }

    private static String mebibytes(long bytes) {
        return (bytes >> 20) + " MiB";
    }

    /** Returns the reason for a pass. */
    private static String judgeRounds(List<ResourceSample> samples, Ruling ruling) {
        List<ResourceTrend> trends = ResourceTrend.of(samples);
        Optional<ResourceSample> afterWait =
                samples.stream().filter(sample -> sample.waitedMillis() > 0).findFirst();
        if (samples.isEmpty()) {
            ruling.doubt("the nodes' resources were not measured; add leaks: true to the scenario");
        } else if (ResourceTrend.needsAnotherRound(samples)
                || (afterWait.isEmpty() && trends.stream().anyMatch(ResourceTrend::looksLikeLeak))) {
            ruling.doubt("the run ended before its rounds could tell whether there is a leak");
        } else if (trends.stream().allMatch(trend -> trend.figure().equals(ResourceSample.FILES))) {
            ruling.doubt("no process could be measured in all rounds");
        }
        afterWait.ifPresent(last -> trends.stream()
                .filter(trend -> trend.isConfirmedBy(last))
                .forEach(trend -> ruling.anomaly(leak(trend, samples, last))));
        int rounds = ResourceTrend.rounds(samples).size();
        ruling.fact("rounds", rounds);
        ruling.fact(
                "changed",
                trends.stream()
                        .filter(trend -> trend.growth() != 0)
                        .map(trend -> trend.figure() + " " + trend.values())
                        .toList());
        String missing = ResourceTrend.rounds(samples).stream()
                .flatMap(sample -> sample.nodes().values().stream())
                .flatMap(node -> node.missing().stream())
                .distinct()
                .collect(Collectors.joining(", "));
        return "none of " + Quantity.of(trends.size(), "figure") + " kept growing in " + rounds + " rounds"
                + (missing.isEmpty() ? "" : "; not measured at every node: " + missing);
    }

    private static Anomaly leak(ResourceTrend trend, List<ResourceSample> samples, ResourceSample last) {
        String figure = trend.figure();
        String subject = figure.startsWith(ResourceSample.GOROUTINES_OF)
                ? "number of goroutines created by " + figure.substring(ResourceSample.GOROUTINES_OF.length())
                : (ResourceSample.BUILT_IN.contains(figure) ? "number of " : "gauge ") + figure;
        var kind = new AnomalyKind("leak-" + figure, "Leak", "the " + subject + " keeps growing", GUARANTEE);
        List<String> steps = samples.stream()
                .map(sample -> moment(sample)
                        + trend.nodes().stream()
                                .map(node -> node + " had " + sample.sum(figure, List.of(node)))
                                .collect(Collectors.joining(", ", ", ", ".")))
                .toList();
        return new Anomaly(
                        kind,
                        "With all clients closed, the " + subject + " at " + String.join(", ", trend.nodes())
                                + " grew from round to round: "
                                + trend.values().stream().map(String::valueOf).collect(Collectors.joining(", "))
                                + ". It was "
                                + samples.get(0).sum(figure, trend.nodes()) + " before the load, and still "
                                + last.sum(figure, trend.nodes()) + " after " + last.waitedMillis() / 1000
                                + " idle seconds.",
                        null,
                        List.of(),
                        steps)
                .at(List.copyOf(trend.nodes()));
    }

    private static String moment(ResourceSample sample) {
        return sample.round() == 0
                ? "Before the load"
                : sample.waitedMillis() == 0 ? "After round " + sample.round() : "After the wait";
    }
}
