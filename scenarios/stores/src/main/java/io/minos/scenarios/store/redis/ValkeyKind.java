package io.minos.scenarios.store.redis;

import io.minos.nemesis.cluster.Capability;
import io.minos.scenarios.store.Executables;
import io.minos.scenarios.store.StoreKind;
import io.minos.scenarios.store.StoreProgram;
import io.minos.scenarios.store.image.ImageClients;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Finds the valkey-server on the PATH, or the one at a path. Valkey is a fork of Redis, and runs as Redis does. */
public final class ValkeyKind implements StoreKind, ImageClients {
    @Override
    public String name() {
        return "valkey";
    }

    @Override
    public List<String> targets() {
        return List.of("valkey", "valkey:PATH");
    }

    @Override
    public StoreProgram program(String path) throws IOException {
        return new RedisProgram(
                name(),
                Executables.find(
                        "valkey-server",
                        path,
                        "there is no valkey-server on the PATH;"
                                + " install it (Debian 13, Ubuntu 24.04, conda-forge: valkey-server) or give --target valkey:PATH"));
    }

    @Override
    public boolean wouldAnswer(String f) {
        return new RedisKind().wouldAnswer(f);
    }

    @Override
    public Set<Capability> capabilitiesOnceInstalled() {
        return new RedisKind().capabilitiesOnceInstalled();
    }

    @Override
    public List<Integer> usualPorts() {
        return List.of(6379);
    }

    @Override
    public Optional<String> server() {
        return Optional.of("valkey-server");
    }

    @Override
    public StoreProgram clients(String version) {
        return new RedisProgram(name(), Path.of("valkey-server"));
    }
}
