package io.minos.reports.summary;

import io.minos.checker.verdict.Verdict;
import io.minos.reports.FileProblem;
import io.minos.reports.JunitXml;
import io.minos.reports.JunitXml.Case;
import io.minos.reports.Reports;
import io.minos.reports.document.Markdown;
import io.minos.reports.document.Markup;
import io.minos.reports.document.Page;
import io.minos.reports.document.Table;
import io.minos.reports.finding.Baseline;
import io.minos.reports.finding.Triage;
import io.minos.reports.finding.TriageText;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Writes {@code summary.md} and {@code junit.xml} for a command whose verdict has several parts, such as runs or files.
 * CI looks for them at the top of {@code --out}. The XML is red exactly if the command's exit code is not 0.
 */
public final class CommandSummary {
    /** GitHub refuses the summary of a step that is larger than 1 MiB. */
    private static final int ROWS_MAX = 100;

    /** @param outcome after the baseline; null if the part was skipped */
    private record Part(
            String name,
            String word,
            @Nullable Verdict outcome,
            String reason,
            @Nullable Path report) {}

    private final String command;
    private final List<Part> parts = new ArrayList<>();
    private Triage triage = Triage.of(Map.of(), Baseline.NONE);

    /** @param command its name, which becomes that of the test suite */
    public CommandSummary(String command) {
        this.command = command;
    }

    /**
     * Adds a test.
     *
     * @param name the same whenever the command is repeated, so without a random seed
     * @param word the verdict as the console has it
     * @param exitCode that the command would have for this part alone
     * @param report a page with the details, which need not exist
     */
    public CommandSummary add(String name, String word, int exitCode, String reason, @Nullable Path report) {
        parts.add(new Part(name, word, outcome(exitCode), reason, report));
        return this;
    }

    /** Adds a test that the command was not meant to perform after all. */
    public CommandSummary skip(String name, String reason) {
        parts.add(new Part(name, "skipped", null, reason, null));
        return this;
    }

    public CommandSummary findings(Triage found) {
        triage = found;
        return this;
    }

    /** Returns the verdict that has this exit code, or {@code FAILED}. */
    public static String word(int exitCode) {
        return outcome(exitCode).exitCode() == exitCode ? outcome(exitCode).name() : "FAILED";
    }

    /**
     * Writes both files, in place of those of an earlier command.
     *
     * @param warn gets a sentence if they cannot be written, because that must not hide the verdict
     */
    public void write(Path directory, String word, int exitCode, String sentence, Consumer<String> warn) {
        String problem = Reports.SUMMARY + " and " + Reports.JUNIT + " were not written to " + directory + ": ";
        try {
            if (!Files.isDirectory(directory)) {
                Files.createDirectories(directory);
            }
            var out = new OutputDirectory(directory);
            out.write(Reports.JUNIT, junit(directory, outcome(exitCode), sentence), warn);
            out.write(Reports.SUMMARY, markdown(directory, word, sentence), warn);
        } catch (IOException e) {
            warn.accept(problem + FileProblem.in(e).orElseGet(e::toString));
        }
    }

    private static Verdict outcome(int exitCode) {
        return exitCode == Verdict.VALID.exitCode()
                ? Verdict.VALID
                : exitCode == Verdict.INVALID.exitCode() ? Verdict.INVALID : Verdict.UNKNOWN;
    }

    private String junit(Path directory, Verdict outcome, String sentence) {
        List<Case> cases = new ArrayList<>();
        List<Case> skipped = new ArrayList<>();
        for (Part part : parts) {
            String text = part.reason()
                    + report(directory, part).map("\nReport: "::concat).orElse("");
            Verdict verdict = part.outcome() == null ? Verdict.UNKNOWN : part.outcome();
            (part.outcome() == null ? skipped : cases)
                    .add(new Case("results", part.name(), 0, verdict, part.reason(), text, text));
        }
        Verdict worst = cases.stream().map(Case::verdict).reduce(Verdict.VALID, Verdict::and);
        if (cases.isEmpty() || worst.and(outcome) != worst) {
            cases.add(new Case("results", "verdict", 0, outcome, sentence, sentence, sentence));
        }
        return JunitXml.of("minos." + command, Map.of(), cases, skipped);
    }

    private String markdown(Path directory, String word, String sentence) {
        Markup page = Markup.of("h1", word);
        TriageText.write(page, triage);
        Table table = page.styled("lead", sentence).table("", "Verdict", "Test", "Why");
        parts.stream()
                .sorted(Comparator.comparing(Part::outcome, Comparator.nullsLast(Comparator.reverseOrder())))
                .limit(ROWS_MAX)
                .forEach(part -> table.row(
                        part.word(),
                        report(directory, part)
                                .<Object>map(path -> Markup.link(part.name(), Page.address(path)))
                                .orElse(part.name()),
                        part.reason()));
        if (parts.size() > ROWS_MAX) page.paragraph(parts.size() - ROWS_MAX, " more are in " + Reports.JUNIT + ".");
        return Markdown.of(page);
    }

    private static Optional<String> report(Path directory, Part part) {
        return Optional.ofNullable(part.report())
                .filter(Files::exists)
                .map(report -> directory
                        .toAbsolutePath()
                        .normalize()
                        .relativize(report.toAbsolutePath().normalize())
                        .toString());
    }
}
