package io.minos.reports.gate;

import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.joining;
import static java.util.stream.Collectors.toList;

import io.minos.checker.verdict.Verdict;
import io.minos.reports.plot.Units;
import io.minos.reports.text.RegressionOdds;
import io.minos.reports.text.SweepTally;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Says what a candidate's counted runs have tested, for a reader who does not know Minos. */
record TestedText(CandidateRuns candidate, Coverage coverage) {
    private static final int SCENARIOS_MAX = 8;
    /** A regression test that misses its bug more often than this is a doubt. */
    private static final double MISS_MAX = 0.05;

    private static final Map<String, String> FAULT_WORDS = Map.of(
            "kill",
            "process kill",
            "pause",
            "process pause",
            "partition",
            "network partition",
            "partition-one-way",
            "one-way partition",
            "loss",
            "packet loss",
            "latency",
            "network delay");

    /** Returns sentences by their labels. */
    Map<String, String> rows() {
        List<WeighedRun> counted = candidate.counted();
        Map<String, String> rows = new LinkedHashMap<>();
        rows.put("Runs", runs(counted));
        if (counted.isEmpty()) {
            return rows;
        }
        rows.put("Scenarios", scenarios());
        rows.put("Faults", faults());
        List<SweepTally> sweeps = counted.stream()
                .map(run -> SweepTally.in(run.run().judgement()))
                .filter(tally -> tally.states() > 0)
                .toList();
        if (!sweeps.isEmpty()) {
            rows.put("Restarts", restarts(sweeps));
        }
        Collection<String> regressions = regressions(candidate, false).values();
        if (!regressions.isEmpty()) {
            rows.put("Regression", String.join(" ", regressions));
        }
        return rows;
    }

    private String runs(List<WeighedRun> counted) {
        if (counted.isEmpty()) {
            return "No run counts as evidence.";
        }
        long passed = counted.stream().filter(WeighedRun::clean).count();
        long failed =
                counted.stream().filter(run -> run.outcome() == Verdict.INVALID).count();
        return Units.count(counted.size(), "run") + " with "
                + Units.count(
                        coverage.rows().stream()
                                .mapToLong(Coverage.Row::operations)
                                .sum(),
                        "operation") + ": "
                + parts(passed, "passed", failed, "failed", counted.size() - passed - failed, "had only waived bugs");
    }

    private static String parts(long good, String ofGood, long bad, String ofBad, long rest, String ofRest) {
        List<String> parts = new ArrayList<>(List.of(Units.count(good) + " " + ofGood));
        if (bad > 0) parts.add(Units.count(bad) + " " + ofBad);
        if (rest > 0) parts.add(Units.count(rest) + " " + ofRest);
        return String.join(", ", parts) + ".";
    }

    private String scenarios() {
        Map<String, Integer> runs = new LinkedHashMap<>();
        coverage.rows().stream()
                .filter(row -> row.runs() > 0)
                .forEach(row -> runs.merge(ScenarioNames.name(row.scenario()), row.runs(), Integer::sum));
        return runs.entrySet().stream()
                        .limit(SCENARIOS_MAX)
                        .map(each -> each.getKey() + " (" + Units.count(each.getValue(), "run") + ")")
                        .collect(joining(", "))
                + (runs.size() > SCENARIOS_MAX ? " and " + (runs.size() - SCENARIOS_MAX) + " more." : ".");
    }

    private String faults() {
        Map<String, Long> faults = new TreeMap<>();
        coverage.rows().forEach(row -> row.faults().forEach((kind, count) -> faults.merge(kind, count, Long::sum)));
        long all = faults.values().stream().mapToLong(Long::longValue).sum();
        return all == 0
                ? "No fault is known to have taken effect."
                : Units.count(all, "fault") + " took effect: "
                        + faults.entrySet().stream()
                                .sorted(Map.Entry.<String, Long>comparingByValue()
                                        .reversed())
                                .map(each -> fault(each.getKey(), each.getValue()))
                                .collect(joining(", "))
                        + ".";
    }

    private static String fault(String kind, long count) {
        return Units.count(count) + " × " + FAULT_WORDS.getOrDefault(kind, kind.replace('-', ' '));
    }

    private static String restarts(List<SweepTally> sweeps) {
        SweepTally all = sweeps.stream().reduce(SweepTally.NONE, SweepTally::plus);
        String tried = "In " + Units.count(sweeps.size()) + " of the runs, a sweep crashed nodes while they wrote to "
                + "disk, and restarted them " + (all.states() == 1 ? "once" : Units.count(all.states(), "time"));
        if (all.recovered() + all.failed() + all.undecided() != all.states()) {
            return tried + ".";
        }
        return tried + ": "
                + parts(all.recovered(), "recovered", all.failed(), "failed", all.undecided(), "gave no verdict")
                + " The faults above include these crashes: "
                + Units.count(all.powerCuts(), "power cut")
                + (all.kills() == 0 ? "." : " and " + Units.count(all.kills(), "kill") + ".");
    }

    /**
     * Says for each regression scenario that has passed how much that is worth, by its name.
     *
     * @param weak selects those that may well have missed their bugs, or else the others
     */
    static Map<String, String> regressions(CandidateRuns candidate, boolean weak) {
        Map<String, List<WeighedRun>> byScenario = candidate.own().stream()
                .filter(run -> run.run().judgement().run().get(RegressionOdds.FACT) instanceof RegressionOdds)
                .filter(run -> candidate.exclusion(run).isEmpty() || candidate.isRepeat(run))
                .collect(groupingBy(run -> run.run().scenario(), TreeMap::new, toList()));
        byScenario.values().removeIf(runs -> !runs.stream().allMatch(WeighedRun::clean) || isWeak(runs) != weak);
        Map<String, String> sentences = new TreeMap<>();
        byScenario.forEach((scenario, runs) -> {
            long counted = runs.stream().filter(run -> !candidate.isRepeat(run)).count();
            sentences.put(
                    scenario,
                    "The regression test " + scenario + " passed " + Units.count(runs.size(), "run")
                            + worth(runs)
                            + (counted == runs.size()
                                    ? ""
                                    : " The totals count only " + counted
                                            + " of its runs, because the others repeat a random seed."));
        });
        return sentences;
    }

    /** If its runs disagree about the earlier failures, the weakest claim holds. */
    private static RegressionOdds odds(List<WeighedRun> runs) {
        return runs.stream()
                .map(run -> (RegressionOdds) run.run().judgement().run().get(RegressionOdds.FACT))
                .reduce((a, b) ->
                        a.chanceToMiss().applyAsDouble(1) > b.chanceToMiss().applyAsDouble(1) ? a : b)
                .orElseThrow();
    }

    private static boolean isWeak(List<WeighedRun> runs) {
        return odds(runs).failed() == 0 || odds(runs).chanceToMiss().applyAsDouble(runs.size()) > MISS_MAX;
    }

    private static String worth(List<WeighedRun> runs) {
        RegressionOdds odds = odds(runs);
        if (odds.runs() == 0) {
            return ", but that may prove nothing: the gate does not know how often it failed before the fix.";
        }
        String before = "it failed " + odds.failed() + " of " + Units.count(odds.runs(), "run") + " before the fix";
        if (odds.failed() == 0) {
            return ", but that may prove nothing: " + before + ".";
        }
        double miss = odds.chanceToMiss().applyAsDouble(runs.size());
        return (miss > MISS_MAX ? ", but that proves little: " : "; ") + before
                + ", so the chance of such a pass with the bug still there is " + Sensitivity.percent(miss) + ".";
    }
}
