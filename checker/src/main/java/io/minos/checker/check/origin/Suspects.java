package io.minos.checker.check.origin;

import io.minos.checker.history.History;
import io.minos.checker.history.Quantity;
import io.minos.checker.history.index.DroppedChange;
import io.minos.checker.history.index.EventIndex;
import io.minos.checker.history.index.FaultTrait;
import io.minos.checker.history.index.RecordedFault;
import io.minos.checker.verdict.Origin;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Finds the faults that can have caused a damage within a span of time. */
public final class Suspects {
    /** After a heal, nodes elect a leader and catch up, which is still the fault's doing. */
    public static final long AFTERMATH_NANOS = 1_000_000_000L;
    /** A client may feel a fault before the nemesis notes that it has struck. */
    private static final long NOTICE_NANOS = 200_000_000L;

    private static final int DROPPED_MAX = 3;
    private static final FaultTrait[] OF_DISK = {
        FaultTrait.FAILS_DISK, FaultTrait.FILLS_DISK, FaultTrait.WRITE_PROTECTS_DISK
    };

    private Suspects() {}

    /** A fault without evidence may have had an effect all the same. */
    public static List<RecordedFault> injected(History history) {
        return EventIndex.of(history).faults().stream()
                .filter(RecordedFault::wasInjected)
                .sorted(Comparator.comparingLong(fault -> fault.record().effectNanos()))
                .toList();
    }

    public static List<Origin.Suspect> between(long rightNanos, long wrongNanos, List<String> nodes, History history) {
        List<RecordedFault> before = injected(history).stream()
                .filter(fault -> fault.injectedNanos() <= wrongNanos
                        && fault.record().effectNanos() - NOTICE_NANOS <= wrongNanos)
                .toList();
        Set<RecordedFault> within = before.stream()
                .filter(fault -> fault.healedNanos() >= rightNanos - AFTERMATH_NANOS)
                .collect(Collectors.toSet());
        return before.stream()
                .filter(fault -> within.contains(fault)
                        || showsAt(fault, before).filter(within::contains).isPresent())
                .map(fault -> new Origin.Suspect(fault.id(), family(fault), dropped(fault, nodes)))
                .toList();
    }

    /** A node answers from its memory, so what a failing disk has done to its files shows at its next start. */
    public static Optional<RecordedFault> showsAt(RecordedFault disk, List<RecordedFault> all) {
        return !disk.mayHave(OF_DISK)
                ? Optional.empty()
                : all.stream()
                        .skip(all.indexOf(disk) + 1L)
                        .filter(later -> later.mayHave(FaultTrait.ENDS_PROCESS)
                                && !Collections.disjoint(later.targets(), disk.targets()))
                        .findFirst();
    }

    public static String family(RecordedFault fault) {
        if (fault.mayHave(FaultTrait.DAMAGES_FILES)) return "file damage";
        if (fault.mayHave(FaultTrait.LOSES_UNSYNCED_DATA)) return "power loss";
        if (fault.mayHave(OF_DISK)) return "disk fault";
        if (fault.mayHave(FaultTrait.CHANGES_MEMBERS)) return "member change";
        if (fault.mayHave(FaultTrait.CHANGES_VERSION)) return "upgrade";
        if (fault.mayHave(FaultTrait.SKEWS_CLOCK)) return "clock skew";
        if (fault.mayHave(FaultTrait.ENDS_PROCESS)) return "restart";
        // To its peers, a node that stalls is a node that they cannot reach.
        return fault.mayHave(FaultTrait.CUTS_LINKS, FaultTrait.STALLS)
                ? "isolation"
                : fault.record().kind();
    }

    private static List<String> dropped(RecordedFault fault, List<String> nodes) {
        List<DroppedChange> all = fault.droppedChanges().stream()
                .filter(change -> change.kind() != DroppedChange.Kind.UNKNOWN)
                .sorted(Comparator.comparing(change -> !nodes.contains(change.node())))
                .toList();
        long more =
                all.stream().skip(DROPPED_MAX).mapToLong(DroppedChange::count).sum();
        return Stream.concat(
                        all.stream().limit(DROPPED_MAX).map(Suspects::words),
                        Stream.of(Quantity.of(more, "other change")).filter(any -> more > 0))
                .toList();
    }

    private static String words(DroppedChange change) {
        String kind = change.kind() == DroppedChange.Kind.ATTRIBUTE
                ? "attribute change"
                : change.kind().text();
        return Quantity.of(change.count(), kind) + " of " + change.node() + "'s " + change.pathAfterCrash()
                + (change.kind() == DroppedChange.Kind.RENAME && !change.to().isEmpty()
                        ? " to " + change.to()
                        : change.formerPath());
    }
}
