package io.minos.reports;

import io.minos.checker.measure.logs.InnerPromises;
import io.minos.checker.verdict.Anomaly;
import io.minos.checker.verdict.CheckResult;
import io.minos.checker.verdict.Experiment.Hypothesis;
import io.minos.checker.verdict.Judgement;
import io.minos.reports.document.Markdown;
import io.minos.reports.document.Markup;
import io.minos.reports.document.Table;
import io.minos.reports.document.VerdictMark;
import io.minos.reports.finding.Triage;
import io.minos.reports.finding.TriageText;
import io.minos.reports.plot.Units;
import io.minos.reports.text.AnomalyText;
import io.minos.reports.text.PreludeText;
import java.util.List;
import java.util.Locale;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Writes {@code summary.md}: the main sections of the report, for a pull request or a chat. */
public final class Summary {
    private static final int STEPS_MAX = 24;

    private final Judgement judgement;
    private final RunFacts facts;
    private final Markup page = new Markup();

    private Summary(Judgement judgement) {
        this.judgement = judgement;
        facts = new RunFacts(judgement.run(), "");
    }

    public static String markdown(Judgement judgement) {
        return Markdown.of(new Summary(judgement).document());
    }

    private Markup document() {
        Triage triage = Triage.of(judgement);
        verdict(triage);
        page.group("dl", "", this::facts);
        var availability = new AvailabilitySection(page, judgement);
        availability.service();
        page.section("Checks", this::checks);
        for (CheckResult check : judgement.checksWithLostWrites()) {
            page.leaf("h2", "Lost writes (" + check.check() + ")").list("", Caveats.lostWrites(check, STEPS_MAX));
        }
        List<Exhibit> all = Exhibit.ofAllFindings(judgement);
        page.section("Counterexamples", () -> {
            Exhibit.leading(all, triage.fresh()).forEach(this::counterexample);
            page.fold(
                    "Examples of the known findings",
                    () -> Exhibit.leading(all, triage.known()).forEach(this::counterexample));
        });
        int leaders = judgement.availability().leaderChanges().size();
        return page.section("Plan", new RunSection(page, judgement, facts)::plan)
                .section("Faults", new FaultsSection(page, judgement)::writeNotable)
                .section("Coverage", new CoverageSection(page, judgement.coverage())::gaps)
                .section("Availability", availability::distributions)
                .paragraph(leaders == 0 ? "No leader was seen." : "Leader changes seen: " + (leaders - 1));
    }

    private void verdict(Triage triage) {
        String headline = Headline.of(judgement).sentence();
        TriageText.write(page.leaf("h1", judgement.verdict()), triage);
        page.styled("lead", TriageText.outcome(judgement).orElse(headline));
        TriageText.causes(judgement).forEach(page::paragraph);
        if (Exhibit.of(judgement).isEmpty()
                && !headline.contains(judgement.reason().strip())) {
            page.paragraph(judgement.reason());
        }
        Hypothesis stated = judgement.experiment().hypothesis();
        if (stated != null) {
            page.paragraph("Hypothesis: " + stated.text() + " – it " + stated.ended() + ": " + stated.why());
        }
        judgement.experiment().sentences().stream()
                .filter(sentence -> !sentence.equals(headline))
                .forEach(page::paragraph);
        Caveats.of(judgement).forEach(caveat -> page.paragraph(caveat.sentence()));
    }

    private void facts() {
        facts.readable().forEach(page::term);
        Judgement.Counts counts = judgement.counts();
        page.term(
                "Operations",
                String.format(
                        Locale.ROOT,
                        "%,d (%,d ok, %,d fail, %,d info)",
                        counts.operations(),
                        counts.ok(),
                        counts.fail(),
                        counts.info()),
                counts.byError().isEmpty()
                        ? ""
                        : new TreeMap<>(counts.byError())
                                .entrySet().stream()
                                        .map(error -> error.getKey() + " " + Units.count(error.getValue()))
                                        .collect(Collectors.joining(", ", "; errors: ", "")));
        facts.again().ifPresent(command -> page.term("Run it again", Markup.code(command)));
    }

    private void checks() {
        Table table = page.table("", "Verdict", "Check", "Why");
        judgement
                .checks()
                .forEach(
                        check -> table.row(VerdictMark.badge(check.verdict()), check.check(), check.passedAndReason()));
        judgement.skipped().forEach(check -> table.row("– skipped", check.check(), check.reason()));
    }

    private void counterexample(Exhibit exhibit) {
        CheckResult check = exhibit.check();
        Anomaly anomaly = exhibit.anomaly();
        page.paragraph(
                Markup.strong(check.check()),
                ": " + anomaly.kind() + (anomaly.key() == null ? "" : " on key " + anomaly.key()) + ". "
                        + anomaly.summary());
        TriageText.write(page, anomaly.looksLike());
        page.paragraph(Exhibit.of(check).stream()
                .map(each -> each.fingerprint() + " " + Units.count(each.count()))
                .collect(Collectors.joining(", ", "Violations by fingerprint: ", ".")));
        List<String> text = AnomalyText.of(anomaly, AnomalyText.WIDTH);
        if (!text.isEmpty() || check.check().equals(InnerPromises.NAME)) {
            page.leaf("pre", String.join("\n", text.isEmpty() ? steps(anomaly) : text));
        } else {
            page.group("ol", "", () -> steps(anomaly).forEach(step -> page.leaf("li", step)));
        }
        List<String> prelude = PreludeText.of(anomaly);
        if (!prelude.isEmpty()) {
            page.paragraph(prelude.getFirst())
                    .list(
                            "",
                            prelude.stream()
                                    .skip(1)
                                    .map(each -> each.strip().replaceFirst("  ", ": "))
                                    .toList());
        }
        page.paragraph(((!text.isEmpty() || anomaly.operations().isEmpty()
                                ? ""
                                : "Operations: " + RunFacts.text(anomaly.operations())
                                        + " (indices in history.jsonl). ")
                        + (check.anomalyCount() > 1 ? Units.count(check.anomalyCount()) + " anomalies in all." : ""))
                .strip());
    }

    private static List<String> steps(Anomaly anomaly) {
        int more = anomaly.steps().size() - STEPS_MAX;
        return more <= 0
                ? anomaly.steps()
                : Stream.concat(
                                anomaly.steps().stream().limit(STEPS_MAX),
                                Stream.of("… " + more + " more steps in " + Reports.HTML))
                        .toList();
    }
}
