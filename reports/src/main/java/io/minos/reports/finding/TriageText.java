package io.minos.reports.finding;

import io.minos.checker.verdict.Judgement;
import io.minos.checker.verdict.KnownBug;
import io.minos.reports.document.Markup;
import io.minos.reports.plot.Units;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Renders a triage in the same words for the console and for documents. Known findings are folded away. */
public final class TriageText {

    private static final int RUNS_SHOWN_MAX = 3;

    private TriageText() {}

    /** Returns the counts, a line for each finding, and the notes. Print each with {@code PlainText.line}. */
    public static List<String> console(Triage triage) {
        List<String> lines = new ArrayList<>();
        if (!triage.all().isEmpty()) {
            lines.add("Findings: " + triage.counts());
        }
        for (Triage.Item item : triage.fresh()) {
            lines.add("new    " + triage.name(item) + " – " + description(item) + seenIn(item));
        }
        for (Triage.Item item : triage.known()) {
            lines.add("known  " + triage.name(item)
                    + (runs(item).isEmpty()
                            ? ""
                            : ", in " + Units.count(item.runs().size(), "run")));
        }
        lines.addAll(triage.notes());
        return lines;
    }

    /** Returns a line with the extent and the cause for each finding of a run that its reports do not fold away. */
    public static List<String> causes(Judgement run) {
        Triage triage = Triage.of(run);
        return (triage.foldsKnown() ? triage.fresh() : triage.all())
                .stream()
                        .flatMap(item -> RunFindings.examples(run, item.finding()).stream()
                                .limit(1)
                                .flatMap(example -> RunFindings.cause(run, example.anomaly()).stream())
                                .map(cause -> String.join(" ", cause.sentences()))
                                .filter(text -> !text.isEmpty())
                                .map(text -> (triage.all().size() > 1 ? item.id() + ": " : "") + text))
                        .toList();
    }

    /** Returns what follows for an INVALID run if its baseline accepts all its findings. */
    public static Optional<String> outcome(Judgement run) {
        Baseline baseline = Baseline.recordedIn(run);
        return baseline.verdict(run) == run.verdict()
                ? Optional.empty()
                : Optional.of("Nothing is new: "
                        + baseline.file() + " accepts every finding."
                        + RunFindings.doubt(run)
                                .map(why -> " The run is still no pass. " + why)
                                .orElse(""));
    }

    /** Writes the findings, without links to their runs. */
    public static void write(Markup page, Triage triage) {
        write(page, triage, run -> run);
    }

    /** @param link gives the part that stands for a run */
    public static void write(Markup page, Triage triage, Function<String, Object> link) {
        page.group("div", "triage", () -> {
            if (!triage.all().isEmpty()) page.paragraph(Markup.of("b", triage.counts()));
            write(page, triage, triage.fresh(), link);
            page.fold(
                    triage.known().stream().map(triage::name).collect(Collectors.joining(", ", "Known: ", "")),
                    () -> write(page, triage, triage.known(), link));
            triage.notes().forEach(page::note);
        });
    }

    private static void write(Markup page, Triage triage, List<Triage.Item> items, Function<String, Object> link) {
        page.list(
                "",
                items.stream()
                        .map(item -> {
                            Markup line = name(triage.name(item), item.finding().knownBug())
                                    .text(" – " + description(item));
                            List<String> runs = runs(item);
                            runs.forEach(run ->
                                    line.text(run.equals(runs.getFirst()) ? " Seen in " : ", ", link.apply(run)));
                            return line.text(runs.isEmpty() ? "" : more(item));
                        })
                        .toList());
    }

    /** Writes which known bug a violation looks like, if any. */
    public static void write(Markup page, @Nullable KnownBug bug) {
        if (bug == null) return;
        page.paragraph(
                bug.sentence() + " ",
                link(bug).map(url -> Markup.link(url, url)).orElseGet(Markup::new));
    }

    /** Returns the name of a finding, which links to its known bug if it can. */
    public static Markup name(String name, @Nullable KnownBug bug) {
        return link(bug).map(url -> Markup.link(name, url)).orElseGet(() -> Markup.code(name));
    }

    /** Returns the title as a sentence. The name of a node keeps its case. */
    public static String sentence(RunFinding finding) {
        String title = finding.title();
        boolean keepsCase = title.isEmpty() || title.matches("(?s)\\S*\\d.*");
        return (keepsCase ? title : Character.toUpperCase(title.charAt(0)) + title.substring(1)) + ".";
    }

    /** Returns what the finding is, in sentences. */
    public static String description(Triage.Item item) {
        KnownBug bug = item.finding().knownBug();
        String fix = bug == null || bug.mendedIn().isEmpty() ? "" : "; fixed in " + String.join(", ", bug.mendedIn());
        String note =
                item.note().isEmpty() ? "" : " " + item.note() + (item.note().endsWith(".") ? "" : ".");
        return item.finding().title() + fix + "." + note;
    }

    /** Returns the bug's link, if it has one that is safe in a page. */
    public static Optional<String> link(@Nullable KnownBug bug) {
        return Optional.ofNullable(bug).map(KnownBug::link).filter(url -> url.matches("https?://[^\\s<>]+"));
    }

    /** The triage of a single run does not name the run. */
    private static List<String> runs(Triage.Item item) {
        return item.runs().stream()
                .filter(run -> !run.isEmpty())
                .limit(RUNS_SHOWN_MAX)
                .toList();
    }

    private static String seenIn(Triage.Item item) {
        return runs(item).isEmpty() ? "" : " Seen in " + String.join(", ", runs(item)) + more(item);
    }

    private static String more(Triage.Item item) {
        return item.runs().size() > RUNS_SHOWN_MAX ? " and " + (item.runs().size() - RUNS_SHOWN_MAX) + " more." : ".";
    }

    /**
     * Warns of each fact in new entries whose family of faults no run pins down. A wrong family lets later runs fail,
     * and accepts that family's real violations.
     */
    public static List<String> guesses(Map<String, List<RunFinding>> runs, List<Baseline.Accepted> added) {
        Set<String> open = added.stream()
                .flatMap(entry -> entry.with().stream())
                .filter(fact -> runs.values().stream().flatMap(List::stream).noneMatch(one -> one.pinsDown(fact)))
                .collect(Collectors.toCollection(HashSet::new));
        List<String> lines = new ArrayList<>();
        runs.forEach((run, findings) -> findings.stream()
                .flatMap(RunFinding::guesses)
                .filter(open::remove)
                .forEach(fact -> lines.add("\"" + fact + "\" is a guess, because other faults explain the history too."
                        + " To test it, shrink " + run + " and accept the result instead.")));
        return lines;
    }
}
