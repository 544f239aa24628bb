package io.minos.checker.measure.liveness;

import io.minos.checker.check.Ruling;
import io.minos.checker.check.facts.ServiceErrors;
import io.minos.checker.history.Action;
import io.minos.checker.history.F;
import io.minos.checker.history.History;
import io.minos.checker.history.Operation;
import io.minos.checker.verdict.Anomaly;
import io.minos.checker.verdict.AnomalyKind;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** A node has recovered only if it can read what the store held before. New keys and probes do not show that. */
final class UnreadableData {
    private static final AnomalyKind UNREADABLE = new AnomalyKind(
            "unreadable-data",
            "Unreadable data",
            "a node serves, and cannot read its data",
            "Once every fault is healed, every node can read every key.");

    private record Subject(String prefix, boolean isSerializable) {}

    private UnreadableData() {}

    /**
     * Judges the final reads of a node that has served since the heal.
     *
     * @param when the words for the time since the heal
     */
    static void check(History history, String node, String when, Ruling ruling) {
        Map<Subject, List<Operation>> reads = new LinkedHashMap<>();
        for (Operation one : history.operations()) {
            if (one.f().equals(F.FINAL_READ) && node.equals(one.node()) && one.action() instanceof Action.Range range) {
                reads.computeIfAbsent(new Subject(range.prefix(), range.serializable()), any -> new ArrayList<>())
                        .add(one);
            }
        }
        reads.values().removeIf(attempts -> attempts.stream().anyMatch(Operation::ok));
        for (Map.Entry<Subject, List<Operation>> failed : reads.entrySet()) {
            List<Operation> attempts = failed.getValue();
            Operation first = attempts.get(0);
            Operation last = attempts.get(attempts.size() - 1);
            Duration length = Duration.ofNanos(last.invokedNanos() - first.invokedNanos());
            String keys = failed.getKey().prefix().isEmpty()
                    ? "its keys"
                    : "the keys " + failed.getKey().prefix() + "*";
            String error = " (last error: " + last.errorInWords() + ")";
            // A read of many keys may time out because the machine is slow, but a refusal is the store's own word.
            if (length.compareTo(RecoveryCheck.bound(history)) >= 0
                    && attempts.stream().noneMatch(ServiceErrors::isTimeout)) {
                Anomaly found = new Anomaly(
                                UNREADABLE,
                                node + " served other requests " + when + ", but refused to read "
                                        + keys + " " + attempts.size() + " times in "
                                        + length.toSeconds() + " s" + error + ".",
                                null,
                                List.of(first.index(), last.index()),
                                List.of(first.describe() + ".", last.describe() + "."))
                        .at(List.of(node));
                Starvation.of(history, first.invokedNanos(), last.invokedNanos())
                        .report(found, ruling);
                return;
            }
            ruling.doubt(node + " did not read " + keys + " " + when + error);
        }
    }
}
