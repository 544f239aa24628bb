package io.minos.scenarios.campaign;

import io.minos.reports.plot.Units;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * The faults that runs could not have. They are kept for each run, because shards and resumed hunts run on different
 * machines.
 *
 * @param runs for each run, the reason by the kind of fault, such as {@code needs perl}
 */
public record UntestedFaults(List<Map<String, String>> runs) {
    public UntestedFaults {
        runs = List.copyOf(runs);
    }

    /** Returns a sentence for each reason. */
    public static List<String> onThisMachine(Map<String, String> reasons) {
        return clauses(reasons).stream()
                .map("Not possible on this machine: "::concat)
                .toList();
    }

    /** Returns a sentence for each reason, with the number of its runs. */
    public List<String> sentences() {
        Map<String, Integer> counts = new TreeMap<>();
        runs.forEach(run -> clauses(run).forEach(clause -> counts.merge(clause, 1, Integer::sum)));
        return counts.entrySet().stream()
                .map(each -> "Not possible in " + Units.count(each.getValue()) + " of "
                        + Units.count(runs.size(), "run") + ": " + each.getKey())
                .toList();
    }

    /** Returns the kinds that no run could have. */
    public List<String> inAllRuns() {
        return runs.stream()
                .limit(1)
                .flatMap(first -> first.keySet().stream())
                .filter(kind -> runs.stream().allMatch(run -> run.containsKey(kind)))
                .sorted()
                .toList();
    }

    private static List<String> clauses(Map<String, String> reasons) {
        Map<String, List<String>> kinds = new LinkedHashMap<>();
        new TreeMap<>(reasons)
                .forEach((kind, reason) ->
                        kinds.computeIfAbsent(reason, any -> new ArrayList<>()).add(kind));
        return kinds.entrySet().stream()
                .map(each -> String.join(", ", each.getValue())
                        + (each.getValue().size() == 1 ? " " : ". Each ") + each.getKey() + ".")
                .toList();
    }
}
