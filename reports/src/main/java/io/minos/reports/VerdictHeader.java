package io.minos.reports;

import io.minos.checker.finding.Certification;
import io.minos.checker.history.Quantity;
import io.minos.checker.measure.logs.Clue;
import io.minos.checker.measure.plan.PlanAccount;
import io.minos.checker.verdict.Call;
import io.minos.checker.verdict.CheckResult;
import io.minos.checker.verdict.Experiment.Hypothesis;
import io.minos.checker.verdict.Judgement;
import io.minos.checker.verdict.Verdict;
import io.minos.reports.Caveats.Caveat;
import io.minos.reports.document.Markup;
import io.minos.reports.document.Page;
import io.minos.reports.document.VerdictMark;
import io.minos.reports.finding.CauseText;
import io.minos.reports.finding.ClueText;
import io.minos.reports.finding.CrashText;
import io.minos.reports.finding.RunFindings;
import io.minos.reports.finding.Triage;
import io.minos.reports.finding.TriageText;
import io.minos.reports.text.Abridgement;
import io.minos.reports.text.Sighting;
import io.minos.reports.text.ViolationHeadline;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** The head of the page: the verdict, and what happened, or why it is no other. */
record VerdictHeader(Markup page, RunReport report) {
    /** A longer account would push the picture off the first screen. */
    private static final int SEEN_LENGTH_MAX = 330;

    void write() {
        Judgement judgement = report.judgement();
        Verdict verdict = judgement.verdict();
        Page.openHeader(
                page,
                verdict,
                " compact",
                verdict,
                "Minos report",
                report.facts().subject());
        hypothesis(judgement.experiment().hypothesis());
        Triage triage = Triage.of(judgement);
        if (verdict != Verdict.INVALID || report.exhibits().isEmpty()) {
            why();
            findingsAndCaveats(triage);
        } else if (triage.fresh().isEmpty() && triage.foldsKnown()) {
            page.styled("lead", TriageText.outcome(judgement).orElse(""));
            findingsAndCaveats(triage);
        } else {
            Exhibit first = Exhibit.first(judgement).orElseThrow();
            page.styled("lead", first.headline());
            if (!first.isMissedLimit()) happened(first);
            judgement.availability().degradation().ifPresent(sentence -> page.styled("seen", sentence));
            if (!judgement.harnessFailures().isEmpty()) {
                page.styled("seen", Headline.alsoFailed(judgement).strip());
            }
            page.open("details").leaf("summary", "Findings: " + triage.sentence());
            TriageText.write(page, triage);
            page.styled("meaning", Headline.violated(judgement)).close();
            caveats(caveat -> !caveat.topic().equals(Caveats.PROMISES));
        }
        if (verdict == Verdict.INVALID) {
            page.group("dl", "commands", () -> {
                report.facts().again().ifPresent(command -> page.term("Repeat it", Markup.code(command)));
                report.facts().shrink().ifPresent(command -> page.term("Shrink it", Markup.code(command)));
            });
        }
        page.close();
    }

    /** A reader must see the caveats before trusting a pass. */
    private void findingsAndCaveats(Triage triage) {
        TriageText.write(page, triage);
        caveats(caveat -> Set.of(Caveats.SETTINGS, "shapes", "storm").contains(caveat.topic()));
    }

    /** An error that a node keeps logging is never folded, whatever the verdict. */
    private void caveats(Predicate<Caveat> mayBeFolded) {
        Predicate<Caveat> isFolded = mayBeFolded.and(caveat -> !caveat.topic().equals(Caveats.LOGS));
        List<Caveat> all = Caveats.of(report.judgement());
        all.stream().filter(isFolded.negate()).forEach(caveat -> page.styled("meaning", caveat.sentence()));
        List<Caveat> folded = all.stream().filter(isFolded).toList();
        page.fold(
                "Notes on this run: "
                        + String.join(
                                ", ",
                                folded.stream().map(Caveat::topic).distinct().toList()),
                () -> folded.forEach(caveat -> page.styled("meaning", caveat.sentence())));
    }

    /** Whoever stated one asks for it first. */
    private void hypothesis(@Nullable Hypothesis stated) {
        if (stated != null) {
            page.open("p", "class", "hypothesis " + VerdictMark.css(stated.outcome()))
                    .text("Hypothesis: " + stated.text() + " ")
                    .leaf("b", VerdictMark.glyph(stated.outcome()) + " " + stated.ended());
            // The line below it has the figures of a missed limit.
            boolean isRepeated = Exhibit.first(report.judgement())
                    .filter(Exhibit::isMissedLimit)
                    .isPresent();
            page.leaf("span", isRepeated ? "" : stated.why()).close();
        }
    }

    /** What was seen and when, and what the guarantee demands: the picture follows. */
    private void happened(Exhibit exhibit) {
        Optional<CauseText> cause = RunFindings.cause(report.judgement(), exhibit.anomaly());
        cause.flatMap(CauseText::extent)
                .ifPresent(extent ->
                        page.open("p", "class", "seen").leaf("b", extent).close());
        String whole = Headline.ended(Sighting.of(exhibit.anomaly()));
        String seen = new Abridgement(exhibit.anomaly())
                .sentence(CrashText.sentence(exhibit.anomaly()).orElse(whole));
        if (seen.length() > SEEN_LENGTH_MAX) {
            seen = seen.substring(0, seen.lastIndexOf(' ', SEEN_LENGTH_MAX) + 1) + "…";
        }
        page.open("p", "class", "seen").text(seen);
        long nanos = report.momentNanos(exhibit);
        boolean knowsFaults =
                !(report.judgement().faults().isEmpty() && report.facts().isForeign());
        if (cause.isEmpty() && nanos >= 0 && knowsFaults) {
            long first = exhibit.anomaly().calls().stream()
                    .mapToLong(Call::invokedNanos)
                    .min()
                    .orElse(nanos);
            page.text(" " + Sighting.faults(report.judgement(), first, nanos));
        }
        page.close();
        ClueText.of(report.judgement(), exhibit.check(), exhibit.anomaly())
                .about(Clue.Topic.CRASH, Clue.Topic.FILES, Clue.Topic.PROFILE)
                .write(page);
        cause.filter(any -> knowsFaults).ifPresent(known -> known.writeOrigin(page));
        page.styled(
                "meaning",
                "Expected: "
                        + ViolationHeadline.of(exhibit.check(), exhibit.anomaly())
                                .expected());
        if (!seen.equals(whole)) {
            page.open("details")
                    .leaf("summary", "The whole description")
                    .paragraph(whole)
                    .close();
        }
    }

    private static String proofs(Judgement judgement) {
        Map<CheckResult.Basis, Long> bases = judgement.checks().stream()
                .flatMap(check -> check.basis().stream())
                .collect(Collectors.groupingBy(basis -> basis, TreeMap::new, Collectors.counting()));
        if (bases.keySet().stream().allMatch(CheckResult.Basis.NO_ANOMALY_FOUND::equals)) {
            return "The checks found no anomaly. ";
        }
        return replayed(judgement)
                + bases.entrySet().stream()
                        .map(one -> switch (one.getKey()) {
                            case PROVED -> "the verifier proved " + one.getValue();
                            case DEMONSTRATED -> one.getValue() + " demonstrated the guarantee without the verifier";
                            case MEASURED -> one.getValue() + " measured the run";
                            case NO_ANOMALY_FOUND -> one.getValue() + " found no anomaly";
                        })
                        .collect(Collectors.joining(
                                "; ", "Of " + Quantity.of(judgement.checks().size(), "check") + ", ", ". "));
    }

    private static String replayed(Judgement judgement) {
        for (CheckResult check : judgement.checks()) {
            if (check.check().equals(Certification.NAME)
                    && check.facts().get("replayed") instanceof Number replayed
                    && check.facts().get("responses") instanceof Number responses) {
                return String.format(
                        Locale.ROOT,
                        "The verifier has replayed %,d of %,d responses in one order. ",
                        replayed.longValue(),
                        responses.longValue());
            }
        }
        return "";
    }

    private void why() {
        Judgement judgement = report.judgement();
        Headline headline = Headline.of(judgement);
        page.styled("lead", headline.sentence());
        if (judgement.verdict() != Verdict.VALID
                && !judgement.reason().isBlank()
                && !headline.sentence().contains(judgement.reason().strip())) {
            page.styled("seen", judgement.reason());
        }
        page.styled(
                "meaning",
                switch (judgement.verdict()) {
                    case VALID ->
                        (isBeyondDoubt(judgement) ? "This run gives no reason to doubt the store. " : "")
                                + proofs(judgement) + "A passed test is not a proof that the store is correct.";
                    case INVALID -> "The store violated its guarantees.";
                    case UNKNOWN ->
                        judgement.failed()
                                ? "This is neither a pass nor a violation of the store."
                                : "This is not a pass: the run showed too little, or a check could not finish.";
                });
    }

    private static boolean isBeyondDoubt(Judgement judgement) {
        return judgement.checksWithLostWrites().isEmpty()
                && judgement.availability().degradation().isEmpty()
                && Caveats.of(judgement).stream()
                        .noneMatch(caveat -> caveat.topic().equals(Caveats.LOGS))
                && PlanAccount.in(judgement.run())
                        .map(account -> account.unshownNodes().isEmpty())
                        .orElse(true);
    }
}
