package io.minos.reports.gate;

import io.minos.checker.verdict.Verdict;
import io.minos.reports.plot.Units;
import io.minos.reports.runs.RecordedRun;
import java.math.BigDecimal;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.OptionalDouble;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * How much hunting a policy demands.
 *
 * @param runs counted runs that were drawn; zero demands none
 * @param load the sum of their loads, which unlike the time on the clock does not reward a slow machine
 * @param unknownPercent how many of the drawn runs may be UNKNOWN; without it, the policy's own number covers them
 */
public record HuntDemand(long runs, Duration load, OptionalDouble unknownPercent) {
    public static final String RULE = "hunt";
    public static final HuntDemand NONE = new HuntDemand(0, Duration.ZERO, OptionalDouble.empty());

    /** Every drawn scenario has this name. */
    private static final String SCENARIO = "hunt";

    public static boolean isDrawn(RecordedRun run) {
        return run.scenario().equals(SCENARIO);
    }

    static boolean isDrawn(WeighedRun run) {
        return isDrawn(run.run());
    }

    /** Returns the values of each hunt's {@code --set}, by the identities of its runs. */
    public static Map<String, String> setOptions(List<CampaignPlan> hunts) {
        Map<String, String> settings = new HashMap<>();
        hunts.forEach(hunt ->
                hunt.runs().forEach(slot -> slot.run().ifPresent(run -> settings.put(run.identity(), hunt.set()))));
        return settings;
    }

    /** A replay, with whichever seed, and a shrunk copy of a drawn run add nothing to a hunt. */
    static List<WeighedRun> distinct(List<WeighedRun> runs) {
        Set<String> seeds = new HashSet<>();
        Set<String> contents = new HashSet<>();
        return runs.stream()
                .filter(HuntDemand::isDrawn)
                .filter(run -> !seeds.contains(run.run().seed())
                        && contents.add(run.provenance().scenarioSha256())
                        && seeds.add(run.run().seed()))
                .toList();
    }

    private static Duration loadOf(List<WeighedRun> runs) {
        return runs.stream()
                .flatMap(run -> run.provenance().duration().stream())
                .reduce(Duration.ZERO, Duration::plus);
    }

    /** Returns whether this demand, and not the policy's {@code unknown}, decides about an undecided run. */
    boolean covers(WeighedRun run) {
        return unknownPercent.isPresent() && isDrawn(run);
    }

    /** Groups the distinct drawn runs by their hunts' {@code --set}, since each value makes another store to test. */
    static Map<String, List<WeighedRun>> bySettings(List<WeighedRun> runs, List<CampaignPlan> hunts) {
        Map<String, String> settings = setOptions(hunts);
        return runs.stream()
                .filter(HuntDemand::isDrawn)
                .collect(Collectors.groupingBy(
                        run -> settings.getOrDefault(run.run().identity(), ""),
                        TreeMap::new,
                        Collectors.collectingAndThen(Collectors.toList(), HuntDemand::distinct)));
    }

    List<Finding> findings(CandidateRuns candidate, List<CampaignPlan> hunts) {
        Map<String, List<WeighedRun>> groups = bySettings(candidate.counted(), hunts);
        Comparator<List<WeighedRun>> progress = Comparator.<List<WeighedRun>, Boolean>comparing(
                        group -> group.size() >= runs && loadOf(group).compareTo(load) >= 0)
                .thenComparing(List::size);
        Map.Entry<String, List<WeighedRun>> best = groups.entrySet().stream()
                .max(Map.Entry.comparingByValue(progress))
                .orElse(Map.entry("", List.of()));
        List<WeighedRun> counted = best.getValue();
        String which = (best.getKey().isEmpty() ? "" : " They have --set " + best.getKey() + ".")
                + (groups.size() > 1 ? " Hunts with another --set are not added to them." : "");
        List<Finding> findings = new ArrayList<>();
        if (runs > 0) {
            findings.add(new Finding(
                    RULE,
                    "runs",
                    verdict(counted.size() >= runs),
                    "The gate counts "
                            + Units.count(counted.size(), "random run") + "; the policy demands " + Units.count(runs)
                            + "."
                            + which));
        }
        if (!load.isZero()) {
            Duration done = loadOf(counted);
            findings.add(new Finding(
                    RULE,
                    "load",
                    verdict(done.compareTo(load) >= 0),
                    "The random runs have "
                            + (done.isZero() ? "no load" : Units.millis(done.toMillis()) + " of load")
                            + "; the policy demands "
                            + Units.millis(load.toMillis()) + "." + which));
        }
        unknownPercent.ifPresent(percent -> {
            List<WeighedRun> undecided =
                    candidate.undecided().stream().filter(HuntDemand::isDrawn).toList();
            int all = groups.values().stream().mapToInt(List::size).sum() + undecided.size();
            findings.add(new Finding(
                    RULE,
                    "unknown",
                    verdict(undecided.size() * 100.0 <= percent * all),
                    "Of " + Units.count(all, "random run") + ", " + Units.count(undecided.size())
                            + " gave no verdict; the policy allows "
                            + BigDecimal.valueOf(percent).stripTrailingZeros().toPlainString() + "%.",
                    undecided.stream().map(WeighedRun::undecided).toList()));
        });
        return findings;
    }

    private static Verdict verdict(boolean isMet) {
        return isMet ? Verdict.VALID : Verdict.UNKNOWN;
    }
}
