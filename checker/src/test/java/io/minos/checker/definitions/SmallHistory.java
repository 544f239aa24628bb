package io.minos.checker.definitions;

import io.minos.checker.check.Guarantees.Reads;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A history that is small enough to enumerate its explanations. All times are milliseconds.
 *
 * @param txns in order of invocation
 * @param reads what the store guarantees for reads outside transactions
 * @param finalPhase whether the runner announces the final phase at {@link #FINAL_PHASE}
 */
record SmallHistory(
        SmallWorkload workload,
        List<SmallTxn> txns,
        Reads reads,
        boolean durable,
        List<SmallFault> faults,
        int settle,
        boolean finalPhase) {
    /** Every write and every fault has settled by this time. */
    static final int FINAL_PHASE = 5000;

    record SmallFault(int injected, int healed) {}

    SmallHistory with(List<SmallTxn> others) {
        return new SmallHistory(workload, others, reads, durable, faults, settle, finalPhase);
    }

    SmallHistory withFaults(List<SmallFault> others) {
        return new SmallHistory(workload, txns, reads, durable, others, settle, finalPhase);
    }

    SmallHistory asDurable() {
        return new SmallHistory(workload, txns, reads, true, faults, settle, finalPhase);
    }

    /** Returns whether the transaction only reads, and begins after every fault and acknowledged write has settled. */
    boolean isFinal(SmallTxn read) {
        return read.ok()
                && read.isReadRequest()
                && !workload.isImported()
                && faults.stream().allMatch(fault -> fault.healed() + settle < read.start())
                && txns.stream().allMatch(txn -> !txn.ok() || txn.isReadRequest() || txn.end() + settle < read.start());
    }

    boolean mayUndo(SmallFault fault, SmallTxn txn) {
        return !durable && txn.writes() && (txn.ok() ? txn.end() : txn.start()) < fault.healed() + settle;
    }

    @Override
    public String toString() {
        String head =
                workload.isImported() ? "imported" : "reads " + reads + ", durable " + durable + ", settle " + settle;
        return Stream.of(
                        Stream.of(head),
                        faults.stream().map(fault -> "%5d..%-5d fault".formatted(fault.injected(), fault.healed())),
                        txns.stream().map(txn -> txn + (isFinal(txn) ? "  (final)" : "")))
                .flatMap(lines -> lines)
                .collect(Collectors.joining("\n"));
    }
}
