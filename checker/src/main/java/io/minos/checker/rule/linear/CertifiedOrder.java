package io.minos.checker.rule.linear;

import io.minos.checker.certificate.DeadEnd;
import io.minos.checker.certificate.RunSearch;
import io.minos.checker.check.Ruling;
import io.minos.checker.check.facts.Workloads;
import io.minos.checker.history.History;
import io.minos.checker.history.Operation;
import io.minos.checker.history.Quantity;
import io.minos.checker.linear.Budget;
import io.minos.checker.verdict.Anomaly;
import io.minos.checker.verdict.CheckResult;
import io.minos.verifier.history.OperationFamily;
import io.minos.verifier.history.RecordedOperation;
import io.minos.verifier.store.Mismatch;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * What the certificate says of the registers or the transactions of a history. If it proves them, nothing else is
 * searched. Otherwise each group of keys is searched by its values, for a counterexample that needs no revisions.
 */
final class CertifiedOrder {
    private static final Set<Mismatch.Field> OF_ORDER =
            Set.of(Mismatch.Field.REVISION, Mismatch.Field.MOD, Mismatch.Field.PRESENCE, Mismatch.Field.VALUE);

    private CertifiedOrder() {}

    static <S, A> CheckResult judge(
            OperationFamily family,
            Workloads.Workload workload,
            Supplier<List<LinearJudge.Named<S, A>>> groups,
            Ruling ruling,
            History history,
            Budget budget) {
        RunSearch search = RunSearch.of(history, budget.share(2));
        List<Operation> operations = workload.operations();
        if (search.proves(family)) {
            long judged = operations.stream()
                    .filter(one -> !one.failed() && !one.action().serializable())
                    .count();
            Set<Long> lost = new HashSet<>(search.lostWrites());
            lost.retainAll(operations.stream()
                    .filter(Operation::ok)
                    .map(Operation::index)
                    .collect(Collectors.toSet()));
            ruling.proved();
            ruling.lost(lost);
            ruling.fact("operations", judged);
            return ruling.result(Quantity.of(judged, "operation") + " on "
                    + Quantity.of(workload.keys().under("").size(), "key") + ", linearizable"
                    + (lost.isEmpty() ? "" : " only because faults may undo writes"));
        }
        var judge = new LinearJudge(history, ruling, budget);
        List<LinearJudge.Named<S, A>> all = groups.get();
        judge.judge(all, operations);
        if (all.isEmpty()) {
            ruling.doubt(family == OperationFamily.REGISTERS ? "no operation on a register" : "no transaction");
        }
        Optional<DeadEnd> deadEnd = search.deadEnd().filter(one -> isOfOrder(one, family, workload));
        if (!ruling.hasAnomalies() && deadEnd.isPresent()) {
            Anomaly found = deadEnd.get()
                    .anomaly(
                            "revision-order",
                            "The values could be linearizable, but not in the order that the revisions give.");
            ruling.anomaly(found.shaped(Contradiction.shape(found.operations(), history))
                    .ordered(RevisionOrder.of(found.operations(), history).orElse(null)));
        }
        return ruling.result(judge.summary());
    }

    private static boolean isOfOrder(DeadEnd deadEnd, OperationFamily family, Workloads.Workload workload) {
        RecordedOperation culprit = deadEnd.operation();
        boolean isOwn = culprit.family() == family
                || (culprit.family() == OperationFamily.LISTINGS
                        && workload.keys().contains(deadEnd.mismatch().cell().toString()));
        return isOwn
                && culprit.revision() != 0
                && !culprit.serializable()
                && OF_ORDER.contains(deadEnd.mismatch().field());
    }
}
