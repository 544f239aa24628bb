package io.minos.scenarios.attach;

import io.minos.scenarios.scenario.Endpoints;
import io.minos.scenarios.scenario.Scenario;
import java.io.IOException;
import java.nio.file.Path;

/** @deprecated Use {@code minos run --attach}. */
@Deprecated
public class ExistingCluster extends io.minos.scenarios.etcd.internal.attach.ExistingCluster {
    public ExistingCluster(Scenario scenario, Endpoints endpoints, Access access, Path directory) throws IOException {
        super(scenario, endpoints, access, directory);
    }
}
