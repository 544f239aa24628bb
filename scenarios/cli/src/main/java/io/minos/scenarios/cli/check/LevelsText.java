package io.minos.scenarios.cli.check;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.minos.checker.judge.levels.IsolationAnomaly;
import io.minos.checker.judge.levels.LevelTable;
import io.minos.checker.txn.ConsistencyModel;
import io.minos.checker.verdict.Anomaly;
import io.minos.checker.verdict.CheckResult;
import io.minos.checker.verdict.Verdict;
import io.minos.reports.Caveats;
import io.minos.scenarios.os.terminal.PlainText;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * What {@code levels} prints.
 *
 * @param models of the transactions that were checked
 * @param remarks what the reader should know about the file
 * @param anomalies an example of each that a run of Minos shows
 */
record LevelsText(
        String file,
        List<String> models,
        LevelTable table,
        List<String> remarks,
        Map<IsolationAnomaly, Anomaly> anomalies) {
    private static final List<String> COLUMNS = List.of("by itself", "with session order", "with real time");
    private static final int COLUMN_GAP = 3;
    private static final Pattern LINE = Pattern.compile("\\S.{0,114}(?=\\s|$)|\\S+");

    /** Returns a table with a row for each level and its variants, and then the conclusions. */
    List<String> lines() {
        List<String> lines = new ArrayList<>();
        lines.add(PlainText.line(file) + ": transactions of "
                + String.join(", ", models).replaceFirst(", (?!.*,)", " and "));
        remarks.forEach(remark -> lines.add("note: " + PlainText.line(remark)));
        lines.add("");
        lines.addAll(grid());
        lines.add("");
        List<ConsistencyModel> strongest = table.strongestSatisfied();
        lines.add("Strongest levels that hold: "
                + (strongest.isEmpty()
                        ? "none"
                        : strongest.stream()
                                .map(level -> level + " (" + cell(result(level)) + ")")
                                .collect(Collectors.joining(", "))));
        strongest.stream()
                .map(this::result)
                .filter(result -> result.lostWriteCount() > 0)
                .limit(1)
                .forEach(result -> lines.add(PlainText.line(Caveats.lostWrites(result))));
        Map<String, List<String>> byReason = new LinkedHashMap<>();
        table.weakestViolated()
                .forEach(level -> byReason.computeIfAbsent(
                                example(result(level).anomalies().get(0)), first -> new ArrayList<>())
                        .add(level.toString()));
        byReason.forEach((reason, levels) ->
                lines.add("Violated: " + String.join(", ", levels) + ". " + PlainText.line(reason)));
        table.with(Verdict.UNKNOWN).stream()
                .limit(1)
                .forEach(level -> lines.add("Undecided: " + level + ": "
                        + PlainText.line(result(level).reason())));
        anomalies.forEach((kind, anomaly) -> {
            lines.addAll(List.of("", kind + " (" + kind.commonName() + "), for example:"));
            lines.addAll(wrapped("  ", example(anomaly)));
        });
        return lines;
    }

    static List<String> wrapped(String indent, String text) {
        return LINE.matcher(PlainText.line(text))
                .results()
                .map(line -> indent + line.group())
                .toList();
    }

    /** Returns the strongest levels that hold, among those without session order or real time. */
    List<ConsistencyModel> strongestPlainLevels() {
        return table.strongestSatisfied(level -> column(level) == 0);
    }

    private static String example(Anomaly first) {
        return first.summary()
                + (first.operations().isEmpty()
                        ? ""
                        : first.operations().stream()
                                .map(index -> "#" + index)
                                .collect(Collectors.joining(", ", " (", ")")));
    }

    private CheckResult result(ConsistencyModel level) {
        return Objects.requireNonNull(table.results().get(level));
    }

    private List<String> grid() {
        Map<String, List<String>> rows = new LinkedHashMap<>(Map.of("level", COLUMNS));
        table.results()
                .forEach((level, result) -> rows.computeIfAbsent(
                                row(level), first -> new ArrayList<>(List.of("", "", "")))
                        .set(column(level), cell(result)));
        int nameWidth = rows.keySet().stream().mapToInt(String::length).max().orElse(0) + COLUMN_GAP;
        int cellWidth = rows.values().stream()
                        .flatMap(List::stream)
                        .mapToInt(String::length)
                        .max()
                        .orElse(0)
                + COLUMN_GAP;
        return rows.entrySet().stream()
                .map(row -> ("  " + padded(row.getKey(), nameWidth)
                                + row.getValue().stream()
                                        .map(cell -> padded(cell, cellWidth))
                                        .collect(Collectors.joining()))
                        .stripTrailing())
                .toList();
    }

    static String padded(String text, int width) {
        return text + " ".repeat(width - text.length());
    }

    private static String row(ConsistencyModel level) {
        String name = level.toString().replaceFirst("^(strong-session|strong|strict)-", "");
        return name.startsWith("causal") ? "causal-cerone, causal" : name;
    }

    private static int column(ConsistencyModel level) {
        if (level == ConsistencyModel.CAUSAL || level.toString().startsWith("strong-session-")) return 1;
        return level.toString().matches("(strong|strict)-.*") ? 2 : 0;
    }

    private static String cell(CheckResult result) {
        return switch (result.verdict()) {
            case VALID -> result.basis().orElseThrow() + (result.lostWriteCount() > 0 ? ", with losses" : "");
            case INVALID -> "violated: " + result.anomalies().get(0).kind();
            case UNKNOWN -> "undecided";
        };
    }

    ObjectNode json() {
        ObjectNode all = JsonNodeFactory.instance.objectNode().put("file", file).putPOJO("models", models);
        if (!remarks.isEmpty()) all.putPOJO("remarks", remarks);
        all.putPOJO(
                "strongestSatisfied",
                table.strongestSatisfied().stream().map(Object::toString).toList());
        all.putPOJO(
                "weakestViolated",
                table.weakestViolated().stream().map(Object::toString).toList());
        anomalies.forEach((kind, anomaly) -> all.withObjectProperty("anomalies")
                .putObject(kind.toString())
                .put("summary", anomaly.summary())
                .putPOJO("operations", anomaly.operations()));
        ArrayNode levels = all.putArray("levels");
        table.results().forEach((level, result) -> {
            ObjectNode one = levels.addObject().put("level", level.toString()).putPOJO("verdict", result.verdict());
            if (result.verdict() == Verdict.VALID) one.put("passed", result.passed());
            else one.put("reason", result.reason());
            if (result.lostWriteCount() > 0) one.put("lostWriteCount", result.lostWriteCount());
            result.anomalies().stream()
                    .limit(1)
                    .forEach(first -> one.put("anomaly", first.kind()).putPOJO("operations", first.operations()));
        });
        return all;
    }
}
