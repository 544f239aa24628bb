package io.minos.scenarios.shrink;

import io.minos.nemesis.fault.FaultKind;
import io.minos.nemesis.fault.FaultSpec;
import io.minos.scenarios.scenario.BlastRadius;
import io.minos.scenarios.scenario.Scenario;
import io.minos.scenarios.store.SettingRange;
import io.minos.scenarios.store.Stores;
import java.io.IOException;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * Keeps a smaller scenario within what the store guarantees. Otherwise the search would find the same fingerprint for a
 * reason that is no bug: the only node of a cluster loses data when it is wiped, and is unavailable when it is paused.
 */
final class GuaranteeBounds {
    /**
     * The kinds that destroy nothing that was synced and change no members, so they may hit any share of the nodes. A
     * kind that is not listed, such as a command of the user's, is assumed to need a majority that it spares.
     */
    private static final Set<FaultKind> FOR_ALL_NODES = EnumSet.of(FaultKind.KILL, FaultKind.PAUSE, FaultKind.POWER_CUT,
            FaultKind.CLIENT_PARTITION, FaultKind.DISK_FULL, FaultKind.SLOW_DISK, FaultKind.DISK_ERROR,
            FaultKind.READ_ONLY_DISK, FaultKind.CLOCK_JUMP, FaultKind.CLOCK_DRIFT, FaultKind.COMPACT,
            FaultKind.DEFRAGMENT, FaultKind.SNAPSHOT, FaultKind.RESTORE, FaultKind.ROLLING_RESTART, FaultKind.UPGRADE,
            FaultKind.FAILPOINT, FaultKind.IO_POINT, FaultKind.STALL_THREAD, FaultKind.CPU_THROTTLE,
            FaultKind.TRANSFER_LEADER);

    private GuaranteeBounds() {}

    /** Returns whether {@code smaller} asks no more of the store than {@code larger} does. */
    static boolean hold(Scenario larger, Scenario smaller) {
        boolean needsMajority = !smaller.limits().isEmpty()
                || smaller.faults().stream().anyMatch(GuaranteeBounds::needsMajority);
        if (!needsMajority) {
            return true;
        }
        BlastRadius before = BlastRadius.of(larger);
        BlastRadius after = BlastRadius.of(smaller);
        return 2 * after.nodes() < after.ofNodes()
                || (after.ofNodes() == before.ofNodes() && after.nodes() <= before.nodes());
    }

    private static boolean needsMajority(FaultSpec fault) {
        // A store may refuse to start on a torn record, and then needs the other nodes.
        return !(FOR_ALL_NODES.contains(fault.kind()) || fault.kind().isBetweenNodes())
                || "torn-write".equals(fault.parameters().get("action"));
    }

    /**
     * Returns the flags that may be dropped, in groups that only go together. etcd keeps its guarantees with all its
     * defaults. Another store may keep them only because of a flag, as Redis does with {@code appendfsync}, so only
     * those go whose default it declares as a choice. A limit on outages may rest on any timeout.
     */
    static List<Set<String>> optionalFlags(Scenario scenario) {
        Set<String> flags = new TreeSet<>(scenario.cluster().flags().keySet());
        if (flags.isEmpty() || !scenario.limits().isEmpty()) {
            return List.of();
        }
        List<Set<String>> groups = new ArrayList<>();
        for (SettingRange range : ranges(scenario.cluster().target())) {
            Set<String> group = range.choices().stream().flatMap(choice -> choice.keySet().stream())
                    .filter(flags::contains).collect(Collectors.toSet());
            if (range.choices().contains(Map.<String, String>of()) && flags.removeAll(group)) {
                groups.add(group);
            }
        }
        if (scenario.cluster().target().matches("(?s)(etcd|reference)(:.*)?")) {
            flags.forEach(flag -> groups.add(Set.of(flag)));
        }
        return groups;
    }

    private static List<SettingRange> ranges(String target) {
        try {
            return Stores.program(target).settingRanges();
        } catch (IOException notInstalled) {
            return List.of(); // its runs will be refused, with the reason
        }
    }
}
