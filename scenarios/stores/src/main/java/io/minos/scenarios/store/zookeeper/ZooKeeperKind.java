package io.minos.scenarios.store.zookeeper;

import io.minos.nemesis.cluster.Capability;
import io.minos.scenarios.store.StoreKind;
import io.minos.scenarios.store.StoreProgram;
import io.minos.scenarios.store.image.ImageClients;
import java.io.IOException;
import java.lang.module.ModuleDescriptor.Version;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;

/** The ZooKeeper that Debian installs, or an unpacked release. */
public final class ZooKeeperKind implements StoreKind, ImageClients {
    @Override
    public String name() {
        return "zookeeper";
    }

    @Override
    public List<String> targets() {
        return List.of("zookeeper", "zookeeper:PATH");
    }

    @Override
    public StoreProgram program(String path) throws IOException {
        return new ZooKeeperProgram(
                path.isEmpty()
                        ? Installation.ofDebian(Path.of("/usr/share/java"))
                        : Installation.unpacked(Path.of(path)));
    }

    @Override
    public boolean wouldAnswer(String f) {
        return ZooKeeperProgram.ANSWERED.contains(f);
    }

    @Override
    public Set<Capability> capabilitiesOnceInstalled() {
        return Set.of(Capability.LEADER);
    }

    @Override
    public List<Integer> usualPorts() {
        return List.of(2181, 2888, 3888);
    }

    @Override
    public StoreProgram clients(String version) {
        return new ZooKeeperProgram(
                new Installation(Path.of("zookeeper.jar"), "", Version.parse(version.isEmpty() ? "0" : version)));
    }
}
