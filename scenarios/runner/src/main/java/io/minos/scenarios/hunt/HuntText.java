package io.minos.scenarios.hunt;

import static java.util.stream.Collectors.joining;

import io.minos.reports.plot.Units;
import io.minos.scenarios.pool.Ending;
import java.time.Duration;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/** The sentences that the console, the page and {@code hunt.json} of a hunt have in common. */
final class HuntText {
    private HuntText() {}

    /** Returns {@code 45s}, {@code 12m05s} or {@code 2h30m}. */
    static String time(Duration time) {
        if (time.toHours() > 0) {
            return String.format(Locale.ROOT, "%dh%02dm", time.toHours(), time.toMinutesPart());
        }
        return time.toMinutes() == 0
                ? time.toSeconds() + "s"
                : time.toMinutes() + "m"
                        + (time.toSecondsPart() == 0 ? "" : String.format(Locale.ROOT, "%02ds", time.toSecondsPart()));
    }

    static List<HuntFinding> newFindings(HuntedRun run, HuntState hunt) {
        return hunt.fresh().stream()
                .filter(finding -> finding.firstRun().seed() == run.seed())
                .toList();
    }

    /** @param cause the check that could not decide, or {@link HuntedRun#NO_CHECK} */
    static String undecided(String cause, List<HuntedRun> runs) {
        return "No verdict in " + Units.count(runs.size(), "run")
                + (cause.isEmpty() || cause.equals(HuntedRun.NO_CHECK)
                        ? ""
                        : ", because the check " + cause + " could not decide");
    }

    static String headline(HuntState hunt) {
        return hunt.campaign().ending() + ": " + verdict(hunt);
    }

    static String assertions(FeatureCoverage coverage) {
        Collection<Integer> runs = coverage.assertions().values();
        return "The runs met " + Units.count(runs.size() - Collections.frequency(runs, 0)) + " of "
                + Units.count(runs.size(), "known assertion") + ".";
    }

    /** Returns what the hunt has shown, without the name of its ending. */
    static String verdict(HuntState hunt) {
        return Stream.concat(Stream.of(ending(hunt)), caveats(hunt).stream()).collect(joining(" "));
    }

    /** Returns the sentences that limit what the verdict means. */
    static List<String> caveats(HuntState hunt) {
        String weaker = hunt.runs().stream()
                .map(HuntedRun::weakerGuarantees)
                .filter(text -> !text.isEmpty())
                .distinct()
                .collect(joining("; or "));
        int excused = hunt.excused().size();
        return Stream.of(
                        weaker.isEmpty() ? "" : "The store was checked against weaker guarantees: " + weaker + ".",
                        excused == 0
                                ? ""
                                : Units.count(excused, "run") + " had violations that these guarantees allow."
                                        + " To demand more, give the scenario its own promises.")
                .filter(sentence -> !sentence.isEmpty())
                .toList();
    }

    /** Returns "3 of 4 runs had a violation, with 1 new finding and 1 known finding." */
    static String found(HuntState hunt) {
        int fresh = hunt.fresh().size();
        int known = hunt.triage().known().size();
        return Units.count(hunt.runs(Ending.INVALID).size()) + " of " + Units.count(hunt.runsEnded(), "run")
                + " had a violation, with " + (fresh == 0 ? "no new finding" : Units.count(fresh, "new finding"))
                + (known == 0 ? "" : " and " + Units.count(known, "known finding")) + ".";
    }

    static String ending(HuntState hunt) {
        String runs = Units.count(hunt.runs().size(), "run");
        int valid = hunt.runs(Ending.VALID).size();
        return switch (hunt.campaign().ending()) {
            case INVALID ->
                found(hunt) + hunt.campaign().acceptance().map(" "::concat).orElse("");
            case FAILED ->
                "Minos itself failed in " + hunt.runs(Ending.FAILED).size() + " of " + runs
                        + ". No run showed a violation.";
            case MISSING ->
                "No run showed a violation, but the hunt lacks "
                        + (hunt.runs(Ending.MISSING).isEmpty()
                                ? Units.count(hunt.campaign().missingShards().size(), "shard") + "."
                                : "the result of " + hunt.runs(Ending.MISSING).size() + " of its " + runs + ".");
            case UNKNOWN, ELSEWHERE ->
                !hunt.toConfirm().isEmpty()
                        ? "No run proved a violation, but " + hunt.toConfirm().size() + " of " + runs
                                + " had an exit or a hang that may be a bug."
                        : valid == 0
                                ? "No run came to a verdict, so nothing was shown."
                                : "No run showed a violation, but "
                                        + hunt.runs(Ending.UNKNOWN).size() + " of " + runs
                                        + " had no verdict, which is more than a fifth.";
            case VALID ->
                "No violation was found in " + Units.count(valid, "checked run")
                        + ". A rarer bug, or one in what was not tested, may still be there." + untested(hunt);
        };
    }

    private static String untested(HuntState hunt) {
        List<String> kinds = hunt.untested().inAllRuns();
        return kinds.isEmpty() ? "" : " This machine could not inject " + String.join(", ", kinds) + ".";
    }
}
