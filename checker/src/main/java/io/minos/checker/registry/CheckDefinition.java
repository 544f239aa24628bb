package io.minos.checker.registry;

import io.minos.checker.check.Check;
import io.minos.checker.check.Guarantees;
import io.minos.checker.rule.weak.PrimaryCheck;
import io.minos.checker.rule.weak.ReplicaReads;
import io.minos.checker.workload.RequiredGuarantee;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * An entry of the {@link CheckRegistry}: a check of a run, what it needs, and where it runs. Whether a history concerns
 * it is {@link Check#concerns}.
 *
 * @param operations the check has something to judge if the load sends one of these; empty: any load will do
 * @param needs what the store must guarantee
 */
public record CheckDefinition(
        String name,
        Function<CheckContext, Check> factory,
        List<String> operations,
        List<Need> needs,
        Set<Trait> traits) {
    /** Where a check runs, and what it needs of the cluster. */
    public enum Trait {
        /** It reads the nodes' logs. */
        NEEDS_LOGS,
        /** It compares nodes with each other. */
        NEEDS_TWO_NODES,
        /** It compares the members' own states, so a fault outside the guarantees excuses a violation without a step. */
        OF_MEMBERS,
        /** It judges the store's data, so a fault that the store's promises do not cover can excuse a violation. */
        EXCUSABLE,
        /** A lost write violates it, so any fault can excuse a violation if writes are not durable. */
        VIOLATED_BY_LOSS,
        /** It judges every simulation. */
        SIMULATED,
        /** It judges a simulation whose scenario names it. */
        SIMULATED_IF_NAMED,
        /** It runs even if the scenario names only other checks, provided that the history concerns it. */
        IMPLIED
    }

    /** A guarantee that a check presumes, with its name for a reader: "linearizable reads". */
    public record Need(String description, Predicate<Guarantees> isMetBy) {}

    public CheckDefinition {
        operations = List.copyOf(operations);
        needs = List.copyOf(needs);
        traits = Set.copyOf(traits);
    }

    static CheckDefinition of(Check check, Trait... traits) {
        return of(context -> check, traits);
    }

    static CheckDefinition of(Function<CheckContext, Check> factory, Trait... traits) {
        return new CheckDefinition(
                factory.apply(CheckContext.NONE).name(), factory, List.of(), List.of(), Set.of(traits));
    }

    CheckDefinition judging(String... judged) {
        return new CheckDefinition(name, factory, List.of(judged), needs, traits);
    }

    CheckDefinition needing(RequiredGuarantee... needed) {
        return new CheckDefinition(
                name,
                factory,
                operations,
                Stream.of(needed)
                        .map(need -> new Need(need.description(), need::isMetBy))
                        .toList(),
                traits);
    }

    public boolean has(Trait trait) {
        return traits.contains(trait);
    }

    /** Returns the check, which leaves the reads at replicas to a check of their own. */
    Check create(CheckContext context, Guarantees guarantees) {
        Check check = factory.apply(context);
        return isExcusable() && guarantees.replicas().isPresent() && !name.equals(ReplicaReads.NAME)
                ? new PrimaryCheck(check)
                : check;
    }

    public boolean isExcusable() {
        return has(Trait.EXCUSABLE) || has(Trait.VIOLATED_BY_LOSS) || has(Trait.OF_MEMBERS);
    }

    /** Returns why the check does not apply to a store with these guarantees; empty if it does. */
    public Optional<String> unmetNeed(Guarantees guarantees) {
        return needs.stream()
                .filter(need -> !need.isMetBy().test(guarantees))
                .findFirst()
                .map(need -> "the store does not guarantee " + need.description());
    }
}
