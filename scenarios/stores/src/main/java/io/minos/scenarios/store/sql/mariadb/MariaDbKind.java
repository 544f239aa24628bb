package io.minos.scenarios.store.sql.mariadb;

import io.minos.nemesis.cluster.Capability;
import io.minos.scenarios.store.Executables;
import io.minos.scenarios.store.StoreKind;
import io.minos.scenarios.store.StoreProgram;
import io.minos.scenarios.store.sql.jdbc.SqlStore;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;

/** The target {@code mariadb}. Listing it loads no driver and starts no program. */
public final class MariaDbKind implements StoreKind {

    /** An ordinary user's PATH lacks this directory on Debian. */
    private static final String PACKAGED = "/usr/sbin/mariadbd";

    @Override
    public String name() {
        return "mariadb";
    }

    @Override
    public List<String> targets() {
        return List.of("mariadb", "mariadb:PATH", "mariadb:galera", "mariadb:galera:PATH");
    }

    @Override
    public StoreProgram program(String detail) throws IOException {
        if (!detail.equals("galera") && Executables.isUnknownName(detail)) {
            throw new IOException(detail + " is not a program on the PATH; use " + String.join(", ", targets()));
        }
        return detail.matches("galera(:.*)?")
                ? new GaleraCluster(server(detail.replaceFirst("galera:?", "")))
                : new MariaDbServer(server(detail));
    }

    private static Path server(String given) throws IOException {
        boolean packaged = Executables.isUnknownName("mariadbd") && Files.isExecutable(Path.of(PACKAGED));
        return Executables.find(
                        packaged ? PACKAGED : "mariadbd",
                        given,
                        "mariadbd is not on the PATH; install it (apt install mariadb-server), or name it as mariadb:PATH")
                .toRealPath();
    }

    @Override
    public boolean wouldAnswer(String f) {
        return SqlStore.supports(f);
    }

    @Override
    public boolean wouldBeSingleNode() {
        return true;
    }

    @Override
    public Set<Capability> capabilitiesOnceInstalled() {
        return Set.of(Capability.CLOCKS);
    }
}
