package io.minos.scenarios.attach;

import io.minos.nemesis.fault.ForwardingClusterControl;
import io.minos.scenarios.scenario.Attached;
import java.io.IOException;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;

/** @deprecated Use {@link ExistingCluster} and its capabilities. */
@Deprecated
public final class AttachedCluster extends ExistingCluster implements ForwardingClusterControl {
    private final Attached attached;

    public AttachedCluster(Attached attached, Access access, Path directory) throws IOException {
        super(attached.scenario(), attached.endpoints(), access, directory);
        this.attached = attached;
    }

    @Override
    public Map<String, String> facts() {
        Map<String, String> facts = new LinkedHashMap<>(super.facts());
        if (!attached.leftOut().isEmpty()) {
            facts.put("faultsLeftOut", String.join(", ", attached.leftOut()));
        }
        return facts;
    }

    @Override
    public int kill(String node) {
        throw notOurs();
    }

    @Override
    public void start(String node) {
        throw notOurs();
    }

    @Override
    public Set<String> noSpaceAlarms() {
        return Set.of();
    }

    @Override
    public void recoverSpace(String ballastPrefix) {
        throw notOurs();
    }

    private static IllegalStateException notOurs() {
        return new IllegalStateException("the cluster is not Minos's own");
    }
}
