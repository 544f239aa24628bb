package io.minos.checker.measure.plan;

import io.minos.checker.history.Event;
import io.minos.checker.history.F;
import io.minos.checker.history.History;
import io.minos.checker.history.index.EventIndex;
import io.minos.checker.history.index.PlayedRound;
import io.minos.checker.history.index.RecordedFault;
import io.minos.checker.history.index.RunHeader;
import io.minos.checker.measure.liveness.CatchUpEvidence;
import io.minos.checker.measure.plan.PlanAccount.Stretch;
import io.minos.checker.measure.plan.PlanAccount.Tally;
import io.minos.checker.measure.state.PlayedEpisode;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Derives the {@link PlanAccount} of a history. */
public final class PlanAccounting {

    /** A fault is stretched if it lasts so many times as long as planned, and so much longer. */
    private static final int STRETCH_FACTOR = 2;

    private static final long STRETCH_MILLIS_MIN = 1_000;
    /** The clocks of the schedule and of the history are read at slightly different times. */
    private static final long LOAD_TOLERANCE_MILLIS = 100;

    private static final long NANOS_PER_MILLI = 1_000_000;
    private static final Set<String> PHASES_OF_LOAD = Set.of("load", "overtime");
    private static final String MAJORITY = "majority";

    private PlanAccounting() {}

    /** Returns nothing for a history without a plan, and for a state of a sweep, which a crash has cut off. */
    public static Optional<PlanAccount> of(History history, boolean checksRecovery) {
        if (RunHeader.isCrashState(history)) return Optional.empty();
        return PlannedLoad.of(history).map(plan -> {
            List<PlayedEpisode> played = PlayedEpisode.of(history);
            List<Stretch> stretches = EventIndex.of(history).faults().stream()
                    .flatMap(PlanAccounting::stretch)
                    .toList();
            var recoveries = new Tally(
                    plan.episodes(),
                    played.stream().filter(PlayedEpisode::recovered).count());
            List<PlayedRound> storms = PlayedRound.ofStorm(history);
            recoveries = recoveries.plus(new Tally(
                    storms.size(),
                    storms.stream().filter(PlayedRound::recovered).count()));
            if (!plan.injections().isEmpty()) {
                recoveries = recoveries.plus(new Tally(1, CatchUpEvidence.everyClientWasServed(history) ? 1 : 0));
            }
            long millis = loadMillis(history, played);
            return new PlanAccount(
                    new Tally(
                            plan.episodes(),
                            played.stream()
                                    .filter(one -> one.missed().isEmpty())
                                    .count()),
                    injections(history, plan),
                    stretches.size(),
                    stretches,
                    checksRecovery ? recoveries : new Tally(0, 0),
                    new Tally(plan.millis(), millis + LOAD_TOLERANCE_MILLIS < plan.millis() ? millis : plan.millis()),
                    CatchUpEvidence.unshownNodes(history));
        });
    }

    /** The pause or kill that leaves a bare majority is not one of the planned faults. */
    private static Map<String, Tally> injections(History history, PlannedLoad plan) {
        List<Event> phases = history.notes(F.PHASE);
        Map<String, Long> effective = new TreeMap<>();
        for (RecordedFault fault : EventIndex.of(history).faultsAfterAgeing()) {
            boolean isOfMajority = phases.stream()
                            .filter(phase -> phase.timeNanos() <= fault.injectedNanos())
                            .reduce((earlier, later) -> later)
                            .filter(phase -> name(phase).equals(MAJORITY))
                            .isPresent()
                    && fault.plannedMillis() == 0;
            if (fault.record().effective() && !isOfMajority) {
                effective.merge(fault.record().kind(), 1L, Long::sum);
            }
        }
        Map<String, Tally> tallies = new TreeMap<>();
        plan.injections()
                .forEach((kind, count) -> tallies.put(kind, new Tally(count, effective.getOrDefault(kind, 0L))));
        return tallies;
    }

    private static Stream<Stretch> stretch(RecordedFault fault) {
        long planned = fault.plannedMillis();
        long millis = fault.heldNanos() / NANOS_PER_MILLI;
        return planned > 0 && millis >= STRETCH_FACTOR * planned && millis - planned >= STRETCH_MILLIS_MIN
                ? Stream.of(new Stretch(fault.record().describe(), planned, millis))
                : Stream.empty();
    }

    /** Returns the time in the phases of the load, without that of the episodes. */
    private static long loadMillis(History history, List<PlayedEpisode> played) {
        long afterEpisodes =
                played.stream().mapToLong(PlayedEpisode::endedNanos).max().orElse(0);
        List<Event> phases = history.notes(F.PHASE);
        long nanos = 0;
        for (int i = 0; i < phases.size(); i++) {
            Event end = i + 1 < phases.size()
                    ? phases.get(i + 1)
                    : history.events().get(history.events().size() - 1);
            if (PHASES_OF_LOAD.contains(name(phases.get(i)))) {
                nanos += Math.max(
                        0,
                        end.timeNanos() - Math.max(afterEpisodes, phases.get(i).timeNanos()));
            }
        }
        return nanos / NANOS_PER_MILLI;
    }

    private static String name(Event phase) {
        return Optional.ofNullable(phase.value())
                .map(value -> value.path("name").asText())
                .orElse("");
    }
}
