package io.minos.reports;

import io.minos.checker.history.index.PlayedRound;
import io.minos.checker.verdict.Anomaly;
import io.minos.checker.verdict.CheckResult;
import io.minos.checker.verdict.Experiment.Hypothesis;
import io.minos.checker.verdict.Judgement;
import io.minos.checker.verdict.Judgement.FaultRecord;
import io.minos.checker.verdict.Verdict;
import io.minos.reports.document.Markup;
import io.minos.reports.finding.Baseline;
import io.minos.reports.finding.Triage;
import io.minos.reports.finding.TriageText;
import io.minos.reports.plot.Units;
import io.minos.reports.text.AnomalyText;
import io.minos.reports.text.PreludeText;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * {@code junit.xml} in the schema of Maven's surefire, which build servers read: one test case a check, one a fault (did it take
 * effect?). INVALID is a failure, UNKNOWN and a fault without evidence are errors. A judgement that is no pass for a reason of
 * its own gets a test case of its own, so that a run that did not pass is never green.
 */
public final class JunitXml {
    private JunitXml() {}

    /**
     * @param verdict VALID passes, INVALID is a failure, UNKNOWN an error
     * @param output what a case that passes has to say; empty: nothing
     */
    public record Case(String group, String name, long millis, Verdict verdict, String message, String detail, String output) {
        public Case(String group, String name, long millis, Verdict verdict, String message, String detail) {
            this(group, name, millis, verdict, message, detail, "");
        }
    }

    static String of(Judgement judgement) {
        String suite = "minos." + new RunFacts(judgement.run(), "").text("scenario", "run").replaceAll("\\s+", "-");
        Triage triage = Triage.of(judgement);
        Verdict verdict = triage.baseline().verdict(judgement);
        List<Case> shown = Stream.of(Stream.ofNullable(judgement.experiment().hypothesis()).map(JunitXml::hypothesis)
                        .map(each -> each.verdict() == Verdict.INVALID && verdict != Verdict.INVALID ? accepted(each) : each),
                judgement.checks().stream().map(check -> triage.baseline().given() && triage.knows(check)
                        ? accepted(check(check, triage)) : check(check, triage)),
                // The check of the faults stands for the hundreds that a storm has.
                judgement.faults().stream().filter(fault -> !fault.missed()
                        && !(fault.effective() && judgement.run().containsKey(PlayedRound.FACT))).map(JunitXml::fault)).flatMap(each -> each).toList();
        List<Case> cases = Stream.concat(shown.stream(), unshown(judgement, verdict, shown).stream()).toList();
        return of(suite, Baseline.NONE.recordIn(judgement).run(), cases, judgement.skipped().stream()
                .map(check -> new Case("checks", check.check(), 0, Verdict.UNKNOWN, check.reason(), "")).toList());
    }

    /** @param properties of the suite, in this order */
    public static String of(String suite, Map<String, Object> properties, List<Case> cases) {
        return of(suite, properties, cases, List.of());
    }

    /**
     * A name that repeats gets a number, because CI servers merge the tests with one name.
     *
     * @param skipped cases of which only the name and the message are written
     */
    public static String of(String suite, Map<String, Object> properties, List<Case> cases, List<Case> skipped) {
        Markup xml = new Markup().raw("<?xml version=\"1.0\" encoding=\"UTF-8\"?>\n");
        xml.open("testsuite", "name", suite, "time", seconds(cases.stream().mapToLong(Case::millis).sum()), "tests", cases.size() + skipped.size(),
                "errors", count(cases, Verdict.UNKNOWN), "skipped", skipped.size(), "failures", count(cases, Verdict.INVALID)).line();
        if (!properties.isEmpty()) {
            xml.open("properties").line();
            properties.forEach((name, value) -> xml.empty("property", "name", name, "value", RunFacts.text(value)));
            xml.close();
        }
        Set<List<String>> taken = new HashSet<>();
        cases.forEach(c -> write(open(xml, suite, c, taken), c));
        skipped.forEach(c -> open(xml, suite, c, taken).line().empty("skipped", "message", c.message()).close());
        return xml.close().toString();
    }

    private static Markup open(Markup xml, String suite, Case c, Set<List<String>> taken) {
        String name = c.name();
        for (int twin = 2; !taken.add(List.of(c.group(), name)); twin++) {
            name = c.name() + " (" + twin + ")";
        }
        return xml.open("testcase", "name", name, "classname", suite + "." + c.group(), "time", seconds(c.millis()));
    }

    private static void write(Markup xml, Case c) {
        if (c.verdict() != Verdict.VALID) {
            String element = c.verdict() == Verdict.INVALID ? "failure" : "error";
            xml.line().leaf(element, c.detail(), "message", c.message(), "type", c.verdict());
        } else if (!c.output().isEmpty()) {
            xml.line().leaf("system-out", c.output());
        }
        xml.close();
    }

    private static Case hypothesis(Hypothesis stated) {
        return new Case("experiment", stated.text(), 0, stated.outcome(), stated.why(), stated.why());
    }

    private static Case accepted(Case failed) {
        return new Case(failed.group(), failed.name(), failed.millis(), Verdict.VALID, "", "",
                "The baseline accepts this violation.\n" + failed.detail());
    }

    private static Case check(CheckResult check, Triage triage) {
        String anomalies = Exhibit.of(check).stream().map(JunitXml::exhibit).collect(Collectors.joining("\n\n"));
        String detail = (check.verdict() == Verdict.INVALID ? "Findings of the run: " + triage.sentence() + "\n" : "")
                + "Guarantee: " + check.promise() + "\n" + check.reason() + (anomalies.isEmpty() ? "" : "\n\n" + anomalies);
        String lost = check.lostWriteCount() == 0 ? "" : "\nLost writes:\n  - " + String.join("\n  - ", Caveats.lostWrites(check, Integer.MAX_VALUE));
        return new Case("checks", check.check(), check.millis(), check.verdict(), check.reason(), detail, check.passedAndReason() + lost);
    }

    /** The smallest stands for all that are like it. */
    private static String exhibit(Exhibit exhibit) {
        String count = exhibit.count() == 1 ? "" : "\n\n" + Units.count(exhibit.count()) + " violations like this one, the smallest";
        List<String> prelude = PreludeText.of(exhibit.anomaly());
        return anomaly(exhibit.anomaly()) + (prelude.isEmpty() ? "" : "\n\n" + String.join("\n", prelude)) + count + (count.isEmpty() ? "\n\nfingerprint " : "; fingerprint ") + exhibit.fingerprint();
    }

    private static String anomaly(Anomaly anomaly) {
        String head = anomaly.kind() + (anomaly.key() == null ? "" : " on key " + anomaly.key()) + ": " + anomaly.summary()
                + (anomaly.looksLike() == null ? "" : "\n" + anomaly.looksLike().sentence() + " " + TriageText.link(anomaly.looksLike()).orElse(""));
        List<String> text = AnomalyText.of(anomaly, AnomalyText.WIDTH);
        if (!text.isEmpty()) {
            return head + "\n\n" + String.join("\n", text);
        }
        String steps = anomaly.steps().stream().map(step -> "\n  - " + step).collect(Collectors.joining());
        return head + steps
                + (anomaly.operations().isEmpty() ? "" : "\n  operations " + anomaly.operations());
    }

    private static Case fault(FaultRecord fault) {
        String name = fault.id() + " " + fault.kind() + (fault.target().isEmpty() ? "" : " " + String.join(",", fault.target()));
        long millis = fault.healedNanos() == null ? 0 : (fault.healedNanos() - fault.injectedNanos()) / 1_000_000;
        String detail = "Without evidence that the fault took effect, the run does not test it." + fault.evidence().stream().map(e -> "\n  - " + e).collect(Collectors.joining());
        return new Case("faults", name, millis, fault.effective() ? Verdict.VALID : Verdict.UNKNOWN, "the fault had no observed effect", detail);
    }

    private static Optional<Case> unshown(Judgement judgement, Verdict verdict, List<Case> shown) {
        Verdict worst = shown.stream().map(Case::verdict).reduce(Verdict.VALID, Verdict::and);
        if (worst == verdict || worst == Verdict.INVALID) {
            return Optional.empty();
        }
        String reason = TriageText.outcome(judgement).orElse(judgement.reason());
        return Optional.of(new Case("judgement", "verdict", 0, verdict, reason, reason));
    }

    private static long count(List<Case> cases, Verdict verdict) {
        return cases.stream().map(Case::verdict).filter(verdict::equals).count();
    }

    private static String seconds(long millis) {
        return String.format(Locale.ROOT, "%.3f", millis / 1e3);
    }
}
