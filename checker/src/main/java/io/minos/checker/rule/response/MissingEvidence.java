package io.minos.checker.rule.response;

import io.minos.checker.history.Datum;
import io.minos.checker.history.imported.Accesses;
import io.minos.checker.history.imported.FinalReadSelection;
import io.minos.checker.history.imported.Recorded;
import io.minos.checker.history.imported.Recording;
import io.minos.checker.history.imported.Refusals;
import io.minos.checker.verdict.CheckResult;
import io.minos.checker.verdict.Verdict;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Says why a recorded history is too poor for a VALID. A store that does nothing contradicts no model. */
public final class MissingEvidence {
    /** So many requests of one type that all go unserved are no bad luck. */
    private static final int UNSERVED_MIN = 10;

    private MissingEvidence() {}

    /**
     * Returns the reasons, a sentence each; none if the history has enough.
     *
     * @param isSet whether a final read is needed, unless the history asks for single elements or removes some
     */
    public static List<String> in(Recording recording, boolean isSet) {
        // The writes of an initial value have negative indices.
        List<Recorded> operations = recording.operations().stream()
                .filter(operation -> operation.index() >= 0)
                .toList();
        if (operations.isEmpty()) return List.of();
        if (operations.stream().noneMatch(Recorded::ok)) {
            return List.of("no operation succeeded, of " + operations.size() + commonestError(operations));
        }
        List<String> missing = new ArrayList<>();
        List<Recorded> writes = operations.stream().filter(Accesses::writes).toList();
        boolean readsOfInitialValue =
                writes.isEmpty() && operations.size() < recording.operations().size();
        if (!readsOfInitialValue && writes.stream().noneMatch(Recorded::ok) && !anyTookEffect(writes, recording)) {
            missing.add(
                    writes.isEmpty()
                            ? "the history has no write"
                            : "no write succeeded, of " + writes.size() + commonestError(writes));
        }
        List<Recorded> reads = operations.stream().filter(Accesses::reads).toList();
        if (!reads.isEmpty() && reads.stream().allMatch(MissingEvidence::endedInError)) {
            missing.add("no read succeeded, of " + reads.size() + commonestError(reads));
        }
        if (missing.isEmpty()) missing.addAll(unserved(writes, recording));
        if (missing.isEmpty() && neverObserved(writes, operations)) {
            missing.add("no response shows a written value, of " + writes.size() + " writes");
        }
        if (isSet && operations.stream().allMatch(operation -> operation.f().matches("add|read"))) {
            recording
                    .objects()
                    .forEach(object ->
                            missing.addAll(FinalReadSelection.of(object, false).missing()));
        }
        return missing;
    }

    /** Returns the result for a file that is cut off: a pass of a part is no pass of the history. */
    public static CheckResult cutOff(CheckResult result) {
        return doubted(result, "the file is cut off; to check only its whole events, remove the rest");
    }

    /** Returns UNKNOWN in place of a pass whose search gave up. */
    public static CheckResult unlessDecided(CheckResult result) {
        return result.whySearchGaveUp().map(why -> doubted(result, why)).orElse(result);
    }

    /** Returns UNKNOWN for this reason in place of a pass, and any other result as it is. */
    public static CheckResult doubted(CheckResult result, String reason) {
        return result.verdict() != Verdict.VALID
                ? result
                : new CheckResult(
                                result.check(),
                                result.promise(),
                                Verdict.UNKNOWN,
                                reason,
                                List.of(),
                                0,
                                result.resting(CheckResult.Basis.NO_ANOMALY_FOUND)
                                        .facts(),
                                result.millis())
                        .withPassed();
    }

    private static List<String> unserved(List<Recorded> writes, Recording recording) {
        Map<String, List<Recorded>> byF =
                writes.stream().collect(Collectors.groupingBy(Recorded::f, TreeMap::new, Collectors.toList()));
        return byF.values().stream()
                .filter(all -> all.size() >= UNSERVED_MIN)
                .filter(all -> all.stream().noneMatch(write -> write.ok() || Refusals.mayBeAnswer(write)))
                .filter(all -> !anyTookEffect(all, recording))
                .map(all -> "no " + all.get(0).f() + " succeeded, of " + all.size() + commonestError(all))
                .toList();
    }

    /** A store that acknowledges writes and drops them is only found by a response that depends on them. */
    private static boolean neverObserved(List<Recorded> writes, List<Recorded> operations) {
        List<Recorded> acknowledged = writes.stream().filter(Recorded::ok).toList();
        return acknowledged.size() >= UNSERVED_MIN
                && acknowledged.stream()
                        .allMatch(write -> write.f().matches("write|put|append|enqueue|txn")
                                && (write.answered() instanceof Datum.Scalar
                                        || write.answer().equals(write.argument())))
                && operations.stream()
                        .allMatch(operation -> Accesses.observed(operation).isEmpty());
    }

    private static boolean endedInError(Recorded operation) {
        return operation.failed() || !operation.ok() && !operation.error().equals(Datum.NIL);
    }

    /** An indeterminate write has succeeded if a response shows its value. */
    private static boolean anyTookEffect(List<Recorded> writes, Recording recording) {
        Set<String> values = new HashSet<>();
        writes.stream().filter(write -> !write.failed()).forEach(write -> values.addAll(Accesses.written(write)));
        // What the store held anyway shows nothing: its initial value, an acknowledged write, a counter's 0.
        recording.operations().stream()
                .filter(Recorded::ok)
                .forEach(acknowledged -> Accesses.written(acknowledged).forEach(values::remove));
        if (writes.stream().anyMatch(write -> write.f().equals("add"))) values.remove("0");
        return recording.operations().stream()
                .flatMap(operation -> Accesses.observed(operation).stream())
                .anyMatch(values::contains);
    }

    private static String commonestError(List<Recorded> operations) {
        Map<String, Long> counts = operations.stream()
                .map(Recorded::error)
                .filter(error -> !error.equals(Datum.NIL))
                .collect(Collectors.groupingBy(Datum::toString, TreeMap::new, Collectors.counting()));
        return counts.entrySet().stream()
                .max(Map.Entry.comparingByValue())
                .map(error -> " (most often " + error.getKey() + ")")
                .orElse("");
    }
}
