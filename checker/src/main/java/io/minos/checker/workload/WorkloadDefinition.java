package io.minos.checker.workload;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.minos.checker.check.Check;
import io.minos.checker.check.Guarantees;
import io.minos.checker.history.WorkloadAction;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * A workload: what clients do, how that is judged, and how it is drawn and shrunk.
 *
 * <p>Implement it with a public record. Its components are the parameters, by the same names in a scenario file, and
 * each is an {@code int}, a {@code boolean}, a {@link Duration}, a {@code String}, a list or a map of strings, or a
 * {@code Path}, which is relative to the scenario file. Its constructor without arguments has their defaults.
 * Name the record in {@code META-INF/services/io.minos.checker.workload.WorkloadDefinition}. All methods are
 * pure.
 */
public interface WorkloadDefinition {
    /** What the general checks take the keys under a workload's prefix for. */
    enum KeyModel {
        /** Each key is read and changed by itself. */
        REGISTERS,
        /** Each key is an element of a set, and is written once. */
        SETS,
        /** Transactions read and change the keys, and write no value twice. */
        TRANSACTIONS,
        /** None of these, so the keys need a check of their own. */
        OTHER
    }

    /** What a run or a hunt has to allow for. */
    enum Trait {
        /** Its checks end UNKNOWN unless many operations succeed, so a hunt keeps it out of light loads. */
        NEEDS_MANY_OPERATIONS,
        /** Its keys expire, so a hunt may time faults by the ends of leases. */
        EXPIRING_KEYS,
        /** Its values are large, so a hunt lowers the rate. */
        LARGE_VALUES,
        /** Deletions of single keys remove all that it leaves behind, so it can run in segments on any store. */
        PLAIN_KEYS,
        /** Its checks judge real runs, and no simulations. */
        NOT_SIMULATED,
        /** Its check allows for writes that it is not shown, so Minos may probe a node with them. */
        TOLERATES_PROBES,
        /** A hunt throws no dice for it on a store that cannot run it, so such stores keep their seeds' scenarios. */
        DRAWN_ONLY_IF_SUPPORTED
    }

    /**
     * A check that comes with the workload. If writes are not durable, a fault can excuse a violation of it.
     *
     * @param factory is given the greatest drift of a clock in a simulation, and nothing in a real run
     * @param operation the plan expects the check if a workload of the run needs this operation or has this kind
     */
    record OwnCheck(Function<OptionalDouble, Check> factory, String operation, List<RequiredGuarantee> needs) {
        public OwnCheck(Check check, String operation, RequiredGuarantee... needs) {
            this(drift -> check, operation, List.of(needs));
        }
    }

    /**
     * How a seed draws the workload.
     *
     * @param rank the place in which a hunt draws it. A new workload has none and is drawn last, so that seeds keep
     *     the dice of their other workloads.
     * @param chance with which a scenario has it
     */
    record Draw(int rank, double chance, Function<Choices, WorkloadDefinition> parameters) {
        public static final int UNRANKED = Integer.MAX_VALUE;

        public Draw(double chance, Function<Choices, WorkloadDefinition> parameters) {
            this(UNRANKED, chance, parameters);
        }
    }

    /**
     * What the plan knows of a run.
     *
     * @param supports whether the store supports the operations of a name
     * @param existingCluster whether somebody else has started the cluster
     * @param faultsChangeMembers whether a fault changes or counts the members
     */
    record Conditions(Predicate<String> supports, boolean existingCluster, boolean faultsChangeMembers) {}

    /** Returns its name in scenario files: that of its record without "Workload", in small letters with hyphens. */
    default String kind() {
        return DefaultKinds.BY_CLASS.get(getClass());
    }

    /** Returns how much of the load it is, relative to the others. A component {@code share} implements this. */
    int share();

    /** Returns the prefix of all keys that it writes, which ends with a slash and which no other workload has. */
    String prefix();

    /** Returns the generator for a store that supports these operations. */
    OperationGenerator generator(Predicate<String> supports);

    /**
     * Returns the operations that it needs of a store, by their names in the history. Others that it generates, such
     * as a register's deletes, are not sent to a store that does not support them. For its own {@link #operations}, it
     * needs the requests that they are made of.
     */
    List<String> asks();

    /** Returns the records of the operations that it defines itself, so that a history with them can be read. */
    default List<Class<? extends WorkloadAction>> operations() {
        return List.of();
    }

    /** Returns the operations that keep it from running on a store which supports these; none if it can run. */
    default List<String> missing(Predicate<String> supports) {
        return asks().stream().filter(supports.negate()).toList();
    }

    /** Returns what it needs and lacks among the workloads of a run, such as "the workload register". */
    default Optional<String> missingAmong(List<WorkloadDefinition> running) {
        return Optional.empty();
    }

    /** Returns the workload without the requests that these conditions rule out. */
    default WorkloadDefinition fittedTo(Conditions conditions) {
        return this;
    }

    /** Returns a sentence for the plan if the reader should know what {@link #fittedTo} has taken away. */
    default Optional<String> differenceTo(WorkloadDefinition fitted) {
        return Optional.empty();
    }

    /**
     * Returns its own checks. They do not depend on the parameters, and judge any history that
     * {@linkplain Check#concerns concerns} them.
     */
    default List<OwnCheck> checks() {
        return List.of();
    }

    default KeyModel keyModel() {
        return KeyModel.OTHER;
    }

    /**
     * Returns why nothing would judge what it is for, so that the plan skips it.
     *
     * @param notJudged the checks that the store or the cluster has no basis for
     */
    default Optional<String> whyUnjudged(
            Guarantees guarantees, Collection<String> notJudged, Predicate<String> supports) {
        return Optional.empty();
    }

    /** Puts the parameters that its checks need into the history's first event. */
    default void describeIn(ObjectNode run) {}

    default Set<Trait> traits() {
        return Set.of();
    }

    /** Returns whether the workload {@code watch} can follow its keys. */
    default boolean isWatchable() {
        return !prefix().isEmpty();
    }

    /** Returns the time to live of the leases that it asks for; zero if it asks for none. */
    default Duration leases() {
        return Duration.ZERO;
    }

    /** Returns how many clients it keeps waiting, which send nothing meanwhile. */
    default int waitingClients() {
        return 0;
    }

    /** Returns how a hunt draws it; by default into one scenario of ten, with its default parameters. */
    default Draw huntDraw() {
        return new Draw(0.1, dice -> this);
    }

    /**
     * Returns the kinds of fault that are most likely to break it, by their names in scenario files. A hunt injects
     * those that the store allows in each run that it deals the workload to. With {@code power-cut}, the workload is
     * also dealt to the sweeps of crash states.
     */
    default List<String> threats() {
        if (!leases().isZero()) return List.of("clock-jump", "pause");
        return keyModel() == KeyModel.TRANSACTIONS
                ? List.of("client-reset", "kill", "power-cut")
                : List.of("partition", "kill");
    }

    /** Returns how a seed of the simulator draws it; by default never. */
    default Draw simulationDraw() {
        return new Draw(0, dice -> this);
    }

    /** Returns the same with less to do, for the shrinker; itself if it is as small as it gets. */
    default WorkloadDefinition smaller() {
        return this;
    }

    /**
     * Returns the parameters that a scenario file gets only where they differ from their defaults. A parameter that is
     * added to a released workload belongs here, because policies pin the digest of the written scenario.
     */
    default List<String> omittedAtDefault() {
        return List.of();
    }
}
