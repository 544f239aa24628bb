package io.minos.checker.rule.durability;

import io.minos.checker.check.Check;
import io.minos.checker.check.Guarantees;
import io.minos.checker.check.Ruling;
import io.minos.checker.check.facts.AgedStore;
import io.minos.checker.check.facts.Changes;
import io.minos.checker.check.facts.FinalValues;
import io.minos.checker.check.facts.LossWindows;
import io.minos.checker.history.Action;
import io.minos.checker.history.F;
import io.minos.checker.history.History;
import io.minos.checker.history.Operation;
import io.minos.checker.history.Quantity;
import io.minos.checker.linear.Budget;
import io.minos.checker.verdict.AnomalyKind;
import io.minos.checker.verdict.CheckResult;
import io.minos.checker.workload.PlannedWorkloads;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * Compares the final reads of the ballast with its writes. The writes of a key do not overlap, so no order has to be
 * searched for. {@link Convergence} compares the nodes' own states.
 */
public final class BallastCheck implements Check {
    private static final String GUARANTEE = "A cold key keeps the state that its last write gave it.";
    private static final AnomalyKind LOST =
            new AnomalyKind("cold-key-lost", "Lost cold key", "a cold key disappears", GUARANTEE);
    private static final AnomalyKind REVERTED = new AnomalyKind(
            "cold-key-reverted", "Reverted cold key", "a value that was overwritten or deleted comes back", GUARANTEE);
    private static final AnomalyKind DAMAGED =
            new AnomalyKind("cold-key-damaged", "Damaged cold key", "a cold key gets another value", GUARANTEE);

    @Override
    public String name() {
        return BallastWorkload.KIND;
    }

    @Override
    public boolean concerns(History history) {
        return history.run().path(PlannedWorkloads.PREFIXES).has(BallastWorkload.PREFIX)
                && !history.run().path(PlannedWorkloads.WORKLOADS).path(name()).has("checks");
    }

    @Override
    public CheckResult check(History history, Budget budget) {
        Ruling ruling = new Ruling(name(), GUARANTEE, history);
        Map<String, List<Changes.Change>> byKey = new LinkedHashMap<>();
        // A delete that found nothing has changed nothing, but it still is the last word on its key.
        history.operations(Action.Write.class, Action.Delete.class).stream()
                .filter(write -> !write.failed())
                .flatMap(write -> Changes.requested(write).stream())
                .filter(change -> change.key().startsWith(BallastWorkload.PREFIX))
                .forEach(change -> byKey.computeIfAbsent(change.key(), key -> new ArrayList<>())
                        .add(change));
        byKey.values().removeIf(changes -> !changes.get(0).operation().ok());
        long unread = 0;
        for (List<Changes.Change> changes : byKey.values()) {
            List<FinalValues.Shown> finals =
                    FinalValues.of(history).of(changes.get(0).key());
            finals.forEach(shown -> compare(changes, shown, history, ruling));
            unread += finals.isEmpty() ? 1 : 0;
        }
        if (byKey.isEmpty()) ruling.doubt("no write of the data that fills the store before the load succeeded");
        if (AgedStore.isPlanned(history) && history.notes(F.AGED).isEmpty()) {
            ruling.doubt("the store was to be aged, and did not serve its old keys before the load");
        }
        history.notes(F.AGED).stream()
                .flatMap(note -> note.value().optional(AgedStore.STATE_UNUSED).stream())
                .forEach(why -> ruling.doubt("the run did not start from the kept state that its scenario names,"
                        + " because " + why.asText() + "; to age a new store instead, write 'aged: true'"));
        if (unread > 0) ruling.doubt("no final read covers " + Quantity.of(unread, "key") + " written before the load");
        ruling.fact("keys", byKey.size());
        ruling.proved();
        return ruling.result(Quantity.of(byKey.size(), "cold key") + " read back, "
                + byKey.values().stream().filter(changes -> changes.size() > 1).count()
                + " of them overwritten or deleted");
    }

    private static void compare(List<Changes.Change> changes, FinalValues.Shown shown, History history, Ruling ruling) {
        String key = changes.get(0).key();
        int source = changes.size() - 1;
        while (source >= 0 && !Objects.equals(changes.get(source).value(), shown.value())) {
            source--;
        }
        if (source < 0 && shown.value() != null) {
            ruling.anomaly(
                    DAMAGED,
                    "In the end " + key + " has a value that was never written to it.",
                    key,
                    changes.get(changes.size() - 1).operation(),
                    shown.read());
            return;
        }
        for (Changes.Change later : changes.subList(source + 1, changes.size())) {
            Operation write = later.operation();
            if (!write.ok()
                    || (source >= 0 && !replaces(write, changes.get(source).operation(), history))) {
                continue;
            }
            if (!LossWindows.of(history).mayUndo(write).isEmpty()) {
                ruling.lost(List.of(write.index()));
            } else if (!FinalValues.of(history).isDue(write, shown.read())) {
                ruling.doubt("the final reads miss data that was written before the load, but they came"
                        + " while the store was still allowed to catch up");
            } else {
                ruling.anomaly(
                        shown.value() == null ? LOST : REVERTED,
                        key + " was "
                                + (later.value() == null ? "deleted" : "written") + " before the load, and in the end "
                                + shown.read().answeredBy()
                                + (shown.value() == null ? " does not have it." : " shows an earlier value."),
                        key,
                        write,
                        shown.read());
                return;
            }
        }
    }

    /** Without linearizability, only the writes of one session have an order. */
    private static boolean replaces(Operation later, Operation earlier, History history) {
        return earlier.ok()
                && (Guarantees.of(history).hasLinearizableReads()
                        || later.process().equals(earlier.process()));
    }
}
