package io.minos.checker.rule.listappend;

import io.minos.checker.check.Guarantees;
import io.minos.checker.check.Ruling;
import io.minos.checker.check.facts.LossWindows;
import io.minos.checker.check.facts.SettledReads;
import io.minos.checker.history.Action;
import io.minos.checker.history.Datum;
import io.minos.checker.history.History;
import io.minos.checker.history.ObjectAction;
import io.minos.checker.history.Operation;
import io.minos.checker.history.StoredValues;
import io.minos.checker.history.imported.Recorded;
import io.minos.checker.history.imported.Transactions;
import io.minos.checker.linear.Budget;
import io.minos.checker.rule.objects.WorkloadCheck;
import io.minos.checker.rule.objects.WorkloadOperations;
import io.minos.checker.rule.objects.WorkloadOperations.Performed;
import io.minos.checker.rule.txn.TxnsCheck;
import io.minos.checker.verdict.CheckResult;
import io.minos.checker.verdict.Verdict;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;

/**
 * Judges the workload {@code list-append} against the isolation level that the store guarantees. If the final reads
 * lack appends, the result lists every one of them.
 */
public final class ListAppendCheck extends WorkloadCheck {
    private static final String NAME = "list-append";

    public ListAppendCheck() {
        super(
                NAME,
                "Transactions on lists have the guaranteed isolation level, and no append is lost.",
                ObjectAction.ListTxn.class);
    }

    /** Returns the check of a run's lists at the guaranteed level, whether or not the run is evidence enough. */
    public static TxnsCheck of(History history) {
        return isolation(transactions(history), history);
    }

    /** Returns a run's transactions on lists, each as a {@link ObjectAction.ListTxn}. */
    public static List<Performed> transactions(History history) {
        return new WorkloadOperations(history, NAME, ObjectAction.ListTxn.class::isInstance)
                .performed(txn -> List.of(listTxn(txn)));
    }

    private static TxnsCheck isolation(List<Performed> performed, History history) {
        Predicate<Operation> isSettled = SettledReads.finalAmong(
                performed.stream().map(Performed::operation).toList(), history);
        List<Recorded> txns = performed.stream()
                .filter(one -> one.action() instanceof ObjectAction.ListTxn)
                .map(one -> new Performed(
                        one.operation(), one.action(), one.isFinalRead() || isSettled.test(one.operation())))
                .map(one -> one.recorded("txn", null, micros(one, false), micros(one, true)))
                .toList();
        List<String> nodes = txns.stream()
                .map(Recorded::node)
                .filter(Objects::nonNull)
                .distinct()
                .toList();
        return new TxnsCheck(
                NAME,
                WorkloadOperations.recording(txns, nodes),
                Transactions.Kind.LISTS,
                List.of(Guarantees.of(history).isolation()));
    }

    @Override
    public boolean modelsLosses() {
        return true;
    }

    @Override
    protected CheckResult judge(WorkloadOperations operations, History history, Ruling ruling, Budget budget) {
        Guarantees guarantees = Guarantees.of(history);
        if (!updatesAreAtomic(operations, guarantees, ruling)) return ruling.result("");
        List<Performed> performed = operations.performed(txn -> List.of(listTxn(txn)));
        CheckResult isolation = isolation(performed, history).check(history, budget);
        if (isolation.verdict() == Verdict.INVALID) {
            // The search shows one contradiction, and a fault that the guarantees exclude may excuse just that one.
            boolean onlyShowsLoss = isolation.anomalies().get(0).kind().equals("lost");
            if (onlyShowsLoss || guarantees.allowsExcuses()) {
                compareFinalReads(performed, LossWindows.of(history), ruling);
            }
            if (!ruling.hasAnomalies()) return isolation;
            if (!onlyShowsLoss) ruling.include(isolation);
            return ruling.result("");
        }
        requireWrites(performed, ObjectAction.ListTxn.class, "appending transaction", ruling);
        requireReads(operations, performed, ruling);
        if (!operations.planned() && !guarantees.isStrictlySerializable() && !allHaveFinalReads(performed)) {
            ruling.doubt("without real-time order and final reads, a lost append would not show");
        }
        CheckResult rest = ruling.result("");
        return rest.verdict() == Verdict.VALID ? isolation : rest;
    }

    private static boolean allHaveFinalReads(List<Performed> performed) {
        Set<String> read = new HashSet<>();
        performed.stream()
                .filter(Performed::isFinalRead)
                .forEach(one -> read.addAll(one.action().keys()));
        return performed.stream().allMatch(one -> read.containsAll(one.action().keys()));
    }

    private static Datum micros(Performed one, boolean ofResponse) {
        ObjectAction.ListTxn txn = (ObjectAction.ListTxn) one.action();
        Iterator<ObjectAction.Elements> lists = lists(txn);
        List<Datum> micros = new ArrayList<>();
        for (ObjectAction.ListOp op : txn.ops()) {
            String element = op.append();
            Datum value = element != null
                    ? Datum.of(element)
                    : !ofResponse || !lists.hasNext()
                            ? Datum.NIL
                            : new Datum.Items(lists.next().elements().stream()
                                    .map(Datum::of)
                                    .toList());
            micros.add(Datum.of(Datum.of(op.isRead() ? "r" : "append"), Datum.of(op.key()), value));
        }
        return new Datum.Items(micros);
    }

    private static Iterator<ObjectAction.Elements> lists(ObjectAction.ListTxn txn) {
        return Objects.requireNonNullElse(txn.lists(), List.<ObjectAction.Elements>of())
                .iterator();
    }

    private static void compareFinalReads(List<Performed> performed, LossWindows windows, Ruling ruling) {
        Map<ObjectAction.ListOp, Operation> aborted = abortedAppends(performed);
        for (Performed read : performed) {
            if (!read.isFinalRead() || !(read.action() instanceof ObjectAction.ListTxn all)) continue;
            Iterator<ObjectAction.Elements> lists = lists(all);
            Map<String, Set<String>> found = new HashMap<>();
            all.ops()
                    .forEach(
                            op -> found.put(op.key(), new HashSet<>(lists.next().elements())));
            for (Performed one : performed) {
                Operation request = one.operation();
                boolean before = request.ok()
                        && request.completed() < read.operation().index()
                        && windows.mayUndo(request).isEmpty();
                if (!before || !(one.action() instanceof ObjectAction.ListTxn txn)) continue;
                txn.ops().stream()
                        .filter(op -> !op.isRead() && found.containsKey(op.key()))
                        .filter(op -> !found.get(op.key()).contains(op.append()))
                        .forEach(op -> lost(op, request, read.operation(), ruling));
            }
            aborted.forEach((op, request) -> {
                if (request.completed() < read.operation().index()
                        && found.getOrDefault(op.key(), Set.of()).contains(op.append())) {
                    notRolledBack(op, request, read.operation(), ruling);
                }
            });
        }
    }

    /** Returns the appends that only failed transactions made. Even where a read may show them, they must not stay. */
    private static Map<ObjectAction.ListOp, Operation> abortedAppends(List<Performed> performed) {
        Map<ObjectAction.ListOp, Operation> requests = new LinkedHashMap<>();
        for (Performed one : performed) {
            if (!(one.action() instanceof ObjectAction.ListTxn txn)) continue;
            txn.ops().stream()
                    .filter(op -> !op.isRead())
                    .forEach(op -> requests.merge(op, one.operation(), (first, next) -> first.failed() ? next : first));
        }
        requests.values().removeIf(request -> !request.failed());
        return requests;
    }

    private static void notRolledBack(ObjectAction.ListOp append, Operation txn, Operation read, Ruling ruling) {
        ruling.anomaly(
                "not-rolled-back",
                "#" + txn.index() + " failed to append " + append.append() + " to " + append.key()
                        + ", and the final read #" + read.index() + " shows it.",
                append.key(),
                txn,
                read);
    }

    private static void lost(ObjectAction.ListOp append, Operation txn, Operation read, Ruling ruling) {
        ruling.anomaly(
                "lost",
                "#" + txn.index() + " appended " + append.append() + " to " + append.key() + ", and the final read #"
                        + read.index() + " does not show it.",
                append.key(),
                txn,
                read);
    }

    private static ObjectAction listTxn(Action.Txn txn) {
        List<ObjectAction.ListOp> ops = new ArrayList<>();
        List<ObjectAction.Elements> lists = new ArrayList<>();
        for (Action.Micro micro : txn.micros()) {
            if (micro instanceof Action.Micro.Write write) {
                int known = StoredValues.list(WorkloadOperations.before(txn, write.key()))
                        .size();
                StoredValues.list(write.value()).stream()
                        .skip(known)
                        .forEach(element -> ops.add(new ObjectAction.ListOp(write.key(), element)));
            } else if (micro instanceof Action.Micro.Read read && read.seen() != null) {
                ops.add(new ObjectAction.ListOp(read.key(), null));
                lists.add(
                        new ObjectAction.Elements(StoredValues.list(read.seen().value())));
            }
        }
        return new ObjectAction.ListTxn(ops, lists);
    }
}
