package io.minos.checker.txn;

import io.minos.checker.history.txn.Txns;
import io.minos.checker.history.txn.Txns.Kind;
import io.minos.checker.history.txn.Txns.Outcome;
import io.minos.checker.model.Phenomenon;
import java.util.BitSet;
import java.util.HashSet;
import java.util.Set;

/** What lists must not show: elements twice, of nobody, of who failed, in the middle of a transaction, or in an order of their own. */
record ListReads(Txns txns, Writes writes, ListVersions versions, Findings findings) {
    private static final int NOWHERE = Integer.MAX_VALUE;

    static void judge(Txns txns, Writes writes, ListVersions versions, BitSet external, Findings findings, Pace pace) {
        ListReads reads = new ListReads(txns, writes, versions, findings);
        for (int list = 0; list < txns.lists().count(); list++) {
            pace.steps(versions.writers(list).length);
            if (writes.judged(txns.lists().key(list))) reads.list(list);
        }
        for (int micro = external.nextSetBit(0); micro >= 0; micro = external.nextSetBit(micro + 1)) {
            pace.step();
            if (txns.kind(micro) == Kind.READ_LIST && txns.value(micro) > 0) reads.intermediate(micro);
        }
    }

    /** Once for each list and element, however many read it. */
    private void list(int list) {
        int[] writers = versions.writers(list);
        Set<Integer> met = new HashSet<>();
        int failed = NOWHERE;
        // What the main list has said of its elements others need not say again.
        int from = list == txns.lists().main(txns.lists().key(list)) ? 0 : versions.agrees(list);
        for (int i = 0; i < writers.length; i++) {
            int append = writers[i];
            boolean told = i < from;
            if (!met.add(txns.lists().list(list).get(i))) {
                if (!told) duplicate(list, i);
            } else if (append == Writes.NOBODY) {
                if (!told) garbage(list, i);
            } else if (txns.outcome(txns.owner(append)) == Outcome.FAIL) {
                if (!told) aborted(list, i);
                failed = Math.min(failed, i);
            } else if (failed < i && !told) {
                dirty(list, failed, i);
                failed = NOWHERE;
            }
        }
        if (list != txns.lists().main(txns.lists().key(list)) && from < writers.length) incompatible(list);
    }

    private void duplicate(int list, int index) {
        findings.add(Phenomenon.DUPLICATE_ELEMENTS, txns.lists().key(list), story -> read(story, list, index) + ", which has " + element(story, list, index) + " twice.");
    }

    private void garbage(int list, int index) {
        findings.add(Phenomenon.GARBAGE_READ, txns.lists().key(list), story -> read(story, list, index) + ", but no operation appended " + element(story, list, index) + ".");
    }

    private void aborted(int list, int index) {
        findings.add(Phenomenon.G1A, txns.lists().key(list), story -> read(story, list, index) + ", but " + story.write(versions.writers(list)[index]) + " and failed.");
    }

    private void dirty(int list, int failed, int index) {
        findings.add(Phenomenon.DIRTY_UPDATE, txns.lists().key(list), story -> story.write(versions.writers(list)[index]) + " after " + element(story, list, failed)
                + ", which " + story.name(txns.owner(versions.writers(list)[failed])) + " had appended and which failed: " + read(story, list, index) + ".");
    }

    private void incompatible(int list) {
        int key = txns.lists().key(list);
        int agrees = versions.agrees(list);
        findings.add(Phenomenon.INCOMPATIBLE_ORDER, key, story -> read(story, list, agrees) + ", but " + read(story, txns.lists().main(key), agrees) + ": neither is a prefix of the other.");
    }

    /** What the first read saw that shows the list up to this element. */
    private String read(Story story, int list, int index) {
        return story.read(versions.reader(list, index + 1));
    }

    private void intermediate(int read) {
        int append = versions.writers(txns.list(read))[txns.value(read) - 1];
        if (append == Writes.NOBODY || !writes.intermediate(append) || txns.owner(append) == txns.owner(read)) return;
        if (txns.outcome(txns.owner(append)) == Outcome.FAIL) return;
        findings.add(Phenomenon.G1B, txns.key(read), story -> story.read(read) + ", but after " + story.write(append) + " it appended more to it.");
    }

    private String element(Story story, int list, int index) {
        return story.value(txns.lists().list(list).get(index));
    }
}
