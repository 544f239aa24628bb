package io.minos.scenarios.run.storm;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** All that a storm remembers. A state never changes, and only {@link StormSchedule} makes the next one. */
public record StormState(
        StormSetup setup,
        Part part,
        StormPhase phase,
        StormPace pace,
        StormDraws draws,
        StormFaults faults,
        List<WaitingFault> waiting,
        Optional<WriteBurst> burst) {
    /** The parts of a storm that run side by side, in the order in which they see the same signs. */
    enum Part {
        SIGNS,
        WAITING_FAULTS,
        BURST,
        PHASE
    }

    public StormState {
        waiting = List.copyOf(waiting);
    }

    /** Returns for how long Minos itself has held the storm up. */
    public long stalledNanos() {
        return pace.stalledNanos();
    }

    List<StormStep.Watch> watches() {
        return Stream.concat(
                        waiting.stream().flatMap(fault -> fault.watch().stream()),
                        burst.flatMap(WriteBurst::watch).stream())
                .toList();
    }

    StormState with(Part next) {
        return new StormState(setup, next, phase, pace, draws, faults, waiting, burst);
    }

    StormState with(StormPhase next) {
        return new StormState(setup, part, next, pace, draws, faults, waiting, burst);
    }

    StormState with(StormPace next) {
        return new StormState(setup, part, phase, next, draws, faults, waiting, burst);
    }

    StormState with(StormDraws next) {
        return new StormState(setup, part, phase, pace, next, faults, waiting, burst);
    }

    StormState with(StormFaults next) {
        return new StormState(setup, part, phase, pace, draws, next, waiting, burst);
    }

    StormState withWaiting(List<WaitingFault> next) {
        return new StormState(setup, part, phase, pace, draws, faults, next, burst);
    }

    StormState withBurst(Optional<WriteBurst> next) {
        return new StormState(setup, part, phase, pace, draws, faults, waiting, next);
    }
}
