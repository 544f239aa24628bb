package io.minos.scenarios.run.storm;

import io.minos.nemesis.fault.FaultSpec;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** One thing that a storm asks its interpreter to do. Steps and signs name a fault by the number of its injection. */
public sealed interface StormStep {
    /** Injects a fault with named targets on a lane of its own. The fault heals by itself if it has a duration. */
    record Inject(int number, FaultSpec fault) implements StormStep {}

    /** Lets a fault heal as soon as it has lasted for the storm's shortest length. */
    record Heal(int number) implements StormStep {}

    /** Sets the rate of the writes to a multiple of the scenario's rate. */
    record ScaleWrites(double factor) implements StormStep {}

    /** Restores the scenario's rate of writes. */
    record RestoreWrites() implements StormStep {}

    /** Has a client read through a new leader. */
    record ReadAt(String node) implements StormStep {}

    /** Waits for this long, and then reads new signs. A watch counts from the first wait that names it. */
    record Wait(Duration time, List<Watch> watches) implements StormStep {}

    /** A lookout for a node that logs a state. The key tells two lookouts for the same state apart. */
    record Watch(String state, long key) {}

    /** Waits until these faults are healed, or the run is stopped. */
    record AwaitHeals(List<Integer> numbers) implements StormStep {}

    /**
     * Ends the round.
     *
     * @param kept the outage that stays in force while a bare majority has to serve, if there is one
     * @param stale the node that the outage before the kept one has hit; empty if there is none
     */
    record BeginCalm(Optional<Integer> kept, String stale) implements StormStep {}

    /** A step whose result belongs in the {@link StormSigns.Answers} of the next call. */
    sealed interface Question extends StormStep {}

    /** Asks the nodes who leads. */
    record AskLeaders() implements Question {}

    /** Asks the nemesis whether it could inject this fault now. */
    record AskTarget(FaultSpec fault) implements Question {}
}
