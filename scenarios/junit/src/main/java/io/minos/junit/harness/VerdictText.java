package io.minos.junit.harness;

import io.minos.checker.verdict.Anomaly;
import io.minos.checker.verdict.Judgement;
import io.minos.checker.verdict.Verdict;
import io.minos.junit.port.Judged;
import io.minos.reports.Caveats;
import io.minos.reports.Headline;
import io.minos.reports.Reports;
import io.minos.reports.document.Markup;
import io.minos.reports.finding.RunFindings;
import io.minos.reports.finding.Triage;
import io.minos.reports.finding.TriageText;
import io.minos.reports.text.AnomalyText;
import io.minos.reports.text.PreludeText;
import io.minos.reports.text.ViolationHeadline;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** What a failed test says: the verdict, the promise, the counterexample, how to see it again, and what to do. */
final class VerdictText {
    private VerdictText() {}

    /**
     * @param again a line that says how to do it again
     * @param shrink the command that shrinks the run; empty if none can
     */
    static Judged of(Judgement judgement, Path directory, String again, Optional<String> shrink) {
        Triage triage = Triage.of(judgement);
        String headline = line(
                triage.all().isEmpty()
                        ? Headline.of(judgement).line()
                        : judgement.verdict() + ": " + triage.sentence());
        List<String> lines = new ArrayList<>(List.of(headline));
        TriageText.console(triage).stream().skip(triage.all().isEmpty() ? 0 : 1).forEach(text -> lines.add(line(text)));
        TriageText.causes(judgement).forEach(text -> lines.add(line(text)));
        Verdict rest = triage.baseline().verdict(judgement);
        TriageText.outcome(judgement).ifPresent(text -> lines.add(line(text)));
        Optional<RunFindings.Example> example = triage.all().stream()
                .filter(any -> rest == Verdict.INVALID)
                .flatMap(item -> RunFindings.examples(judgement, item.finding()).stream())
                .findFirst();
        example.ifPresent(exhibit -> {
            lines.add("");
            lines.add("Expected: "
                    + ViolationHeadline.of(exhibit.check(), exhibit.anomaly()).expected());
            lines.addAll(counterexample(exhibit.anomaly(), headline));
        });
        long seed = judgement.run().get("seed") instanceof Number number ? number.longValue() : 0;
        lines.add("");
        Caveats.of(judgement).forEach(caveat -> lines.add(line(caveat.sentence())));
        lines.add("seed    " + seed);
        lines.add(again);
        lines.add("report  " + directory.resolve(Reports.HTML).toAbsolutePath());
        if (rest == Verdict.INVALID) {
            lines.add(
                    "next    "
                            + shrink.map(command -> "Shrink it to a small scenario: " + command)
                                    .orElse(
                                            "Open the report, which shows the violation beside the faults and the nodes' logs."));
        } else if (rest == Verdict.UNKNOWN) {
            lines.add("next    Read in the report why a check is UNKNOWN, remove the cause, and run the test again.");
        }
        return new Judged(
                Judged.Outcome.valueOf(judgement.verdict().name()),
                String.join("\n", lines),
                seed,
                Optional.of(directory),
                Judged.Outcome.valueOf(rest.name()));
    }

    private static List<String> counterexample(Anomaly anomaly, String headline) {
        List<String> lines = new ArrayList<>();
        String summary = line(anomaly.summary());
        if (!headline.contains(summary)) {
            lines.add(summary);
        }
        if (anomaly.looksLike() != null) {
            lines.add(line(anomaly.looksLike().sentence()));
        }
        lines.add("");
        lines.addAll(AnomalyText.of(anomaly, AnomalyText.WIDTH));
        if (!PreludeText.of(anomaly).isEmpty()) {
            lines.add("");
            lines.addAll(PreludeText.of(anomaly));
        }
        return lines;
    }

    /** Anybody's text, on one line. */
    private static String line(String text) {
        return Markup.oneLine(text);
    }
}
