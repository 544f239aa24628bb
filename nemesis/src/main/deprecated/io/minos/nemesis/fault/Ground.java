package io.minos.nemesis.fault;

import io.minos.nemesis.cluster.Capability;
import java.util.Collections;
import java.util.EnumSet;

/**
 * Where nodes are that faults can hit.
 *
 * @deprecated A fault declares its {@linkplain FaultKind#needs needs}, and the plan compares them with a cluster.
 */
@Deprecated
public enum Ground {
    HERE, HOSTS, ATTACHED, SIMULATOR;

    boolean has(FaultKind kind) {
        return switch (this) {
            case HERE -> Collections.disjoint(kind.needs(), EnumSet.of(Capability.PACKETS, Capability.ADDRESSES));
            case HOSTS -> Collections.disjoint(kind.needs(),
                    EnumSet.of(Capability.PROXIES, Capability.DISKS, Capability.SPARE_NODE, Capability.FAILPOINTS,
                            Capability.ADDRESSES));
            case ATTACHED -> EnumSet.of(Capability.LINKS, Capability.PACKETS, Capability.NAMES, Capability.COMMANDS)
                    .containsAll(kind.needs());
            case SIMULATOR -> kind != FaultKind.COMMAND && kind != FaultKind.CLOCK_DRIFT && kind != FaultKind.DISK_ERROR
                    && kind != FaultKind.READ_ONLY_DISK && kind != FaultKind.TORN_END && kind != FaultKind.ROLL_BACK
                    && kind.compareTo(FaultKind.TRANSFER_LEADER) <= 0;
        };
    }
}
