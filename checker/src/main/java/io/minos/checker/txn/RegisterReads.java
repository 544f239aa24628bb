package io.minos.checker.txn;

import io.minos.checker.history.txn.Txns;
import io.minos.checker.history.txn.Txns.Kind;
import io.minos.checker.history.txn.Txns.Outcome;
import io.minos.checker.model.Phenomenon;
import java.util.BitSet;

/** What a register must not show: a value of nobody, of who failed, or from the middle of a transaction. */
final class RegisterReads {
    private RegisterReads() {}

    static void judge(Txns txns, Writes writes, BitSet external, Findings findings, Pace pace) {
        for (int read = external.nextSetBit(0); read >= 0; read = external.nextSetBit(read + 1)) {
            pace.step();
            if (txns.kind(read) == Kind.READ && txns.value(read) != Txns.NIL) judge(txns, writes, read, findings);
        }
    }

    private static void judge(Txns txns, Writes writes, int read, Findings findings) {
        int key = txns.key(read);
        int write = writes.of(key, txns.value(read));
        if (write == Writes.NOBODY) {
            findings.add(Phenomenon.GARBAGE_READ, key, story -> story.read(read) + ", but no operation wrote that.");
        } else if (txns.outcome(txns.owner(write)) == Outcome.FAIL) {
            findings.add(Phenomenon.G1A, key, story -> story.read(read) + ", but " + story.write(write) + " and failed.");
        } else if (writes.intermediate(write) && txns.owner(write) != txns.owner(read)) {
            findings.add(Phenomenon.G1B, key, story -> story.read(read) + ", but after " + story.write(write) + " it wrote it again.");
        }
    }
}
