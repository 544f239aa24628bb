package io.minos.scenarios.hunt.draw;

import io.minos.checker.rule.register.SessionsWorkload;
import io.minos.checker.workload.WorkloadDefinition;
import io.minos.nemesis.fault.FaultKind;
import io.minos.scenarios.scenario.ScenarioException;
import io.minos.scenarios.scenario.plan.Plan;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.List;

/**
 * Deals the workloads to a hunt's runs in turn, beside those that chance draws, so that the first few runs have them
 * all, at whichever seed the hunt begins.
 */
final class WorkloadDeal {
    private static final int HANDS = 4;
    /** Few runs are sweeps. */
    private static final int HANDS_OF_SWEEPS = 2;

    private final List<WorkloadDefinition> workloads;
    private final Deck<RunProfile> profiles;

    /**
     * Workloads that rule out a light load share a hand, so that most runs can still be light. So do those with the
     * same threats, so that a run needs few further faults.
     */
    WorkloadDeal(List<WorkloadDefinition> workloads, Deck<RunProfile> profiles) {
        List<WorkloadDefinition> light = WorkloadDraw.forLightLoad(workloads);
        this.workloads = workloads.stream()
                .sorted(Comparator.comparing((WorkloadDefinition one) -> !light.contains(one))
                        .thenComparing(one -> threats(one).toString()))
                .toList();
        this.profiles = profiles;
    }

    /** Returns the workloads that the run at this position in the deck of profiles must have. */
    List<WorkloadDefinition> at(long position) {
        Deck.Card<RunProfile> card = profiles.at(position);
        if (card.choice() == RunProfile.SWEEP) {
            return hand(
                    workloads.stream()
                            .filter(Plan::canSweep)
                            .filter(workload -> !StormDraw.slowsRestarts(workload))
                            .filter(workload -> threats(workload).contains(FaultKind.POWER_CUT))
                            .toList(),
                    card.visit(),
                    HANDS_OF_SWEEPS);
        }
        if (card.choice() == RunProfile.TOUR) {
            return workloads.stream().filter(StormDraw::needsCalm).toList();
        }
        if (card.choice() == RunProfile.STORM || card.choice() == RunProfile.CONTENTION) {
            // Under contention, a store may have discarded every old revision that a session asks for.
            return hand(
                    workloads.stream()
                            .filter(StormDraw::suits)
                            .filter(workload ->
                                    card.choice() == RunProfile.STORM || !(workload instanceof SessionsWorkload))
                            .toList(),
                    card.visit(),
                    HANDS);
        }
        return !takesTurn(card.choice())
                ? List.of()
                : hand(workloads, profiles.countBefore(position, WorkloadDeal::takesTurn), HANDS);
    }

    /** The faults of a sweep and of a search for leaks are fixed, so they cannot have a workload's threats. */
    private static boolean takesTurn(RunProfile profile) {
        return !EnumSet.of(RunProfile.SWEEP, RunProfile.LEAKS, RunProfile.STORM, RunProfile.CONTENTION, RunProfile.TOUR)
                .contains(profile);
    }

    private static List<WorkloadDefinition> hand(List<WorkloadDefinition> all, long turn, int hands) {
        int hand = Math.floorMod(turn, hands);
        return all.subList(hand * all.size() / hands, (hand + 1) * all.size() / hands);
    }

    static List<FaultKind> threats(WorkloadDefinition workload) {
        try {
            return workload.threats().stream().map(FaultKind::parse).toList();
        } catch (IllegalArgumentException e) {
            throw new ScenarioException("the threats of the workload " + workload.kind() + ": " + e.getMessage());
        }
    }
}
