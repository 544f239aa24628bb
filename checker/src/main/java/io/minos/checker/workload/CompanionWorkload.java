package io.minos.checker.workload;

import io.minos.checker.history.F;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** A workload that the runner performs around the load of the others, on any real store with plain keys. */
public interface CompanionWorkload extends ClientWorkload {
    @Override
    default List<String> asks() {
        return List.of(F.READ, F.WRITE);
    }

    @Override
    default Optional<String> missingAmong(List<WorkloadDefinition> running) {
        return running.stream()
                        .anyMatch(other -> other.share() > 0 && !other.kind().equals(F.TEST_COMMANDS))
                ? Optional.empty()
                : Optional.of("a workload with a share of the load");
    }

    @Override
    default boolean isWatchable() {
        return false;
    }

    @Override
    default Set<Trait> traits() {
        return Set.of(Trait.PLAIN_KEYS);
    }
}
