package io.minos.reports;

import io.minos.checker.history.HistoryReader;
import io.minos.checker.history.index.PlayedRound;
import io.minos.checker.history.index.RunEnd;
import io.minos.checker.judge.Judge;
import io.minos.checker.judge.SegmentedJudgement;
import io.minos.checker.measure.evidence.ShapeEvidence;
import io.minos.checker.measure.logs.NodeLogs;
import io.minos.checker.measure.plan.ArrivalAccount;
import io.minos.checker.measure.plan.PlanAccount;
import io.minos.checker.rule.linear.CrossCheck;
import io.minos.checker.verdict.CheckResult;
import io.minos.checker.verdict.Judgement;
import io.minos.checker.verdict.Verdict;
import io.minos.reports.plot.Units;
import io.minos.reports.text.PassLimit;
import io.minos.reports.text.PlanText;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/** What a reader must know about a run before trusting its verdict, in the same words in every report. */
public final class Caveats {
    /** The fact of a run that lists the settings which Minos gave the store and the scenario did not. */
    public static final String IMPOSED_SETTINGS = "imposedSettings";

    /** The fact of a run that names the traffic for which Minos started it again in network namespaces. */
    public static final String BYPASS = "restartedForBypass";

    /** The fact of a run that says which workloads and faults of its scenario were skipped, and why. */
    public static final String PLAN = "plan";

    /** The fact of a run that names the shapes of keys and values that its workloads did not send. */
    public static final String SKIPPED_SHAPES = "skippedShapes";
    /** The topic of the sentence that says how many histories a second engine judged. */
    public static final String CROSS_CHECK = "cross-check";

    private static final int LOST_WRITES_NAMED_MAX = 3;
    static final String STACK_TRACES = "stack traces";
    static final String LOGS = "logs";
    static final String PROMISES = "promises";
    static final String SETTINGS = "settings";

    /** @param topic a word or two, for a column */
    public record Caveat(String topic, String sentence) {}

    private Caveats() {}

    public static List<Caveat> of(Judgement judgement) {
        List<Caveat> caveats = new ArrayList<>();
        for (CheckResult check : judgement.checks()) {
            if (check.facts().get(NodeLogs.LASTING_ERRORS) instanceof Collection<?> errors) {
                errors.forEach(sentence -> caveats.add(new Caveat(LOGS, String.valueOf(sentence))));
            }
        }
        CrossCheck.in(judgement.checks()).forEach(second -> caveats.add(new Caveat(CROSS_CHECK, second.sentence())));
        Optional.ofNullable(judgement.run().get(Judge.FAIL_FAST))
                .ifPresent(sentence -> caveats.add(new Caveat("fail-fast", String.valueOf(sentence))));
        Optional.ofNullable(judgement.run().get(RunEnd.UNFINISHED))
                .filter(any -> judgement.verdict() == Verdict.INVALID
                        && !judgement.run().containsKey(Judge.FAIL_FAST))
                .ifPresent(sentence -> caveats.add(new Caveat("history", String.valueOf(sentence))));
        Optional.ofNullable(judgement.run().get(PlayedRound.FACT))
                .ifPresent(storm -> caveats.add(new Caveat("storm", "The storm had " + RunFacts.text(storm) + ".")));
        ArrivalAccount.shortfallsIn(judgement.run()).forEach(sentence -> caveats.add(new Caveat("arrivals", sentence)));
        Optional.ofNullable(judgement.run().get(BYPASS))
                .ifPresent(traffic -> caveats.add(new Caveat(
                        "network",
                        "Minos started the nodes again in network namespaces, because they bypassed the proxies: "
                                + RunFacts.text(traffic) + ".")));
        Optional.ofNullable(judgement.run().get(PLAN))
                .ifPresent(differences -> caveats.add(new Caveat("plan", RunFacts.text(differences))));
        PlanAccount.in(judgement.run())
                .filter(any -> judgement.verdict() != Verdict.INVALID)
                .ifPresent(account -> {
                    var text = new PlanText(account);
                    // The headline of a pass has these sentences.
                    if (judgement.verdict() != Verdict.VALID) {
                        text.shortfalls().forEach(one -> caveats.add(new Caveat("plan", one)));
                    }
                    text.details().forEach(sentence -> caveats.add(new Caveat("plan", sentence)));
                });
        judgement.checks().stream()
                .map(check -> check.facts().get(ShapeEvidence.UNREACHED))
                .filter(shapes -> shapes != null && judgement.verdict() == Verdict.VALID)
                .forEach(shapes -> caveats.add(new Caveat(
                        "shapes",
                        "These kinds of key or value were not tested, because no write"
                                + " with them was both sent and acknowledged: " + shapes + ".")));
        if (judgement.run().containsKey(Judge.RECORDED_WITH)) {
            caveats.add(new Caveat(
                    PROMISES,
                    "The command line replaced the guarantees that the run stated, "
                            + "so this is not the run's own result."));
        }
        Optional.ofNullable(judgement.run().get(Judge.WEAKER_PROMISES))
                .ifPresent(weaker -> caveats.add(
                        new Caveat(PROMISES, PassLimit.weakerPromises(judgement).strip())));
        if (judgement.run().get(Judge.EXCUSED_VIOLATIONS) instanceof Collection<?> excused) {
            excused.forEach(sentence -> caveats.add(new Caveat("excused", String.valueOf(sentence))));
        }
        judgement.checksWithLostWrites().forEach(check -> caveats.add(new Caveat("lost writes", lostWrites(check))));
        if (judgement.run().get(SegmentedJudgement.GROWTH) instanceof Collection<?> growth) {
            growth.forEach(sentence -> caveats.add(new Caveat("growth", String.valueOf(sentence))));
        }
        judgement.checks().stream()
                .map(check -> check.facts().get(NodeLogs.HANDLED_TRACES))
                .filter(Objects::nonNull)
                .forEach(sentence -> caveats.add(new Caveat(STACK_TRACES, String.valueOf(sentence))));
        Optional.ofNullable(judgement.run().get(IMPOSED_SETTINGS))
                .ifPresent(settings -> caveats.add(new Caveat(
                        SETTINGS,
                        "Minos ran the store with these settings in place of its defaults: " + RunFacts.text(settings)
                                + ".")));
        Optional.ofNullable(judgement.run().get(HistoryReader.CUT_OFF_LINE))
                .ifPresent(line -> caveats.add(new Caveat(
                        "history",
                        "The history's last line" + (line instanceof Number ? ", line " + line + "," : "")
                                + " is cut off and was not checked.")));
        return caveats;
    }

    /** Returns a sentence that counts the lost writes which a check needs to explain the history, and names the first. */
    public static String lostWrites(CheckResult check) {
        return "The check " + check.check() + " explains the history by "
                + Units.count(check.lostWriteCount(), "lost write") + ": "
                + String.join("; ", lostWrites(check, LOST_WRITES_NAMED_MAX)) + ".";
    }

    /** Returns the first lost writes of a check, and after them the number of any others. */
    static List<String> lostWrites(CheckResult check, int most) {
        List<String> writes =
                new ArrayList<>(check.lostWrites().stream().limit(most).toList());
        if (check.lostWriteCount() > writes.size()) {
            writes.add("and " + Units.count(check.lostWriteCount() - writes.size()) + " more");
        }
        return writes;
    }
}
