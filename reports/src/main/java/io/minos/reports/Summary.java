package io.minos.reports;

import io.minos.checker.measure.logs.InnerPromises;
import io.minos.checker.measure.plan.PlanAccount;
import io.minos.checker.verdict.Anomaly;
import io.minos.checker.verdict.CheckResult;
import io.minos.checker.verdict.Experiment.Hypothesis;
import io.minos.checker.verdict.Judgement;
import io.minos.checker.verdict.Judgement.FaultRecord;
import io.minos.reports.finding.Triage;
import io.minos.reports.finding.TriageText;
import io.minos.reports.plot.Markup;
import io.minos.reports.plot.Units;
import io.minos.reports.text.AnomalyText;
import io.minos.reports.text.MarkdownText;
import io.minos.reports.text.PlanText;
import io.minos.reports.text.PreludeText;
import io.minos.reports.text.ServiceTable;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** {@code summary.md}: the judgement on one page of Markdown, for a pull request or a chat. */
public final class Summary {
    private static final int STEPS_MAX = 24;

    private final Judgement judgement;
    private final StringBuilder out = new StringBuilder();

    private Summary(Judgement judgement) {
        this.judgement = judgement;
    }

    /** Plain Markdown (tables as GitHub reads them), ended by a newline. Texts from outside are escaped. */
    public static String markdown(Judgement judgement) {
        return new Summary(judgement).write();
    }

    private String write() {
        Headline headline = Headline.of(judgement);
        line("# " + headline.verdict());
        line("");
        Triage triage = Triage.of(judgement);
        out.append(TriageText.markdown(triage));
        line("**" + escaped(TriageText.outcome(judgement).orElse(headline.sentence())) + "**");
        line("");
        TriageText.causes(judgement).forEach(cause -> line(escaped(cause) + "\n"));
        if (Exhibit.of(judgement).isEmpty() && !judgement.reason().isBlank() && !headline.sentence().contains(judgement.reason().strip())) {
            line(escaped(judgement.reason()));
            line("");
        }
        experiment();
        Caveats.of(judgement).forEach(caveat -> line(escaped(caveat.sentence()) + "\n"));
        RunFacts facts = new RunFacts(judgement.run(), "");
        facts.labelled().forEach((label, text) -> line("- " + escaped(label) + ": " + escaped(text)));
        line("- Operations: " + operations());
        facts.again().ifPresent(command -> line("- Run it again: " + code(command)));
        ServiceTable.of(judgement).ifPresent(this::service);
        checks();
        lostWrites();
        counterexamples(triage);
        PlanAccount.in(judgement.run()).ifPresent(this::plan);
        faults();
        coverage();
        recoveries();
        return out.toString();
    }

    private void experiment() {
        Hypothesis stated = judgement.experiment().hypothesis();
        Stream<String> hypothesis = stated == null ? Stream.empty() : Stream.of("Hypothesis: " + stated.text() + " – it " + stated.ended() + ": " + stated.why());
        Stream.concat(hypothesis, judgement.experiment().sentences().stream()).filter(sentence -> !sentence.equals(Headline.of(judgement).sentence())).forEach(sentence -> {
            line(escaped(sentence));
            line("");
        });
    }

    private void service(ServiceTable table) {
        heading(ServiceTable.TITLE);
        row("", table.headings());
        line("| --- |" + " --: |".repeat(table.headings().size()));
        table.rows().forEach(this::row);
        table.unrecovered().ifPresent(sentence -> line("\n**" + escaped(sentence) + "**"));
    }

    private void row(String name, List<String> cells) {
        row(Stream.concat(Stream.of(name), cells.stream()).map(Summary::escaped).toArray(String[]::new));
    }

    private String operations() {
        Judgement.Counts counts = judgement.counts();
        String errors = counts.byError().entrySet().stream().sorted(java.util.Map.Entry.comparingByKey())
                .map(e -> escaped(e.getKey()) + " " + Units.count(e.getValue())).collect(Collectors.joining(", "));
        return Units.count(counts.operations()) + " (" + Units.count(counts.ok()) + " ok, " + Units.count(counts.fail()) + " fail, " + Units.count(counts.info()) + " info)"
                + (errors.isEmpty() ? "" : "; errors: " + errors);
    }

    private void checks() {
        heading("Checks");
        row("Verdict", "Check", "Why");
        row("---", "---", "---");
        judgement.checks().forEach(check -> row(VerdictMark.glyph(check.verdict()) + " " + check.verdict(), escaped(check.check()), escaped(check.passedAndReason())));
        judgement.skipped().forEach(check -> row("– skipped", escaped(check.check()), escaped(check.reason())));
    }

    private void lostWrites() {
        for (CheckResult check : judgement.checksWithLostWrites()) {
            heading("Lost writes (" + escaped(check.check()) + ")");
            Caveats.lostWrites(check, STEPS_MAX).forEach(write -> line("- " + escaped(write)));
        }
    }

    /** Shows one example of each finding. */
    private void counterexamples(Triage triage) {
        List<Exhibit> all = Exhibit.ofAllFindings(judgement);
        if (all.isEmpty()) {
            return;
        }
        heading("Counterexamples");
        counterexamples(Exhibit.leading(all, triage.fresh()));
        if (!triage.known().isEmpty()) {
            line("<details><summary>Examples of the known findings</summary>\n");
            counterexamples(Exhibit.leading(all, triage.known()));
            line("</details>\n");
        }
        out.setLength(out.length() - 1);
    }

    private void counterexamples(List<Exhibit> shown) {
        for (Exhibit exhibit : shown) {
            CheckResult check = exhibit.check();
            List<Exhibit> exhibits = Exhibit.of(check);
            Anomaly anomaly = exhibit.anomaly();
            line("**" + escaped(check.check()) + "**: " + escaped(anomaly.kind()) + (anomaly.key() == null ? "" : " on key " + escaped(anomaly.key())) + ". " + escaped(anomaly.summary()));
            line("");
            if (anomaly.looksLike() != null) {
                line(escaped(anomaly.looksLike().sentence()) + TriageText.link(anomaly.looksLike()).map(url -> " <" + url + ">").orElse(""));
                line("");
            }
            line("Violations by fingerprint: " + exhibits.stream().map(each -> escaped(each.fingerprint().toString()) + " " + Units.count(each.count())).collect(Collectors.joining(", ")) + ".");
            line("");
            List<String> text = AnomalyText.of(anomaly, AnomalyText.WIDTH);
            text.forEach(each -> line(each.isEmpty() ? "" : "    " + each));
            if (text.isEmpty()) {
                boolean transitions = check.check().equals(InnerPromises.NAME);
                anomaly.steps().stream().limit(STEPS_MAX).forEach(step -> line(transitions ? "    " + Markup.visible(step) : "1. " + escaped(step)));
                if (anomaly.steps().size() > STEPS_MAX) {
                    line("1. … " + (anomaly.steps().size() - STEPS_MAX) + " more steps in report.html");
                }
            }
            line("");
            List<String> prelude = PreludeText.of(anomaly);
            if (!prelude.isEmpty()) {
                line(prelude.get(0));
                line("");
                prelude.stream().skip(1).forEach(each -> line("- " + escaped(each.strip().replaceFirst("  ", ": "))));
                line("");
            }
            String operations = !text.isEmpty() || anomaly.operations().isEmpty() ? ""
                    : "Operations: " + anomaly.operations().stream().map(String::valueOf).collect(Collectors.joining(", ")) + " (indices in history.jsonl).";
            String all = check.anomalyCount() > 1 ? Units.count(check.anomalyCount()) + " anomalies in all." : "";
            if (!operations.isEmpty() || !all.isEmpty()) {
                line((operations + " " + all).strip());
                line("");
            }
        }
    }

    private void plan(PlanAccount account) {
        heading("Plan");
        row("Part", "Planned", "Happened");
        row("---", "--:", "--:");
        new PlanText(account).rows().forEach(each -> row(each.stream().map(Summary::escaped).toArray(String[]::new)));
    }

    private void faults() {
        heading("Faults");
        if (judgement.faults().isEmpty()) {
            line(new RunFacts(judgement.run(), "").isForeign() ? "Minos knows of none in this history." : "None was injected.");
            return;
        }
        FaultGroups groups = FaultGroups.of(judgement.faults());
        Set<FaultRecord> notable = FaultGroups.notable(judgement);
        if (groups.worthwhile()) {
            row("Fault", "Target", "Injected", "Took effect");
            row("---", "---", "--:", "--:");
            groups.groups().forEach(group ->
                    row(escaped(group.kind()), escaped(group.target()), Units.count(group.injected()), Units.count(group.effective())));
            if (notable.isEmpty()) {
                return;
            }
            line("");
            line(notableHeading(notable) + ":");
            line("");
        }
        eachFault(fault -> !groups.worthwhile() || notable.contains(fault));
    }

    static String notableHeading(Set<FaultRecord> notable) {
        return notable.stream().noneMatch(FaultRecord::effective) ? "Those without evidence, or never injected"
                : "The last before the violation"
                        + (notable.stream().allMatch(FaultRecord::effective) ? "" : ", and those without evidence");
    }

    private void eachFault(Predicate<FaultRecord> shown) {
        row("#", "Fault", "Target", "Injected", "Lasted", "Took effect", "Evidence");
        row("--:", "---", "---", "--:", "--:", "---", "---");
        for (int i = 0; i < judgement.faults().size(); i++) {
            FaultRecord fault = judgement.faults().get(i);
            if (!shown.test(fault)) {
                continue;
            }
            row(String.valueOf(i + 1), escaped(fault.kind()), escaped(String.join(", ", fault.target())), fault.neverInjected() ? "never" : Units.moment(fault.effectNanos()),
                    fault.neverInjected() ? "" : fault.healedNanos() == null ? "never healed" : Units.duration(fault.healedNanos() - fault.effectNanos()),
                    fault.effective() ? "yes" : fault.missed() ? "missed (optional)" : "**not seen**", escaped(String.join("; ", fault.evidence())));
        }
    }

    private void coverage() {
        if (!judgement.coverage().isEmpty()) {
            heading("Coverage");
            new CoverageText(judgement.coverage()).markdown().forEach(this::line);
        }
    }

    private void recoveries() {
        heading("Availability");
        row(AvailabilityRow.COLUMNS.stream().map(column -> column.replace(">", "")).toArray(String[]::new));
        row(AvailabilityRow.COLUMNS.stream().map(column -> column.startsWith(">") ? "--:" : "---").toArray(String[]::new));
        AvailabilityRow.of(judgement).forEach(each -> row(Stream.concat(Stream.of(each.measure()), each.figures().stream()).toArray(String[]::new)));
        line("");
        int leaders = judgement.availability().leaderChanges().size();
        line(leaders == 0 ? "No leader was seen." : "Leader changes seen: " + (leaders - 1));
    }

    private void heading(String title) {
        line("");
        line("## " + title);
        line("");
    }

    private void row(String... cells) {
        line("| " + String.join(" | ", cells) + " |");
    }

    private void line(String text) {
        out.append(text).append('\n');
    }

    /** Returns a code span that renders as exactly this text: its fence is longer than any run of backticks in it. */
    public static String code(String text) {
        String plain = Markup.visible(text).replaceAll("\\R", " ");
        String fence = "`";
        while (plain.contains(fence)) {
            fence += "`";
        }
        return fence.length() == 1 ? fence + plain + fence : fence + " " + plain + " " + fence;
    }

    /** Keeps a text a text: nothing in it is taken for Markdown or HTML, and it stays on its line. */
    public static String escaped(String text) {
        return MarkdownText.escaped(text);
    }
}
