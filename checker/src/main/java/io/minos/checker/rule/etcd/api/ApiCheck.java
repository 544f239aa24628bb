package io.minos.checker.rule.etcd.api;

import io.minos.checker.check.Check;
import io.minos.checker.check.Guarantees;
import io.minos.checker.check.Ruling;
import io.minos.checker.check.facts.FinalReads;
import io.minos.checker.check.facts.ForeignWrites;
import io.minos.checker.check.facts.RunOrigin;
import io.minos.checker.history.ApiCall;
import io.minos.checker.history.Event;
import io.minos.checker.history.F;
import io.minos.checker.history.History;
import io.minos.checker.history.Operation;
import io.minos.checker.history.Quantity;
import io.minos.checker.history.index.EventIndex;
import io.minos.checker.linear.Budget;
import io.minos.checker.verdict.CheckResult;
import io.minos.verifier.history.OperationFamily;
import java.util.List;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** Checks the whole response to every {@link ApiCall}, or its error, against a sequential model of etcd. */
public final class ApiCheck implements Check {
    public static final String NAME = "api";
    /** The field of the run event with the store's {@code --max-txn-ops}, if it is not etcd's default. */
    public static final String TXN_OPERATIONS_MAX = "maxTxnOps";
    /** The field of the run event with the store's {@code --max-request-bytes}, if it is not etcd's default. */
    public static final String REQUEST_BYTES_MAX = "maxRequestBytes";

    private static final String UNKNOWN_ERROR = "unknown-error";

    @Override
    public String name() {
        return NAME;
    }

    @Override
    public boolean concerns(History history) {
        return !history.operations(ApiCall.class).isEmpty();
    }

    @Override
    public CheckResult check(History history, Budget budget) {
        Ruling ruling = new Ruling(
                NAME,
                "Every response and every error is the one that a sequential model of etcd gives "
                        + "at a revision between the request and the response.",
                history);
        if (CallRules.of(history).anomalies().isEmpty() && CallOrder.isProved(history, OperationFamily.API, budget)) {
            ruling.proved();
        } else {
            CallOrder order = CallOrder.of(history, budget);
            order.anomalies().forEach(ruling::anomaly);
            order.doubt().ifPresent(ruling::unfinished);
        }
        finalReads(history, ruling);
        if (Guarantees.of(history).allowsExcuses() && !ForeignWrites.of(history).areAlwaysPossible()) {
            StatelessRules.check(history, ruling);
        }
        List<Operation> calls = history.operations(ApiCall.class);
        unknownErrors(calls, history, ruling);
        UnservedRequests.check(calls, ruling);
        long answered = calls.stream().filter(Operation::ok).count();
        long refused = calls.stream().filter(CallRules::isRefusal).count();
        ruling.fact("responses", answered);
        ruling.fact("refusals", refused);
        ruling.fact(
                "indeterminate", calls.stream().filter(Operation::indefinite).count());
        if (answered == 0) {
            ruling.doubt("no call was answered");
        }
        return ruling.result(Quantity.of(answered, "response") + " and " + Quantity.of(refused, "refusal")
                + ", each as the model of etcd gives it");
    }

    static void finalReads(History history, Ruling ruling) {
        if (!FinalReads.areDue(history) || RunOrigin.of(history) == RunOrigin.TEST) return;
        ModelledCall.of(history).stream()
                .collect(Collectors.groupingBy(call -> call.call().space(), TreeMap::new, Collectors.toList()))
                .forEach((space, calls) -> {
                    long lastWrite = calls.stream()
                            .filter(call -> call.call().madeRevision())
                            .mapToLong(call -> call.operation().completed())
                            .max()
                            .orElse(0);
                    Set<String> unread =
                            new TreeSet<>(EventIndex.of(history).header().nodes());
                    calls.stream()
                            .filter(call -> call.operation().index() > lastWrite
                                    && call.showsEverything()
                                    && !call.call().serializable())
                            .forEach(call -> unread.remove(
                                    String.valueOf(call.operation().node())));
                    unread.forEach(node -> ruling.doubt("no final read of " + space + "* was answered by " + node));
                });
    }

    /** Before the first fault, an unrecognized error most likely means a request that the store cannot serve. */
    private static void unknownErrors(List<Operation> calls, History history, Ruling ruling) {
        long firstFault = history.notes(F.FAULT_INJECT).stream()
                .mapToLong(Event::timeNanos)
                .min()
                .orElse(Long.MAX_VALUE);
        List<Operation> unexplained = calls.stream()
                .filter(call -> UNKNOWN_ERROR.equals(call.error()) && call.completedNanos() < firstFault)
                .toList();
        if (!unexplained.isEmpty()) {
            ruling.doubt(
                    Quantity.of(unexplained.size(), "call") + " ended with an error that etcd does not have, without "
                            + "any fault; the first is #" + unexplained.get(0).index());
        }
    }
}
