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

/** The redis-server on the PATH, or the one at a path. */
public final class RedisKind implements StoreKind, ImageClients {
    @Override
    public String name() {
        return "redis";
    }

    @Override
    public List<String> targets() {
        return List.of("redis", "redis:PATH");
    }

    @Override
    public StoreProgram program(String path) throws IOException {
        return new RedisProgram(
                name(),
                Executables.find(
                        "redis-server",
                        path,
                        "there is no redis-server on the PATH; install it (Debian, Ubuntu: redis-server) or give --target redis:PATH"));
    }

    @Override
    public boolean wouldAnswer(String f) {
        return RedisProgram.ANSWERED.contains(f);
    }

    @Override
    public Set<Capability> capabilitiesOnceInstalled() {
        return Set.of(Capability.LEADER, Capability.CLOCKS);
    }

    @Override
    public List<Integer> usualPorts() {
        return List.of(6379);
    }

    @Override
    public Optional<String> server() {
        return Optional.of("redis-server");
    }

    @Override
    public StoreProgram clients(String version) {
        return new RedisProgram(name(), Path.of("redis-server"));
    }
}
