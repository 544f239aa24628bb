package io.minos.scenarios.store.nats;

import io.minos.nemesis.cluster.Capability;
import io.minos.nemesis.fault.OperatorAction;
import io.minos.nemesis.process.Exec;
import io.minos.scenarios.store.Executables;
import io.minos.scenarios.store.StoreKind;
import io.minos.scenarios.store.StoreProgram;
import io.minos.scenarios.store.image.ImageClients;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Finds the nats-server on the PATH, or the one at a path. */
public final class NatsKind implements StoreKind, ImageClients {
    private static final Pattern VERSION = Pattern.compile("nats-server: v(\\d+\\.\\d+\\S*)");
    private static final String INSTALL =
            "\"go install github.com/nats-io/nats-server/v2@latest\"," + " or give --target nats:PATH";

    @Override
    public String name() {
        return "nats";
    }

    @Override
    public List<String> targets() {
        return List.of("nats", "nats:PATH");
    }

    @Override
    public StoreProgram program(String path) throws IOException {
        Path server = Executables.find(
                "nats-server", path, "there is no nats-server on the PATH; install it with " + INSTALL);
        Matcher version = VERSION.matcher(Exec.answer(List.of(server.toString()), "--version"));
        if (!version.find()) {
            throw new IOException(server + " is not a nats-server: its --version does not say so");
        }
        Optional<String> refusal = new NatsVersion(version.group(1)).refusal();
        if (refusal.isPresent()) {
            throw new IOException(server + " is " + refusal.get() + "; reinstall it with " + INSTALL);
        }
        return new NatsProgram(server, version.group(1));
    }

    @Override
    public boolean wouldAnswer(String f) {
        return NatsProgram.SUPPORTED.contains(f);
    }

    @Override
    public Set<OperatorAction> operatorActionsOnceInstalled() {
        return NatsOperator.ACTIONS;
    }

    @Override
    public Set<Capability> capabilitiesOnceInstalled() {
        return Set.of(Capability.LEADER, Capability.CLOCKS);
    }

    @Override
    public List<Integer> usualPorts() {
        return List.of(4222, 6222, 8222);
    }

    @Override
    public Optional<String> server() {
        return Optional.of("nats-server");
    }

    @Override
    public StoreProgram clients(String version) {
        return new NatsProgram(Path.of("nats-server"), version);
    }
}
