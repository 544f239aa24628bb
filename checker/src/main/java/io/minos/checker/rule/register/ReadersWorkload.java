package io.minos.checker.rule.register;

import io.minos.checker.history.F;
import io.minos.checker.workload.ClientWorkload;
import io.minos.checker.workload.Meaning;
import io.minos.checker.workload.WorkloadBounds;
import io.minos.checker.workload.WorkloadDefinition;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * One process at each node that only reads, linearizably, what the registers' other clients have just changed. A
 * client that also writes is soon stuck at a node that is cut off; one that never writes goes on asking that node, and
 * gets stale values if it answers on its own authority.
 *
 * One read in four is serializable: the node's own state.
 */
public record ReadersWorkload(
        @Meaning("The reader at each node sends this many reads a second.")
        int rate) implements ClientWorkload {
    public ReadersWorkload {
        WorkloadBounds.positive("rate", rate);
    }

    public ReadersWorkload() {
        this(10);
    }

    @Override
    public List<String> asks() {
        return List.of(F.READ);
    }

    @Override
    public Optional<String> missingAmong(List<WorkloadDefinition> running) {
        return running.stream().anyMatch(RegisterWorkload.class::isInstance)
                ? Optional.empty()
                : Optional.of("the workload register");
    }

    @Override
    public Set<Trait> traits() {
        return Set.of(Trait.PLAIN_KEYS);
    }

    @Override
    public List<String> threats() {
        return List.of("partition", "pause");
    }

    @Override
    public Draw huntDraw() {
        return new Draw(16, 0.8, dice -> new ReadersWorkload((int) dice.scaled(10, 100)));
    }

    @Override
    public Draw simulationDraw() {
        return new Draw(0.4, dice -> new ReadersWorkload(dice.between(1, 8)));
    }
}
