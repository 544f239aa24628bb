package io.minos.sql.internal.jdbc;

import io.minos.checker.check.Guarantees;
import io.minos.checker.internal.events.FaultTrait;
import io.minos.nemesis.fault.FaultKind;
import java.util.stream.Stream;

/** A server that acknowledges a commit before it writes its log loses that commit only if its process ends. */
public final class AsynchronousCommits {
    private AsynchronousCommits() {}

    /** Returns the guarantees with losses under the faults that end a server, or may make it stop. */
    public static Guarantees weaken(Guarantees guarantees) {
        return guarantees.losingUnder(Stream.of(FaultKind.values())
                .filter(kind -> kind.definition().has(FaultTrait.ENDS_PROCESS, FaultTrait.FILLS_DISK,
                        FaultTrait.FAILS_DISK, FaultTrait.WRITE_PROTECTS_DISK, FaultTrait.SETS_FAILPOINT,
                        FaultTrait.RUNS_COMMAND))
                .map(FaultKind::text).toList());
    }
}
