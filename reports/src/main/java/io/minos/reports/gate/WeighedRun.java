package io.minos.reports.gate;

import io.minos.checker.history.F;
import io.minos.checker.judge.Judge;
import io.minos.checker.registry.CheckSelection;
import io.minos.checker.verdict.CheckResult;
import io.minos.checker.verdict.Fingerprint;
import io.minos.checker.verdict.Judgement;
import io.minos.checker.verdict.SkippedCheck;
import io.minos.checker.verdict.Verdict;
import io.minos.checker.workload.PlannedWorkloads;
import io.minos.reports.finding.RunFinding;
import io.minos.reports.finding.RunFindings;
import io.minos.reports.gate.Finding.Place;
import io.minos.reports.plot.Units;
import io.minos.reports.runs.Provenance;
import io.minos.reports.runs.RecordedRun;
import io.minos.reports.runs.Violation;
import io.minos.reports.text.BuildMatch;
import io.minos.reports.text.RunBacking;
import io.minos.reports.text.SweepTally;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A run with the verdict that it has without what is waived: behind a known violation there may be an UNKNOWN.
 *
 * @param violations all of the run, waived or not
 * @param doubt why the run is no evidence even if it has no violation but waived ones
 * @param states of a sweep's recorded run, the crash states that the sweep has kept; they are no runs of their own
 */
record WeighedRun(
        RecordedRun run,
        Verdict verdict,
        List<Violation> violations,
        List<Fingerprint> unwaived,
        Optional<String> doubt,
        List<RunFinding> findings,
        List<WeighedRun> states) {
    /** Returns the runs in the same order, with the crash states of each sweep inside its recorded run. */
    static List<WeighedRun> all(List<RecordedRun> runs, Waivers waivers, boolean allowsLostWrites) {
        Map<Path, RecordedRun> byPlace = new HashMap<>();
        runs.forEach(run -> byPlace.put(run.directory(), run));
        Map<Path, List<WeighedRun>> states = new HashMap<>();
        List<RecordedRun> whole = new ArrayList<>();
        for (RecordedRun run : runs) {
            RecordedRun recording = byPlace.get(recordingOf(run.directory()));
            if (recording != null && recording != run && isSameBuild(new Provenance(recording), new Provenance(run))) {
                states.computeIfAbsent(recording.directory(), first -> new ArrayList<>())
                        .add(of(run, waivers, allowsLostWrites, List.of()));
            } else {
                whole.add(run);
            }
        }
        return whole.stream()
                .map(run -> of(run, waivers, allowsLostWrites, states.getOrDefault(run.directory(), List.of())))
                .toList();
    }

    /** Returns where the recorded run lies if this is the directory of a crash state, and else the directory itself. */
    static Path recordingOf(Path directory) {
        Path parent = directory.getParent();
        return parent != null && parent.endsWith("states") ? parent.resolveSibling("recording") : directory;
    }

    private static boolean isSameBuild(Provenance recording, Provenance state) {
        return recording.candidate().equals(state.candidate()) && recording.isMixed() == state.isMixed();
    }

    private static WeighedRun of(RecordedRun run, Waivers waivers, boolean allowsLostWrites, List<WeighedRun> states) {
        List<Violation> violations = Violation.of(run.judgement());
        List<RunFinding> findings = RunFindings.of(run.judgement());
        List<Fingerprint> unwaived = waivers.unwaived(run.judgement(), violations, findings);
        Optional<String> doubt = doubt(run)
                .or(() -> allowsLostWrites ? Optional.empty() : loss(run))
                .or(() -> states.isEmpty() || run.judgement().run().containsKey(SweepTally.FACT)
                        ? Optional.empty()
                        : Optional.of("the sweep's sweep.json is missing"));
        Verdict otherwise = doubt.isPresent() ? Verdict.UNKNOWN : Verdict.VALID;
        return new WeighedRun(
                run, unwaived.isEmpty() ? otherwise : Verdict.INVALID, violations, unwaived, doubt, findings, states);
    }

    private static Optional<String> loss(RecordedRun run) {
        return run.judgement().checksWithLostWrites().stream()
                .findFirst()
                .map(check -> check.check() + " needs "
                        + Units.count(check.lostWriteCount(), "lost write")
                        + " to explain it. The store's guarantees allow that, "
                        + "but the policy has lostWrites: unknown");
    }

    private static Optional<String> doubt(RecordedRun run) {
        Judgement judgement = run.judgement();
        if (judgement.checks().isEmpty()) {
            return Optional.of("no check gave a verdict on it");
        }
        if (judgement.run().get(SweepTally.DOUBT) instanceof String why) {
            return Optional.of(why);
        }
        if (judgement.run().containsKey(Judge.RECORDED_WITH)) {
            return Optional.of("it was checked against other guarantees than its scenario states");
        }
        Optional<String> common = RunFindings.doubt(judgement);
        if (common.isPresent()) {
            return common;
        }
        // A result that was written before version 0.3.0 calls such a run VALID.
        if (judgement.faults().isEmpty() && !new Provenance(run).skippedFaults().isEmpty()) {
            return Optional.of("its scenario plans faults, and none was injected");
        }
        if (judgement.run().get(Judge.EXCUSED_VIOLATIONS) instanceof List<?> excused && !excused.isEmpty()) {
            return Optional.of("it has violations that the store's guarantees allow; " + excused.get(0));
        }
        if (judgement.verdict() == Verdict.INVALID && new Provenance(run).hasOption("--fail-fast")) {
            return Optional.of("--fail-fast ends the load at a violation, also at one that is waived");
        }
        return Optional.empty();
    }

    private static boolean isUnknown(CheckResult check) {
        return check.verdict() == Verdict.UNKNOWN;
    }

    Provenance provenance() {
        return new Provenance(run);
    }

    BuildMatch match() {
        return BuildMatch.in(run.judgement().run());
    }

    /** Returns null if no gate has held its result against its history. */
    @Nullable
    RunBacking backing() {
        return run.judgement().run().get(RunBacking.FACT) instanceof RunBacking backing ? backing : null;
    }

    /** Minos does not see the requests of test commands. */
    boolean measuresOutages() {
        return !(run.judgement().run().get(PlannedWorkloads.WORKLOADS) instanceof Map<?, ?> workloads
                && workloads.keySet().equals(Set.of(F.TEST_COMMANDS)));
    }

    boolean decided() {
        return verdict != Verdict.UNKNOWN;
    }

    /** A run with a waived violation is not clean. */
    boolean clean() {
        return verdict == Verdict.VALID && withStates().allMatch(part -> part.violations.isEmpty());
    }

    /** Returns this run and its crash states, each of which has a directory and violations of its own. */
    Stream<WeighedRun> withStates() {
        return Stream.concat(Stream.of(this), states.stream());
    }

    /** Returns the verdict of the run together with its crash states. */
    Verdict outcome() {
        return states.stream().anyMatch(state -> state.verdict == Verdict.INVALID) ? Verdict.INVALID : verdict;
    }

    /** Those that came to a verdict. */
    List<String> checks() {
        boolean swept = run.judgement().run().containsKey(SweepTally.FACT);
        return Stream.concat(
                        run.judgement().checks().stream()
                                .filter(check -> !isUnknown(check) && !sawNoLog(check))
                                .map(CheckResult::check),
                        swept ? Stream.of(SweepTally.CHECK) : Stream.empty())
                .toList();
    }

    boolean proved(String check) {
        return run.judgement().checks().stream()
                .anyMatch(result -> result.check().equalsIgnoreCase(check) && result.proved());
    }

    /** Returns the checks that applied to the run, and that its scenario turned off. */
    List<String> unlistedChecks() {
        return run.judgement().skipped().stream()
                .filter(skipped -> skipped.reason().equals(CheckSelection.NOT_LISTED))
                .map(SkippedCheck::check)
                .toList();
    }

    /** Returns the checks of banks and counters that passed although their search gave up on some object. */
    List<String> checksByBoundsOnly() {
        return run.judgement().checks().stream()
                .filter(check -> check.verdict() == Verdict.VALID
                        && check.facts().get("boundsOnly") instanceof Number objects
                        && objects.longValue() > 0)
                .map(CheckResult::check)
                .toList();
    }

    /** Returns nothing if the run did not skip this check. */
    Optional<String> whySkipped(String check) {
        boolean sawNoLog = run.judgement().checks().stream()
                .anyMatch(result -> result.check().equalsIgnoreCase(check) && sawNoLog(result));
        return sawNoLog
                ? Optional.of("the members' Raft logs cannot be read")
                : run.judgement().skipped().stream()
                        .filter(skipped -> skipped.check().equalsIgnoreCase(check))
                        .map(SkippedCheck::reason)
                        .findFirst();
    }

    /** Results written before checks could be skipped call this one VALID although it read no Raft log. */
    private static boolean sawNoLog(CheckResult check) {
        return check.check().equals("raft-log")
                && check.verdict() == Verdict.VALID
                && check.facts().get("logs") instanceof Number logs
                && logs.longValue() == 0;
    }

    /** With the reason why it is undecided. */
    Place undecided() {
        return place(doubt.orElse(""));
    }

    Place place(String says) {
        return new Place(run.directory().toString(), says);
    }
}
