package io.minos.reports.gate;

import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.toList;
import static java.util.stream.Collectors.toSet;

import io.minos.checker.verdict.Verdict;
import io.minos.reports.gate.CampaignPlan.Slot;
import io.minos.reports.gate.Finding.Place;
import io.minos.reports.plot.Units;
import io.minos.reports.runs.Candidate;
import io.minos.reports.runs.Provenance;
import io.minos.reports.text.BuildMatch;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Checks that every campaign of a candidate is complete. It goes by the runs that the gate was given, and not by what
 * the campaign says of them, so a run that was deleted or left out is missing too. Shards need not be merged.
 */
final class Campaigns {
    private static final String RULE = "campaign";

    private final Candidate candidate;

    private Campaigns(Candidate candidate) {
        this.candidate = candidate;
    }

    static List<Finding> findings(List<CampaignPlan> plans, Candidate candidate) {
        Campaigns campaigns = new Campaigns(candidate);
        List<Finding> findings = new ArrayList<>();
        plans.stream()
                .filter(plan -> !plan.unreadable().isEmpty())
                .forEach(plan -> findings.add(new Finding(
                        RULE,
                        "",
                        Verdict.UNKNOWN,
                        "It is not known whether a campaign is complete: " + plan.unreadable())));
        plans.stream()
                .filter(plan -> plan.unreadable().isEmpty())
                .collect(groupingBy(CampaignPlan::suiteSha256, LinkedHashMap::new, toList()))
                .values()
                .forEach(shards -> campaigns.finding(shards).ifPresent(findings::add));
        return findings;
    }

    /** Returns nothing if the suite has run other builds only. A directory without runs may be anybody's. */
    private Optional<Finding> finding(List<CampaignPlan> all) {
        List<CampaignPlan> shards =
                all.stream().filter(plan -> hasOwnRun(plan) || !hasRun(plan)).toList();
        if (shards.isEmpty()) {
            return Optional.empty();
        }
        Set<String> ownTargets = shards.stream()
                .flatMap(plan -> plan.runs().stream())
                .filter(this::isOwn)
                .map(Slot::target)
                .collect(toSet());
        // Without a run of the candidate, the runs of other builds say nothing of what it has yet to do.
        Map<String, List<Slot>> byName = (ownTargets.isEmpty() ? shards : all)
                .stream()
                        .flatMap(plan -> plan.runs().stream())
                        .collect(groupingBy(Slot::name, LinkedHashMap::new, toList()));
        Set<String> lost = shards.stream()
                .flatMap(plan -> plan.runs().stream())
                .filter(Slot::violationLost)
                .map(Slot::name)
                .collect(toSet());
        Set<String> disappeared = shards.stream()
                .flatMap(plan -> plan.runs().stream())
                .filter(Slot::disappeared)
                .map(Slot::name)
                .collect(toSet());
        List<Place> missing = new ArrayList<>();
        byName.forEach((name, slots) -> {
            if (lost.contains(name)) {
                missing.add(new Place(name, "the campaign recorded it as invalid, and that run is not here"));
            } else if (disappeared.contains(name)) {
                missing.add(new Place(name, "it was started and has disappeared"));
            } else if (slots.stream().allMatch(slot -> slot.run().isEmpty())) {
                missing.add(new Place(name, ""));
            } else if (ownTargets.contains(slots.get(0).target())
                    && slots.stream().noneMatch(this::isOwn)) {
                missing.add(new Place(name, "it was run on another build"));
            }
        });
        String suite = shards.get(0).copiedFrom();
        String campaign = "The campaign " + (suite.isEmpty() ? "" : "of the suite " + suite + " with copied runs ")
                + "in " + shards.get(0).directory()
                + (shards.size() == 1 ? "" : " and " + Units.count(shards.size() - 1, "other place"));
        List<String> missingShards = shards.get(0).missingShards();
        if (missing.isEmpty() && !missingShards.isEmpty()) {
            return Optional.of(new Finding(
                    RULE,
                    "",
                    Verdict.UNKNOWN,
                    campaign + " lacks " + Units.count(missingShards.size(), "shard")
                            + ". Give the gate all of its directories.",
                    missingShards.stream()
                            .map(shard -> new Place("shard " + shard, ""))
                            .toList()));
        }
        String runs = Units.count(byName.size(), "run");
        String remedy = !lost.isEmpty()
                ? "Restore the run that was invalid; a rerun does not replace it."
                : !disappeared.isEmpty()
                        ? "Restore the run that has disappeared; a rerun does not replace it."
                        : "Finish it, or give the gate all of its directories.";
        return Optional.of(
                missing.isEmpty()
                        ? new Finding(RULE, "", Verdict.VALID, campaign + " is complete, with " + runs + ".")
                        : new Finding(
                                RULE,
                                "",
                                Verdict.UNKNOWN,
                                campaign + " lacks " + Units.count(missing.size()) + " of its " + runs + ". " + remedy,
                                missing));
    }

    private static boolean hasRun(CampaignPlan plan) {
        return plan.runs().stream().anyMatch(slot -> slot.run().isPresent());
    }

    private boolean hasOwnRun(CampaignPlan plan) {
        return plan.runs().stream().anyMatch(this::isOwn);
    }

    /** A planned upgrade run has been done as planned whether it starts or ends on the candidate. */
    private boolean isOwn(Slot slot) {
        return slot.run()
                .map(Provenance::new)
                .filter(run -> run.plantedBug().isEmpty())
                .filter(run -> run.candidate().equals(candidate)
                        ? BuildMatch.in(run.facts()).objection().isEmpty()
                        : run.initial().equals(candidate))
                .isPresent();
    }
}
