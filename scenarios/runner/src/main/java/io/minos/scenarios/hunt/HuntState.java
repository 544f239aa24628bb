package io.minos.scenarios.hunt;

import io.minos.checker.verdict.ApiCoverage;
import io.minos.checker.verdict.KnownBug;
import io.minos.reports.finding.Triage;
import io.minos.scenarios.campaign.CampaignRun;
import io.minos.scenarios.campaign.CampaignState;
import io.minos.scenarios.campaign.UntestedFaults;
import io.minos.scenarios.pool.Ending;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * All that a hunt has done so far. It is derived from the directories of its runs and findings.
 *
 * @param runs in the order in which they ended
 * @param shrunk by the names of their directories
 */
record HuntState(
        HuntSubject subject,
        long firstSeed,
        CampaignState campaign,
        List<HuntedRun> runs,
        Triage triage,
        Map<String, ShrunkFinding> shrunk,
        ApiCoverage apiCoverage,
        UntestedFaults untested,
        HuntEffort effort) {
    Duration spent() {
        return spentRunning().plus(spentShrinking()).plusMillis(effort.otherMillis());
    }

    Duration spentRunning() {
        return Duration.ofMillis(
                runs.stream().mapToLong(run -> run.features().millis()).sum());
    }

    Duration spentShrinking() {
        return Duration.ofMillis(
                shrunk.values().stream().mapToLong(ShrunkFinding::millis).sum());
    }

    /** Returns the time that the runs up to a finding's first one took. */
    Duration timeUntil(HuntFinding finding) {
        long seed = finding.firstRun().seed();
        return Duration.ofMillis(finding.firstRun().features().millis()
                + runs.stream()
                        .takeWhile(run -> run.seed() != seed)
                        .mapToLong(run -> run.features().millis())
                        .sum());
    }

    int runsEnded() {
        return runs.size() - runs(Ending.MISSING).size();
    }

    long runsPerHour() {
        long millis = spentRunning().toMillis();
        return millis == 0
                ? 0
                : Math.round(runsEnded() * (double) Duration.ofHours(1).toMillis() / millis);
    }

    List<HuntedRun> runs(Ending ending) {
        return runs.stream().filter(run -> run.ending() == ending).toList();
    }

    /** Returns the runs with violations that the store's guarantees allow. */
    List<HuntedRun> excused() {
        return runs.stream().filter(HuntedRun::excused).toList();
    }

    List<HuntFinding> fresh() {
        return withRuns(triage.fresh()).stream()
                .flatMap(finding -> finding.dividedBy(shrunk).stream())
                .toList();
    }

    List<HuntFinding> known() {
        return withRuns(triage.known());
    }

    private List<HuntFinding> withRuns(List<Triage.Item> items) {
        Map<String, HuntedRun> byName = runs.stream().collect(Collectors.toMap(HuntedRun::name, run -> run));
        return items.stream()
                .map(item -> new HuntFinding(
                        item, item.runs().stream().map(byName::get).toList(), List.of()))
                .toList();
    }

    /** Returns the directories in which a finding was shrunk. An older hunt may have shrunk several of its symptoms. */
    List<String> directories(HuntFinding finding) {
        return shrunk.keySet().stream()
                .sorted()
                .filter(name -> name.equals(finding.name()) || inherits(finding, name))
                .toList();
    }

    /** Crashes share a fingerprint. An older hunt shrank the first one that was new in the run. */
    private boolean inherits(HuntFinding finding, String name) {
        long seed = shrunk.get(name).seed();
        return finding.hadName(name, seed)
                && withRuns(triage.all()).stream()
                        .filter(each -> each.hadName(name, seed))
                        .min(Comparator.comparing(
                                        (HuntFinding each) -> each.firstRun().seed() != seed)
                                .thenComparing(each -> each.item().finding().knownBug() != null))
                        .orElseThrow()
                        .id()
                        .equals(finding.id());
    }

    /** Returns the new findings that wait to be shrunk. */
    List<HuntFinding> unshrunk() {
        return fresh().stream()
                .filter(finding -> directories(finding).isEmpty())
                .toList();
    }

    Map<KnownBug, List<HuntedRun>> knownBugs() {
        return grouped(
                runs,
                run -> run.triage().all().stream()
                        .map(item -> item.finding().knownBug())
                        .filter(Objects::nonNull)
                        .toList());
    }

    Map<String, List<HuntedRun>> unknownByCause() {
        return grouped(
                runs.stream().filter(run -> run.outcome() == Ending.UNKNOWN).toList(), run -> List.of(run.cause()));
    }

    /** Returns the runs with an exit or a hang that may be a bug. */
    List<CampaignRun> toConfirm() {
        return campaign.runs().stream()
                .filter(run -> !run.toConfirm().isEmpty())
                .toList();
    }

    FeatureCoverage coverage() {
        return new FeatureCoverage(subject, runs);
    }

    PairCoverage pairs() {
        return new PairCoverage(subject, runs);
    }

    private static <K> Map<K, List<HuntedRun>> grouped(List<HuntedRun> runs, Function<HuntedRun, List<K>> keys) {
        Map<K, List<HuntedRun>> groups = new LinkedHashMap<>();
        runs.forEach(run -> keys.apply(run)
                .forEach(key ->
                        groups.computeIfAbsent(key, first -> new ArrayList<>()).add(run)));
        return groups;
    }
}
