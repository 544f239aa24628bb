package io.minos.scenarios.run.ageing;

import io.minos.checker.history.index.FaultTrait;
import io.minos.nemesis.cluster.Capability;
import io.minos.nemesis.fault.FaultKind;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/** Tells kinds of state apart by the faults whose traces their files may have. */
final class FaultFamilies {
    private static final Map<FaultTrait, String> FAMILIES = Map.of(
            FaultTrait.ENDS_PROCESS, "crashes",
            FaultTrait.LOSES_UNSYNCED_DATA, "power cuts",
            FaultTrait.FILLS_DISK, "disk errors",
            FaultTrait.FAILS_DISK, "disk errors",
            FaultTrait.WRITE_PROTECTS_DISK, "disk errors",
            FaultTrait.CUTS_LINKS, "partitions");

    private FaultFamilies() {}

    /** Returns the earlier families with those of further faults, in order. */
    static List<String> after(List<String> earlier, Collection<FaultKind> faults) {
        Set<String> families = new TreeSet<>(earlier);
        FAMILIES.forEach((trait, family) -> {
            if (faults.stream().anyMatch(kind -> kind.definition().has(trait))) families.add(family);
        });
        return List.copyOf(families);
    }

    /** Returns whether the fault leaves the same members at the same addresses, with files that only they wrote. */
    static boolean keepsCluster(FaultKind kind) {
        return !kind.definition()
                        .has(
                                FaultTrait.DAMAGES_FILES,
                                FaultTrait.CHANGES_MEMBERS,
                                FaultTrait.ADDS_NODE,
                                FaultTrait.CHANGES_VERSION,
                                FaultTrait.SKEWS_CLOCK,
                                FaultTrait.RUNS_COMMAND)
                && Collections.disjoint(
                        kind.needs(),
                        List.of(Capability.MEMBERS, Capability.STANDBYS, Capability.COMMANDS, Capability.NAMES));
    }
}
