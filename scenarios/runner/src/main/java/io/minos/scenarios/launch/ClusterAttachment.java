package io.minos.scenarios.launch;

import io.minos.scenarios.cluster.attach.Access;
import io.minos.scenarios.launch.console.RunLine;
import io.minos.scenarios.scenario.Endpoints;
import io.minos.scenarios.store.AttachableStore;
import java.util.Map;
import java.util.Optional;

/** How to reach an existing cluster. Without one, a scenario that names such a cluster is refused. */
public interface ClusterAttachment {
    /** Returns the cluster that replaces the scenario's target, if there is one. */
    Optional<Endpoints> endpoints();

    Access access();

    /** Returns the URLs and the credentials for a plug-in, passwords included. */
    AttachableStore.Request request(Endpoints endpoints, Map<String, String> flags);

    /** Adds its options to the command line that repeats a run. */
    RunLine in(RunLine line);
}
