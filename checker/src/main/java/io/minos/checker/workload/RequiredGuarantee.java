package io.minos.checker.workload;

import io.minos.checker.check.Guarantees;
import io.minos.checker.model.Phenomenon;
import java.util.Optional;
import java.util.function.Predicate;

/** A guarantee that a check presumes. The check is skipped on a store without it. */
public enum RequiredGuarantee {
    LINEARIZABLE("linearizable reads", Guarantees::hasLinearizableReads),
    STRICT("strictly serializable transactions with linearizable reads", Guarantees::isStrictlySerializable),
    SNAPSHOTS("snapshot isolation or repeatable read", Guarantees::hasSnapshots),
    NO_LOST_UPDATES(
            "an isolation level that forbids lost updates",
            guarantees -> guarantees.isolation().forbids(Phenomenon.LOST_UPDATE)),
    DURABLE("durable writes", Guarantees::durable);

    private final String description;

    @SuppressWarnings("ImmutableEnumChecker") // The predicates have no state.
    private final Predicate<Guarantees> isMetBy;

    RequiredGuarantee(String description, Predicate<Guarantees> isMetBy) {
        this.description = description;
        this.isMetBy = isMetBy;
    }

    public String description() {
        return description;
    }

    public boolean isMetBy(Guarantees guarantees) {
        return isMetBy.test(guarantees);
    }

    /** Returns a clause that says that the store lacks it; empty if the store has it. */
    public Optional<String> unmetBy(Guarantees guarantees) {
        return isMetBy(guarantees) ? Optional.empty() : Optional.of("the store does not guarantee " + description);
    }
}
