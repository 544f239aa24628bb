package io.minos.nemesis.internal;

import io.minos.nemesis.cluster.Capabilities;
import io.minos.nemesis.fault.Evidence;
import io.minos.nemesis.network.BypassWatch;
import java.io.IOException;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/** Makes a fault of the network between nodes ineffective if the nodes reached each other past it. */
public final class BypassCheck implements Fault {
    private final Fault fault;
    private final Injection injection;
    private Optional<BypassWatch> watch = Optional.empty();

    public BypassCheck(Fault fault, Injection injection) {
        this.fault = fault;
        this.injection = injection;
    }

    @Override
    public void inject(Consumer<Evidence> seen) throws IOException {
        watch = Optional.of(injection.network().watchForBypass(injection.ways(), this::pids));
        fault.inject(seen);
    }

    private Map<String, Long> pids() {
        Map<String, Long> pids = new HashMap<>();
        Capabilities cluster = injection.cluster();
        cluster.names().forEach(node -> cluster.pid(node).ifPresent(pid -> pids.put(node, pid)));
        return pids;
    }

    @Override
    public void observe(Consumer<Evidence> seen) throws IOException {
        look(seen);
        fault.observe(seen);
    }

    private void look(Consumer<Evidence> seen) throws IOException {
        if (watch.isPresent()) {
            watch.get().look().forEach(bypass -> seen.accept(Evidence.malfunction("bypass", bypass)));
        }
    }

    @Override
    public void heal(Consumer<Evidence> seen) throws IOException {
        try {
            look(seen);
        } catch (IOException | RuntimeException e) {
            seen.accept(Evidence.malfunction("bypass", "cannot look for direct connections: " + e.getMessage()));
        }
        watch.ifPresent(BypassWatch::close);
        watch = Optional.empty();
        fault.heal(seen);
    }
}
