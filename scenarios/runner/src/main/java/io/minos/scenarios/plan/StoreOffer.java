package io.minos.scenarios.plan;

import io.minos.nemesis.cluster.Capability;
import io.minos.nemesis.fault.Moment;
import io.minos.scenarios.internal.etcd.EtcdPhrases;
import io.minos.scenarios.scenario.KnownBugTriggers;
import io.minos.scenarios.store.StoreKind;
import io.minos.scenarios.store.StoreProgram;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/** What a store allows, wherever it runs. */
public final class StoreOffer implements Offer {

    private final Set<Capability> capabilities;
    private final Predicate<String> operations;
    private final Optional<StoreProgram> installed;

    private StoreOffer(Set<Capability> capabilities, Predicate<String> operations, Optional<StoreProgram> installed) {
        this.capabilities = capabilities;
        this.operations = operations;
        this.installed = installed;
    }

    public static StoreOffer of(StoreProgram program) {
        return new StoreOffer(program.capabilities(), program::answers, Optional.of(program));
    }

    /** Returns what the store allows once it is installed with all its tools. */
    public static Offer declaredBy(StoreKind kind) {
        Offer offer = new StoreOffer(kind.capabilitiesOnceInstalled(), kind::wouldAnswer, Optional.empty());
        return kind.wouldBeSingleNode() ? Plan.SINGLE_NODE.and(offer) : offer;
    }

    @Override
    public Optional<Lack> lacks(Capability capability) {
        boolean hidesLeader = capability == Capability.LEADER && !installed.map(StoreProgram::tellsLeader).orElse(true);
        if (hidesLeader || (Capability.ofStores().contains(capability) && !capabilities.contains(capability))) {
            return Lack.byNature("needs " + describe(capability) + ", which the store does not have");
        }
        return installed.flatMap(program -> program.missing(capability)).flatMap(Lack::withRemedy);
    }

    private static String describe(Capability capability) {
        return switch (capability) {
            case CLOCKS -> "a request that shows the node's wall clock";
            case NAMES -> "a configuration that names its peers by host name";
            case LEADER -> "a request that names the leader";
            case MEMBERS -> EtcdPhrases.MEMBERSHIP_API;
            case FAILPOINTS -> "gofail's failpoints";
            default -> EtcdPhrases.MAINTENANCE_API;
        };
    }

    @Override
    public boolean supports(String operation) {
        return operations.test(operation);
    }

    @Override
    public boolean reveals(Moment trigger) {
        return trigger instanceof Moment.Recovered || installed.map(program -> program.tells(trigger)).orElse(true);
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
