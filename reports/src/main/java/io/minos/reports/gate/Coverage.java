package io.minos.reports.gate;

import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.toList;

import io.minos.checker.verdict.Verdict;
import io.minos.reports.plot.Units;
import io.minos.reports.text.SweepTally;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * The matrix of scenarios × checks and faults that a candidate's counted runs fill. What the policy demands has its
 * row or column even if no run covers it.
 */
public record Coverage(List<Row> rows, List<String> checks, List<String> faults) {
    public Coverage {
        rows = List.copyOf(rows);
        checks = List.copyOf(checks);
        faults = List.copyOf(faults);
    }

    /**
     * One scenario.
     *
     * @param demanded how many runs the policy demands; 0 if it does not name the scenario
     * @param loadMillis the different lengths of the runs, in ascending order
     * @param faults how many took effect, by kind
     */
    public record Row(
            String scenario,
            int runs,
            int demanded,
            List<Long> loadMillis,
            long operations,
            Map<String, Cell> checks,
            Map<String, Long> faults) {
        /** Returns {@code 42 s} or {@code 10 s – 42 s}; empty if no run says. */
        String length() {
            if (loadMillis.isEmpty()) {
                return "";
            }
            String shortest = Units.millis(loadMillis.get(0));
            return loadMillis.size() == 1
                    ? shortest
                    : shortest + " – " + Units.millis(loadMillis.get(loadMillis.size() - 1));
        }
    }

    /** Of the runs in which a check came to a verdict, how many violated it, and how many only in waived ways. */
    public record Cell(int runs, int violated, int waived) {
        /** Returns {@code 5}, or {@code 4 held, 1 waived}. */
        String text() {
            return violated + waived == 0
                    ? Units.count(runs)
                    : Units.count(runs - violated - waived) + " held"
                            + (violated == 0 ? "" : ", " + Units.count(violated) + " violated")
                            + (waived == 0 ? "" : ", " + Units.count(waived) + " waived");
        }

        private Cell plus(Cell other) {
            return new Cell(runs + other.runs, violated + other.violated, waived + other.waived);
        }
    }

    static Coverage of(List<WeighedRun> counted, Policy policy, ScenarioNames names) {
        Map<String, List<WeighedRun>> byScenario =
                counted.stream().collect(groupingBy(run -> rowName(run, policy, names), TreeMap::new, toList()));
        List<Row> rows = new ArrayList<>();
        policy.scenarios()
                .forEach((demand, least) -> rows.add(row(demand, least, byScenario.getOrDefault(demand, List.of()))));
        byScenario.keySet().removeAll(policy.scenarios().keySet());
        byScenario.forEach((scenario, runs) -> rows.add(row(scenario, 0, runs)));
        List<String> checks = Stream.concat(
                        rows.stream().flatMap(row -> row.checks().keySet().stream()),
                        policy.checks().keySet().stream().map(check -> check.toLowerCase(Locale.ROOT)))
                .distinct()
                .toList();
        return new Coverage(
                rows,
                checks,
                rows.stream()
                        .flatMap(row -> row.faults().keySet().stream())
                        .distinct()
                        .sorted()
                        .toList());
    }

    private static String rowName(WeighedRun run, Policy policy, ScenarioNames names) {
        return policy.scenarios().keySet().stream()
                .filter(demand -> names.meets(run.run(), demand))
                .findFirst()
                .orElseGet(() -> HuntDemand.isDrawn(run) ? HuntDemand.RULE : names.label(run.run()));
    }

    private static Row row(String scenario, int demanded, List<WeighedRun> runs) {
        Map<String, Cell> checks = new LinkedHashMap<>();
        runs.forEach(run -> columns(run).forEach(check -> checks.merge(check, cell(run, check), Cell::plus)));
        Map<String, Long> faults = new TreeMap<>();
        runs.forEach(run ->
                Amount.faults(run.run().judgement()).forEach((kind, count) -> faults.merge(kind, count, Long::sum)));
        return new Row(
                scenario,
                runs.size(),
                demanded,
                runs.stream()
                        .flatMap(run -> run.provenance().duration().stream())
                        .map(Duration::toMillis)
                        .distinct()
                        .sorted()
                        .toList(),
                runs.stream()
                        .mapToLong(run -> Amount.OPERATIONS.in(run.run().judgement()))
                        .sum(),
                checks,
                faults);
    }

    /** A check may have come to a verdict only in a crash state, and a sweep that fails has no check of its own. */
    private static Stream<String> columns(WeighedRun run) {
        Stream<String> ofStates = run.states().stream()
                .flatMap(state -> state.violations().stream())
                .map(violation -> violation.fingerprint().promise());
        Stream<String> sweep =
                SweepTally.in(run.run().judgement()).states() > 0 ? Stream.of(SweepTally.CHECK) : Stream.empty();
        return Stream.of(run.checks().stream(), ofStates, sweep)
                .flatMap(names -> names)
                .distinct();
    }

    private static Cell cell(WeighedRun run, String check) {
        if (check.equals(SweepTally.CHECK)
                && SweepTally.in(run.run().judgement()).failed() > 0) {
            return run.outcome() == Verdict.INVALID ? new Cell(1, 1, 0) : new Cell(1, 0, 1);
        }
        boolean violated = run.withStates()
                .flatMap(part -> part.unwaived().stream())
                .anyMatch(fingerprint -> fingerprint.promise().equals(check));
        boolean waived = !violated
                && run.withStates()
                        .flatMap(part -> part.violations().stream())
                        .anyMatch(each -> each.fingerprint().promise().equals(check));
        return new Cell(1, violated ? 1 : 0, waived ? 1 : 0);
    }

    public int runs() {
        return rows.stream().mapToInt(Row::runs).sum();
    }
}
