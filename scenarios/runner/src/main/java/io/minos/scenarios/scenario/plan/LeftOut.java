package io.minos.scenarios.scenario.plan;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.minos.checker.workload.WorkloadDefinition;
import io.minos.nemesis.canary.Canary;
import io.minos.nemesis.fault.FaultKind;
import io.minos.nemesis.fault.FaultSpec;
import io.minos.reports.runs.Provenance;
import io.minos.scenarios.scenario.Scenario;
import io.minos.scenarios.scenario.ScenarioException;
import io.minos.scenarios.scenario.section.Episode;
import io.minos.scenarios.scenario.section.Rate;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * A part that a scenario requires and that its plan does not play. A pass would say nothing about the bugs for which
 * the author wrote it down.
 *
 * @param what a clause that names the part, and says why it is left out
 * @param remedy a clause that says what the author can do
 * @param isExcusable whether another store than the scenario's own is a good reason to go without it
 */
public record LeftOut(String what, String remedy, boolean isExcusable) {

    private LeftOut(String what, String remedy) {
        this(what, remedy, true);
    }

    /** A workload that the scenario's own guarantees rule out is not required. */
    private static List<LeftOut> butFaults(Plan plan) {
        Scenario asked = plan.asked();
        Scenario played = plan.scenario();
        List<LeftOut> parts = new ArrayList<>();
        plan.skippedWorkloads().forEach((kind, reason) -> {
            if (reason.startsWith(SkippedParts.NEEDS)) {
                parts.add(new LeftOut("the workload " + kind + " " + reason, "remove it"));
            }
        });
        if (plan.retargeted()
                && played.cluster().nodes() > 1
                && required(asked).anyMatch(fault -> fault.target().needsLeader())) {
            parts.add(new LeftOut(
                    "a fault aims at the leader or a follower, and the store names no leader",
                    "give cluster.leader, or write target: random"));
        }
        if (played.promises().covers(FaultKind.POWER_CUT.text())
                && required(played).anyMatch(fault -> fault.kindsToCover().contains(FaultKind.DISK_ERROR))) {
            played.faultKinds().stream()
                    .filter(FaultKind::needsDevices)
                    .forEach(kind -> parts.add(new LeftOut(
                            "a failed sync loses no pages on the disks that " + kind.text() + " needs",
                            "give that fault a scenario of its own")));
        }
        SweepNeeds.unmetBy(played)
                .filter(any -> !asked.sweep().isZero())
                .ifPresent(reason -> parts.add(new LeftOut("a sweep " + reason, "remove one of the two")));
        if (asked.aged() && !played.aged()) {
            parts.add(new LeftOut(
                    "ageing needs plain keys, servers that Minos starts, and no test commands", "remove aged"));
        }
        return parts;
    }

    /**
     * Refuses the plan of a scenario's file if it leaves a part out.
     *
     * @param isBorrowed whether the run has another store or size than the file names. It may then leave out what that
     *     cluster cannot have, as a run of a built-in scenario may.
     */
    public static void refuse(Plan plan, boolean isBorrowed) {
        Stream<LeftOut> faults = required(plan.asked())
                .map(FaultSpec::kind)
                .filter(kind -> plan.skippedFaults().containsKey(kind.text()))
                .map(kind -> fault(kind, plan));
        Stream.concat(faults, butFaults(plan).stream())
                .filter(part -> !(isBorrowed && part.isExcusable))
                .findFirst()
                .ifPresent(part -> {
                    throw new ScenarioException(plan.asked().name() + ": " + part.what + "; " + part.remedy);
                });
    }

    /** Tells a gate in which ways the run plays less than the scenario as it is written. The plan names its faults. */
    public static void describe(Plan plan, Scenario written, ObjectNode facts) {
        Scenario asked = plan.asked();
        Stream<String> replaced = written.workloads().stream()
                .map(WorkloadDefinition::kind)
                .distinct()
                .filter(kind -> asked.workloads().stream()
                        .noneMatch(other -> other.kind().equals(kind)))
                .map(kind -> "an option has removed the workload " + kind);
        put(
                facts,
                Provenance.LEFT_OUT,
                Stream.concat(replaced, butFaults(plan).stream().map(LeftOut::what))
                        .toList());
        List<String> lowered = new ArrayList<>();
        if (asked.rate() < written.rate()) {
            lowered.add("the rate is " + Rate.text(asked.rate()) + " instead of " + Rate.text(written.rate()));
        }
        if (asked.concurrency() < written.concurrency()) {
            lowered.add("the concurrency is " + asked.concurrency() + " instead of " + written.concurrency());
        }
        if (commands(asked) < commands(written)) lowered.add("a rehearsal has replaced a command");
        put(facts, Provenance.LOWERED, lowered);
    }

    private static long commands(Scenario scenario) {
        return scenario.faults().stream()
                .filter(fault -> fault.kind() == FaultKind.COMMAND)
                .count();
    }

    private static void put(ObjectNode facts, String name, List<String> clauses) {
        if (!clauses.isEmpty()) facts.put(name, String.join("; ", clauses));
    }

    /** A run on an existing cluster that has no fault left is never VALID, so it may go on. */
    private static LeftOut fault(FaultKind kind, Plan plan) {
        String reason = plan.skippedFaults().getOrDefault(kind.text(), "");
        boolean isMachines = reason.startsWith(Canary.FAILS);
        boolean wouldPass = Place.of(plan.scenario().cluster()).isAttached()
                && !plan.scenario().allFaults().isEmpty();
        return new LeftOut(
                "the fault " + kind.text() + " " + reason,
                (isMachines ? "use another machine" : "remove it") + ", or give it optional: true",
                !isMachines && !wouldPass);
    }

    private static Stream<FaultSpec> required(Scenario scenario) {
        return Stream.concat(
                        scenario.faults().stream(),
                        scenario.episodes().stream()
                                .filter(episode -> !episode.optional())
                                .flatMap(Episode::faults))
                .filter(fault -> !fault.optional());
    }
}
