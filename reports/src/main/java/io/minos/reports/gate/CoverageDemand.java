package io.minos.reports.gate;

import io.minos.checker.verdict.ApiCoverage;
import io.minos.checker.verdict.Verdict;
import io.minos.reports.plot.Units;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Collectors;

/**
 * A policy's demand that the store has answered a part of etcd's API, in all counted runs together.
 *
 * @param subject as the policy has it: {@code Range.limit}, {@code Txn.*}
 * @param rows the rows of the coverage table that it stands for; the demand holds for each
 * @param times how often each must have been answered
 * @param faultKinds so often under each of these; if there are none, at any time
 */
public record CoverageDemand(String subject, List<String> rows, long times, List<String> faultKinds) {
    /** The policy's field, and the rule of the findings. */
    public static final String RULE = "coverage";

    private static final int NAMED_MAX = 8;

    /** @param kind of fault; empty for the whole of the runs */
    private record Count(String row, String kind, long answered, long sent) {
        String name() {
            return row + (kind.isEmpty() ? "" : " under " + kind);
        }

        String figures() {
            return sent == 0 ? "never sent" : Units.count(answered) + " of " + Units.count(sent) + " sent";
        }
    }

    public CoverageDemand {
        rows = List.copyOf(rows);
        faultKinds = List.copyOf(faultKinds);
        if (rows.isEmpty()) {
            throw new IllegalArgumentException(subject + " stands for no row of the coverage table");
        }
    }

    /** Holds the demands against the tables of a candidate's counted runs. */
    static List<Finding> findings(List<CoverageDemand> demands, List<ApiCoverage> tables) {
        ApiCoverage merged = demands.isEmpty() ? ApiCoverage.NONE : ApiCoverage.merge(tables);
        long without = tables.stream().filter(ApiCoverage::isEmpty).count();
        return demands.stream().map(demand -> demand.finding(merged, without)).toList();
    }

    private Finding finding(ApiCoverage coverage, long runsWithoutTable) {
        List<Count> counts = counts(coverage);
        List<Count> tooFew =
                counts.stream().filter(count -> count.answered < times).toList();
        String title = subject + (faultKinds.isEmpty() ? "" : " under " + String.join(", ", faultKinds));
        String demands = "; the policy demands " + Units.count(times) + ".";
        if (tooFew.isEmpty()) {
            Count least = counts.stream()
                    .min(Comparator.comparingLong(Count::answered))
                    .orElseThrow();
            return new Finding(
                    RULE,
                    title,
                    Verdict.VALID,
                    (counts.size() == 1 ? "It" : "The rarest, " + least.name() + ",") + " was answered "
                            + Units.count(least.answered, "time") + demands);
        }
        String hint = hint(coverage, tooFew, runsWithoutTable);
        if (counts.size() == 1) {
            Count only = counts.get(0);
            return new Finding(
                    RULE,
                    title,
                    Verdict.UNKNOWN,
                    (only.sent == 0
                                    ? "It was never sent"
                                    : "It was sent " + Units.count(only.sent, "time") + " and answered "
                                            + Units.count(only.answered, "time"))
                            + demands
                            + hint);
        }
        String named = tooFew.stream()
                .limit(NAMED_MAX)
                .map(count -> count.name() + " (" + count.figures() + ")")
                .collect(Collectors.joining(", "));
        String more = tooFew.size() > NAMED_MAX ? " and " + Units.count(tooFew.size() - NAMED_MAX) + " more" : "";
        return new Finding(RULE, title, Verdict.UNKNOWN, "Answered too rarely: " + named + more + demands + hint);
    }

    private List<Count> counts(ApiCoverage coverage) {
        List<Count> counts = new ArrayList<>();
        for (String name : rows) {
            ApiCoverage.Row row = coverage.row(name);
            if (faultKinds.isEmpty()) {
                counts.add(new Count(name, "", row.answered(), row.sent()));
            }
            faultKinds.forEach(kind -> counts.add(new Count(
                    name,
                    kind,
                    row.answeredUnder().getOrDefault(kind, 0L),
                    row.sentUnder().getOrDefault(kind, 0L))));
        }
        return counts;
    }

    private String hint(ApiCoverage coverage, List<Count> tooFew, long runsWithoutTable) {
        StringBuilder hint = new StringBuilder();
        tooFew.stream()
                .map(Count::row)
                .filter(name -> !coverage.row(name).reason().isEmpty())
                .findFirst()
                .ifPresent(name -> hint.append(
                        " No workload sends " + name + ". " + coverage.row(name).reason()));
        List<String> absent = faultKinds.stream()
                .filter(kind -> !coverage.faultKinds().contains(kind))
                .toList();
        if (!absent.isEmpty() && !coverage.isEmpty()) {
            hint.append(" No counted run sent anything under an effective ")
                    .append(String.join(" or ", absent))
                    .append(" fault.");
        }
        if (runsWithoutTable > 0) {
            hint.append(" There is no coverage table in ")
                    .append(Units.count(runsWithoutTable, "counted run"))
                    .append(": an older Minos wrote none, and a store that does not speak etcd's API has none.");
        }
        return hint.toString();
    }
}
