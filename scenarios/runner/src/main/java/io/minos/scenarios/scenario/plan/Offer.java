package io.minos.scenarios.scenario.plan;

import io.minos.nemesis.cluster.Capability;
import io.minos.nemesis.fault.FaultKind;
import io.minos.nemesis.fault.Moment;
import io.minos.scenarios.scenario.KnownBugTriggers;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** What a store, a place or a machine allows. Offers are stacked with {@link #and}; by default one allows all. */
public interface Offer {

    /** Returns why the capability is not there. */
    default Optional<Lack> lacks(Capability capability) {
        return Optional.empty();
    }

    /** Returns why faults of this kind cannot be injected. */
    default Optional<Lack> lacks(FaultKind kind) {
        return kind.needs().stream().flatMap(need -> lacks(need).stream()).findFirst();
    }

    /** Returns why the cluster cannot be put back into its state at an earlier crash, although it has disks. */
    default Optional<Lack> lacksSweeps() {
        return Optional.empty();
    }

    /** Returns whether clients can send the operation with this name in the history. */
    default boolean supports(String operation) {
        return true;
    }

    /** Returns whether clients have real connections, as against simulated ones. */
    default boolean hasRealClients() {
        return true;
    }

    /** Returns whether Minos can see the state that a fault's trigger waits for. */
    default boolean reveals(Moment trigger) {
        return true;
    }

    /** Returns false if the store's members can be changed, but it cannot add a learner and promote it. */
    default boolean promotesLearners() {
        return true;
    }

    /** Returns the checks for which the store or the cluster provides no basis. */
    default List<String> notJudged() {
        return List.of();
    }

    /** Returns what triggers the known bugs of the store's version, if that version is known. */
    default Optional<KnownBugTriggers> knownBugs() {
        return Optional.empty();
    }

    /** Returns whether a run is worth its time even if none of its faults can be injected. */
    default boolean runsWithoutFaults() {
        return false;
    }

    /** Returns what both allow. The other is not asked about a fault that this one lacks. */
    default Offer and(Offer other) {
        Offer first = this;
        return new Offer() {
            @Override
            public Optional<Lack> lacks(Capability capability) {
                return first.lacks(capability).or(() -> other.lacks(capability));
            }

            @Override
            public Optional<Lack> lacks(FaultKind kind) {
                return first.lacks(kind).or(() -> other.lacks(kind));
            }

            @Override
            public Optional<Lack> lacksSweeps() {
                return first.lacksSweeps().or(other::lacksSweeps);
            }

            @Override
            public boolean supports(String operation) {
                return first.supports(operation) && other.supports(operation);
            }

            @Override
            public boolean hasRealClients() {
                return first.hasRealClients() && other.hasRealClients();
            }

            @Override
            public boolean reveals(Moment trigger) {
                return first.reveals(trigger) && other.reveals(trigger);
            }

            @Override
            public boolean promotesLearners() {
                return first.promotesLearners() && other.promotesLearners();
            }

            @Override
            public List<String> notJudged() {
                return Stream.concat(first.notJudged().stream(), other.notJudged().stream())
                        .toList();
            }

            @Override
            public Optional<KnownBugTriggers> knownBugs() {
                return first.knownBugs().or(other::knownBugs);
            }

            @Override
            public boolean runsWithoutFaults() {
                return first.runsWithoutFaults() || other.runsWithoutFaults();
            }
        };
    }
}
