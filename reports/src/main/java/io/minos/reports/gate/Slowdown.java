package io.minos.reports.gate;

import io.minos.checker.verdict.Performance;
import io.minos.checker.verdict.Verdict;
import io.minos.reports.plot.Units;
import io.minos.reports.runs.RecordedRun;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;
import org.apache.commons.statistics.descriptive.Median;

/** Compares the speed of a store with that of its earlier runs: each kind of operation by itself, in the same scenario. */
record Slowdown(Policy.Performance allowed, Map<String, List<Performance>> before, Map<String, List<Performance>> now) {
    /** Successes on both sides; of fewer, the p99 is the chance of one operation. */
    private static final long ENOUGH = 100;
    /** An operation that has become slow succeeds less often, and must be compared all the same. */
    private static final long FEWEST = 20;

    /** @param what {@code write in default on etcd} */
    private record Change(String what, double before, double now, double worseBy) {}

    static List<Finding> of(Policy.Performance allowed, List<RecordedRun> before, List<RecordedRun> now) {
        Set<String> played = now.stream().map(Slowdown::scenario).collect(Collectors.toSet());
        Map<String, List<Performance>> earlier = byKind(
                before.stream().filter(run -> played.contains(scenario(run))).toList(), kind -> ENOUGH);
        return new Slowdown(allowed, earlier, byKind(now, kind -> earlier.containsKey(kind) ? FEWEST : ENOUGH))
                .findings();
    }

    private static String scenario(RecordedRun run) {
        return run.scenario() + " on " + run.fact("target");
    }

    private static Map<String, List<Performance>> byKind(List<RecordedRun> runs, ToLongFunction<String> successesMin) {
        Map<String, List<Performance>> kinds = new LinkedHashMap<>();
        for (RecordedRun run : runs) {
            for (Performance each : run.judgement().performance()) {
                kinds.computeIfAbsent(each.f() + " in " + scenario(run), first -> new ArrayList<>())
                        .add(each);
            }
        }
        kinds.entrySet()
                .removeIf(kind ->
                        kind.getValue().stream().mapToLong(Performance::ok).sum()
                                < successesMin.applyAsLong(kind.getKey()));
        return kinds;
    }

    private List<Finding> findings() {
        List<Finding> findings = new ArrayList<>();
        List<String> alone =
                now.keySet().stream().filter(kind -> !before.containsKey(kind)).toList();
        if (now.isEmpty() || !alone.isEmpty()) {
            findings.add(new Finding(
                    "performance",
                    "",
                    Verdict.UNKNOWN,
                    now.isEmpty()
                            ? "No kind of operation succeeded " + ENOUGH + " times: nothing can be compared."
                            : "The baseline " + allowed.baseline() + " has too little to compare with of "
                                    + String.join(", ", alone) + "."));
        }
        List<String> rare =
                before.keySet().stream().filter(kind -> !now.containsKey(kind)).toList();
        if (!rare.isEmpty()) {
            findings.add(new Finding(
                    "performance",
                    "",
                    Verdict.UNKNOWN,
                    "The candidate has fewer than " + FEWEST + " successes of " + String.join(", ", rare)
                            + ", which is too little to compare."));
        }
        allowed.budget().forEach((speed, budget) -> findings.addAll(findings(speed, budget)));
        return findings;
    }

    /** One for each kind that is over the budget; if none is, one with the worst. */
    private List<Finding> findings(Speed speed, double budget) {
        List<Change> changes = now.keySet().stream()
                .filter(before::containsKey)
                .map(kind -> change(speed, kind))
                .sorted(Comparator.comparingDouble(Change::worseBy).reversed())
                .toList();
        List<Change> over =
                changes.stream().filter(change -> change.worseBy() > budget).toList();
        Collection<Change> shown = over.isEmpty() ? changes.stream().limit(1).toList() : over;
        return shown.stream()
                .map(change -> new Finding(
                        "performance",
                        speed.text(),
                        over.isEmpty() ? Verdict.VALID : Verdict.INVALID,
                        says(speed, change, budget)))
                .toList();
    }

    private Change change(Speed speed, String kind) {
        double was = median(speed, before.get(kind));
        double is = median(speed, now.get(kind));
        return new Change(kind, was, is, speed.worseBy(was, is));
    }

    /** Of the runs: one that the machine disturbed decides nothing. */
    private static double median(Speed speed, List<Performance> runs) {
        return Median.withDefaults()
                .evaluate(runs.stream().mapToDouble(speed::of).toArray());
    }

    private static String says(Speed speed, Change change, double budget) {
        String by = change.worseBy() == 0
                ? "the same"
                : Sensitivity.percent(Math.abs(change.worseBy()) / 100) + (change.worseBy() > 0 ? " worse" : " better");
        return "The " + speed.words() + " of " + change.what() + " was " + figure(speed, change.before()) + " and is "
                + figure(speed, change.now()) + ": " + by + ". " + Sensitivity.percent(budget / 100)
                + " worse is allowed.";
    }

    private static String figure(Speed speed, double value) {
        return speed == Speed.THROUGHPUT ? Units.rate(value) : Units.duration(Math.round(value));
    }
}
