package io.minos.checker.rule.weak;

import io.minos.checker.check.facts.RegisterAccess;
import io.minos.checker.history.Operation;
import io.minos.checker.history.Sorted;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Finds the reads of one register that miss a write which was acknowledged before they began. */
final class MissedWrites {
    private final List<RegisterAccess> acknowledged;
    /** By value: the event from which on it is certain that the value has been written. */
    private final Map<String, Long> knownAt = new HashMap<>();
    /** By the invocation of a delete: when it and all earlier ones had completed. */
    private final TreeMap<Long, Long> deletesCompleted = new TreeMap<>();

    /** @param accesses of one key, to which no value is written twice */
    MissedWrites(List<RegisterAccess> accesses) {
        acknowledged =
                accesses.stream().filter(RegisterAccess::isAcknowledgedWrite).toList();
        long deleted = -1;
        for (RegisterAccess access : accesses) {
            long completed = access.operation().completed();
            if (access.written() != null) knownAt.merge(access.written(), completed, Math::min);
            if (access.observes() && access.expected() != null) knownAt.merge(access.expected(), completed, Math::min);
            if (access.mayDelete()) {
                deleted = Math.max(deleted, completed);
                deletesCompleted.put(access.operation().index(), deleted);
            }
        }
    }

    /** Returns the writes that began after the observed value was written and completed before the read began. */
    Stream<RegisterAccess> by(Operation read, @Nullable String observed) {
        Map.Entry<Long, Long> deletes = deletesCompleted.lowerEntry(read.completed());
        long written = observed != null
                ? knownAt.getOrDefault(observed, Operation.NEVER)
                : deletes == null ? -1 : deletes.getValue();
        int from = Sorted.firstNotBelow(
                written, acknowledged, write -> write.operation().index());
        return acknowledged.subList(from, acknowledged.size()).stream()
                .takeWhile(write -> write.operation().index() < read.index())
                .filter(write -> write.operation().completed() < read.index());
    }
}
