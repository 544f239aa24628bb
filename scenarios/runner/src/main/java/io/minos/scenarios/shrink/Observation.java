package io.minos.scenarios.shrink;

import io.minos.nemesis.fault.FaultKind;
import io.minos.scenarios.scenario.section.SweepAim;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;

/**
 * What a failing run shows about the cause of its violation. All times are those of a scenario file: they count from
 * the start of the load, and leave out how long Minos took to inject and heal faults.
 *
 * @param injections the faults that took effect, in order
 * @param seen when the violation showed, which may be after the load; empty if that is not known
 * @param workloads the kinds of the workloads that the violation involves; empty if that is not known
 * @param shapes the shapes that the run drew
 * @param episode the number of the last episode that began before the violation showed
 * @param crash the crash state that failed, if the run is of a sweep
 */
record Observation(
        List<Injection> injections,
        Optional<Duration> seen,
        Set<String> workloads,
        List<String> shapes,
        OptionalInt episode,
        Optional<SweepAim> crash) {
    /**
     * @param targets named as in a scenario file
     * @param leader the node that was last seen to lead before the injection
     */
    record Injection(
            FaultKind kind,
            List<String> targets,
            Map<String, String> parameters,
            Duration at,
            Duration end,
            Optional<String> leader) {}
}
