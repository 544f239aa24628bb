package io.minos.reports;

import io.minos.checker.verdict.ApiCoverage;
import io.minos.checker.verdict.ApiCoverage.Row;
import io.minos.reports.plot.Units;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;

/** Says what a coverage table shows, for the console, {@code summary.md} and {@code report.html}. */
public record CoverageText(ApiCoverage coverage) {
    /**
     * Rows that are missing for one reason.
     *
     * @param fieldsByRpc an RPC without fields is missing as a whole
     */
    record Gap(String title, String explanation, Map<String, List<String>> fieldsByRpc) {}

    /** Returns one sentence with the numbers of what was answered and of what was never asked. */
    public String sentence() {
        Predicate<Row> unasked = row -> row.sent() == 0;
        long unanswered = count(true, CoverageText::isUnanswered) + count(false, CoverageText::isUnanswered);
        return "Never sent: " + count(true, unasked) + " of " + count(true, row -> true) + " RPCs, "
                + count(false, unasked) + " of " + count(false, row -> true) + " fields and enum values. "
                + (unanswered == 0 ? "" : "Sent and never answered: " + unanswered + ". ")
                + "Answered: " + both(row -> row.answered() > 0)
                + (coverage.faultKinds().isEmpty()
                        ? ""
                        : "; under faults: " + both(row -> !row.answeredUnder().isEmpty()))
                + ".";
    }

    /** Returns "39 of 49 RPCs" if so many were never sent. */
    public Optional<String> unsentRpcs() {
        long unsent = count(true, row -> row.sent() == 0);
        return unsent == 0 ? Optional.empty() : Optional.of(unsent + " of " + count(true, row -> true) + " RPCs");
    }

    private String both(Predicate<Row> wanted) {
        return Units.count(count(true, wanted), "RPC") + ", " + Units.count(count(false, wanted), "field");
    }

    private long count(boolean rpcs, Predicate<Row> wanted) {
        return coverage.rows().entrySet().stream()
                .filter(entry -> isRpc(entry.getKey()) == rpcs && wanted.test(entry.getValue()))
                .count();
    }

    static boolean isRpc(String name) {
        return ApiCoverage.rpcOf(name).equals(name);
    }

    private static boolean isUnanswered(Row row) {
        return row.sent() > 0 && row.answered() == 0;
    }

    /** Returns what is missing: first what another scenario would ask, last what Minos cannot. */
    List<Gap> gaps() {
        List<Gap> gaps = new ArrayList<>();
        gaps.add(gap(
                "Never sent",
                "Other workloads or faults send it, or a longer run does.",
                row -> row.sent() == 0 && row.reason().isEmpty()));
        gaps.add(gap(
                "Never answered",
                "It was sent, and always failed or was in a branch that was not executed.",
                CoverageText::isUnanswered));
        coverage.rows().values().stream()
                .filter(row -> row.sent() == 0)
                .map(Row::reason)
                .filter(reason -> !reason.isEmpty())
                .distinct()
                .sorted()
                .forEach(reason -> gaps.add(gap(
                        "Sent by no workload",
                        reason,
                        row -> row.sent() == 0 && row.reason().equals(reason))));
        gaps.removeIf(gap -> gap.fieldsByRpc.isEmpty());
        return gaps;
    }

    /** A row is not named if the row that it belongs to is missing in the same way. */
    private Gap gap(String title, String explanation, Predicate<Row> missing) {
        Map<String, List<String>> fieldsByRpc = new LinkedHashMap<>();
        coverage.rows().forEach((name, row) -> {
            Row parent = coverage.rows().get(ApiCoverage.parentOf(name));
            if (missing.test(row) && (parent == null || !missing.test(parent))) {
                String rpc = ApiCoverage.rpcOf(name);
                List<String> fields = fieldsByRpc.computeIfAbsent(rpc, first -> new ArrayList<>());
                if (!isRpc(name)) {
                    fields.add(name.substring(rpc.length() + 1));
                }
            }
        });
        return new Gap(title, explanation, fieldsByRpc);
    }
}
