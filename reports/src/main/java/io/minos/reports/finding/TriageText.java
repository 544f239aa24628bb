package io.minos.reports.finding;

import io.minos.checker.verdict.Judgement;
import io.minos.checker.verdict.KnownBug;
import io.minos.reports.plot.Markup;
import io.minos.reports.plot.Units;
import io.minos.reports.text.MarkdownText;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Renders a triage in the same words for the console, for Markdown and for HTML. Known findings are folded away. */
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
                    + (runs(item).isEmpty() ? "" : ", in " + Units.count(item.runs().size(), "run")));
        }
        lines.addAll(triage.notes());
        return lines;
    }

    /** Returns a line with the extent and the cause for each finding of a run that its reports do not fold away. */
    public static List<String> causes(Judgement run) {
        Triage triage = Triage.of(run);
        return (triage.foldsKnown() ? triage.fresh() : triage.all()).stream()
                .flatMap(item -> RunFindings.examples(run, item.finding()).stream().limit(1)
                        .flatMap(example -> RunFindings.cause(run, example.anomaly()).stream())
                        .map(cause -> String.join(" ", cause.sentences())).filter(text -> !text.isEmpty())
                        .map(text -> (triage.all().size() > 1 ? item.id() + ": " : "") + text)).toList();
    }

    /** Returns what follows for an INVALID run if its baseline accepts all its findings. */
    public static Optional<String> outcome(Judgement run) {
        Baseline baseline = Baseline.recordedIn(run);
        return baseline.verdict(run) == run.verdict() ? Optional.empty() : Optional.of("Nothing is new: "
                + baseline.file() + " accepts every finding."
                + RunFindings.doubt(run).map(why -> " The run is still no pass. " + why).orElse(""));
    }

    /** Returns paragraphs that end with an empty line, or nothing if there is nothing to say. */
    public static String markdown(Triage triage) {
        StringBuilder text = new StringBuilder();
        if (!triage.all().isEmpty()) {
            text.append("**").append(MarkdownText.escaped(triage.sentence())).append("**\n\n");
        }
        if (!triage.fresh().isEmpty()) {
            text.append(markdown(triage, triage.fresh()));
        }
        if (!triage.known().isEmpty()) {
            text.append("<details><summary>").append(Units.count(triage.known().size(), "known finding"))
                    .append("</summary>\n\n").append(markdown(triage, triage.known())).append("</details>\n\n");
        }
        triage.notes().forEach(note -> text.append(MarkdownText.escaped(note)).append("\n\n"));
        return text.toString();
    }

    private static String markdown(Triage triage, List<Triage.Item> items) {
        return items.stream().map(item -> "- **" + MarkdownText.escaped(triage.name(item)) + "** – "
                + MarkdownText.escaped(description(item) + seenIn(item))
                + link(item).map(url -> " <" + url + ">").orElse("") + "\n").collect(Collectors.joining()) + "\n";
    }

    /** @param href gives the address of a run's report, or an empty text if the run has none */
    public static void html(Markup page, Triage triage, UnaryOperator<String> href) {
        if (triage.all().isEmpty() && triage.notes().isEmpty()) {
            return;
        }
        page.open("div", "class", "triage");
        if (!triage.all().isEmpty()) {
            page.open("p").leaf("b", triage.counts()).close();
        }
        if (!triage.fresh().isEmpty()) {
            html(page, triage, triage.fresh(), href);
        }
        if (!triage.known().isEmpty()) {
            page.open("details").leaf("summary",
                    triage.known().stream().map(triage::name).collect(Collectors.joining(", ", "Known: ", "")));
            html(page, triage, triage.known(), href);
            page.close();
        }
        triage.notes().forEach(note -> page.leaf("p", note, "class", "muted"));
        page.close();
    }

    private static void html(Markup page, Triage triage, List<Triage.Item> items, UnaryOperator<String> href) {
        page.open("ul");
        for (Triage.Item item : items) {
            page.open("li");
            link(item).ifPresentOrElse(url -> page.leaf("a", triage.name(item), "href", url),
                    () -> page.leaf("code", triage.name(item)));
            page.text(" – " + description(item));
            String separator = " Seen in ";
            for (String run : runs(item)) {
                page.text(separator);
                if (href.apply(run).isEmpty()) {
                    page.text(run);
                } else {
                    page.leaf("a", run, "href", href.apply(run));
                }
                separator = ", ";
            }
            page.text(runs(item).isEmpty() ? "" : more(item)).close();
        }
        page.close();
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
        String note = item.note().isEmpty() ? "" : " " + item.note() + (item.note().endsWith(".") ? "" : ".");
        return item.finding().title() + fix + "." + note;
    }

    private static Optional<String> link(Triage.Item item) {
        return link(item.finding().knownBug());
    }

    /** Returns the bug's link, if it has one that is safe in a page. */
    public static Optional<String> link(@Nullable KnownBug bug) {
        return Optional.ofNullable(bug).map(KnownBug::link).filter(url -> url.matches("https?://[^\\s<>]+"));
    }

    /** The triage of a single run does not name the run. */
    private static List<String> runs(Triage.Item item) {
        return item.runs().stream().filter(run -> !run.isEmpty()).limit(RUNS_SHOWN_MAX).toList();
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
        Set<String> open = added.stream().flatMap(entry -> entry.with().stream())
                .filter(fact -> runs.values().stream().flatMap(List::stream).noneMatch(one -> one.pinsDown(fact)))
                .collect(Collectors.toCollection(HashSet::new));
        List<String> lines = new ArrayList<>();
        runs.forEach((run, findings) -> findings.stream().flatMap(RunFinding::guesses).filter(open::remove)
                .forEach(fact -> lines.add("\"" + fact + "\" is a guess, because other faults explain the history too."
                        + " To test it, shrink " + run + " and accept the result instead.")));
        return lines;
    }
}
