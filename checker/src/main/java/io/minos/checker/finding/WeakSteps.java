package io.minos.checker.finding;

import io.minos.checker.certificate.RunSearch;
import io.minos.checker.check.Guarantees;
import io.minos.checker.history.History;
import io.minos.checker.rule.listappend.ListAppendCheck;
import io.minos.checker.rule.txn.Isolation;
import io.minos.checker.rule.weak.PrimaryCheck;
import io.minos.checker.rule.weak.WeakReads;
import io.minos.checker.txn.isolation.FoundOrder;
import io.minos.checker.txn.isolation.FoundOrder.Entry;
import io.minos.checker.txn.isolation.FoundOrders;
import io.minos.checker.workload.PlannedWorkloads;
import io.minos.verifier.action.KeyInstructions.Listing;
import io.minos.verifier.history.RecordedOperation;
import io.minos.verifier.history.RecordedOperation.Outcome;
import io.minos.verifier.replay.Allowances;
import io.minos.verifier.replay.CertificateStep;
import io.minos.verifier.replay.CertificateStep.Commit;
import io.minos.verifier.replay.CertificateStep.Deviate;
import io.minos.verifier.replay.CertificateStep.Perform;
import io.minos.verifier.replay.Deviation;
import io.minos.verifier.replay.Level;
import io.minos.verifier.replay.WeakScope;
import io.minos.verifier.store.SequentialStore;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.IntFunction;

/** Writes the orders that a check has found as the steps of one part of a certificate. It is not trusted. */
final class WeakSteps {
    /** A transaction of the order that begins at {@code base}. The orders follow each other on one line of time. */
    private record Placed(long base, Entry entry) {}

    /** @param step is given its own number */
    private record Timed(long time, IntFunction<CertificateStep> step) {}

    private final WeakScope scope;
    private final Allowances allowances;
    private final Map<Long, List<Placed>> placed = new HashMap<>();
    private final Map<String, Long> lastTimeOfProcess = new HashMap<>();
    private final List<Timed> timeline = new ArrayList<>();

    private WeakSteps(WeakScope scope, Allowances allowances, List<FoundOrder> orders) {
        this.scope = scope;
        this.allowances = allowances;
        for (int i = 0; i < orders.size(); i++) {
            for (Entry entry : orders.get(i).entries()) {
                placed.computeIfAbsent(entry.operation(), absent -> new ArrayList<>(1))
                        .add(new Placed((long) i << Integer.SIZE, entry));
            }
        }
    }

    private record Parts(List<CertificateStep> steps) {}

    /** Returns the parts of all weaker levels. They need no search, because their checks have searched for the orders. */
    static List<CertificateStep> of(RunSearch search, History checked) {
        return checked.derived(Parts.class, history -> {
                    History judged =
                            Guarantees.of(history).replicas().isPresent() ? PrimaryCheck.viewOf(history) : history;
                    boolean statesWorkloads =
                            !PlannedWorkloads.keyModels(history).isEmpty();
                    return new Parts(WeakScope.allOf(search.parsed()).stream()
                            .flatMap(scope -> FoundOrders.take(judged, check(scope, history))
                                    .flatMap(orders -> of(scope, search.guaranteed(), orders, statesWorkloads))
                                    .orElse(List.of())
                                    .stream())
                            .toList());
                })
                .steps();
    }

    private static String check(WeakScope scope, History history) {
        return switch (scope.part()) {
            case READS -> new WeakReads(Guarantees.of(history).reads()).name();
            case TRANSACTIONS -> new Isolation().name();
            case LISTS -> new ListAppendCheck().name();
        };
    }

    /**
     * Returns nothing if the orders lose a write in a way that the verifier does not cover.
     *
     * @param statesWorkloads false if the check has inferred the workload of each key, and may have done so differently
     */
    static Optional<List<CertificateStep>> of(
            WeakScope scope, Allowances allowances, List<FoundOrder> orders, boolean statesWorkloads) {
        var writer = new WeakSteps(scope, allowances, orders);
        for (RecordedOperation operation : scope.operations()) {
            boolean isLacking = operation.outcome() == Outcome.ANSWERED
                    && !(operation.instruction() instanceof Listing)
                    && !writer.placed.containsKey(operation.id());
            if ((isLacking && !statesWorkloads) || !writer.add(operation)) return Optional.empty();
        }
        writer.timeline.sort(Comparator.comparingLong(Timed::time));
        List<CertificateStep> steps = new ArrayList<>(List.of(new CertificateStep.BeginPart(scope.part())));
        writer.timeline.forEach(timed -> steps.add(timed.step.apply(steps.size())));
        return Optional.of(steps);
    }

    private boolean add(RecordedOperation operation) {
        List<Placed> own = placed.getOrDefault(operation.invoked().index(), List.of());
        if (operation.instruction() instanceof Listing || own.isEmpty()) {
            if (operation.outcome() == Outcome.ANSWERED) addRead(operation, own);
            return true;
        }
        for (Placed one : own) {
            long time = one.base + one.entry.commit();
            timeline.add(new Timed(time, number -> commit(operation, one, number)));
            if (operation.outcome() == Outcome.ANSWERED) lastTimeOfProcess.merge(operation.process(), time, Math::max);
            if (!one.entry.isLost()) continue;
            // The earliest window asks least of the reads that show the loss.
            Optional<Allowances.Window> window = allowances.windows(Deviation.LOST_WRITE).stream()
                    .filter(any -> scope.mayLose(operation, any))
                    .findFirst();
            if (window.isEmpty()) return false;
            timeline.add(new Timed(
                    one.base + one.entry.loss(),
                    number -> new Deviate(
                            Deviation.LOST_WRITE, operation.id(), window.get().fault(), 0)));
        }
        return true;
    }

    /**
     * The search splits a read of a prefix by its keys, and omits the reads that others imply and the refusals that
     * show nothing. The step comes when the last key has been read, and not before the process's previous step.
     */
    private void addRead(RecordedOperation operation, List<Placed> own) {
        long time = scope.part() == WeakScope.Part.READS || own.isEmpty()
                ? lastTimeOfProcess.getOrDefault(operation.process(), 0L)
                : 0;
        for (Placed one : own) {
            for (FoundOrder.Read read : one.entry.reads()) time = Math.max(time, one.base + read.time());
        }
        lastTimeOfProcess.merge(operation.process(), time, Math::max);
        boolean spansOrders =
                scope.level().order() == Level.Order.SESSION_PER_KEY && operation.instruction() instanceof Listing;
        timeline.add(new Timed(spansOrders ? Long.MAX_VALUE : time, number -> new Perform(operation.id())));
    }

    private CertificateStep commit(RecordedOperation operation, Placed one, int number) {
        Level.Sight sight = scope.level().sight();
        if (sight == Level.Sight.SERIAL || one.entry.reads().isEmpty()) return new Perform(operation.id());
        if (sight == Level.Sight.SNAPSHOT) {
            return new Commit(operation.id(), firstStepAfter(one.base + one.entry.snapshot()), List.of());
        }
        return new Commit(
                operation.id(),
                number,
                one.entry.reads().stream()
                        .map(read -> new Commit.Read(read.key(), firstStepAfter(one.base + read.time())))
                        .toList());
    }

    private int firstStepAfter(long time) {
        return 1 + SequentialStore.countWhile(timeline, timed -> timed.time <= time);
    }
}
