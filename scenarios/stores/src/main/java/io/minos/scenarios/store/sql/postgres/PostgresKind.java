package io.minos.scenarios.store.sql.postgres;

import io.minos.nemesis.cluster.Capability;
import io.minos.nemesis.fault.OperatorAction;
import io.minos.scenarios.store.StoreKind;
import io.minos.scenarios.store.StoreProgram;
import io.minos.scenarios.store.sql.jdbc.SqlStore;
import java.io.IOException;
import java.util.List;
import java.util.Set;

/** Finds PostgreSQL. Every command loads this class, so it loads neither the driver nor the dialect. */
public final class PostgresKind implements StoreKind {
    @Override
    public String name() {
        return PostgresServer.NAME;
    }

    @Override
    public List<String> targets() {
        return List.of("postgres", "postgres:DIRECTORY");
    }

    @Override
    public StoreProgram program(String detail) throws IOException {
        PostgresServer server = PostgresServer.find(detail, name());
        String version = server.version();
        // An older standby cannot look for the primary among several hosts.
        if (!version.matches("(1[4-9]|[2-9]\\d).*")) {
            throw new IOException(server.programs() + " has no PostgreSQL 14 or newer; name the directory of one, as"
                    + " in postgres:DIRECTORY, or use --attach");
        }
        return new PostgresStore(server, version);
    }

    @Override
    public boolean wouldAnswer(String f) {
        return SqlStore.supports(f);
    }

    @Override
    public Set<Capability> capabilitiesOnceInstalled() {
        return Set.of(Capability.LEADER, Capability.STANDBYS, Capability.CLOCKS, Capability.NAMES);
    }

    @Override
    public Set<OperatorAction> operatorActionsOnceInstalled() {
        return Set.of(
                OperatorAction.PROMOTE, OperatorAction.SNAPSHOT, OperatorAction.COMPACT, OperatorAction.DEFRAGMENT);
    }
}
