package io.minos.scenarios.draw;

import static io.minos.nemesis.fault.FaultKind.KILL;
import static io.minos.nemesis.fault.FaultKind.PARTITION;
import static io.minos.nemesis.fault.FaultKind.POWER_CUT;

import io.minos.checker.workload.WorkloadDefinition;
import io.minos.nemesis.cluster.Capability;
import io.minos.nemesis.fault.FaultKind;
import io.minos.scenarios.plan.Offer;
import io.minos.scenarios.scenario.Workload;
import io.minos.scenarios.store.Backends;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * What has been drawn of a scenario when its faults are drawn.
 *
 * @param subject the store with the drawn settings
 * @param light whether the load is much lighter than the one with which the I/O points were learned
 * @param allowed the recipes whose faults the cluster can have and the store's guarantees cover
 */
record Setup(Subject subject, int nodes, List<Workload> workloads, boolean light, List<FaultRecipe> allowed,
        IoPointDraw points) {
    Offer offer() {
        return subject.offer(nodes);
    }

    long electionMillis() {
        return subject.electionMillis();
    }

    List<FaultRecipe> recipes(Predicate<FaultRecipe> wanted) {
        return allowed.stream().filter(wanted).filter(recipe -> recipe.applies().test(this)).toList();
    }

    /** Returns a recipe for each of these kinds that the run can have. */
    List<FaultRecipe> recipesOf(FaultKind... kinds) {
        return Stream.of(kinds).flatMap(kind -> recipes(recipe -> recipe.kind() == kind).stream().limit(1)).toList();
    }

    /** Returns whether the run can have any of these kinds. */
    boolean has(FaultKind... kinds) {
        return !recipesOf(kinds).isEmpty();
    }

    boolean canCrash() {
        return has(KILL, POWER_CUT);
    }

    boolean canDepose() {
        return isReplicated() && has(PARTITION);
    }

    boolean isReplicated() {
        return dataNodes().size() > 1;
    }

    /** Returns whether a fault can be aimed at the leader or at a follower. */
    boolean hasRoles() {
        return nodes > 1 && offer().lacks(Capability.LEADER).isEmpty();
    }

    boolean hasLeases() {
        return hasTrait(WorkloadDefinition.Trait.EXPIRING_KEYS);
    }

    boolean hasLargeValues() {
        return hasTrait(WorkloadDefinition.Trait.LARGE_VALUES);
    }

    private boolean hasTrait(WorkloadDefinition.Trait trait) {
        return workloads.stream().anyMatch(workload -> workload.definition().traits().contains(trait));
    }

    List<String> names() {
        return IntStream.rangeClosed(1, nodes).mapToObj(node -> "n" + node).toList();
    }

    /** Returns the nodes that keep the data: the backends, if the store has any. */
    List<String> dataNodes() {
        return subject.hasBackends() ? Backends.names(subject.program().orElseThrow().backends(nodes)) : names();
    }
}
