package io.minos.scenarios.campaign;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.minos.checker.history.HarnessFailure;
import io.minos.checker.judge.BoundedJson;
import io.minos.reports.FileProblem;
import io.minos.reports.gate.CampaignPlan;
import io.minos.reports.gate.CampaignPlan.Slot;
import io.minos.reports.runs.RecordedRun;
import io.minos.reports.runs.RecordedRuns;
import io.minos.scenarios.pool.Ending;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Finds the campaigns that a gate must check: those below its directories, and those that its runs lie in, so that
 * naming a campaign's {@code runs} directory, or some of the runs, does not hide the others.
 */
public final class CampaignPlans {
    private static final ObjectMapper JSON = new ObjectMapper(BoundedJson.factory());

    private final Map<Path, RecordedRun> runsByPlace = new HashMap<>();
    /** When the runs started, by which a run is known wherever it lies. */
    private final Set<String> starts = new HashSet<>();
    /** By their real paths. */
    private final Map<Path, Path> campaigns = new LinkedHashMap<>();
    /** By the digests of the hunts. */
    private final Map<String, List<Shard>> shardsOfHunts = new HashMap<>();

    private CampaignPlans() {}

    /** @throws HarnessFailure one line, if a directory cannot be read */
    public static List<CampaignPlan> of(List<Path> directories, RecordedRuns runs) {
        try {
            return new CampaignPlans().find(directories, runs);
        } catch (IOException e) {
            throw new HarnessFailure(
                    FileProblem.in(e).orElseGet(() -> "the runs cannot be read: " + e.getMessage()), e);
        }
    }

    private List<CampaignPlan> find(List<Path> directories, RecordedRuns runs) throws IOException {
        for (Path directory : directories) {
            for (Path campaign : CampaignDirectory.below(directory)) {
                campaigns.putIfAbsent(campaign.toRealPath(), campaign);
            }
        }
        for (RecordedRun run :
                Stream.concat(runs.runs().stream(), runs.copied().stream()).toList()) {
            Path place = run.directory().toRealPath();
            runsByPlace.put(place, run);
            starts.add(run.fact("started"));
            Path parent = place.getParent();
            if (parent != null
                    && parent.endsWith(CampaignDirectory.RUNS)
                    && Files.exists(parent.resolveSibling(CampaignState.FILE))) {
                campaigns.putIfAbsent(parent.getParent(), parent.getParent());
            }
        }
        List<CampaignPlan> plans = new ArrayList<>();
        for (Path campaign : campaigns.values()) {
            plans.add(plan(campaign));
        }
        plans.replaceAll(plan ->
                plan.lacking(Shard.missingAmong(shardsOfHunts.getOrDefault(plan.suiteSha256(), List.of())).stream()
                        .map(Shard::toString)
                        .toList()));
        for (RecordedRun run : runs.runs()) {
            Path place = run.directory().toRealPath();
            if (Files.exists(place.resolve(CampaignDirectory.HUNT_RUN))
                    && !Files.exists(place.resolve("../../" + CampaignState.FILE))) {
                plans.add(huntWithoutRecord(run));
                break;
            }
        }
        plans.addAll(withoutRecord(
                runs, plans.stream().map(CampaignPlan::suiteSha256).collect(Collectors.toSet())));
        return plans.stream().distinct().toList();
    }

    /** Only its record tells how many runs a hunt had, and how the others ended. */
    private static CampaignPlan huntWithoutRecord(RecordedRun run) {
        return new CampaignPlan(
                run.directory(),
                "",
                List.of(),
                run.directory() + " is a run of a hunt, and that hunt's " + CampaignState.FILE + " is not here.");
    }

    /** Returns the campaigns of which there are runs, but no {@code campaign.json}. */
    private static List<CampaignPlan> withoutRecord(RecordedRuns runs, Set<String> recorded) {
        List<CampaignPlan> plans = new ArrayList<>();
        Map<String, List<Map.Entry<SuiteMembership, RecordedRun>>> suites = new LinkedHashMap<>();
        for (RecordedRun run : runs.runs()) {
            try {
                SuiteMembership.of(run)
                        .filter(member -> !recorded.contains(member.suiteSha256()))
                        .ifPresent(member -> suites.computeIfAbsent(member.suiteSha256(), first -> new ArrayList<>())
                                .add(Map.entry(member, run)));
            } catch (IOException e) {
                plans.add(new CampaignPlan(
                        run.directory(), "", List.of(), "suite-run.json in " + run.directory() + " cannot be read."));
            }
        }
        suites.forEach((suite, members) -> {
            if (members.get(0).getKey().isOfHunt()) {
                plans.add(huntWithoutRecord(members.get(0).getValue()));
                return;
            }
            List<Slot> slots = new ArrayList<>();
            members.forEach(member -> slots.add(new Slot(
                    "run " + member.getKey().position() + " of the suite",
                    member.getKey().target(),
                    Optional.of(member.getValue()),
                    false)));
            // The gate groups slots by name, so an empty one only matters where no run has its position.
            IntStream.rangeClosed(1, members.get(0).getKey().runs())
                    .forEach(position ->
                            slots.add(new Slot("run " + position + " of the suite", "", Optional.empty(), false)));
            Path first = members.get(0).getValue().directory();
            plans.add(new CampaignPlan(
                    Objects.requireNonNullElse(first.getParent(), first),
                    suite,
                    slots,
                    "",
                    List.of(),
                    "",
                    members.get(0).getKey().suite()));
        });
        return plans;
    }

    private CampaignPlan plan(Path directory) throws IOException {
        Path file = directory.resolve(CampaignState.FILE);
        CampaignState campaign;
        try {
            campaign = CampaignState.read(file);
        } catch (HarnessFailure e) {
            return new CampaignPlan(directory, "", List.of(), String.valueOf(e.getMessage()));
        }
        shardsOfHunts
                .computeIfAbsent(campaign.suiteSha256(), first -> new ArrayList<>())
                .addAll(campaign.shards().toList());
        List<Slot> slots = new ArrayList<>();
        for (CampaignRun planned : campaign.runs()) {
            Path place = directory.resolve(CampaignDirectory.RUNS).resolve(planned.name());
            Optional<RecordedRun> run =
                    Files.exists(place) ? Optional.ofNullable(runsByPlace.get(place.toRealPath())) : Optional.empty();
            slots.add(new Slot(
                    planned.name(),
                    planned.target(),
                    run,
                    planned.ending() == Ending.INVALID && !starts.contains(planned.started()),
                    LostRuns.hasDisappeared(planned, place) && !starts.contains(planned.started())));
        }
        Path hunt = directory.resolve("hunt.json");
        try {
            String set = !Files.exists(hunt)
                    ? ""
                    : BoundedJson.read(JSON, hunt, JsonNode.class)
                            .at("/subject/set")
                            .asText("");
            return new CampaignPlan(directory, campaign.suiteSha256(), slots, "", List.of(), set, "");
        } catch (IOException | HarnessFailure e) {
            return new CampaignPlan(directory, campaign.suiteSha256(), slots, hunt + " cannot be read.");
        }
    }
}
