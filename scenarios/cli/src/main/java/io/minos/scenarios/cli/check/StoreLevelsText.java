package io.minos.scenarios.cli.check;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.minos.checker.check.Guarantees;
import io.minos.checker.history.Quantity;
import io.minos.checker.judge.levels.IsolationAnomaly;
import io.minos.checker.txn.ConsistencyModel;
import io.minos.checker.verdict.Judgement;
import io.minos.checker.verdict.Verdict;
import io.minos.reports.Headline;
import io.minos.reports.Reports;
import io.minos.reports.summary.CommandSummary;
import io.minos.reports.text.NextCommands;
import io.minos.scenarios.os.terminal.PlainText;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * What {@code levels} prints about a store.
 *
 * @param settings those that the user has set
 * @param runs at least one
 */
record StoreLevelsText(long seed, Map<String, String> settings, List<LevelRun> runs) {
    private static final int LEGEND_ROWS = 4;

    record LevelRun(String level, Path directory, Judgement judgement, LevelsText found) {
        ConsistencyModel expected() {
            return Guarantees.of(new ObjectMapper().<JsonNode>valueToTree(judgement.run()))
                    .isolation();
        }

        private String cell(IsolationAnomaly anomaly) {
            return found.anomalies().containsKey(anomaly)
                    ? "seen"
                    : !anomaly.canShowIn(found.models()) ? "n/a" : judgement.verdict() == Verdict.UNKNOWN ? "?" : "-";
        }

        /** The variants with session order and real time would crowd the table, and databases rarely document them. */
        private String held() {
            if (judgement.verdict() == Verdict.UNKNOWN) {
                return "?"; // A run with hardly any transactions satisfies every model.
            }
            List<ConsistencyModel> strongest = found.strongestPlainLevels();
            return (strongest.isEmpty()
                            ? "none"
                            : strongest.stream().map(Object::toString).collect(Collectors.joining(", ")))
                    + (found.table().with(Verdict.UNKNOWN).isEmpty() ? "" : " (others undecided)");
        }
    }

    /** As in any series, a violation counts before a failure of Minos. */
    int exitCode() {
        return verdict() == Verdict.INVALID
                ? verdict().exitCode()
                : runs.stream()
                        .mapToInt(run -> run.judgement().exitCode())
                        .max()
                        .orElseThrow();
    }

    void summarize(Consumer<String> warn) {
        var summary = new CommandSummary("levels");
        runs.forEach(run -> summary.add(
                run.level(),
                run.judgement().verdict().name(),
                run.judgement().exitCode(),
                Headline.of(run.judgement()).sentence(),
                run.directory().resolve(Reports.HTML)));
        long kept = runs.stream()
                .filter(run -> run.judgement().verdict() == Verdict.VALID)
                .count();
        summary.write(
                runs.get(0).directory().resolveSibling(""),
                CommandSummary.word(exitCode()),
                exitCode(),
                "The store kept its guarantees at " + kept + " of " + Quantity.of(runs.size(), "isolation level") + ".",
                warn);
    }

    private Verdict verdict() {
        return runs.stream().map(run -> run.judgement().verdict()).reduce(Verdict.VALID, Verdict::and);
    }

    private String fact(String name) {
        return String.valueOf(runs.get(0).judgement().run().getOrDefault(name, ""));
    }

    List<String> lines() {
        List<String> lines = new ArrayList<>(List.of(
                "",
                PlainText.line((fact("target") + " " + fact("targetVersion")).strip()
                                + settings.entrySet().stream()
                                        .map(one -> ", " + one)
                                        .collect(Collectors.joining()))
                        + ", seed " + seed));
        lines.addAll(table(
                Stream.of(IsolationAnomaly.values()).map(Object::toString),
                run -> Stream.of(IsolationAnomaly.values()).map(run::cell)));
        lines.addAll(table(
                Stream.of(
                        "strongest model that held",
                        settings.containsKey("expect") ? "expected" : "documented",
                        "verdict",
                        "transactions"),
                run -> Stream.of(
                        run.held(),
                        run.expected().toString(),
                        run.judgement().verdict().name(),
                        String.format(Locale.ROOT, "%,12d", run.found().table().transactions()))));
        lines.addAll(aligned(IntStream.range(0, LEGEND_ROWS)
                .mapToObj(row -> Stream.of(IsolationAnomaly.values())
                        .filter(one -> one.ordinal() % LEGEND_ROWS == row)
                        .flatMap(one -> Stream.of(one.toString(), one.commonName()))
                        .toList())
                .toList()));
        lines.add("");
        for (LevelRun run : runs) {
            run.found().remarks().forEach(note -> lines.addAll(LevelsText.wrapped("", run.level() + ": " + note)));
            if (run.judgement().verdict() != Verdict.VALID) {
                lines.addAll(LevelsText.wrapped(
                        "", run.level() + " is " + Headline.of(run.judgement()).line()));
                lines.addAll(List.of(PlainText.line("report " + run.directory().resolve("report.html")), ""));
            }
        }
        if (verdict() == Verdict.INVALID) {
            lines.add("Anomalies and models are those of lists, registers and rows. A verdict covers all workloads.");
        }
        if (runs.stream().anyMatch(run -> run.judgement().verdict() == Verdict.UNKNOWN)) {
            lines.add("If too few transactions succeeded, raise --time-limit. The report lists their errors.");
        }
        lines.add("A dash means that the run did not show the anomaly, which is no proof that the level prevents it.");
        lines.add("For an example of each anomaly that a run showed, and for all models:");
        lines.add("  "
                + PlainText.line(NextCommands.of(runs.get(0).judgement().run())
                        .line("levels", runs.get(0).directory())));
        return lines;
    }

    private List<String> table(Stream<String> headings, Function<LevelRun, Stream<String>> cells) {
        return aligned(Stream.concat(
                        Stream.of(
                                Stream.concat(Stream.of("isolation"), headings).toList()),
                        runs.stream()
                                .map(run -> Stream.concat(Stream.of(PlainText.line(run.level())), cells.apply(run))
                                        .toList()))
                .toList());
    }

    /** Returns an empty line, and then the rows in columns. */
    private static List<String> aligned(List<List<String>> rows) {
        int[] widths = new int[rows.get(0).size()];
        rows.forEach(row -> IntStream.range(0, row.size())
                .forEach(i -> widths[i] = Math.max(widths[i], row.get(i).length())));
        return Stream.concat(
                        Stream.of(""),
                        rows.stream()
                                .map(row -> IntStream.range(0, row.size())
                                        .mapToObj(i -> LevelsText.padded(row.get(i), widths[i]))
                                        .collect(Collectors.joining("   ", "  ", ""))
                                        .stripTrailing()))
                .toList();
    }

    ObjectNode json() {
        ObjectNode all = JsonNodeFactory.instance
                .objectNode()
                .put("target", fact("target"))
                .put("targetVersion", fact("targetVersion"))
                .put("seed", seed)
                .putPOJO("verdict", verdict());
        runs.forEach(run -> all.withArrayProperty("runs")
                .addObject()
                .put("isolation", run.level())
                .put("directory", run.directory().toString())
                .put("expected", run.expected().toString())
                .putPOJO("verdict", run.judgement().verdict())
                .put("reason", run.judgement().reason())
                .put("transactions", run.found().table().transactions())
                .setAll(run.found().json()));
        return all;
    }
}
