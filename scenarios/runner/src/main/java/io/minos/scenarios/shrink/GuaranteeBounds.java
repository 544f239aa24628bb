package io.minos.scenarios.shrink;

import io.minos.checker.check.Guarantees;
import io.minos.checker.check.profile.StoreProfile;
import io.minos.checker.history.index.FaultTrait;
import io.minos.nemesis.fault.FaultKind;
import io.minos.nemesis.fault.FaultSpec;
import io.minos.nemesis.fault.definition.FaultDefinition;
import io.minos.scenarios.scenario.BlastRadius;
import io.minos.scenarios.scenario.Scenario;
import io.minos.scenarios.scenario.StoreTarget;
import io.minos.scenarios.store.SettingRange;
import io.minos.scenarios.store.StoreProgram;
import io.minos.scenarios.store.Stores;
import io.minos.scenarios.store.profile.ProgramProfile;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * Keeps a smaller scenario within what the store guarantees. Otherwise the search would find the same fingerprint for a
 * reason that is no bug: the only node of a cluster loses data when it is wiped, and is unavailable when it is paused.
 */
final class GuaranteeBounds {
    private GuaranteeBounds() {}

    /** Returns whether {@code smaller} asks no more of the store than {@code larger} does. */
    static boolean hold(Scenario larger, Scenario smaller) {
        boolean needsMajority =
                smaller.hasLimits() || smaller.allFaults().stream().anyMatch(GuaranteeBounds::needsMajority);
        if (!needsMajority) {
            return true;
        }
        BlastRadius before = BlastRadius.of(larger);
        BlastRadius after = BlastRadius.of(smaller);
        return 2 * after.nodes() < after.ofNodes()
                || (after.ofNodes() == before.ofNodes() && after.nodes() <= before.nodes());
    }

    /** A fault that destroys nothing that was synced and changes no members may hit any share of the nodes. */
    private static boolean needsMajority(FaultSpec fault) {
        FaultKind kind = fault.kind();
        return kind.definition().has(FaultTrait.DAMAGES_FILES, FaultTrait.CHANGES_MEMBERS, FaultTrait.RUNS_COMMAND)
                || kind.definition().part() == FaultDefinition.Part.NAMES
                // A store may refuse to start on a torn record, and then needs the other nodes.
                || "torn-write".equals(fault.parameters().get("action"));
    }

    /**
     * Returns the flags that may be dropped, in groups that only go together. etcd keeps its guarantees with all its
     * defaults. Another store may keep them only because of a flag, as Redis does with {@code appendfsync}, so only
     * those go whose default it declares as a choice. A limit on outages may rest on any timeout.
     */
    static List<Set<String>> optionalFlags(Scenario scenario) {
        Set<String> flags = new TreeSet<>(scenario.cluster().flags().keySet());
        if (flags.isEmpty() || scenario.hasLimits()) {
            return List.of();
        }
        List<Set<String>> groups = new ArrayList<>();
        Optional<StoreProgram> program = program(scenario.cluster().target());
        for (SettingRange range : program.map(StoreProgram::settingRanges).orElse(List.of())) {
            Set<String> group = range.choices().stream()
                    .flatMap(choice -> choice.keySet().stream())
                    .filter(flags::contains)
                    .collect(Collectors.toSet());
            if (range.choices().contains(Map.<String, String>of()) && flags.removeAll(group)) {
                groups.add(group);
            }
        }
        Optional<StoreProfile> profile = program.map(
                        found -> ProgramProfile.of(found.profile()).whole())
                .or(() -> StoreProfile.bundled(scenario.cluster().target().kind()));
        if (profile.filter(found -> ProgramProfile.of(found).settings().areOptional())
                .isPresent()) {
            flags.forEach(flag -> groups.add(Set.of(flag)));
        }
        return groups;
    }

    /** Returns what the store documents for the scenario's settings. */
    static Guarantees documented(Scenario scenario) {
        return scenario.cluster().isMaelstrom()
                ? Guarantees.UNSTATED
                : program(scenario.cluster().target())
                        .map(store ->
                                store.documentedPromises(scenario.cluster().flags()))
                        .orElse(Guarantees.UNSTATED);
    }

    static Optional<StoreProgram> program(StoreTarget target) {
        try {
            return Optional.of(Stores.program(target.toString()));
        } catch (IOException notInstalled) {
            return Optional.empty(); // its runs will be refused, with the reason
        }
    }
}
