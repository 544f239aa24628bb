package io.minos.scenarios.sim;

import io.minos.nemesis.fault.FaultKind;
import java.util.List;

/** The simulator's faults: every kind that there is. */
final class SimulatedKinds {
    /** Of two faults that a seed draws for the same moment, the one whose kind stands here first comes first. */
    static final List<SimulatedKind> ALL = List.of(
            EndOfLife.KILL,
            EndOfLife.POWER_CUT,
            Sleep.PAUSE,
            BrokenLinks.PARTITION,
            BrokenLinks.PARTITION_ONE_WAY,
            BrokenLinks.CLIENT_PARTITION,
            BrokenLinks.LATENCY,
            BrokenLinks.LOSS,
            BrokenLinks.DUPLICATE,
            BrokenLinks.CLOG,
            BadDisk.SLOW_DISK,
            BadDisk.DISK_FULL,
            WrongClock.CLOCK_JUMP,
            LostDisk.BIT_FLIP,
            LostDisk.WIPE,
            OtherMembers.MEMBER_REPLACE,
            OtherMembers.MEMBER_ADD_LEARNER,
            OtherMembers.MEMBER_REMOVE,
            HandOver.TRANSFER_LEADER);

    private SimulatedKinds() {}

    static SimulatedKind of(FaultKind kind) {
        return ALL.stream()
                .filter(one -> one.kind() == kind)
                .findFirst()
                .orElseThrow(() -> new IllegalStateException(
                        "the simulator has no " + kind.text() + ": give it a line in SimulatedKinds"));
    }
}
