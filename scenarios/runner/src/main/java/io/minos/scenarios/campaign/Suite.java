package io.minos.scenarios.campaign;

import io.minos.scenarios.os.Sha256;
import io.minos.scenarios.scenario.ScenarioText;
import io.minos.scenarios.shrink.RepeatRate;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * What a campaign runs, in the order that finds most soon: every scenario on every target once before the second seed of any.
 *
 * @param name for people
 * @param repeatRates how often the bug of each regression showed, by the name of its scenario
 */
public record Suite(String name, List<SuiteRun> runs, Map<String, RepeatRate> repeatRates) {
    public static final int RUNS_MAX = 10_000;

    public Suite {
        runs = List.copyOf(runs);
        repeatRates = Map.copyOf(repeatRates);
    }

    /** The same for suites that run the same, whatever their files are called: SHA-256 of all scenarios with their targets and seeds. */
    String identity() {
        return Sha256.ofText(runs.stream()
                .map(run -> ScenarioText.full(run.scenario()) + "with seed " + run.seed() + "\n")
                .collect(Collectors.joining()));
    }

    /**
     * The shard of each run, from 1 to {@code count}. In the suite's order, each goes to the shard that has the least to do so far;
     * of several to the one that has had the same scenario on the same target least often, so that a lost machine takes away some
     * seeds and no scenario.
     */
    List<Integer> shards(int count) {
        long[] millis = new long[count + 1];
        Map<String, int[]> had = new HashMap<>();
        List<Integer> shards = new ArrayList<>();
        for (SuiteRun run : runs) {
            int[] times = had.computeIfAbsent(run.subject(), subject -> new int[count + 1]);
            int shard = IntStream.rangeClosed(1, count)
                    .boxed()
                    .min(Comparator.<Integer>comparingLong(each -> millis[each]).thenComparingInt(each -> times[each]))
                    .orElseThrow();
            millis[shard] += run.length().toMillis();
            times[shard]++;
            shards.add(shard);
        }
        return shards;
    }

    /** Returns the suite with names that tell two builds of a store apart, for the campaign in this directory. */
    public Suite namedFor(Path directory) {
        return RunNames.withBuilds(this, directory);
    }

    /** What a campaign of this suite, or of a part of it, begins with. */
    public CampaignState campaign(Shard shard) {
        List<Integer> shards = shards(shard.count());
        List<CampaignRun> planned = IntStream.range(0, runs.size())
                .mapToObj(i -> CampaignRun.planned(runs.get(i), shards.get(i)))
                .toList();
        return new CampaignState(
                CampaignState.FORMAT_VERSION, name, identity(), shard, planned, List.of(), List.of(), repeatRates);
    }
}
