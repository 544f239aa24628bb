package io.minos.scenarios.run.schedule;

import io.minos.nemesis.fault.ClusterState;
import io.minos.scenarios.cluster.SystemUnderTest;
import io.minos.scenarios.cluster.SystemUnderTest.Leadership;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/** What a cluster under load is at, as its nodes and its clients tell. For one thread. */
public final class LoadedState implements ClusterState {
    private static final long LONG_AGO_NANOS = Duration.ofDays(1).toNanos();

    private final SystemUnderTest system;
    private final Supplier<Optional<Duration>> leaseEnds;
    private final BooleanSupplier recovered;
    private final LongSupplier nanos;
    private Optional<Leadership> last = Optional.empty();
    private long electedAfterNanos;
    private long lookedNanos;

    public LoadedState(
            SystemUnderTest system,
            Supplier<Optional<Duration>> leaseEnds,
            BooleanSupplier recovered,
            LongSupplier nanos) {
        this.system = system;
        this.leaseEnds = leaseEnds;
        this.recovered = recovered;
        this.nanos = nanos;
        lookedNanos = nanos.getAsLong() - LONG_AGO_NANOS;
    }

    /** Who leads now and did not when we looked last was elected since. */
    @Override
    public Optional<Reign> reign() {
        long now = nanos.getAsLong();
        Optional<Leadership> leads = system.leadership();
        if (leads.isPresent() && !leads.equals(last)) {
            last = leads;
            electedAfterNanos = lookedNanos;
        }
        lookedNanos = now;
        return leads.map(leader ->
                new Reign(leader.node(), leader.term(), Duration.ofNanos(nanos.getAsLong() - electedAfterNanos)));
    }

    @Override
    public Map<String, Long> lags() {
        return system.state().lags();
    }

    @Override
    public Optional<Duration> leaseEnds() {
        return leaseEnds.get();
    }

    @Override
    public boolean hasRecovered() {
        return recovered.getAsBoolean();
    }

    @Override
    public List<String> snapshotReceivers() {
        return system.state().snapshotReceivers();
    }
}
