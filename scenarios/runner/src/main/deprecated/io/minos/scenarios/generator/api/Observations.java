package io.minos.scenarios.generator.api;

import io.minos.checker.history.Action;
import io.minos.client.Outcome;
import io.minos.client.operation.Answer;
import io.minos.etcd.api.KeyValue;
import java.util.List;

/** @deprecated use {@link io.minos.scenarios.scenario.Workload.Operating#generator} */
@Deprecated
public record Observations(long revision, long compacted, List<KeyValue> keys, List<Long> leases, long revokedLease) {
    public static final long FIRST_LEASE = io.minos.scenarios.etcd.internal.api.Observations.FIRST_LEASE;
    public static final Observations NONE = of(io.minos.scenarios.etcd.internal.api.Observations.NONE);

    private static Observations of(io.minos.scenarios.etcd.internal.api.Observations moved) {
        return new Observations(moved.revision(), moved.compacted(), moved.keys(), moved.leases(),
                moved.revokedLease());
    }

    io.minos.scenarios.etcd.internal.api.Observations moved() {
        return new io.minos.scenarios.etcd.internal.api.Observations(revision, compacted, keys, leases, revokedLease);
    }

    public Observations after(Action request, Outcome<Answer> outcome) {
        return of(moved().after(request, outcome));
    }
}
