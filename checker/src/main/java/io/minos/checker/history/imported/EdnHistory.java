package io.minos.checker.history.imported;

import java.io.IOException;
import java.io.Reader;

/** Jepsen's {@code history.edn}: events as maps or records, one after the other or in one vector or list. */
final class EdnHistory {
    private EdnHistory() {}

    /** @param titles lines that were read already */
    static void read(Reader reader, BoundedText text, long titles, Pairs pairs) throws IOException {
        Edn edn = new Edn(reader, titles + 1);
        long begun = 0;
        try {
            int first = edn.peek();
            int close = first == '[' ? ']' : first == '(' ? ')' : Edn.END;
            if (close != Edn.END) edn.read();
            for (int c = edn.peek(); c != close; c = edn.peek()) {
                if (c == Edn.END) {
                    pairs.cutOff((char) close + " is missing");
                    return;
                }
                begun = edn.line();
                JepsenEvents.accept(begun, edn.next(), pairs);
                text.eventEnded();
            }
            if (close != Edn.END) edn.read();
            if (edn.peek() != Edn.END) throw pairs.wrong(edn.line(), "there is more after the end of the history");
        } catch (Edn.Broken e) {
            // An event of an earlier line that lacks its end has swallowed those after it, which must not be dropped.
            if (!e.unfinished() || !text.isCutOffIn(begun)) throw pairs.wrong(edn.line(), "this is not EDN: " + e.getMessage());
            pairs.cutOff("an event has no end");
        }
    }
}
