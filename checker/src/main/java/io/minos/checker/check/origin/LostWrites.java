package io.minos.checker.check.origin;

import io.minos.checker.history.CustomAction;
import io.minos.checker.history.F;
import io.minos.checker.history.History;
import io.minos.checker.history.Operation;
import io.minos.checker.history.index.RecordedFault;
import io.minos.checker.verdict.Anomaly;
import io.minos.checker.verdict.Extent;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Counts the acknowledged writes that anomalies show to be lost. A result lists only a few of those anomalies. */
public final class LostWrites {
    /** No later request replaces what these add, so their checks find each loss. */
    private static final Set<String> ADDITIONS = Set.of("add", "send", "enqueue", "broadcast");

    private final Map<Long, Operation> writes = new TreeMap<>();

    public void add(Anomaly anomaly, History history) {
        shownBy(anomaly, history).ifPresent(write -> writes.put(write.index(), write));
    }

    private static boolean isLoss(Anomaly anomaly) {
        return anomaly.kind().equals("lost");
    }

    public static Optional<Operation> shownBy(Anomaly anomaly, History history) {
        return anomaly.operations().stream()
                .filter(any -> isLoss(anomaly))
                .map(history::operation)
                .flatMap(Optional::stream)
                .filter(LostWrites::isAcknowledgedWrite)
                .max(Comparator.comparingLong(Operation::index));
    }

    public static boolean isAcknowledgedWrite(Operation operation) {
        return operation.didChange() || (operation.ok() && ADDITIONS.contains(name(operation)));
    }

    /** Returns the name of a request without its workload. */
    public static String name(Operation operation) {
        return operation.action() instanceof CustomAction custom ? custom.name() : operation.f();
    }

    /** Returns null if no write is certainly lost. */
    public @Nullable Extent extent(History history) {
        if (writes.isEmpty()) return null;
        Set<String> kinds = writes.values().stream().map(Operation::f).collect(Collectors.toSet());
        String name = kinds.size() == 1 ? name(writes.values().iterator().next()) : F.WRITE;
        long all = history.operations().stream()
                .filter(one -> kinds.contains(one.f()))
                .filter(LostWrites::isAcknowledgedWrite)
                .count();
        // A dequeue without a response may have taken a message that seems lost.
        Set<String> keys =
                writes.values().stream().map(one -> one.action().firstKey()).collect(Collectors.toSet());
        long taken = history.operations().stream()
                .filter(one -> one.indefinite()
                        && name(one).equals("dequeue")
                        && keys.contains(one.action().firstKey()))
                .count();
        long lost = writes.size() - taken;
        if (lost <= 0) return null;
        boolean complete = ADDITIONS.contains(name) && taken == 0;
        Optional<RecordedFault> fault = likelyFault(Suspects.injected(history), lost);
        Optional<Map.Entry<String, Long>> node = fault.stream()
                .flatMap(likely -> during(likely, 0))
                .collect(Collectors.groupingBy(
                        write -> Objects.requireNonNullElse(write.answeredBy(), ""),
                        TreeMap::new,
                        Collectors.counting()))
                .entrySet()
                .stream()
                .filter(count -> isMost(count.getValue() - taken, lost))
                .findFirst();
        return new Extent(
                name,
                lost,
                all,
                complete,
                fault.map(RecordedFault::id).orElse(null),
                node.map(Map.Entry::getKey).orElse(null),
                node.map(count -> count.getValue() - taken).orElse(0L));
    }

    private Optional<RecordedFault> likelyFault(List<RecordedFault> faults, long lost) {
        long lastNanos = List.copyOf(writes.values()).get((int) lost - 1).invokedNanos();
        Optional<RecordedFault> next = faults.stream()
                .filter(fault -> fault.record().effectNanos() >= lastNanos)
                .findFirst();
        // Writes that reach up to the next fault are rather that fault's victims than the aftermath of the previous.
        long aftermath = next.filter(fault -> fault.record().effectNanos() - lastNanos < Suspects.AFTERMATH_NANOS)
                        .isPresent()
                ? 0
                : Suspects.AFTERMATH_NANOS;
        return faults.stream()
                .max(Comparator.comparingLong(fault -> during(fault, aftermath).count()))
                .filter(fault -> isMost(during(fault, aftermath).count(), lost))
                .or(() -> next);
    }

    private static boolean isMost(long part, long all) {
        return 3 * part >= 2 * all;
    }

    private Stream<Operation> during(RecordedFault fault, long aftermathNanos) {
        return writes.values().stream()
                .filter(write -> write.completedNanos() >= fault.record().effectNanos()
                        && write.completedNanos() - aftermathNanos <= fault.healedNanos());
    }
}
