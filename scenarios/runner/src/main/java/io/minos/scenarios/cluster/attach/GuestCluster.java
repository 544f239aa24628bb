package io.minos.scenarios.cluster.attach;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.minos.checker.history.Recorder;
import io.minos.nemesis.fault.Nemesis;
import io.minos.nemesis.surge.Surges;
import io.minos.scenarios.cluster.SystemUnderTest;
import io.minos.scenarios.cluster.node.CommandAccess;
import io.minos.scenarios.store.support.RunKeys;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;

/** A cluster that somebody else runs. Minos neither starts nor stops its nodes, and removes what the run has left. */
public abstract class GuestCluster implements SystemUnderTest, CommandAccess {
    private final Surges surges = new Surges();

    public Nemesis nemesis(Recorder recorder, RandomGenerator random) {
        return new Nemesis(capabilities().with(Surges.class, surges), recorder, random);
    }

    @Override
    public <T> Optional<T> capability(Class<T> type) {
        boolean isOwn = type == CommandAccess.class || type == SystemUnderTest.class;
        return isOwn ? Optional.of(type.cast(this)) : capabilities().with(Surges.class, surges).find(type);
    }

    @Override
    public String commandPrefix() {
        return facts().get(RunKeys.FACT) + CommandAccess.super.commandPrefix();
    }

    @Override
    public boolean isExisting() {
        return true;
    }

    @Override
    public void restartDeadNodes() {}

    /** Removes the run's data, once, and returns what is left and what to do about it. */
    public abstract Optional<String> leave();

    /** Names what {@link #leave} removes; empty if the run has not begun to write. */
    protected abstract Optional<String> footprint();

    /** Leaves, and returns the line that says what was removed, or what was not. */
    public final String leaveAndReport() {
        return leave().map(remains -> "NOT REMOVED: " + remains)
                .or(() -> footprint().map(removed -> "Removed: " + removed + "."))
                .orElse("Nothing was written to the cluster.");
    }

    @Override
    public void recover() {}

    @Override
    public void stop() {}

    @Override
    public void keepData() {}

    @Override
    public Map<String, Supplier<Stream<String>>> logs() {
        return Map.of();
    }

    @Override
    public List<ObjectNode> raftLogs() {
        return List.of();
    }
}
