package io.minos.checker.rule.listappend;

import io.minos.checker.history.Action;
import io.minos.checker.history.F;
import io.minos.checker.history.ObjectAction;
import io.minos.checker.history.StoredValues;
import io.minos.checker.rule.objects.ObjectWorkload;
import io.minos.checker.workload.Meaning;
import io.minos.checker.workload.OperationGenerator;
import io.minos.checker.workload.WorkloadBounds;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Elle's list-append transactions. */
public record ListAppendWorkload(
        int share,

        @Meaning("The transactions share a group of this many lists.")
        int keysPerGroup,

        @Meaning(max = 64, value = "A transaction has at most this many reads and appends.")
        int maxTxnLength,

        @Meaning("Each group is replaced after this many transactions.")
        int transactionsPerGroup)
        implements ObjectWorkload {
    public ListAppendWorkload {
        WorkloadBounds.positive("share", share);
        WorkloadBounds.positive("keysPerGroup", keysPerGroup);
        WorkloadBounds.txnKeys("maxTxnLength", maxTxnLength, 1);
        WorkloadBounds.positive("transactionsPerGroup", transactionsPerGroup);
    }

    public ListAppendWorkload() {
        this(2, 4, 4, 60);
    }

    @Override
    public String prefix() {
        return "e/";
    }

    @Override
    public List<String> asks() {
        return List.of(F.LIST_TXN);
    }

    @Override
    public OperationGenerator objects() {
        return new ListAppendGenerator(prefix(), keysPerGroup, maxTxnLength, transactionsPerGroup, 0);
    }

    @Override
    public List<Action.Micro> firstRequest(ObjectAction operation) {
        List<ObjectAction.ListOp> ops = ((ObjectAction.ListTxn) operation).ops();
        Stream<String> keys = operation.readOnly()
                ? ops.stream().map(ObjectAction.ListOp::key)
                : ops.stream()
                        .filter(op -> !op.isRead())
                        .map(ObjectAction.ListOp::key)
                        .distinct();
        return keys.<Action.Micro>map(Action.Micro.Read::new).toList();
    }

    /** A transaction may write a key only once, so the first append to a list brings all its elements. */
    @Override
    public List<Action.Micro> changes(ObjectAction operation, Function<String, @Nullable String> values, long tag) {
        List<ObjectAction.ListOp> ops = ((ObjectAction.ListTxn) operation).ops();
        List<Action.Micro> micros = new ArrayList<>();
        Set<String> written = new TreeSet<>();
        for (ObjectAction.ListOp op : ops) {
            if (op.isRead()) {
                micros.add(new Action.Micro.Read(op.key()));
            } else if (written.add(op.key())) {
                List<String> elements = new ArrayList<>(StoredValues.list(values.apply(op.key())));
                ops.stream()
                        .filter(other -> other.key().equals(op.key()))
                        .map(ObjectAction.ListOp::append)
                        .filter(Objects::nonNull)
                        .forEach(elements::add);
                micros.add(new Action.Micro.Write(op.key(), StoredValues.ofList(elements)));
            }
        }
        return micros;
    }

    @Override
    public List<OwnCheck> checks() {
        return List.of(new OwnCheck(new ListAppendCheck(), F.LIST_TXN));
    }

    @Override
    public Draw huntDraw() {
        return new Draw(13, 0.06, dice -> new ListAppendWorkload(3, dice.between(2, 6), dice.between(2, 6), 60));
    }
}
