package io.minos.scenarios.store.sql.jdbc;

import io.minos.checker.check.Guarantees;
import java.util.List;

/** A server that acknowledges a commit before it writes its log loses that commit only if its process ends. */
public final class AsynchronousCommits {
    private static final List<String> FAULTS_THAT_MAY_END_A_SERVER = List.of(
            "kill",
            "power-cut",
            "rolling-restart",
            "upgrade",
            "failover",
            "member-replace",
            "member-remove",
            "disk-full",
            "disk-error",
            "read-only-disk",
            "bit-flip",
            "wipe",
            "torn-end",
            "roll-back",
            "failpoint",
            "command");

    private AsynchronousCommits() {}

    /** Returns the guarantees with losses under the faults that end a server, or may make it stop. */
    public static Guarantees weaken(Guarantees guarantees) {
        return guarantees.losingUnder(FAULTS_THAT_MAY_END_A_SERVER);
    }
}
