package io.minos.scenarios.run.round;

import io.minos.scenarios.run.episode.EpisodeStage;
import io.minos.scenarios.run.liveness.MajorityHeal;
import io.minos.scenarios.run.schedule.FaultScheduler;
import io.minos.scenarios.run.schedule.ScheduledFault;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;

/**
 * Begins a calm with only a bare majority of the nodes, which has to serve before the others return. For one lane.
 *
 * @param heals makes the heal, given its way to take a node away
 */
public record MajorityCalm(Function<MajorityHeal.Injector, MajorityHeal> heals) {
    private static final Duration INJECTED_WITHIN = Duration.ofSeconds(30);
    private static final long POLL_MILLIS = 5;

    /** Returns when every fault is healed, and returns false if the majority was tried and did not serve. */
    boolean perform(EpisodeStage stage, StormPlay.Ending ending) {
        FaultScheduler scheduler = stage.scheduler();
        List<ScheduledFault> away = new ArrayList<>(ending.kept());
        List<MajorityHeal.OpenFault> open = away.stream()
                .map(fault -> new MajorityHeal.OpenFault(
                        fault.spec(), fault.targets(), () -> heal(List.of(fault), scheduler)))
                .toList();
        MajorityHeal majority = heals.apply(fault -> {
            if (!scheduler.hasTarget(fault)) return false;
            ScheduledFault begun = stage.begin(fault);
            away.add(begun);
            return scheduler.until(INJECTED_WITHIN, POLL_MILLIS, begun::isInjected)
                    && !begun.targets().isEmpty();
        });
        try {
            if (!scheduler.isStopped()) majority.perform(open, ending.stale());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } finally {
            heal(away, scheduler);
        }
        return !majority.hasStalled();
    }

    private static void heal(List<ScheduledFault> faults, FaultScheduler scheduler) {
        faults.forEach(ScheduledFault::release);
        scheduler.awaitHeals(faults);
    }
}
