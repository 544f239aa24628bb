package io.minos.checker.finding.relaxation;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import io.minos.checker.check.facts.OrderedStep;
import io.minos.checker.finding.relaxation.RelaxedHistory.Role;
import io.minos.checker.finding.relaxation.RelaxedHistory.Source;
import io.minos.checker.history.Action;
import io.minos.checker.history.ObjectAction;
import io.minos.checker.history.Operation;
import io.minos.checker.history.Seen;
import io.minos.verifier.action.Branch;
import io.minos.verifier.action.Comparison;
import io.minos.verifier.action.Instruction;
import io.minos.verifier.action.KeyInstructions;
import io.minos.verifier.action.ObjectInstructions;
import io.minos.verifier.history.HistoryHeader;
import io.minos.verifier.history.OperationFamily;
import io.minos.verifier.history.ParsedHistory;
import io.minos.verifier.history.RecordedOperation;
import io.minos.verifier.history.RecordedOperation.Moment;
import io.minos.verifier.history.RecordedOperation.Outcome;
import io.minos.verifier.history.Rejection;
import io.minos.verifier.replay.Allowances;
import io.minos.verifier.replay.Allowances.AcceptedBug;
import io.minos.verifier.replay.CertificateStep;
import io.minos.verifier.replay.CertificateStep.Deviate;
import io.minos.verifier.replay.Deviation;
import io.minos.verifier.replay.Proof;
import io.minos.verifier.replay.Replay;
import io.minos.verifier.replay.ReplayScope;
import io.minos.verifier.replay.RunCertificate;
import io.minos.verifier.store.KeyEntry;
import io.minos.verifier.store.KeySpan;
import io.minos.verifier.store.Mismatch;
import io.minos.verifier.store.SequentialStore.View;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.PriorityQueue;
import java.util.Set;
import java.util.function.LongConsumer;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Writes an order of a {@link RelaxedHistory} as a certificate of the operations that it was made from, and submits
 * that to the verifier. Neither the rewriting, the search nor this translation is trusted.
 */
final class ObjectCertificate {
    private static final RunCertificate.Claim CLAIM = RunCertificate.Claim.WHOLE;

    /** A step that changes nothing, and so can wait until just before its operation has to have ended. */
    private record Deferred(long completed, Deviate step) {}

    private final Replay replay;
    private final Allowances allowances;
    private final LongConsumer tooEarly;
    private final List<CertificateStep> steps = new ArrayList<>();
    private final PriorityQueue<Deferred> deferred = new PriorityQueue<>(Comparator.comparingLong(Deferred::completed));
    /** For each step of the relaxed history that has changed the object, its number in the certificate. */
    private final Map<Integer, Integer> changes = new HashMap<>();

    private ObjectCertificate(ParsedHistory history, Allowances allowances, LongConsumer tooEarly) {
        this.tooEarly = tooEarly;
        this.allowances = allowances;
        replay = new Replay(new ReplayScope(history, CLAIM, allowances));
    }

    /**
     * Returns the names of the deviations in the certificate; none if the verifier rejects it.
     *
     * @param tooEarly gets each compare-and-set that the order puts before the write of the value that it expects
     */
    static Set<String> verify(
            List<Operation> operations, RelaxedHistory relaxed, List<OrderedStep> order, LongConsumer tooEarly) {
        var history = new ParsedHistory(
                new HistoryHeader(JsonNodeFactory.instance.objectNode()),
                "",
                operations.size(),
                operations.stream().map(ObjectCertificate::recorded).toList(),
                List.of(),
                Map.of());
        List<AcceptedBug> allowed = relaxed.allowed().stream()
                .flatMap(name -> Deviation.named(name).stream())
                .map(AcceptedBug::always)
                .toList();
        try {
            var writer = new ObjectCertificate(history, new Allowances(history, allowed), tooEarly);
            relaxed.wrongRefusals().forEach(refusal -> writer.defer(Deviation.WRONG_REFUSAL, refusal, 0));
            order.forEach(place -> writer.add(place, relaxed.source(place.step())));
            writer.takeDeferred(Long.MAX_VALUE);
            return Proof.verify(history, new RunCertificate("", CLAIM, writer.steps), allowed)
                    .deviations()
                    .keySet()
                    .stream()
                    .map(Deviation::toString)
                    .collect(Collectors.toSet());
        } catch (Mismatch | Rejection rejected) {
            // The rewriting allows a little more than the verifier, such as a comparison with a later state.
            return Set.of();
        }
    }

    private void add(OrderedStep place, Source source) {
        Operation operation = source.operation();
        if (place.isLoss()) {
            Integer change = changes.get(place.step());
            boolean isDirty = operation.indefinite() && allowances.allows(Deviation.DIRTY_READ);
            if (change != null) take(deviate(isDirty ? Deviation.DIRTY_READ : Deviation.LOST_WRITE, operation, change));
        } else if (source.role() == Role.STALE_READ) {
            defer(Deviation.STALE_READ, operation, steps.size() + 1);
        } else if (source.role() != Role.COMPARISON) {
            takeDeferred(operation.index());
            int changesBefore = replay.store().log().size();
            take(
                    switch (source.role()) {
                        case UPDATE -> deviate(Deviation.LOST_UPDATE, operation, stepThatSeesExpected(operation));
                        case REPETITION -> deviate(Deviation.DUPLICATE_WRITE, operation, 0);
                        case FAILED_WRITE -> deviate(Deviation.FAILED_WRITE_APPLIED, operation, 0);
                        default -> new CertificateStep.Perform(operation.index());
                    });
            if (replay.store().log().size() > changesBefore) changes.put(place.step(), steps.size());
        }
    }

    /** Returns the last step before which the key had the expected value; 0 if it never had. */
    private int stepThatSeesExpected(Operation operation) {
        var cas = (Action.Cas) operation.action();
        for (int step = steps.size() + 1; step > 0; step--) {
            KeyEntry held = replay.store().get(cas.key(), new View(Long.MAX_VALUE, step));
            if (Objects.equals(held == null ? null : held.value(), cas.expect())) return step;
        }
        tooEarly.accept(operation.index());
        return 0;
    }

    private static Deviate deviate(Deviation deviation, Operation operation, int step) {
        return new Deviate(deviation, operation.index(), Allowances.Window.NO_FAULT, step);
    }

    private void defer(Deviation deviation, Operation operation, int step) {
        deferred.add(new Deferred(operation.completed(), deviate(deviation, operation, step)));
    }

    private void takeDeferred(long completedBefore) {
        while (!deferred.isEmpty() && deferred.element().completed() < completedBefore) {
            take(deferred.remove().step());
        }
    }

    private void take(CertificateStep step) {
        replay.take(step);
        replay.store().journal().forget();
        steps.add(step);
    }

    /**
     * A counter counts as a register here. As a counter, the verifier would pass over it where writes may be lost.
     * The index of an event also stands for its time, since the steps are allowed at any time.
     */
    private static RecordedOperation recorded(Operation one) {
        return new RecordedOperation(
                one.index(),
                one.f(),
                OperationFamily.REGISTERS,
                one.ok() ? Outcome.ANSWERED : one.failed() ? Outcome.FAILED : Outcome.INDETERMINATE,
                new Moment(one.index(), one.index()),
                one.indefinite() ? Moment.NEVER : new Moment(one.completed(), one.completed()),
                0,
                false,
                null,
                instruction(one.action()));
    }

    private static Instruction instruction(Action action) {
        String key = action.firstKey();
        if (action instanceof ObjectAction.CounterAdd add) return new ObjectInstructions.Add(key, add.delta());
        if (action instanceof ObjectAction.CounterRead read) {
            return new ObjectInstructions.Sum(key, Objects.requireNonNull(read.value()));
        }
        if (action instanceof Action.Read read) return shown(key, read.seen());
        if (action instanceof Action.Write write) {
            return Instruction.of(shown(key, write.prev()), new KeyInstructions.Put(key, write.value(), 0));
        }
        if (action instanceof Action.Delete delete) {
            Seen previous = delete.prev() == null || delete.prev().missing() ? null : delete.prev();
            return Instruction.of(
                    shown(key, previous),
                    new KeyInstructions.Delete(
                            KeySpan.of(key), delete.deleted() == null ? KeyInstructions.UNSTATED : delete.deleted()));
        }
        if (!(action instanceof Action.Cas cas)) return Instruction.of();
        Comparison expected = cas.expect() == null ? Comparison.isAbsent(key) : Comparison.hasValue(key, cas.expect());
        return new Branch(
                List.of(expected),
                cas.succeeded(),
                new KeyInstructions.Put(key, cas.value(), 0),
                Boolean.FALSE.equals(cas.succeeded()) ? shown(key, cas.seen()) : Instruction.of());
    }

    private static Instruction shown(String key, @Nullable Seen seen) {
        if (seen == null) return Instruction.of();
        String value = seen.value();
        return new KeyInstructions.Get(key, value == null ? null : new KeyEntry(key, value, 0, 0, 0, 0));
    }
}
