package io.minos.sql.internal.jdbc;

import io.minos.checker.check.Guarantees;
import io.minos.checker.internal.events.FaultTrait;
import io.minos.scenarios.store.internal.KindNames;
import java.util.List;

/** A server that acknowledges a commit before it writes its log loses that commit only if its process ends. */
public final class AsynchronousCommits {
    private static final List<String> FAULTS_THAT_MAY_END_A_SERVER = KindNames.having(FaultTrait.ENDS_PROCESS,
            FaultTrait.FILLS_DISK, FaultTrait.FAILS_DISK, FaultTrait.WRITE_PROTECTS_DISK, FaultTrait.SETS_FAILPOINT,
            FaultTrait.RUNS_COMMAND);

    private AsynchronousCommits() {}

    /** Returns the guarantees with losses under the faults that end a server, or may make it stop. */
    public static Guarantees weaken(Guarantees guarantees) {
        return guarantees.losingUnder(FAULTS_THAT_MAY_END_A_SERVER);
    }
}
