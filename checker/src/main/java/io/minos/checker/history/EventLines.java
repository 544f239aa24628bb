package io.minos.checker.history;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** One pass over the events of a history file, which tells a damaged file from one that a crash cut off. */
final class EventLines {
    private static final int SKIPPED_LINES_MAX = 10_000;
    /** The fact of a history that was converted from another tool's, and keeps that tool's indices. */
    private static final String RECORDED_AS = "recordedAs";
    /** The checks need the rest of the heap. */
    private static final double HEAP_SHARE_MAX = 0.6;

    private final Path file;
    private final Lines lines;
    private final LineParser parser = new LineParser();
    /** Line number minus index, from each index on at which that difference changes. */
    private final NavigableMap<Long, Long> offsets = new TreeMap<>();

    private long offset = Long.MIN_VALUE;
    private Iterator<Event> known = Collections.emptyIterator();
    private long events;
    private @Nullable String tornLine;

    EventLines(Path file, InputStream stream) {
        this.file = file;
        this.lines = new Lines(stream);
    }

    /** Takes the events that an earlier pass has read from the same file, so that their lines are not parsed again. */
    EventLines beginningWith(List<Event> parsed) {
        known = parsed.iterator();
        return this;
    }

    Optional<Event> first() throws IOException {
        return Optional.ofNullable(next());
    }

    HistoryReader.Summary forEach(Consumer<Event> consumer) throws IOException {
        Event previous = next();
        if (previous == null) {
            return new HistoryReader.Summary(0, null);
        }
        checkVersion(file, lines.number(), previous);
        boolean consecutive = !previous.value().has(RECORDED_AS);
        consumer.accept(previous);
        for (Event event = next(); event != null; event = next()) {
            if (consecutive && event.index() != previous.index() + 1) {
                throw new HarnessFailure(file + " line " + lines.number() + " has index " + event.index()
                        + " after index " + previous.index() + ", so the file is damaged: "
                        + (event.index() > previous.index()
                                ? "events are missing."
                                : "an event is repeated or out of order."));
            }
            consumer.accept(event);
            previous = event;
        }
        return new HistoryReader.Summary(events, tornLine);
    }

    /** Skips blank lines, and a title above the first event. Returns null at the end. */
    private @Nullable Event next() throws IOException {
        boolean titled = false;
        for (int skipped = 0; lines.next(); skipped++) {
            int first = lines.first();
            if (first == '{' || first != 0 && events > 0) {
                return parsed();
            }
            if (skipped == SKIPPED_LINES_MAX) {
                throw new HarnessFailure(file + " line " + lines.number() + " follows "
                        + Quantity.of(SKIPPED_LINES_MAX, "line") + " without an event, so the file is not a history.");
            }
            titled |= first != 0;
        }
        if (titled) {
            throw new HarnessFailure(file + " line 1 is not an event of a history, and no other line is.");
        }
        return null;
    }

    private @Nullable Event parsed() throws IOException {
        try {
            Event event = known.hasNext() ? known.next() : parser.parse(lines.buffer(), lines.from(), lines.length());
            events++;
            if (lines.number() - event.index() != offset) {
                offset = lines.number() - event.index();
                offsets.put(event.index(), offset);
            }
            return event;
        } catch (MalformedEvent e) {
            if (events > 0 && !lines.whole() && LineParser.isCutOff(lines.buffer(), lines.from(), lines.length())) {
                tornLine = lines.text();
                return null;
            }
            throw new HarnessFailure(
                    file + " line " + lines.number() + " is not an event of a history: " + e.getMessage() + ".", e);
        }
    }

    /** Returns the bytes of the line that was read last. */
    ByteBuffer bytes() {
        return lines.bytes();
    }

    /** Returns the number of the line that was read last. */
    long number() {
        return lines.number();
    }

    /** Refuses to go on if the events so far, kept in memory, would leave the checks too little of such a heap. */
    void requireRoom(long heapBytes) {
        if (parser.heapBytes() > heapBytes * HEAP_SHARE_MAX) {
            throw new HarnessFailure(file + " is too large for a heap of " + (heapBytes >> 20)
                    + " MiB, which is full at line " + lines.number() + ": give Java more, as in MINOS_JAVA_OPTS=-Xmx"
                    + Math.max(2, heapBytes >> 28) + "g.");
        }
    }

    /** Returns the failure with the file and the line of its event in front. */
    HarnessFailure located(HarnessFailure failure) {
        String line = failure.eventIndex()
                .map(index -> {
                    Map.Entry<Long, Long> known = offsets.floorEntry(index);
                    return known == null ? "" : " line " + (index + known.getValue());
                })
                .orElse("");
        return new HarnessFailure(file + line + ": " + failure.getMessage(), failure);
    }

    static void checkVersion(Path file, long line, Event first) {
        JsonNode run = first.value();
        int version = run == null ? 0 : run.path(HistoryFormat.VERSION_FIELD).asInt();
        if (!first.f().equals(F.RUN) || version <= 0) {
            throw new HarnessFailure(file + " is not a history: line " + line
                    + ", its first, is not a run event with a " + HistoryFormat.VERSION_FIELD + ".");
        }
        if (version > HistoryFormat.VERSION) {
            throw new HarnessFailure(file + " has history format " + version + "; this Minos reads up to "
                    + HistoryFormat.VERSION + ".");
        }
    }
}
