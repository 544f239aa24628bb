package io.minos.checker.rule.invariant;

import io.minos.checker.check.Ruling;
import io.minos.checker.history.imported.Recorded;
import io.minos.checker.history.txn.Numbering;
import io.minos.checker.history.txn.Txns;
import io.minos.checker.history.txn.TxnsBuilder;
import io.minos.checker.rule.txn.SerializableTxn;
import io.minos.checker.txn.ConsistencyModel;
import io.minos.checker.txn.Options;
import io.minos.checker.txn.TxnAnalysis;
import io.minos.checker.verdict.Anomaly;
import io.minos.checker.verdict.AnomalyKind;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * No poll returns a message before its transaction has committed. Each message is taken for a register that is written
 * once, so such polls form a cycle of reads, sessions and real time. The order of the offsets is left out, because
 * Kafka lets the sends of transactions interleave.
 */
final class LogTransactions {
    private static final AnomalyKind PRECOMMITTED = new AnomalyKind(
            "precommitted-read",
            "Read of an uncommitted send",
            "a transaction polls a message that it has sent itself",
            "A message must be invisible to all consumers until its transaction commits.");

    private LogTransactions() {}

    static void judge(List<LogOperation> operations, Ruling ruling) {
        if (operations.stream()
                .allMatch(one -> one.sent().isEmpty() || one.polled().isEmpty())) return;
        Map<String, Long> sends = operations.stream()
                .filter(one -> !one.recorded().failed())
                .flatMap(one -> one.sent().stream())
                .collect(Collectors.groupingBy(LogTransactions::name, Collectors.counting()));
        var numbers = new Numbering();
        var txns = new TxnsBuilder();
        int sent = numbers.ofValue("sent");
        for (LogOperation operation : operations) {
            Recorded one = operation.recorded();
            // A poll counts whatever becomes of its transaction, so one that aborts is taken for a read-only one.
            boolean counts = one.ok() || one.failed() || !operation.polled().isEmpty();
            txns.begin(
                    one.index(),
                    numbers.ofProcess(one.process()),
                    one.invoked(),
                    one.returned(),
                    counts ? Txns.Outcome.OK : Txns.Outcome.INFO,
                    0);
            List<String> own = one.failed()
                    ? List.of()
                    : operation.sent().stream().map(LogTransactions::name).toList();
            for (LogOperation.Entry entry : operation.polled()) {
                if (sends.getOrDefault(name(entry), 0L) != 1) continue;
                if (own.contains(name(entry))) {
                    ruling.anomaly(new Anomaly(
                            PRECOMMITTED,
                            "#" + one.index() + " polled its own " + name(entry) + " before it committed.",
                            entry.key(),
                            List.of(one.index()),
                            List.of()));
                } else {
                    txns.read(numbers.ofKey(name(entry)), sent, 0);
                }
            }
            own.forEach(message -> txns.write(numbers.ofKey(message), sent));
        }
        TxnAnalysis.of(txns.build(numbers), Options.NOTHING_GRANTED).anomalies().stream()
                .filter(anomaly -> ConsistencyModel.STRONG_READ_COMMITTED.forbids(anomaly.kind()))
                .forEach(anomaly -> SerializableTxn.tell(anomaly, ruling));
    }

    private static String name(LogOperation.Entry entry) {
        return "message " + entry.message() + " of log " + entry.key();
    }
}
