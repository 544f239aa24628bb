package io.minos.checker.rule.response;

import io.minos.checker.history.Datum;
import io.minos.checker.history.Quantity;
import io.minos.checker.history.imported.Accesses;
import io.minos.checker.history.imported.Recorded;
import io.minos.checker.history.imported.Recording;
import io.minos.checker.verdict.Anomaly;
import io.minos.checker.verdict.CheckResult;
import io.minos.checker.verdict.Impossible;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Names the cause of an anomaly that is a read of a failed write (Adya's G1a), or of a value that was never written.
 * A model sees no failed operations, and only says that the read fits nowhere. This changes the explanation and never the verdict.
 */
public final class FailedWrites {
    private static final Set<String> KINDS = Set.of("nonlinearizable", "revision-order", "phantom");
    private static final Set<String> COUNTER_KINDS = Set.of("out-of-bounds", "wrong-sum");

    /** Each operation of an anomaly costs a pass over the history, and no budget bounds that. */
    private static final int OPERATIONS_MAX = 200;

    private final Recording recording;
    private final Map<Long, Recorded> byIndex = new HashMap<>();

    public FailedWrites(Recording recording) {
        this.recording = recording;
        recording.operations().forEach(operation -> byIndex.put(operation.index(), operation));
    }

    public CheckResult namedIn(CheckResult invalid) {
        List<Anomaly> named = invalid.anomalies().stream().map(this::named).toList();
        String first = invalid.anomalies().get(0).summary();
        String more = invalid.reason().startsWith(first) ? invalid.reason().substring(first.length()) : "";
        return new CheckResult(
                invalid.check(),
                invalid.promise(),
                invalid.verdict(),
                named.get(0).summary() + more,
                named,
                invalid.anomalyCount(),
                invalid.violations(),
                invalid.facts(),
                invalid.millis());
    }

    private Anomaly named(Anomaly anomaly) {
        if (COUNTER_KINDS.contains(anomaly.kind())) return withFailedAdditions(anomaly);
        if (!KINDS.contains(anomaly.kind()) || anomaly.operations().size() > OPERATIONS_MAX) return anomaly;
        for (long index : anomaly.operations()) {
            Recorded read = byIndex.get(index);
            if (read == null) continue;
            List<Recorded> writes = earlierWrites(read);
            if (anomaly.operations().size() == 1 && readsUnwrittenValue(read, writes)) {
                return garbageRead(anomaly, read);
            }
            List<Recorded> failedWrites =
                    writes.stream().filter(Recorded::failed).toList();
            if (failedWrites.isEmpty()) continue;
            boolean appends = failedWrites.stream().anyMatch(write -> write.f().equals("append"));
            Set<String> failedValues = failedWrites.stream()
                    .flatMap(write -> Accesses.written(write).stream())
                    .collect(Collectors.toSet());
            for (String value : Accesses.observed(read)) {
                if (!appends && !failedValues.contains(value)) continue;
                // A phantom is about one element of the read, which is its key.
                if (anomaly.kind().equals("phantom") && !value.equals(anomaly.key())) continue;
                Optional<Recorded> failed = onlyFailedWriter(value, writes);
                if (failed.isPresent()) return abortedRead(anomaly, read, value, failed.get());
            }
        }
        return anomaly;
    }

    /** Of a register that had been written before the read began, so that its initial value is no explanation. */
    private static boolean readsUnwrittenValue(Recorded read, List<Recorded> writes) {
        return read.f().equals("read")
                && read.ok()
                && read.answered() instanceof Datum.Scalar value
                && writes.stream()
                        .anyMatch(write -> write.f().equals("write") && write.returned() < read.invoked() && write.ok())
                && writes.stream().noneMatch(write -> wrote(write, value.toString()));
    }

    private static Anomaly garbageRead(Anomaly anomaly, Recorded read) {
        String summary = "#" + read.index() + " read " + read.answered() + ", which no operation had written.";
        return new Anomaly(anomaly.kind(), summary, anomaly.key(), anomaly.operations(), List.of())
                .shaped(anomaly.shape())
                .with(new Impossible(read.index(), null, null));
    }

    private List<Recorded> earlierWrites(Recorded read) {
        return recording.operations().stream()
                .filter(write -> write.invoked() < read.returned()
                        && Objects.equals(write.key(), read.key())
                        && Accesses.writes(write))
                .toList();
    }

    private static Optional<Recorded> onlyFailedWriter(String value, List<Recorded> writes) {
        List<Recorded> failed = writes.stream()
                .filter(write -> write.failed() && wrote(write, value))
                .toList();
        if (failed.isEmpty()) return Optional.empty();
        Recorded last = failed.get(failed.size() - 1);
        boolean writtenByAnother = writes.stream()
                .anyMatch(write -> !write.failed()
                        && wrote(write, value)
                        && !Collections.disjoint(Accesses.written(write), Accesses.written(last)));
        return writtenByAnother ? Optional.empty() : Optional.of(last);
    }

    /** A text that is appended to holds what was written as a part. */
    private static boolean wrote(Recorded write, String observed) {
        return Accesses.written(write).stream()
                .anyMatch(write.f().equals("append") ? observed::contains : observed::equals);
    }

    private Anomaly abortedRead(Anomaly anomaly, Recorded read, String value, Recorded write) {
        String error = write.error().equals(Datum.NIL) ? "" : " (" + write.error() + ")";
        String summary = "#" + read.index() + " read " + value + ", but the write of it, #" + write.index()
                + ", had failed" + error + ".";
        List<Long> operations = Stream.of(write.index(), read.index()).sorted().toList();
        return new Anomaly(anomaly.kind(), summary, anomaly.key(), operations, List.of())
                .shaped(anomaly.shape())
                .with(new Impossible(read.index(), null, null));
    }

    /** A sum does not say which additions are in it, so the last failed ones are shown beside the read. */
    private Anomaly withFailedAdditions(Anomaly anomaly) {
        if (anomaly.operations().size() > 1) return anomaly;
        Recorded read = byIndex.get(anomaly.operations().get(0));
        List<Long> failed = earlierWrites(read).stream()
                .filter(Recorded::failed)
                .map(Recorded::index)
                .toList();
        if (failed.isEmpty()) return anomaly;
        List<Long> shown = failed.subList(Math.max(0, failed.size() - 3), failed.size());
        List<Long> operations =
                Stream.concat(shown.stream(), Stream.of(read.index())).sorted().toList();
        String write = byIndex.get(failed.get(0)).f().equals("transfer") ? "transfer" : "addition";
        String summary = anomaly.summary() + " " + Quantity.of(failed.size(), write) + " had failed before, the last #"
                + shown.get(shown.size() - 1) + ".";
        return new Anomaly(anomaly.kind(), summary, anomaly.key(), operations, List.of())
                .with(anomaly.impossible())
                .ofVariant(anomaly.variant());
    }
}
