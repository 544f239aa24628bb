package io.minos.scenarios.store.etcd;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.minos.nemesis.cluster.Capability;
import io.minos.scenarios.store.Executables;
import io.minos.scenarios.store.StoreKind;
import io.minos.scenarios.store.StoreProgram;
import io.minos.scenarios.store.image.ImageClients;
import java.io.IOException;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** The etcd on the PATH, or the one at a path. */
public final class EtcdKind implements StoreKind, ImageClients {
    @Override
    public String name() {
        return "etcd";
    }

    @Override
    public List<String> targets() {
        return List.of("etcd", "etcd:PATH");
    }

    @Override
    public StoreProgram program(String path) throws IOException {
        return new EtcdBinary(Executables.find(
                "etcd",
                path,
                "there is no etcd on the PATH; install it (Debian, Ubuntu: etcd-server) or give --target etcd:PATH"));
    }

    @Override
    public Set<Capability> capabilitiesOnceInstalled() {
        Set<Capability> all = EnumSet.of(Capability.DOWNGRADES);
        all.addAll(Capability.ofStores());
        return all;
    }

    @Override
    public boolean wouldAnswer(String f) {
        return true;
    }

    @Override
    public List<Integer> usualPorts() {
        return List.of(2379, 2380);
    }

    @Override
    public Optional<String> server() {
        return Optional.of("etcd");
    }

    @Override
    public StoreProgram clients(String version) {
        return new EtcdImage(version);
    }

    @Override
    public Optional<ObjectNode> joining(ObjectNode service, String data) {
        return EtcdImage.joining(service, data);
    }
}
