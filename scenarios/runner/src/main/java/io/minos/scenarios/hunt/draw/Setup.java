package io.minos.scenarios.hunt.draw;

import static io.minos.nemesis.fault.FaultKind.KILL;
import static io.minos.nemesis.fault.FaultKind.PARTITION;
import static io.minos.nemesis.fault.FaultKind.POWER_CUT;

import io.minos.checker.history.index.FaultTrait;
import io.minos.checker.workload.WorkloadDefinition;
import io.minos.nemesis.cluster.Capability;
import io.minos.nemesis.fault.FaultKind;
import io.minos.nemesis.fault.definition.DrawRule;
import io.minos.scenarios.scenario.plan.Offer;
import io.minos.scenarios.scenario.section.Episode;
import io.minos.scenarios.store.Backends;
import java.util.List;
import java.util.Map;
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
record Setup(
        Subject subject,
        int nodes,
        List<WorkloadDefinition> workloads,
        boolean light,
        List<FaultRecipe> allowed,
        IoPointDraw points) {
    Offer offer() {
        return subject.offer(nodes);
    }

    long electionMillis() {
        return subject.electionMillis();
    }

    List<FaultRecipe> recipes(Predicate<FaultRecipe> wanted) {
        return allowed.stream()
                .filter(wanted)
                .filter(recipe -> recipe.applies().test(this))
                .toList();
    }

    /** Returns a recipe for each of these kinds that the run can have. */
    List<FaultRecipe> recipesOf(FaultKind... kinds) {
        return Stream.of(kinds)
                .flatMap(kind ->
                        recipes(recipe -> recipe.kind() == kind).stream().limit(1))
                .toList();
    }

    /** Returns whether the run can have any of these kinds. */
    boolean has(FaultKind... kinds) {
        return !recipesOf(kinds).isEmpty();
    }

    /** Draws a time between two percentages of the election timeout, in steps of 50 ms. */
    long elections(Dice dice, int percentMin, int percentMax) {
        return Math.max(1, dice.scaled(percentMin, percentMax) * electionMillis() / 5_000) * 50;
    }

    /** A power cut can leave all that a kill leaves and more, so it is the more likely crash. */
    List<FaultRecipe> crashes() {
        return recipesOf(POWER_CUT, POWER_CUT, KILL);
    }

    /** Returns the graceful stop that waits for nothing, if the run can have it. A stop that hangs ends in a kill. */
    List<FaultRecipe> stops() {
        return recipesOf(FaultKind.ROLLING_RESTART).stream()
                .filter(any -> has(KILL))
                .map(restart -> new FaultRecipe(
                        restart.kind(),
                        DrawRule.Role.OUTAGE,
                        4,
                        restart.aims(),
                        (dice, setup) -> Map.of("waits", "false"),
                        restart.applies()))
                .toList();
    }

    /** Returns the episodes of the subject's file whose faults the run can have. Drawn settings may make them miss. */
    List<Episode> ownEpisodes() {
        return subject.scenario().episodes().stream()
                .filter(episode -> episode.faults()
                        .flatMap(fault -> Stream.concat(fault.kindsToCover().stream(), fault.includedKinds().stream()))
                        .allMatch(kind -> subject.whyNot(kind, nodes).isEmpty()))
                .map(episode -> new Episode(episode.name(), episode.node(), episode.steps(), true, episode.repeat()))
                .toList();
    }

    Setup withoutRecordedDisks() {
        return new Setup(
                subject,
                nodes,
                workloads,
                light,
                allowed.stream()
                        .filter(recipe ->
                                !recipe.kind().definition().has(FaultTrait.LOSES_UNSYNCED_DATA, FaultTrait.FAILS_DISK))
                        .toList(),
                points);
    }

    /** Returns whether a minority of the nodes can be taken away, and the store claims to serve without them. */
    boolean servesWithMajority() {
        return nodes >= 3
                && !subject.hasBackends()
                && has(PARTITION, FaultKind.PAUSE, KILL)
                && subject.isAvailableWithMajority();
    }

    boolean canCrash() {
        return has(KILL, POWER_CUT);
    }

    /** Returns whether the nodes elect a new leader by themselves, and Minos can tell. */
    boolean canDepose() {
        return isReplicated()
                && hasRoles()
                && has(PARTITION)
                && offer().lacks(Capability.STANDBYS).isPresent();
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
        return workloads.stream().anyMatch(workload -> workload.traits().contains(trait));
    }

    List<String> names() {
        return IntStream.rangeClosed(1, nodes).mapToObj(node -> "n" + node).toList();
    }

    /** Returns the nodes that keep the data: the backends, if the others are stateless. */
    List<String> dataNodes() {
        return subject.isStateless()
                ? Backends.names(subject.program().orElseThrow().backends(nodes))
                : names();
    }
}
