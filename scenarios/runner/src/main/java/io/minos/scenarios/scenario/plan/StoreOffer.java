package io.minos.scenarios.scenario.plan;

import io.minos.nemesis.cluster.Capability;
import io.minos.nemesis.fault.FaultKind;
import io.minos.nemesis.fault.Moment;
import io.minos.nemesis.fault.OperatorAction;
import io.minos.scenarios.scenario.KnownBugTriggers;
import io.minos.scenarios.store.ReplicatedProgram;
import io.minos.scenarios.store.StoreKind;
import io.minos.scenarios.store.StoreProgram;
import io.minos.scenarios.store.support.StoreRequirements;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/** What a store allows, wherever it runs. */
public final class StoreOffer implements Offer {
    private final Set<Capability> capabilities;
    private final Predicate<String> operations;
    private final Optional<StoreProgram> installed;
    /** If the store declares any, they alone decide what operators can do. */
    private final Set<OperatorAction> actions;

    private StoreOffer(
            Set<Capability> capabilities,
            Predicate<String> operations,
            Optional<StoreProgram> installed,
            Set<OperatorAction> actions) {
        this.capabilities = capabilities;
        this.operations = operations;
        this.installed = installed;
        this.actions = actions;
    }

    public static StoreOffer of(StoreProgram program) {
        return new StoreOffer(
                program.capabilities(), program::answers, Optional.of(program), ReplicatedProgram.actionsOf(program));
    }

    /** Returns what the store allows once it is installed with all its tools. */
    public static Offer declaredBy(StoreKind kind) {
        Offer offer = new StoreOffer(
                kind.capabilitiesOnceInstalled(),
                kind::wouldAnswer,
                Optional.empty(),
                kind.operatorActionsOnceInstalled());
        return kind.wouldBeSingleNode() ? Plan.SINGLE_NODE.and(offer) : offer;
    }

    @Override
    public Optional<Lack> lacks(FaultKind kind) {
        Optional<OperatorAction> needed = kind.definition().action();
        if (needed.isPresent() && !actions.isEmpty() && !actions.contains(needed.get())) {
            return undeclared(needed.get());
        }
        return Offer.super.lacks(kind);
    }

    private static Optional<Lack> undeclared(OperatorAction action) {
        return Lack.byNature("needs the operator action " + action.text() + ", which the store does not declare");
    }

    @Override
    public boolean promotesLearners() {
        return !actions.contains(OperatorAction.REMOVE_MEMBER)
                || actions.containsAll(Set.of(OperatorAction.ADD_LEARNER, OperatorAction.PROMOTE));
    }

    @Override
    public Optional<Lack> lacks(Capability capability) {
        if (capability == Capability.CLOCKS) {
            return Optional.empty(); // A clock fault also has evidence if the store reports no clock.
        } else if (capability == Capability.DECLARED_ACTIONS) {
            return !actions.isEmpty() || (installed.isEmpty() && capabilities.contains(capability))
                    ? Optional.empty()
                    : Lack.byNature("needs an operator action that the store does not declare");
        } else if (capability == Capability.DOWNGRADES && !capabilities.contains(capability)) {
            return Lack.byNature("needs a request that prepares a downgrade, which the store does not have");
        } else if (capability == Capability.STANDBYS) {
            boolean promotes = installed.isEmpty() && actions.isEmpty()
                    ? capabilities.contains(capability)
                    : actions.contains(OperatorAction.PROMOTE) && !actions.contains(OperatorAction.ADD_LEARNER);
            return promotes
                    ? Optional.empty()
                    : Lack.byNature("needs an operator action that promotes a standby, which the store does not have");
        } else if (!actions.isEmpty() && (capability == Capability.MEMBERS || capability == Capability.OPERATORS)) {
            return capability == Capability.OPERATORS || actions.contains(OperatorAction.REMOVE_MEMBER)
                    ? Optional.empty()
                    : undeclared(OperatorAction.REMOVE_MEMBER);
        }
        boolean hidesLeader = capability == Capability.LEADER
                && !installed.map(StoreProgram::tellsLeader).orElse(true);
        if (hidesLeader || (Capability.ofStores().contains(capability) && !capabilities.contains(capability))) {
            return Lack.byNature("needs " + StoreRequirements.of(capability) + ", which the store does not have");
        }
        return installed.flatMap(program -> program.missing(capability)).flatMap(Lack::withRemedy);
    }

    @Override
    public boolean supports(String operation) {
        return operations.test(operation);
    }

    @Override
    public boolean reveals(Moment trigger) {
        Optional<Moment.Work> work = trigger instanceof Moment.During during
                ? Optional.of(during.work())
                : trigger instanceof Moment.After after ? Optional.of(after.work()) : Optional.empty();
        if (work.isPresent() && !actions.isEmpty()) {
            return actions.stream().anyMatch(action -> action.work() == work.get());
        }
        return trigger instanceof Moment.Recovered
                || installed.map(program -> program.tells(trigger)).orElse(true);
    }

    @Override
    public Optional<KnownBugTriggers> knownBugs() {
        return installed.map(KnownBugTriggers::of);
    }

    @Override
    public List<String> notJudged() {
        return installed.map(StoreProgram::notJudged).orElse(List.of());
    }
}
