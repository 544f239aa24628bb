package io.minos.scenarios.scenario;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.minos.checker.judge.Judge;
import io.minos.checker.measure.service.ServiceLimits;
import io.minos.scenarios.scenario.section.Abort;

/**
 * What a scenario states before it breaks anything.
 *
 * @param hypothesis what must stay true, in words; empty: nothing is stated
 * @param nodesMax how many nodes may be under faults at a time
 * @param serviceLimits the {@code limits} on errors, latency and throughput
 */
public record Experiment(String hypothesis, Abort abort, int nodesMax, ServiceLimits serviceLimits) {
    public static final Experiment NONE = new Experiment("", Abort.NEVER, Integer.MAX_VALUE);

    public Experiment {
        hypothesis = hypothesis.strip();
    }

    public Experiment(String hypothesis, Abort abort, int nodesMax) {
        this(hypothesis, abort, nodesMax, ServiceLimits.NONE);
    }

    /** Whether there is a blast radius. */
    public boolean isBounded() {
        return nodesMax < Integer.MAX_VALUE;
    }

    /** For the run event. */
    void tell(ObjectNode run) {
        serviceLimits.writeTo(run);
        if (!hypothesis.isEmpty()) {
            run.put(Judge.HYPOTHESIS, hypothesis);
        }
        if (!abort.equals(Abort.NEVER)) {
            run.put("abortIf", abort.toString());
        }
        if (isBounded()) {
            run.put("blastRadiusNodes", nodesMax);
        }
    }
}
