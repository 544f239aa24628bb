package io.minos.reports.timeline;

import com.fasterxml.jackson.core.util.ByteArrayBuilder;
import io.minos.checker.check.profile.LogClock;
import io.minos.checker.history.Event;
import io.minos.checker.history.F;
import io.minos.checker.history.imported.Recorded;
import io.minos.reports.series.Call;
import io.minos.reports.series.Pairing;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * The data of one timeline. It takes events one at a time and keeps them in temporary files, so its memory does not
 * grow with the history. The methods that take data throw {@link UncheckedIOException} if those files cannot be written.
 */
public final class TimelineData implements AutoCloseable {
    /** These events would crowd out the faults. */
    private static final Set<String> UNSHOWN = Set.of(F.WATCH_PROGRESS_REQUEST, F.STALL, F.PROCESSORS_BUSY);

    private static final int LINE_BYTES_MAX = 64 << 10;
    private static final int NOTES_BYTES_MAX = 4 << 20;
    /** No run lasts this long, so the times of such a history count from an epoch and not from its start. */
    private static final long EPOCH_NANOS_MIN = 1L << 52;

    /**
     * What a browser can hold. The operations of violations are kept whatever the limits.
     *
     * @param textBytes of the page, for labels and raw lines; later operations have no raw lines
     * @param logLines of each node
     */
    public record Capacity(long operations, long textBytes, long logLines) {
        public static final Capacity BROWSER = new Capacity(3_000_000, 200L << 20, 200_000);
    }

    private final Capacity capacity;
    private final Set<Long> violating;
    private final PartSpool eager;
    private final PartSpool lazy;
    private final BlockTable operations;
    private final BlockTable logs;
    private final OperationWords words;
    private final Pairing pairing = new Pairing(this::operation);
    private final Map<String, byte[]> invocationLines = new HashMap<>();
    private final ByteArrayBuilder notes = new ByteArrayBuilder();
    private final List<String> omissions = new ArrayList<>();
    private byte[] line = new byte[0];
    private long lastIndex;
    private long originNanos;
    private long omittedOperations;
    private long omittedLines;
    private long omittedNotes;

    /**
     * @param directory for the temporary files
     * @param violating the indices of the events that violations name
     * @param recorded the operations as another tool recorded them, in order of invocation; else empty
     */
    public TimelineData(Path directory, Set<Long> violating, List<Recorded> recorded, Capacity capacity)
            throws IOException {
        this.capacity = capacity;
        this.violating = violating;
        this.words = new OperationWords(recorded);
        this.eager = new PartSpool(directory.resolve(".timeline.eager"));
        try {
            this.lazy = new PartSpool(directory.resolve(".timeline.lazy"));
        } catch (IOException e) {
            eager.close();
            throw e;
        }
        this.operations = new BlockTable("operations", eager, lazy);
        this.logs = new BlockTable("logs", eager, lazy);
    }

    /** Takes the history's next event with its line. */
    public void event(Event event, ByteBuffer rawLine) {
        line = shortened(rawLine);
        lastIndex = event.index();
        if (originNanos == 0 && event.timeNanos() >= EPOCH_NANOS_MIN) originNanos = event.timeNanos();
        if (UNSHOWN.contains(event.f())) return;
        if (event.process().equals(Event.NEMESIS) || event.process().equals(Event.RUNNER)) {
            note(event, rawLine.remaining() <= LINE_BYTES_MAX);
        } else if (event.f().equals(F.WATCH_RESPONSE)) {
            add(
                    row(event, event.index(), event.timeNanos(), BlockTable.Ending.EVENT),
                    () -> words.ofWatchResponse(event),
                    line);
        } else if (event.type() == Event.Type.INVOKE) {
            invocationLines.putIfAbsent(event.process(), line);
        }
        pairing.accept(event);
    }

    private static byte[] shortened(ByteBuffer rawLine) {
        int length = rawLine.remaining();
        if (length <= LINE_BYTES_MAX) {
            byte[] whole = new byte[length];
            rawLine.get(rawLine.position(), whole);
            return whole;
        }
        byte[] end = ("… (" + length + " bytes)").getBytes(StandardCharsets.UTF_8);
        return ByteBuffer.allocate(LINE_BYTES_MAX + end.length)
                .put(rawLine.slice().limit(LINE_BYTES_MAX))
                .put(end)
                .array();
    }

    private void note(Event event, boolean whole) {
        if (Set.of(F.RAFT_LOG, F.PROBE, F.RUN, F.COVERAGE, F.BUILD).contains(event.f())) return;
        if (whole && notes.size() < NOTES_BYTES_MAX) {
            notes.write(line);
            notes.append('\n');
        } else {
            omittedNotes++;
        }
    }

    private void operation(Call call) {
        byte[] invocation = invocationLines.remove(call.process());
        long endIndex = call.completion().map(Event::index).orElse(lastIndex + 1);
        BlockTable.Row row = row(
                call.invocation(),
                Math.max(call.index(), endIndex),
                call.endNanos(),
                BlockTable.Ending.valueOf(call.outcome().name()));
        add(row, () -> words.of(call), invocation, call.completion().isPresent() ? line : new byte[0]);
    }

    private BlockTable.Row row(Event first, long endIndex, long endNanos, BlockTable.Ending ending) {
        return new BlockTable.Row(
                first.index(),
                endIndex,
                Math.max(0, first.timeNanos() - originNanos),
                Math.max(0, endNanos - originNanos),
                first.process(),
                Objects.requireNonNullElse(first.node(), ""),
                first.f(),
                ending);
    }

    private void add(BlockTable.Row row, Supplier<List<?>> rowWords, byte[]... lines) {
        boolean needed = violating.contains(row.index());
        if (!needed && operations.rows() >= capacity.operations()) {
            omittedOperations++;
        } else if (!needed && lazy.bytes() >= capacity.textBytes()) {
            omittedLines++;
            operations.add(row, rowWords.get());
        } else {
            operations.add(row, rowWords.get(), lines);
        }
    }

    /** Takes one node's log, after the history's last event. */
    public void log(String node, Supplier<Stream<String>> log, LogClock clock) {
        try (Stream<String> lines = clock.lines(log)) {
            new LogRows(logs, capacity.logLines(), omissions).add(node, lines, clock);
        } catch (UncheckedIOException e) {
            // If it was the temporary file that failed, it fails again at the end.
            omissions.add("The log of " + node + " cannot be read to its end.");
        }
    }

    /**
     * Ends the data, and writes the parts that the page needs to open.
     *
     * @param run what the page shows besides the rows, as {@code Run} in {@code run.js} declares it
     */
    public void writeEagerParts(OutputStream out, Map<String, Object> run) throws IOException {
        pairing.end();
        operations.endBlock();
        logs.endBlock();
        omitted(omittedOperations, "The last %,d operations are not shown, except those of violations.");
        omitted(omittedLines, "The raw lines of the last %,d operations are only in the history.");
        omitted(omittedNotes, "%,d events of the nemesis and the runner are not shown.");
        Map<String, Object> facts = new LinkedHashMap<>(run);
        facts.put("operationBlocks", operations.blocks());
        facts.put("logBlocks", logs.blocks());
        facts.put("originNanos", originNanos);
        facts.put("omissions", omissions);
        eager.add("run", BlockTable.JSON.writeValueAsBytes(facts));
        eager.add("notes", notes.toByteArray());
        eager.copyTo(out);
    }

    private void omitted(long count, String sentence) {
        if (count > 0) omissions.add(String.format(Locale.ROOT, sentence, count));
    }

    /** Writes the parts that the page decodes on demand. They follow its script, so that it can draw before them. */
    public void writeLazyParts(OutputStream out) throws IOException {
        lazy.copyTo(out);
    }

    @Override
    public void close() throws IOException {
        try (eager) {
            lazy.close();
        }
    }
}
