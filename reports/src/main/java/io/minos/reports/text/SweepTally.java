package io.minos.reports.text;

import io.minos.checker.verdict.Judgement;
import io.minos.checker.verdict.Verdict;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * What became of the crash states of one or more sweeps. An older result knows only their number.
 *
 * @param powerCuts the states with a verdict in which a node lost power; in the {@code kills}, none did
 */
public record SweepTally(long states, long recovered, long failed, long undecided, long powerCuts, long kills) {
    public static final SweepTally NONE = new SweepTally(0, 0, 0, 0, 0, 0);
    /** The check that has a tally among its facts. */
    public static final String CHECK = "sweep";
    /** A gate adds these two facts to the recorded run of the command {@code sweep}. No result file has them. */
    public static final String FACT = "sweepTally";

    public static final String DOUBT = "sweepDoubt";

    /** Returns the tally of one state. */
    public static SweepTally of(Verdict verdict, boolean cutsPower) {
        long decided = verdict == Verdict.UNKNOWN ? 0 : 1;
        return new SweepTally(
                1,
                verdict == Verdict.VALID ? 1 : 0,
                verdict == Verdict.INVALID ? 1 : 0,
                1 - decided,
                cutsPower ? decided : 0,
                cutsPower ? 0 : decided);
    }

    /** Returns the tally of the sweep that a run stands for, or {@link #NONE}. */
    public static SweepTally in(Judgement run) {
        if (run.run().get(FACT) instanceof SweepTally tally) {
            return tally;
        }
        Optional<Map<String, Object>> stored = run.checks().stream()
                .filter(check -> check.check().equals(CHECK))
                .findFirst()
                .map(check -> check.facts());
        return stored.map(facts -> new SweepTally(
                        count(facts, "states"),
                        count(facts, "recovered"),
                        count(facts, "failed"),
                        count(facts, "undecided"),
                        count(facts, "powerCuts"),
                        count(facts, "kills")))
                .orElse(NONE);
    }

    private static long count(Map<String, Object> facts, String name) {
        return facts.get(name) instanceof Number number ? Math.max(0, number.longValue()) : 0;
    }

    /** Returns the facts of the check, which {@link #in} reads. */
    public Map<String, Object> facts() {
        return new TreeMap<>(Map.of(
                "states",
                states,
                "recovered",
                recovered,
                "failed",
                failed,
                "undecided",
                undecided,
                "powerCuts",
                powerCuts,
                "kills",
                kills));
    }

    public SweepTally plus(SweepTally other) {
        return new SweepTally(
                states + other.states,
                recovered + other.recovered,
                failed + other.failed,
                undecided + other.undecided,
                powerCuts + other.powerCuts,
                kills + other.kills);
    }
}
