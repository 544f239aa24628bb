package io.minos.scenarios.launch.console;

import io.minos.checker.judge.Judge;
import io.minos.checker.verdict.Anomaly;
import io.minos.checker.verdict.CheckResult;
import io.minos.checker.verdict.Experiment;
import io.minos.checker.verdict.Experiment.Hypothesis;
import io.minos.checker.verdict.Judgement;
import io.minos.checker.verdict.Verdict;
import io.minos.reports.Caveats;
import io.minos.reports.CoverageText;
import io.minos.reports.FaultGroups;
import io.minos.reports.Headline;
import io.minos.reports.Reports;
import io.minos.reports.RunFacts;
import io.minos.reports.finding.ClueText;
import io.minos.reports.finding.RunFindings;
import io.minos.reports.finding.Triage;
import io.minos.reports.finding.TriageText;
import io.minos.reports.text.AnomalyText;
import io.minos.reports.text.CrashFiles;
import io.minos.reports.text.PreludeText;
import io.minos.scenarios.os.terminal.PlainText;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/** The judgement on the terminal. */
public final class Conclusion {
    private static final double MUCH = 0.8;

    private Conclusion() {}

    public static void print(PrintWriter out, Judgement judgement, Path directory) {
        Screen.brief(out).ifPresentOrElse(new BriefConclusion(judgement, Optional.of(directory))::show,
                () -> printAll(out, judgement, directory));
    }

    public static void print(PrintWriter out, Judgement judgement) {
        Screen.brief(out).ifPresentOrElse(new BriefConclusion(judgement, Optional.empty())::show,
                () -> printAll(out, judgement));
    }

    private static void printAll(PrintWriter out, Judgement judgement, Path directory) {
        printAll(out, judgement);
        RunFacts.recover(directory, judgement)
                .ifPresent(command -> out.println(CrashFiles.INVITATION + command));
        out.println("report " + directory.resolve(Reports.HTML));
    }

    private static void printAll(PrintWriter out, Judgement judgement) {
        String headline = Headline.of(judgement).line();
        Repetitions said = new Repetitions(headline);
        Triage triage = Triage.of(judgement);
        List<Anomaly> examples = (triage.foldsKnown() ? triage.fresh() : triage.all()).stream()
                .flatMap(item -> RunFindings.examples(judgement, item.finding()).stream().limit(1))
                .map(RunFindings.Example::anomaly).toList();
        out.println();
        for (CheckResult check : judgement.checks()) {
            out.printf(Locale.ROOT, "  %-8s %-22s %s%n", check.verdict(), check.check(), PlainText.line(check.verdict() == Verdict.VALID ? check.passedAndReason() : said.once(check.reason(), check.check())));
            examples.stream().filter(check.anomalies()::contains).forEach(anomaly -> print(out, anomaly, check, said));
        }
        judgement.skipped().forEach(check -> out.printf(Locale.ROOT, "  %-8s %-22s %s%n", "skipped", check.check(), PlainText.line(check.reason())));
        FaultGroups groups = FaultGroups.of(judgement.faults());
        if (groups.worthwhile()) {
            groups.groups().forEach(group -> out.printf(Locale.ROOT, "  %-8s %-22s %,d injected, %,d with evidence%n",
                    "faults", group.kind() + " " + group.target().replace(" ", ""), group.injected(), group.effective()));
        }
        judgement.faults().stream().filter(groups.worthwhile() ? FaultGroups.notable(judgement)::contains : any -> true).forEach(fault -> print(out, fault));
        if (!judgement.coverage().isEmpty()) {
            out.printf(Locale.ROOT, "  %-8s %-22s %s%n", "note", "coverage",
                    new CoverageText(judgement.coverage()).sentence());
        }
        print(out, judgement.experiment(), said);
        if (judgement.experiment().driver() == null) {
            rate(judgement.run()).ifPresent(out::println);
        }
        Caveats.of(judgement).forEach(caveat -> out.printf(Locale.ROOT, "  %-8s %-22s %s%n", "note", caveat.topic(), PlainText.line(caveat.sentence())));
        out.println();
        TriageText.console(triage).forEach(line -> out.println(PlainText.line(line)));
        ClueText.of(judgement).console().forEach(out::println);
        TriageText.causes(judgement).forEach(line -> out.println("when   " + PlainText.line(line)));
        out.println(PlainText.line(TriageText.outcome(judgement).map(text -> judgement.verdict() + ": " + text).orElse(headline)));
    }

    /** What was stated before, and whatever kept the load from what was asked for: then less was tried. */
    private static void print(PrintWriter out, Experiment experiment, Repetitions said) {
        if (experiment.hypothesis() != null) {
            Hypothesis stated = experiment.hypothesis();
            out.printf(Locale.ROOT, "  %-8s %-22s %s%n", stated.outcome(), "hypothesis", PlainText.line("\"" + stated.text() + "\" " + stated.ended() + ": " + said.once(stated.why(), "hypothesis")));
        }
        if (experiment.abort() != null && said.isNew(experiment.abort().sentence())) {
            out.printf(Locale.ROOT, "  %-8s %-22s %s%n", "note", "abort", PlainText.line(experiment.abort().sentence()));
        }
        if (experiment.driver() != null && experiment.driver().bound() != Experiment.Bound.NONE) {
            out.printf(Locale.ROOT, "  %-8s %-22s %s%n", "note", "rate", experiment.driver().sentence());
        }
    }

    /** Older runs say how much was reached, and not what was the bound. */
    static Optional<String> rate(Map<String, Object> run) {
        return run.get("rate") instanceof Number asked && run.get(Judge.RATE_REACHED) instanceof Number reached && reached.doubleValue() < asked.doubleValue() * MUCH
                ? Optional.of(String.format(Locale.ROOT, "  %-8s %-22s %,.0f operations a second were requested, and %,.0f reached", "note", "rate", asked.doubleValue(), reached.doubleValue()))
                : Optional.empty();
    }

    private static void print(PrintWriter out, Anomaly anomaly, CheckResult check, Repetitions said) {
        if (!check.reason().contains(anomaly.summary())) out.println("           " + PlainText.line(anomaly.summary()));
        if (anomaly.looksLike() != null && said.isNew(anomaly.looksLike().sentence())) out.println("           " + PlainText.line(anomaly.looksLike().sentence()));
        List<String> lines = new ArrayList<>(AnomalyText.of(anomaly, AnomalyText.WIDTH));
        if (!said.isNew(String.join("\n", lines))) lines.clear();
        // The checks of one run mostly find the same cause, and the reports have each one's prelude.
        List<String> prelude = PreludeText.of(anomaly);
        if (!prelude.isEmpty() && said.isFirstPrelude()) {
            if (!lines.isEmpty()) lines.add("");
            lines.addAll(prelude);
        }
        if (lines.isEmpty()) return;
        out.println();
        lines.forEach(out::println);
        out.println();
    }

    private static void print(PrintWriter out, Judgement.FaultRecord fault) {
        out.printf(Locale.ROOT, "  %-8s %-22s %s%n", fault.healedNanos() == null ? "UNHEALED" : fault.effective() ? "fault" : fault.missed() ? "missed" : "NO FAULT", fault.kind() + " " + String.join(",", fault.target()),
                    fault.evidence().isEmpty() ? "no evidence that it took effect" : PlainText.line(fault.evidence().get(0)));
    }
}
