package io.minos.reports.finding;

import io.minos.checker.measure.logs.Clue;
import io.minos.checker.measure.logs.DatedEntry;
import io.minos.checker.measure.logs.RunClues;
import io.minos.checker.verdict.Anomaly;
import io.minos.checker.verdict.CheckResult;
import io.minos.checker.verdict.Judgement;
import io.minos.reports.document.Markup;
import io.minos.reports.plot.Units;
import java.util.List;
import java.util.Locale;
import java.util.OptionalLong;
import java.util.function.LongFunction;
import java.util.stream.Stream;

/** The facts that locate the bug behind a violation, in the same words on the console, in reports and in drafts. */
public record ClueText(List<Clue> clues) {
    private static final String INDENT = "  ";

    public static ClueText of(Judgement run, CheckResult check, Anomaly anomaly) {
        return new ClueText(RunClues.in(run.run(), check.check(), anomaly));
    }

    /** Returns the clues of a finding's first example. */
    public static ClueText of(Judgement run, RunFinding finding) {
        return RunFindings.examples(run, finding).stream()
                .findFirst()
                .map(example -> of(run, example.check(), example.anomaly()))
                .orElseGet(() -> new ClueText(List.of()));
    }

    /** Returns the clues of all findings that a run's reports do not fold away, each once. */
    public static ClueText of(Judgement run) {
        Triage triage = Triage.of(run);
        return new ClueText((triage.foldsKnown() ? triage.fresh() : triage.all())
                .stream()
                        .flatMap(item -> of(run, item.finding()).clues.stream())
                        .distinct()
                        .toList());
    }

    public ClueText about(Clue.Topic... topics) {
        return new ClueText(clues.stream()
                .filter(clue -> List.of(topics).contains(clue.topic()))
                .toList());
    }

    /** Returns when the first of the quoted lines was logged. */
    public OptionalLong firstNanos() {
        return clues.stream()
                .flatMap(clue -> clue.lines().stream())
                .mapToLong(Clue.Line::nanos)
                .filter(nanos -> nanos != DatedEntry.NO_TIME)
                .min();
    }

    /** Returns the word that stands before a clue on the console. */
    public static String label(Clue clue) {
        return clue.topic().name().toLowerCase(Locale.ROOT);
    }

    /** Returns the quoted lines, each after its time if it has one. */
    public static List<String> lines(Clue clue, LongFunction<String> time) {
        return clue.lines().stream()
                .map(line ->
                        (line.nanos() == DatedEntry.NO_TIME ? "" : time.apply(line.nanos()) + INDENT) + line.text())
                .toList();
    }

    /** Returns lines in which nothing can break a line or command a terminal. */
    public List<String> console() {
        return clues.stream()
                .flatMap(clue -> Stream.concat(
                        Stream.of(String.format(Locale.ROOT, "%-6s %s", label(clue), clue.sentence())),
                        lines(clue, Units::moment).stream().map(INDENT.repeat(4)::concat)))
                .map(line -> Markup.oneLine(line))
                .toList();
    }

    public void write(Markup page) {
        for (Clue clue : clues) {
            page.styled("seen", clue.sentence());
            if (!clue.lines().isEmpty()) {
                page.leaf("pre", String.join("\n", lines(clue, Units::moment)), "class", "clue");
            }
        }
    }
}
