package io.minos.reports.gate;

import io.minos.checker.verdict.KnownBug;
import io.minos.checker.verdict.Verdict;
import io.minos.reports.finding.Triage;
import io.minos.reports.plot.Units;
import java.nio.file.Path;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Whether the release ships, and why.
 *
 * @param policy the name of its file
 * @param day the decision is of; it depends on it, since waivers run out
 * @param findings what speaks against it first
 * @param clean the counted runs without any violation, of the candidate that has fewest
 * @param candidates what it is about; none if the gate could not tell
 * @param runs all that the gate was given, counted or not
 * @param triage the bugs in the candidates' runs
 */
public record Decision(
        String policy,
        LocalDate day,
        List<Finding> findings,
        List<WaiverUse> waivers,
        Sensitivity clean,
        List<CandidateSummary> candidates,
        List<ListedRun> runs,
        Triage triage) {
    /** So many bugs or other reasons are named in the decision's sentence. */
    private static final int NAMED_MAX = 2;

    public Decision {
        findings = findings.stream()
                .sorted(Comparator.comparing(Finding::verdict).reversed())
                .toList();
        waivers = List.copyOf(waivers);
        candidates = List.copyOf(candidates);
        runs = List.copyOf(runs);
    }

    /** VALID: it ships; INVALID: it does not; UNKNOWN: there is not enough evidence. The exit codes are the same. */
    public Verdict verdict() {
        return findings.stream().map(Finding::verdict).reduce(Verdict.VALID, Verdict::and);
    }

    public String words() {
        return switch (verdict()) {
            case VALID -> "SHIP";
            case INVALID -> "DO NOT SHIP";
            case UNKNOWN -> "NOT ENOUGH EVIDENCE";
        };
    }

    /** Returns the words, and for a SHIP that rests on waivers how many: {@code SHIP WITH 2 WAIVERS}. */
    public String headline() {
        long count = waiversInForce().stream()
                .map(use -> use.waiver().subject())
                .distinct()
                .count();
        return restsOnWaivers() ? "SHIP WITH " + Units.count(count) + (count == 1 ? " WAIVER" : " WAIVERS") : words();
    }

    /** Returns which rare bugs the passing runs rule out; nothing if more of them could not make the release ship. */
    public Optional<String> rareBugs() {
        return candidates.isEmpty() || verdict() == Verdict.INVALID ? Optional.empty() : Optional.of(clean.sentence());
    }

    boolean restsOnWaivers() {
        return verdict() == Verdict.VALID && !waiversInForce().isEmpty();
    }

    List<WaiverUse> waiversInForce() {
        return waivers.stream()
                .filter(use -> use.state() == WaiverUse.State.IN_FORCE)
                .toList();
    }

    /** Returns the findings that keep the release back. */
    List<Finding> reasons() {
        return findings.stream()
                .filter(finding -> finding.verdict() != Verdict.VALID)
                .toList();
    }

    /** Returns the bugs that keep the release back. Without waivers, those that the store's profile knows do so too. */
    public List<Triage.Item> blockingBugs() {
        return !waivesBugs() ? triage.all() : triage.fresh();
    }

    public List<Triage.Item> waivedBugs() {
        return waivesBugs() ? triage.known() : List.of();
    }

    private boolean waivesBugs() {
        return waivers.stream().anyMatch(use -> use.waiver().doubt().isEmpty());
    }

    /** Returns the findings that keep the release back, and that {@link #blockingBugs} do not stand for. */
    public List<Finding> otherReasons() {
        boolean hasBugs = !blockingBugs().isEmpty();
        return reasons().stream()
                .filter(finding -> !hasBugs || !finding.isViolation())
                .toList();
    }

    /** Returns the doubts that the policy waives, which say why a SHIP is worth less. */
    public List<Finding> caveats() {
        return findings.stream().filter(Finding::isCaveat).toList();
    }

    /** Returns sentences on what a bug looked like and in how many runs, for the lines below its title. */
    public String describe(Triage.Item bug) {
        KnownBug known = bug.finding().knownBug();
        Set<String> listed = runs.stream().map(ListedRun::directory).collect(Collectors.toSet());
        long seen = bug.runs().stream()
                .map(run -> listed.contains(run)
                        ? run
                        : WeighedRun.recordingOf(Path.of(run)).toString())
                .distinct()
                .count();
        List<String> sentences = new ArrayList<>(List.of(bug.finding().summary()));
        if (known != null) {
            sentences.add("The store is known to have this bug"
                    + (known.mendedIn().isEmpty() ? "" : ", which is fixed in " + String.join(", ", known.mendedIn()))
                    + (blockingBugs().contains(bug) ? "; it blocks the release until a waiver accepts it" : ""));
        }
        sentences.addAll(List.of(bug.note(), "It showed in " + Units.count(seen, "run")));
        return sentences.stream()
                .map(String::strip)
                .filter(text -> !text.isEmpty())
                .map(text -> text.endsWith(".") ? text : text + ".")
                .collect(Collectors.joining(" "));
    }

    /** Returns a sentence on the runs that do not count, with the number that failed, or an empty text. */
    String uncounted() {
        List<ListedRun> aside = runs.stream().filter(run -> !run.counted()).toList();
        long failed = aside.stream()
                .filter(run -> run.outcome() == ListedRun.Outcome.INVALID)
                .count();
        return aside.isEmpty()
                ? ""
                : Units.count(aside.size(), "further run")
                        + (aside.size() == 1 ? " does" : " do") + " not count"
                        + (failed == 0 ? "." : ", of which " + Units.count(failed) + " failed.");
    }

    /** Says why the decision fell. */
    public String sentence() {
        String names = candidates.isEmpty()
                ? "this release"
                : candidates.stream().map(summary -> summary.candidate().name()).collect(Collectors.joining(" and "));
        List<String> gists = otherReasons().stream()
                .filter(finding -> finding.verdict() == verdict())
                .map(Finding::gist)
                .distinct()
                .toList();
        return switch (verdict()) {
            case VALID ->
                restsOnWaivers()
                        ? "The runs of " + names + " meet the policy only because "
                                + (caveats().isEmpty() ? "bugs" : waivedBugs().isEmpty() ? "doubts" : "bugs and doubts")
                                + " are waived"
                                + clauses(Stream.concat(
                                                titles(waivedBugs()).stream(),
                                                caveats().stream()
                                                        .map(Finding::gist)
                                                        .distinct())
                                        .toList())
                        : "No run found a bug in " + names + ", and the runs meet all that the policy demands.";
            case INVALID ->
                (candidates.size() == 1 ? names : "This release") + " failed its tests"
                        + clauses(Stream.concat(titles(blockingBugs()).stream(), gists.stream())
                                .toList());
            case UNKNOWN ->
                candidates.isEmpty()
                        ? "The gate cannot tell that any run tested the build that is to ship."
                        : "The tests of " + names + " are not enough to decide" + clauses(gists);
        };
    }

    private static List<String> titles(List<Triage.Item> bugs) {
        return bugs.stream().map(bug -> bug.finding().title()).distinct().toList();
    }

    /** It gives no number, which would compete with the list of reasons that follows. */
    private static String clauses(List<String> all) {
        return all.isEmpty()
                ? "."
                : all.stream()
                        .limit(NAMED_MAX)
                        .collect(Collectors.joining("; ", ": ", all.size() > NAMED_MAX ? "; and more." : "."));
    }
}
