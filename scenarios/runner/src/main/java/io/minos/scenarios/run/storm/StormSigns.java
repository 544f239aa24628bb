package io.minos.scenarios.run.storm;

import io.minos.nemesis.fault.FaultSpec;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What is observed at one time.
 *
 * @param writes how many writes have been acknowledged so far
 * @param awaitsSteadyState whether faults are held back until the cluster is well enough for them
 * @param faults the progress of the injected faults, by their numbers; a heal needs to be reported only once
 * @param elected the node that has won an election since the last signs
 * @param sightings the node that has entered each watched state since the last signs
 */
public record StormSigns(
        long nanos,
        long writes,
        boolean isStopped,
        boolean awaitsSteadyState,
        Map<Integer, Progress> faults,
        Optional<String> elected,
        Map<StormStep.Watch, String> sightings,
        Answers answers) {
    /**
     * How far a fault has come.
     *
     * @param away those of the targets that the fault takes away from the other nodes
     * @param restart how long the heal took to start the nodes again
     */
    public record Progress(
            List<String> targets, List<String> away, boolean isInjected, boolean isHealed, Duration restart) {}

    /** The answers to the questions since the last wait. */
    public record Answers(Optional<List<String>> leaders, Map<FaultSpec, Boolean> hasTarget) {
        public static final Answers NONE = new Answers(Optional.empty(), Map.of());

        /** Asking who leads takes a while, so the earlier answers are dropped as out of date. */
        public static Answers ofLeaders(List<String> nodes) {
            return new Answers(Optional.of(List.copyOf(nodes)), Map.of());
        }

        public Answers withTarget(FaultSpec fault, boolean exists) {
            var all = Stream.concat(hasTarget.entrySet().stream(), Stream.of(Map.entry(fault, exists)));
            return new Answers(
                    leaders, all.collect(Collectors.toUnmodifiableMap(Map.Entry::getKey, Map.Entry::getValue)));
        }
    }

    public StormSigns {
        faults = Map.copyOf(faults);
        sightings = Map.copyOf(sightings);
    }

    /** Returns these signs as they are after a question, which may have taken time or met the steady state's gate. */
    public StormSigns answered(long nowNanos, boolean isHeldBack, Answers all) {
        return new StormSigns(nowNanos, writes, isStopped, isHeldBack, faults, elected, sightings, all);
    }
}
