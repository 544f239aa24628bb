package io.minos.nemesis.disk.crash;

import java.nio.ByteBuffer;
import java.util.Locale;

/** Makes the journal of a node from calls such as "create a; write a; rename a b; fsync .", a nanosecond apart. */
public final class ScriptedJournal {
    private ScriptedJournal() {}

    public static DiskJournal of(String node, String script) {
        var journal = new DiskJournal(node);
        var cache = new PageCache();
        long nanos = 0;
        for (String call : script.split("; ", -1)) {
            String[] words = call.replace(" .", " ").split(" ", -1);
            var kind = DiskEvent.Kind.valueOf(words[0].toUpperCase(Locale.ROOT));
            nanos++;
            var event = new DiskEvent(
                    kind,
                    nanos,
                    nanos,
                    kind == DiskEvent.Kind.CREATE ? nanos : 0,
                    0,
                    12,
                    words[1],
                    words.length > 2 ? words[2] : "",
                    ByteBuffer.wrap(ByteBuffer.allocate(12)
                            .putInt(FileAttributes.REGULAR)
                            .array()));
            journal.add(event, cache);
            cache.apply(event);
        }
        return journal;
    }
}
