package io.minos.scenarios.scenario;

import io.minos.checker.internal.workload.CompanionWorkload;
import io.minos.checker.internal.workload.WorkloadBounds;
import io.minos.checker.workload.WorkloadDefinition;

/** Any workload for which {@link Workload} has no record. */
record DefinedWorkload(WorkloadDefinition definition) implements Workload.Operating {
    DefinedWorkload {
        WorkloadBounds.positive("share", definition.share());
    }

    /** One that takes no share of the load. */
    record Companion(CompanionWorkload definition) implements Workload {
        @Override
        public String kind() {
            return definition.kind();
        }
    }
}
