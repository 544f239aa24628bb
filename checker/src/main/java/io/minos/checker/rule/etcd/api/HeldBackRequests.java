package io.minos.checker.rule.etcd.api;

import io.minos.checker.check.Check;
import io.minos.checker.check.Ruling;
import io.minos.checker.history.ApiCall;
import io.minos.checker.history.Event;
import io.minos.checker.history.History;
import io.minos.checker.history.Operation;
import io.minos.checker.history.Quantity;
import io.minos.checker.linear.Budget;
import io.minos.checker.rule.etcd.admin.HashCheck;
import io.minos.checker.verdict.Anomaly;
import io.minos.checker.verdict.CheckResult;
import io.minos.checker.verdict.Shapes;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * Judges the requests that a run holds back until after its final reads, because they are known to corrupt the version
 * under test. Every other check judges the history without them, so a known bug hides no other.
 */
public final class HeldBackRequests implements Check {
    public static final String NAME = "held-back-requests";
    /** The name of the phase in which they are sent. Only the phase {@code done} follows it. */
    public static final String PHASE = "held-back";

    /** Returns the history without the operations of that phase. */
    public static History without(History history) {
        long start = start(history);
        return start == Operation.NEVER
                ? history
                : History.of(history.events().stream()
                        .filter(event -> event.index() < start
                                || event.process().equals(Event.RUNNER)
                                || event.process().equals(Event.NEMESIS))
                        .toList());
    }

    private static long start(History history) {
        return history.phaseIndex(PHASE).orElse(Operation.NEVER);
    }

    @Override
    public String name() {
        return NAME;
    }

    @Override
    public boolean concerns(History history) {
        return start(history) != Operation.NEVER;
    }

    @Override
    public CheckResult check(History history, Budget budget) {
        Ruling ruling = new Ruling(
                NAME,
                "The requests that are known to corrupt this version, sent after everything else, "
                        + "get the responses of the model of etcd.",
                history);
        long start = start(history);
        Predicate<Anomaly> isHeldBack = anomaly -> anomaly.operations().stream().anyMatch(index -> index > start);
        Predicate<Anomaly> isDivergence = anomaly -> Shapes.REFUSED_TXN_APPLIED.equals(anomaly.shape());
        List<Anomaly> ofRules = CallRules.of(history).anomalies();
        List<Anomaly> found = (ofRules.stream().anyMatch(isHeldBack.and(isDivergence))
                        ? ofRules
                        : CallOrder.of(history, budget).anomalies())
                .stream().filter(isHeldBack).toList();
        ApiCheck.finalReads(history, ruling);
        // Once members have applied different writes, their further differences say nothing new.
        Optional<Anomaly> divergence = found.stream()
                .filter(isDivergence)
                .findFirst()
                // The refused write may be overwritten before anybody reads it, and leave only its revision behind.
                .or(() -> found.stream()
                        .findFirst()
                        .filter(first -> HashCheck.refusesWrite(history, start, Collections.max(first.operations())))
                        .map(first -> first.shaped(Shapes.REFUSED_TXN_APPLIED)));
        divergence.map(List::of).orElse(found).forEach(ruling::anomaly);
        if (divergence.isEmpty()) CallOrder.of(history, budget).doubt().ifPresent(ruling::unfinished);
        long sent = history.operations(ApiCall.class).stream()
                .filter(call -> call.index() > start && !call.indefinite())
                .count();
        ruling.fact("requests", sent);
        if (sent == 0) {
            ruling.doubt("no request that was held back was answered");
        }
        return ruling.result(Quantity.of(sent, "request") + ", each answered as by the model of etcd");
    }
}
