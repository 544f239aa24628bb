package io.minos.scenarios.campaign;

import io.minos.checker.history.HarnessFailure;
import io.minos.checker.verdict.Verdict;
import io.minos.reports.FileProblem;
import io.minos.reports.Reports;
import io.minos.reports.finding.Baseline;
import io.minos.reports.runs.RecordedRun;
import io.minos.reports.runs.RecordedRuns;
import io.minos.scenarios.os.FileTrees;
import io.minos.scenarios.pool.Ending;
import io.minos.scenarios.scenario.ScenarioException;
import io.minos.scenarios.sweep.AbandonedRun;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Joins what the parts of one campaign have recorded into a campaign of the whole suite, which could go on like any other. What
 * does not count is named.
 */
public final class Merge {
    /** An INVALID stays one, however often the same run has passed elsewhere. */
    private static final Comparator<RecordedRun> WORST_FIRST = Comparator.<RecordedRun, Ending>comparing(
                    run -> Ending.of(run.judgement()))
            .reversed()
            .thenComparing(run -> run.fact("started"))
            .thenComparing(RecordedRun::directory);

    private record Source(Path directory, CampaignState campaign) {}

    private final Path out;
    private final List<Source> sources = new ArrayList<>();
    private final List<String> unusable = new ArrayList<>();
    private final Map<String, List<RecordedRun>> judged = new TreeMap<>();

    private Merge(Path out) {
        this.out = out;
    }

    /**
     * @param out new, empty, or of an earlier merge, to which this one adds
     * @param directories of campaigns, or with such below them, in any order
     * @throws ScenarioException one line: there is no campaign, or there are several suites
     */
    public static CampaignState into(Path out, List<Path> directories) {
        try {
            return new Merge(out).join(directories);
        } catch (IOException e) {
            throw new HarnessFailure(
                    FileProblem.in(e).orElseGet(() -> "the campaigns cannot be joined: " + e.getMessage()), e);
        }
    }

    private CampaignState join(List<Path> directories) throws IOException {
        for (Path directory : directories) {
            find(directory);
        }
        CampaignState planned = planned();
        unusable.addAll(missingShards());
        if (Files.exists(out.resolve(CampaignState.FILE))) {
            find(out);
        }
        Set<String> names = (planned.isHunt() ? planned() : planned)
                .runs().stream().map(CampaignRun::name).collect(Collectors.toSet());
        sources.stream()
                .collect(Collectors.toMap(
                        source -> source.directory.toAbsolutePath().normalize(),
                        Function.identity(),
                        (one, same) -> one,
                        LinkedHashMap::new))
                .values()
                .forEach(source -> collect(source, names));
        Map<String, CampaignRun> lost = lostRuns();
        try (var joined = CampaignDirectory.open(out, planned)) {
            joined.campaign().missingShards().forEach(shard -> unusable.add("Shard " + shard + " is missing."));
            for (CampaignRun run : planned.runs()) {
                Optional<Path> best = best(run.name());
                if (lost.containsKey(run.name())) {
                    FileTrees.delete(joined.place(run.name())); // A rerun that passed must not take its place.
                } else if (best.isPresent()
                        && !best.get()
                                .toAbsolutePath()
                                .normalize()
                                .startsWith(out.toAbsolutePath().normalize().resolve(CampaignDirectory.RUNS))) {
                    FileTrees.copy(best.get(), joined.emptied(run.name()));
                }
            }
            return joined.conclude(unusable, lost);
        }
    }

    /** A run that may have shown a bug stays on record if it is deleted, as it does when a campaign is resumed. */
    private Map<String, CampaignRun> lostRuns() {
        Map<String, CampaignRun> lost = new LinkedHashMap<>();
        for (Source source : sources) {
            source.campaign.runs().stream()
                    .filter(run -> run.ending() == Ending.INVALID
                            && !Files.exists(source.directory
                                    .resolve(CampaignDirectory.RUNS)
                                    .resolve(run.name())
                                    .resolve(Reports.RESULT))
                            && judged.getOrDefault(run.name(), List.of()).stream()
                                    .noneMatch(copy -> copy.judgement().verdict() == Verdict.INVALID))
                    .forEach(run -> lost.putIfAbsent(run.name(), run.merged()));
        }
        for (Source source : sources) {
            for (CampaignRun run : source.campaign.runs()) {
                if (judged.getOrDefault(run.name(), List.of()).stream()
                        .noneMatch(copy -> copy.judgement().verdict() == Verdict.INVALID
                                || copy.fact("started").equals(run.started()))) {
                    LostRuns.record(
                                    run,
                                    source.directory
                                            .resolve(CampaignDirectory.RUNS)
                                            .resolve(run.name()))
                            .ifPresent(record -> lost.putIfAbsent(run.name(), record.merged()));
                }
            }
        }
        return lost;
    }

    private void find(Path directory) throws IOException {
        List<Path> found = CampaignDirectory.below(directory);
        if (found.isEmpty()) {
            unusable.add(directory + ": there is no campaign in it.");
        }
        for (Path campaign : found) {
            try {
                sources.add(new Source(campaign, CampaignState.read(campaign.resolve(CampaignState.FILE))));
            } catch (HarnessFailure e) {
                unusable.add(e.getMessage());
            }
        }
    }

    private CampaignState planned() {
        if (sources.isEmpty()) {
            throw new ScenarioException("there is no campaign to merge: " + String.join(" ", unusable));
        }
        Map<String, List<Source>> suites = sources.stream()
                .collect(Collectors.groupingBy(
                        source -> source.campaign.suiteSha256(), LinkedHashMap::new, Collectors.toList()));
        if (suites.size() > 1 && sources.stream().allMatch(source -> source.campaign.isHunt())) {
            throw new ScenarioException(
                    "these hunts differ in their store, its build or their options, so they cannot be merged: "
                            + suites.values().stream().map(Merge::named).collect(Collectors.joining("; ")));
        } else if (suites.size() > 1) {
            throw new ScenarioException(
                    "these are campaigns of " + suites.size() + " suites, and only those of one can be merged: "
                            + suites.values().stream().map(Merge::named).collect(Collectors.joining("; ")));
        }
        CampaignState any = sources.get(0).campaign;
        if (any.isHunt()) {
            return CampaignState.ofHunt(any.suiteSha256(), Shard.WHOLE)
                    .withRuns(CampaignDirectory.union(sources.stream().map(Source::campaign), Shard.WHOLE))
                    .withShards(sources.stream().flatMap(source -> source.campaign.shards()));
        }
        return new CampaignState(
                CampaignState.FORMAT_VERSION,
                any.suite(),
                any.suiteSha256(),
                Shard.WHOLE,
                any.runs().stream().map(run -> run.in(1)).toList(),
                List.of(),
                List.of(),
                any.repeatRates());
    }

    private static String named(List<Source> sameSuite) {
        return sameSuite.get(0).campaign.suite() + " in "
                + sameSuite.stream().map(source -> source.directory.toString()).collect(Collectors.joining(", "));
    }

    /** Known only if all were cut alike; what is missing otherwise is seen from the runs. */
    private List<String> missingShards() {
        Set<Integer> counts =
                sources.stream().map(source -> source.campaign.shard().count()).collect(Collectors.toSet());
        CampaignState any = sources.get(0).campaign;
        if (counts.size() != 1 || any.isHunt()) {
            return List.of();
        }
        Set<Integer> there =
                sources.stream().map(source -> source.campaign.shard().index()).collect(Collectors.toSet());
        return IntStream.rangeClosed(1, any.shard().count())
                .filter(index -> !there.contains(index))
                .mapToObj(index -> {
                    long runs = any.runs().stream()
                            .filter(run -> run.shard() == index)
                            .count();
                    return "Shard " + new Shard(index, any.shard().count()) + " is missing; runs of its own: " + runs
                            + ".";
                })
                .toList();
    }

    private void collect(Source source, Set<String> names) {
        Path runs = source.directory.resolve(CampaignDirectory.RUNS);
        if (source.campaign.runs().stream().allMatch(run -> run.ending() == Ending.ELSEWHERE) || !Files.exists(runs)) {
            return;
        }
        try {
            RecordedRuns found = RecordedRuns.in(List.of(runs));
            for (RecordedRun run : found.runs()) {
                String name = run.directory().getFileName().toString();
                if (CampaignDirectory.isToRepeat(run.judgement(), Baseline.NONE)) {
                    continue;
                } else if (names.contains(name)) {
                    judged.computeIfAbsent(name, key -> new ArrayList<>()).add(run);
                } else {
                    unusable.add(run.directory() + ": the suite has no such run.");
                }
            }
            found.unusable().forEach(each -> unusable.add(each.directory() + ": " + each.why()));
        } catch (HarnessFailure e) {
            unusable.add(e.getMessage());
        }
    }

    /** Where the record of a run is that counts: the worst judgement, or else what is left of a failure. */
    private Optional<Path> best(String name) throws IOException {
        for (Source source : sources) {
            Path place = source.directory.resolve(CampaignDirectory.RUNS).resolve(name);
            if (!Files.exists(place.resolve(Reports.RESULT))
                    && AbandonedRun.find(place, Baseline.NONE)
                            .filter(found -> found.judgement().verdict() == Verdict.INVALID)
                            .isPresent()) {
                return Optional.of(place);
            }
        }
        return judged.getOrDefault(name, List.of()).stream()
                .min(WORST_FIRST)
                .map(RecordedRun::directory)
                .or(() -> sources.stream()
                        .map(source ->
                                source.directory.resolve(CampaignDirectory.RUNS).resolve(name))
                        .filter(run -> Files.exists(run.resolve(CampaignDirectory.FAILURE)))
                        .findFirst());
    }
}
