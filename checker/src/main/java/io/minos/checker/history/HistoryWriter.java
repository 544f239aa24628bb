package io.minos.checker.history;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.minos.format.output.Secrets;
import java.io.BufferedWriter;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Writes a history as it happens. Thread-safe. What was recorded is in the operating system's hands at most
 * {@value #FLUSH_MILLIS} ms later, so a crash of this process loses no more than that; see docs/reference/history.md.
 */
public final class HistoryWriter implements Recorder, Closeable {
    static final int FLUSH_MILLIS = 50;
    private static final int ERROR_TEXT_MAX = 300;


    private final Path file;
    private final BufferedWriter out;
    private final LineWriter lines;
    private final Thread flusher;
    private final long startNanos;
    private long nextIndex;
    private boolean dirty;
    private boolean closed;
    private boolean sealed;
    private long writtenLines;
    private @Nullable IOException failure;
    private Consumer<Event> listener = event -> {};

    private HistoryWriter(Path file, BufferedWriter out, long timeNanos) throws IOException {
        this.startNanos = System.nanoTime() - timeNanos;
        this.file = file;
        this.out = out;
        this.lines = new LineWriter(out);
        this.flusher = new Thread(this::flushUntilClosed, "history-flush");
        flusher.setDaemon(true);
    }

    /**
     * Makes {@code file}, which must not exist, and records the run event as its first line, with the format's version added.
     *
     * @param run seed, scenario, target, nodes, versions; copied
     */
    public static HistoryWriter create(Path file, ObjectNode run) throws IOException {
        HistoryWriter writer = new HistoryWriter(file, Files.newBufferedWriter(file, StandardOpenOption.CREATE_NEW), 0);
        writer.record(Event.RUNNER, null, Event.Type.INFO, F.RUN, versioned(run), null, null);
        writer.flusher.start();
        return writer;
    }

    /**
     * Makes {@code file}, which must not exist, of events that have happened.
     *
     * @param events the first a run event; the format's version is added to it
     */
    public static void write(Path file, List<Event> events) throws IOException {
        try (BufferedWriter out = Files.newBufferedWriter(file, StandardOpenOption.CREATE_NEW)) {
            var lines = new LineWriter(out);
            for (Event event : events) {
                lines.write(event.f().equals(F.RUN) && event.value() instanceof ObjectNode run ? versioned(event, run) : event);
            }
        }
    }

    /**
     * Creates the file with the first events of another history, and records further events after them.
     *
     * @param timeNanos the time from which the clock goes on, not before the last event
     */
    public static HistoryWriter continuing(Path file, List<Event> events, long timeNanos) throws IOException {
        write(file, events);
        var writer = new HistoryWriter(file, Files.newBufferedWriter(file, StandardOpenOption.APPEND), timeNanos);
        writer.nextIndex = events.size();
        writer.writtenLines = events.size();
        writer.flusher.start();
        return writer;
    }

    private static Event versioned(Event event, ObjectNode run) {
        return new Event(event.index(), event.timeNanos(), event.process(), event.node(), event.type(), event.f(), versioned(run), event.error(), event.facts());
    }

    private static ObjectNode versioned(ObjectNode run) {
        ObjectNode first = HistoryFormat.MAPPER.createObjectNode().put(HistoryFormat.VERSION_FIELD, HistoryFormat.VERSION);
        first.setAll(run);
        return first;
    }

    /**
     * From now on every event is given on when it has been recorded, in order.
     *
     * @param events called by whoever records, one at a time: must be quick, and not record
     */
    public synchronized void tell(Consumer<Event> events) {
        listener = listener.andThen(events);
    }

    /** @throws HarnessFailure when the file takes no more; the run is then worth nothing and should stop */
    @Override
    public synchronized Event record(String process, @Nullable String node, Event.Type type, String f, @Nullable Value value, @Nullable String error, Event.@Nullable Facts facts) {
        return append(new Event(nextIndex, timeNanos(), process, node, type, f, value, error, facts));
    }

    @Override
    public Event recordError(String process, @Nullable String node, Event.Type type, String f, Value request, String error,
            String text) {
        String brief = text.isBlank() ? null : CustomJson.brief(Secrets.maskedMessage(text.strip()), ERROR_TEXT_MAX);
        synchronized (this) {
            return append(new Event(nextIndex, timeNanos(), process, node, type, f, request, error, null, brief));
        }
    }

    @Override
    public synchronized Event recordAttempt(String process, @Nullable String node, String f, Value request,
            long arrivedNanos, int attempt) {
        long nowNanos = timeNanos();
        return append(new Event(nextIndex, nowNanos, process, node, Event.Type.INVOKE, f, request, null, null, null,
                Math.max(0, Math.min(nowNanos, arrivedNanos - startNanos)), attempt > 1 ? attempt : null));
    }

    /** The caller holds this writer's lock from before it reads the event's index and time. */
    private Event append(Event event) {
        if (closed) throw new HarnessFailure("The history " + file + " is closed; " + event.f() + " of process " + event.process() + " came too late.");
        if (!sealed) write(event);
        nextIndex++;
        listener.accept(event);
        return event;
    }

    private void write(Event event) {
        if (failure != null) throw unwritable(failure);
        try {
            lines.write(event);
            writtenLines++;
            dirty = true;
        } catch (IOException e) {
            failure = e;
            throw unwritable(e);
        } catch (RuntimeException e) {
            failure = new IOException(e.getMessage(), e); // Half a line has been written, so no other may follow.
            throw unwritable(failure);
        }
    }

    /** Ends the file here. Later events reach only the listeners. */
    public synchronized void seal() {
        sealed = true;
        flush();
    }

    /** Seals the file at once, and then lets only the given code add its last lines. */
    public void sealWith(Consumer<Recorder> lastLines) {
        seal();
        lastLines.accept((process, node, type, f, value, error, facts) -> {
            synchronized (this) {
                var event = new Event(writtenLines, timeNanos(), process, node, type, f, value, error, facts);
                write(event);
                flush();
                return event;
            }
        });
    }

    /** Returns the {@link System#nanoTime} at which the clock of the events showed zero. */
    public long originNanos() {
        return startNanos;
    }

    /** Nanoseconds on the clock of the events. */
    public long timeNanos() {
        return System.nanoTime() - startNanos;
    }

    /** Everything recorded before this call is with the operating system when it returns. */
    public synchronized void flush() {
        if (!dirty || closed) return;
        try {
            out.flush();
            dirty = false;
        } catch (IOException e) {
            failure = e;
            throw unwritable(e);
        }
    }

    private void flushUntilClosed() {
        try {
            while (!Thread.currentThread().isInterrupted()) {
                Thread.sleep(FLUSH_MILLIS);
                flush();
            }
        } catch (InterruptedException e) {
            // close() asks this thread to end, and flushes itself
        } catch (HarnessFailure e) {
            // kept in failure; the next record() says it
        }
    }

    /** Flushes and closes; recording afterwards is a {@link HarnessFailure}. Closing twice does nothing. */
    @Override
    public void close() throws IOException {
        flusher.interrupt();
        synchronized (this) {
            if (closed) return;
            closed = true;
            try {
                out.close();
            } catch (IOException e) {
                if (!sealed) throw e; // Sealing has thrown already, if the file could not take all.
            }
        }
    }

    private HarnessFailure unwritable(IOException e) {
        return new HarnessFailure("The history " + file + " cannot be written: " + e.getMessage() + ".", e);
    }
}
