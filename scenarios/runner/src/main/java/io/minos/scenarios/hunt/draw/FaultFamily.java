package io.minos.scenarios.hunt.draw;

import io.minos.checker.history.index.FaultTrait;
import io.minos.nemesis.cluster.Capability;
import io.minos.nemesis.fault.FaultKind;
import io.minos.nemesis.fault.FaultSpec;
import io.minos.nemesis.fault.definition.DrawRule;
import io.minos.nemesis.fault.definition.DrawRule.Role;
import io.minos.nemesis.fault.definition.FaultDefinition;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/** The kinds of fault that do the same to a store. A kind's family follows from its definition. */
public enum FaultFamily {
    KILL,
    POWER_CUT,
    STALL,
    PARTITION,
    BAD_LINKS,
    LOST_CLIENTS,
    SLOW_DISK,
    DISK_ERROR,
    FULL_DISK,
    WRONG_CLOCK,
    NEW_ADDRESS,
    SHORT_MEMORY,
    DAMAGED_FILES,
    MAINTENANCE,
    LEADER_TRANSFER,
    GRACEFUL_STOP,
    MEMBER_CHANGE;

    public static Optional<FaultFamily> of(FaultSpec fault) {
        return of(fault.kindsToCover().stream().map(FaultKind::text).toList());
    }

    /** @param kinds a fault's own kind and those that it amounts to, which give a fault at an I/O point its family */
    static Optional<FaultFamily> of(List<String> kinds) {
        List<FaultKind> known = kinds.stream()
                .flatMap(text ->
                        Stream.of(FaultKind.values()).filter(kind -> kind.text().equals(text)))
                .toList();
        return known.stream().flatMap(kind -> of(kind).stream()).findFirst();
    }

    /** A kind has no family if no hunt draws it, or if Minos does not know what it does, as with a failpoint. */
    public static Optional<FaultFamily> of(FaultKind kind) {
        FaultDefinition fault = kind.definition();
        Optional<Role> role = fault.drawRule().map(DrawRule::role);
        if (fault.has(FaultTrait.DAMAGES_FILES)) return Optional.of(DAMAGED_FILES);
        if (role.isEmpty() || role.get() == Role.EXCLUSIVE || fault.has(FaultTrait.SETS_FAILPOINT)) {
            return Optional.empty();
        }
        if (fault.has(FaultTrait.CHANGES_MEMBERS)) return Optional.of(MEMBER_CHANGE);
        if (fault.capabilities().contains(Capability.ADDRESSES)) return Optional.of(NEW_ADDRESS);
        if (fault.uses(FaultDefinition.Mechanism.MEMORY_LIMIT)) return Optional.of(SHORT_MEMORY);
        return Optional.ofNullable(
                        switch (fault.part()) {
                            case PROCESS ->
                                fault.has(FaultTrait.CRASHES)
                                        ? KILL
                                        : fault.has(FaultTrait.STALLS) ? STALL : GRACEFUL_STOP;
                            case DISK ->
                                fault.has(FaultTrait.FILLS_DISK)
                                        ? FULL_DISK
                                        : fault.has(FaultTrait.STALLS) ? SLOW_DISK : DISK_ERROR;
                            case LINKS, NAMES -> role.get() == Role.OUTAGE ? PARTITION : BAD_LINKS;
                            case CLIENTS -> LOST_CLIENTS;
                            case CLOCK -> WRONG_CLOCK;
                            case MEMBERSHIP ->
                                fault.capabilities().contains(Capability.LEADER) ? LEADER_TRANSFER : MAINTENANCE;
                            case COMMANDS -> null;
                        })
                .map(family -> fault.has(FaultTrait.LOSES_UNSYNCED_DATA) ? POWER_CUT : family);
    }

    public Condition condition() {
        return new Condition(
                name().toLowerCase(Locale.ROOT).replace('_', '-'),
                compareTo(MAINTENANCE) < 0 ? Condition.Dimension.FAULT : Condition.Dimension.ACTION);
    }

    /** Returns whether its node starts again afterwards. */
    private boolean restarts() {
        return this == KILL || this == POWER_CUT || this == GRACEFUL_STOP || this == NEW_ADDRESS;
    }

    /** Returns whether its node misses the writes that the other nodes acknowledge meanwhile. */
    boolean takesNodeAway() {
        return restarts() || this == STALL || this == PARTITION || this == MEMBER_CHANGE || this == DAMAGED_FILES;
    }

    /** Returns whether it is one request, and so is over with the store's answer. */
    boolean isRequest() {
        return this == MAINTENANCE || this == LEADER_TRANSFER;
    }
}
