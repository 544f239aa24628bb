package io.minos.scenarios.store.kubernetes;

import io.minos.nemesis.cluster.Capability;
import io.minos.nemesis.process.Exec;
import io.minos.scenarios.store.Executables;
import io.minos.scenarios.store.StoreKind;
import io.minos.scenarios.store.StoreProgram;
import io.minos.scenarios.store.Stores;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Finds kube-apiserver, on the PATH or at a path, and the store behind it, which is etcd unless the target names one. */
public final class KubernetesKind implements StoreKind {
    private static final Pattern VERSION = Pattern.compile("Kubernetes v(\\S+)");
    private static final Pattern WITH_BACKEND = Pattern.compile("(?:(.+?)\\+)??((?:etcd|reference|kine)(?::.+)?)");

    @Override
    public String name() {
        return "kubernetes";
    }

    @Override
    public List<String> targets() {
        return List.of("kubernetes", "kubernetes:PATH", "kubernetes:STORE", "kubernetes:PATH+STORE");
    }

    @Override
    public StoreProgram program(String detail) throws IOException {
        Matcher named = WITH_BACKEND.matcher(detail);
        boolean namesBackend = named.matches();
        if (!namesBackend && Executables.isUnknownName(detail)) {
            throw new IOException(detail + " is not a program on the PATH, and the store behind kubernetes must be"
                    + " etcd, reference or kine");
        }
        Path server = Executables.find(
                "kube-apiserver",
                namesBackend ? Objects.requireNonNullElse(named.group(1), "") : detail,
                "there is no kube-apiserver on the PATH; install it (conda-forge: kubernetes-server)"
                        + " or give --target kubernetes:PATH");
        Matcher version = VERSION.matcher(Exec.answer(List.of(server.toString()), "--version"));
        if (!version.find()) {
            throw new IOException(server + " is not a kube-apiserver: its --version does not say so");
        }
        StoreProgram backend = Stores.program(namesBackend ? named.group(2) : "etcd");
        if (backend.backends(1) > 0) {
            throw new IOException(
                    "the store behind kubernetes can have no backend of its own; name kine without postgres");
        }
        return new KubernetesProgram(server, version.group(1), backend);
    }

    @Override
    public boolean wouldAnswer(String f) {
        return KubernetesProgram.SUPPORTED.contains(f);
    }

    @Override
    public Set<Capability> capabilitiesOnceInstalled() {
        return Set.of(Capability.LEADER);
    }
}
