package io.minos.scenarios.cli.check;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.json.JsonWriteFeature;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.SerializationFeature;
import com.fasterxml.jackson.databind.json.JsonMapper;
import io.minos.checker.rule.linear.CrossCheck;
import io.minos.checker.verdict.Anomaly;
import io.minos.checker.verdict.CheckResult;
import io.minos.checker.verdict.Verdict;
import io.minos.reports.Caveats;
import io.minos.reports.Reports;
import io.minos.reports.summary.CommandSummary;
import io.minos.reports.text.AnomalyText;
import io.minos.reports.text.ViolationHeadline;
import io.minos.scenarios.launch.console.ExitCodes;
import io.minos.scenarios.os.terminal.PlainText;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What {@code check} prints.
 *
 * @param model empty: the histories were judged by all that they give to judge
 */
record CheckText(List<CheckedFile> files, String model, String engine) {
    private static final int OTHERS_MAX = 5;
    /** A failure of ours first, and a verdict before a file that has none. */
    private static final List<Integer> WORST_FIRST = List.of(ExitCodes.HARNESS_FAILED, Verdict.INVALID.exitCode(), ExitCodes.USAGE, Verdict.UNKNOWN.exitCode(), Verdict.VALID.exitCode());

    CheckText {
        files = List.copyOf(files);
    }

    /** @param whole with the counterexample, if there is one */
    static List<String> lines(CheckedFile checked, boolean whole) {
        List<String> lines = new ArrayList<>();
        CheckResult result = checked.result();
        if (result == null) {
            return lines;
        }
        lines.add(String.format(Locale.ROOT, "%-8s %s  %s (%,d ms)", checked.verdict(), PlainText.line(checked.file()), PlainText.line(result.passedAndReason()), result.millis()));
        if (result.lostWriteCount() > 0) {
            lines.add("         note: " + PlainText.line(Caveats.lostWrites(result)));
        }
        result.anomalies().stream().limit(1).forEach(first -> lines.add("         " + PlainText.line(ViolationHeadline.of(result, first).sentence())));
        CrossCheck.of(result).ifPresent(second -> lines.add("         " + PlainText.line(second.sentence())));
        if (checked.disputed()) {
            lines.add("         one of the two engines is wrong: please report it, with the file");
        }
        if (checked.remarks() != null) {
            checked.remarks().forEach(remark -> lines.add("         note: " + remark));
        }
        if (whole && !result.anomalies().isEmpty()) {
            lines.addAll(anomalies(result));
        }
        return lines;
    }

    /** The first with all that shows it, the others by name. */
    private static List<String> anomalies(CheckResult result) {
        List<String> lines = new ArrayList<>();
        Anomaly first = result.anomalies().get(0);
        List<String> drawn = AnomalyText.of(first, AnomalyText.WIDTH);
        (drawn.isEmpty() ? first.steps() : drawn).forEach(line -> lines.add("  " + line));
        result.anomalies().stream().skip(1).limit(OTHERS_MAX).forEach(anomaly -> lines.add("  " + anomaly.kind() + ": " + anomaly.summary()));
        if (result.facts().get("models") != null) {
            lines.add("  " + result.facts().get("models"));
        }
        return lines;
    }

    /** Of several files, how many are what; of one, nothing. */
    String total() {
        if (files.size() == 1) {
            return "";
        }
        Map<Verdict, Long> counts = files.stream().filter(file -> file.verdict() != null).collect(Collectors.groupingBy(CheckedFile::verdict, Collectors.counting()));
        long wrong = files.stream().filter(file -> file.error() != null).count();
        String verdicts = Stream.of(Verdict.VALID, Verdict.INVALID, Verdict.UNKNOWN)
                .map(verdict -> counts.getOrDefault(verdict, 0L) + " " + verdict.toString().toLowerCase(Locale.ROOT)).collect(Collectors.joining(", "));
        return files.size() + " files: " + verdicts + (wrong == 0 ? "" : ", " + wrong + " not readable")
                + System.lineSeparator();
    }

    /** @param reports the directories with the reports, by the positions of their files */
    void summarize(Path directory, Map<Integer, Path> reports, Consumer<String> warn) {
        var summary = new CommandSummary("check");
        for (int i = 0; i < files.size(); i++) {
            CheckedFile file = files.get(i);
            summary.add(file.file(), word(file.exitCode()), file.exitCode(), file.reason(),
                    reports.containsKey(i) ? reports.get(i).resolve(Reports.HTML) : null);
        }
        summary.write(directory, word(exitCode()), exitCode(), total().strip() + ".", warn);
    }

    private static String word(int exitCode) {
        return exitCode == ExitCodes.USAGE ? "UNREADABLE" : CommandSummary.word(exitCode);
    }

    /** @param likeElle whether to add elle-cli's field, which is true, false or "unknown" */
    String json(boolean likeElle) {
        Map<String, Object> all = new LinkedHashMap<>();
        if (likeElle) {
            all.put("valid?", validity(exitCode()));
        }
        if (!model.isEmpty()) {
            all.put("model", model);
        }
        all.put("engine", engine);
        all.put("exitCode", exitCode());
        all.put("files", files);
        return json(all);
    }

    /** Returns elle-cli's word for a result. */
    static Object validity(int exitCode) {
        return exitCode == Verdict.VALID.exitCode() ? true : exitCode == Verdict.INVALID.exitCode() ? false : "unknown";
    }

    static String json(Object all) {
        try {
            return Json.MAPPER.writeValueAsString(all) + System.lineSeparator();
        } catch (JsonProcessingException e) {
            throw new UncheckedIOException(e);
        }
    }

    int exitCode() {
        return WORST_FIRST.stream().filter(code -> files.stream().anyMatch(file -> file.exitCode() == code)).findFirst().orElseThrow();
    }

    /** Is set up at its first use, which takes longer than a small check. */
    private static final class Json {
        static final ObjectMapper MAPPER = JsonMapper.builder().enable(SerializationFeature.INDENT_OUTPUT)
                .enable(JsonWriteFeature.ESCAPE_NON_ASCII).build(); // a console without a character must not change what a program reads
    }
}
