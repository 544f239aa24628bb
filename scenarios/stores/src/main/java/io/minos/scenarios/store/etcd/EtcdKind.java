package io.minos.scenarios.store.etcd;

import io.minos.scenarios.store.Executables;
import io.minos.scenarios.store.StoreKind;
import io.minos.scenarios.store.StoreProgram;
import java.io.IOException;
import java.util.List;

/** The etcd on the PATH, or the one at a path. */
public final class EtcdKind implements StoreKind {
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
        return new EtcdBinary(Executables.find("etcd", path, "there is no etcd on the PATH; install it (Debian, Ubuntu: etcd-server) or give --target etcd:PATH"));
    }

    @Override
    public boolean wouldAnswer(String f) {
        return true;
    }
}
