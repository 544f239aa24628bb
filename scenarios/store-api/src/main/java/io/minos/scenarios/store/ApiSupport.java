package io.minos.scenarios.store;

import io.minos.checker.history.F;
import io.minos.client.operation.Operation;
import io.minos.nemesis.cluster.Capability;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * What a probe found a store to support of etcd's API.
 *
 * @param accepted the operations that the store did not refuse, by their names in the history
 * @param refused the operations that it refused as not implemented, and perhaps {@link #SERIALIZABLE_READS}
 * @param omittedFields the fields that its responses leave out, by their names in etcd's schema
 */
public record ApiSupport(List<String> accepted, List<String> refused, List<String> omittedFields) {
    /** A store that was not probed, or that refused nothing, is held to the whole API. */
    public static final ApiSupport FULL = new ApiSupport(List.of(), List.of(), List.of());

    public static final String SERIALIZABLE_READS = "serializable reads";

    public ApiSupport {
        accepted = List.copyOf(accepted);
        refused = List.copyOf(refused);
        omittedFields = List.copyOf(omittedFields);
    }

    /** Returns whether the store has the operation. A store with a part of the API has only what the probe has seen. */
    public boolean supports(String f) {
        return refused.isEmpty() || accepted.contains(f);
    }

    /** Returns whether the store has this operation with these options. */
    public boolean supports(Operation operation) {
        return supports(operation.f())
                && !(refused.contains(SERIALIZABLE_READS) && operation.asked().serializable());
    }

    /** Returns these capabilities without those that need an RPC which the store refuses. */
    public Set<Capability> restrict(Set<Capability> capabilities) {
        return capabilities.stream()
                .filter(capability -> switch (capability) {
                    case MEMBERS -> supports(F.MEMBER_ADD) && supports(F.MEMBER_REMOVE);
                    case OPERATORS, BACKUPS -> supports(F.DEFRAGMENT) && supports(F.COMPACT);
                    default -> true;
                })
                .collect(Collectors.toSet());
    }

    /** Returns the checks that have no basis in this store. Both judge what a node has in its own state. */
    public List<String> notJudged() {
        return refused.contains(SERIALIZABLE_READS) ? List.of("convergence", "serializable-reads") : List.of();
    }

    /** Returns a sentence on what the store lacks; empty if it lacks nothing. */
    public Optional<String> describe() {
        if (refused.isEmpty()) {
            return Optional.empty();
        }
        String omits = omittedFields.isEmpty() ? "" : ", and its responses omit " + String.join(", ", omittedFields);
        return Optional.of(
                "The store supports only a part of etcd's API: it refuses " + String.join(", ", refused) + omits + ".");
    }
}
