package io.minos.checker.rule.queue;

import io.minos.checker.workload.Generators;
import io.minos.checker.workload.OperationGenerator;
import java.util.Set;

/** Requests ids, of which none may be returned twice. */
public record UniqueIdsWorkload(int share) implements ModelWorkload {
    record Generate() {}

    public UniqueIdsWorkload() {
        this(2);
    }

    @Override
    public OperationGenerator generator() {
        return Generators.of(context -> new Generate());
    }

    @Override
    public Set<Trait> traits() {
        return Set.of(Trait.TOLERATES_PROBES);
    }
}
