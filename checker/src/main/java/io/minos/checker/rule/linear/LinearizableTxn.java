package io.minos.checker.rule.linear;

import io.minos.checker.check.Check;
import io.minos.checker.check.Ruling;
import io.minos.checker.check.facts.FinalStates;
import io.minos.checker.check.facts.Workloads;
import io.minos.checker.history.History;
import io.minos.checker.linear.Budget;
import io.minos.checker.linear.Partition;
import io.minos.checker.model.MultiRegister;
import io.minos.checker.model.Span;
import io.minos.checker.verdict.CheckResult;
import io.minos.verifier.history.OperationFamily;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/** Transactions are strictly serializable, and revisions order them. Keys that no transaction connects are judged apart. */
public final class LinearizableTxn implements Check {
    private static final int KEYS_NAMED_MAX = 3;

    @Override
    public String name() {
        return "linearizable-txn";
    }

    @Override
    public boolean concerns(History history) {
        return !Workloads.of(history).txns().keys().isEmpty();
    }

    @Override
    public boolean modelsLosses() {
        return true;
    }

    @Override
    public CheckResult check(History history, Budget budget) {
        Ruling ruling = new Ruling(name(), "Every transaction takes effect atomically between its invocation and its response, in the order of its revision.", history);
        MultiRegister model = new MultiRegister();
        Workloads.Workload txns = Workloads.of(history).txns();
        return CertifiedOrder.judge(OperationFamily.TRANSACTIONS, txns, () -> Partition.byKeys(Spans.transactions(txns), model).stream()
                .map(group -> withWholeStates(group, FinalStates.of(history).reads()))
                .map(group -> new LinearJudge.Named<>(name(group), group, model)).toList(), ruling, history, budget);
    }

    /** A range has a span for each key. Those of a final state are joined, since no transaction came between them. */
    private static List<Span<MultiRegister.Action>> withWholeStates(List<Span<MultiRegister.Action>> group,
            Set<Long> states) {
        Map<Long, List<MultiRegister.Part>> parts = new HashMap<>();
        group.stream().filter(span -> states.contains(span.id())).forEach(span ->
                parts.computeIfAbsent(span.id(), first -> new ArrayList<>()).addAll(span.action().parts()));
        List<Span<MultiRegister.Action>> joined = new ArrayList<>();
        for (Span<MultiRegister.Action> span : group) {
            if (!states.contains(span.id())) {
                joined.add(span);
            } else if (parts.containsKey(span.id())) {
                joined.add(new Span<>(span.id(), span.invoked(), span.returned(),
                        new MultiRegister.Action(parts.remove(span.id()))));
            }
        }
        return joined;
    }

    private static String name(List<Span<MultiRegister.Action>> group) {
        Set<String> keys = new TreeSet<>();
        group.forEach(span -> span.action().parts().forEach(part -> keys.add(part.key())));
        String named = String.join(", ", keys.stream().limit(KEYS_NAMED_MAX).toList());
        return keys.size() <= KEYS_NAMED_MAX ? named : named + " and " + (keys.size() - KEYS_NAMED_MAX) + " more";
    }
}
