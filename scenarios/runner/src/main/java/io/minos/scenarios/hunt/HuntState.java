package io.minos.scenarios.hunt;

import io.minos.checker.verdict.ApiCoverage;
import io.minos.checker.verdict.KnownBug;
import io.minos.scenarios.suite.CampaignState;
import io.minos.scenarios.suite.Ending;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/**
 * All that a hunt has done so far. It is derived from the directories of its runs and findings.
 *
 * @param runs in the order in which they began
 * @param shrunk by the names of the findings
 */
record HuntState(HuntSubject subject, long firstSeed, CampaignState campaign, List<HuntedRun> runs,
        Map<String, ShrunkFinding> shrunk, ApiCoverage apiCoverage) {
    Duration spent() {
        return spentRunning().plus(spentShrinking());
    }

    Duration spentRunning() {
        return Duration.ofMillis(runs.stream().mapToLong(run -> run.features().millis()).sum());
    }

    Duration spentShrinking() {
        return Duration.ofMillis(shrunk.values().stream().mapToLong(ShrunkFinding::millis).sum());
    }

    /** Returns the time that the runs up to a finding's first one took. */
    Duration timeUntil(HuntFinding finding) {
        long seed = finding.firstRun().seed();
        return Duration.ofMillis(finding.firstRun().features().millis() + runs.stream()
                .takeWhile(run -> run.seed() != seed).mapToLong(run -> run.features().millis()).sum());
    }

    long runsPerHour() {
        long millis = spentRunning().toMillis();
        return millis == 0 ? 0 : Math.round(runs.size() * (double) Duration.ofHours(1).toMillis() / millis);
    }

    List<HuntedRun> runs(Ending ending) {
        return runs.stream().filter(run -> run.ending() == ending).toList();
    }

    /** Returns the runs with violations that the store's guarantees allow. */
    List<HuntedRun> excused() {
        return runs.stream().filter(HuntedRun::excused).toList();
    }

    List<HuntFinding> findings() {
        return HuntFinding.in(runs);
    }

    Optional<ShrunkFinding> shrunk(HuntFinding finding) {
        return Optional.ofNullable(shrunk.get(finding.name()));
    }

    /** Returns the findings that wait to be shrunk. One that split off from another shares that one's result. */
    List<HuntFinding> unshrunk() {
        return findings().stream().filter(finding -> shrunk(finding).isEmpty()
                && shrunk.values().stream().noneMatch(done -> done.seed() == finding.firstRun().seed())).toList();
    }

    Map<KnownBug, List<HuntedRun>> knownBugs() {
        return grouped(runs, HuntedRun::knownBugs);
    }

    Map<String, List<HuntedRun>> unknownByCause() {
        return grouped(runs(Ending.UNKNOWN), run -> List.of(run.cause()));
    }

    FeatureCoverage coverage() {
        return new FeatureCoverage(subject, runs);
    }

    private static <K> Map<K, List<HuntedRun>> grouped(List<HuntedRun> runs, Function<HuntedRun, List<K>> keys) {
        Map<K, List<HuntedRun>> groups = new LinkedHashMap<>();
        runs.forEach(run -> keys.apply(run)
                .forEach(key -> groups.computeIfAbsent(key, first -> new ArrayList<>()).add(run)));
        return groups;
    }
}
