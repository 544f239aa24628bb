package io.minos.scenarios.store.redis;

import io.minos.nemesis.cluster.Capability;
import io.minos.scenarios.store.Executables;
import io.minos.scenarios.store.StoreKind;
import io.minos.scenarios.store.StoreProgram;
import java.io.IOException;
import java.util.List;
import java.util.Set;

/** Finds the valkey-server on the PATH, or the one at a path. Valkey is a fork of Redis, and runs as Redis does. */
public final class ValkeyKind implements StoreKind {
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
        return new RedisProgram(name(), Executables.find("valkey-server", path, "there is no valkey-server on the PATH;"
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
}
