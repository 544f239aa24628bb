package io.minos.scenarios.scenario.maelstrom;

import io.minos.nemesis.threads.Daemons;
import io.minos.nemesis.threads.Deadline;
import io.minos.nemesis.threads.Waits;
import java.io.ByteArrayOutputStream;
import java.io.Closeable;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Exchanges messages with a program, one a line. Thread-safe. */
public abstract sealed class MessageChannel implements Closeable permits ProgramConnection, TalkingProgram {
    private static final int LINE_BYTES_MAX = 16 << 20;
    /** A program blocks when this many of its lines are unread. */
    private static final int UNREAD_MAX = 64;

    private static final int SHOWN_MAX = 120;
    private static final int CHUNK_BYTES = 8 << 10;
    private static final Executor SOON = CompletableFuture.delayedExecutor(50, TimeUnit.MILLISECONDS, Runnable::run);
    /** No line is empty. */
    private static final Line END = new Line("", false);
    /** No line is blank either. Nothing is read after it. */
    private static final Line TOO_LONG = new Line(" ", false);

    /** @param isCutOff whether the output has ended within it */
    private record Line(String text, boolean isCutOff) {}

    private final OutputStream input;
    private final BlockingQueue<Line> lines = new ArrayBlockingQueue<>(UNREAD_MAX);
    /** One for each character that may wait in {@code lines}. */
    private final Semaphore room = new Semaphore(LINE_BYTES_MAX);

    /** The deadline of the exchange whose line is being written. */
    private final AtomicReference<@Nullable Deadline> sending = new AtomicReference<>();

    private final AtomicBoolean isWatched = new AtomicBoolean();
    private final Thread reader;

    /** The streams are the program's input and output. */
    MessageChannel(OutputStream input, InputStream output) {
        this.input = input;
        reader = Daemons.start("maelstrom-reader", () -> read(output));
    }

    public abstract boolean isAlive();

    /** Breaks the streams, and does not wait for that. It must still be closed. */
    public abstract void kill();

    /** Says how the program's output has ended, such as "ended with exit status 1". */
    abstract String ending() throws IOException;

    abstract void end() throws IOException;

    /**
     * Waits while the program has not read what a pipe holds, some 64 KiB.
     *
     * @throws IOException it has ended, or closed its input
     */
    public void send(Message message) throws IOException {
        sendLine(message.line());
    }

    /**
     * Sends a line, and returns the next line as {@link #next(Duration, Function)} does. The time covers both. A
     * program that has not even taken the line by then is killed, since nothing else ends a write to a full pipe.
     */
    public <T> Optional<T> exchange(String line, Duration within, Function<String, T> parser) throws IOException {
        Deadline deadline = Deadline.after(within);
        sending.set(deadline);
        watchSending();
        try {
            sendLine(line);
        } catch (IOException e) {
            // It has ended, and its output tells how.
        }
        return sending.compareAndSet(deadline, null) ? next(deadline.left(), parser) : Optional.empty();
    }

    /** One timer serves many exchanges, since setting one for each would wake another thread every time. */
    private void watchSending() {
        if (isWatched.getAndSet(true)) return;
        SOON.execute(() -> {
            isWatched.set(false);
            Deadline deadline = sending.get();
            if (deadline == null) return;
            if (!deadline.hasPassed()) {
                watchSending();
            } else if (sending.compareAndSet(deadline, null)) {
                kill();
            }
        });
    }

    private synchronized void sendLine(String line) throws IOException {
        input.write((line + "\n").getBytes(StandardCharsets.UTF_8));
        input.flush();
    }

    /**
     * Returns the program's next message.
     *
     * @return empty if it prints nothing in this time
     * @throws EOFException if its output has ended
     * @throws IllegalArgumentException if the line is no message
     */
    public Optional<Message> next(Duration within) throws IOException {
        return next(within, Message::parse);
    }

    /** Returns the next line as {@code parser} reads it, which throws a clause about a line that it cannot read. */
    public <T> Optional<T> next(Duration within, Function<String, T> parser) throws IOException {
        Line line;
        line = Waits.get(() -> lines.poll(Math.max(0, within.toNanos()), TimeUnit.NANOSECONDS));
        if (line == null) {
            return Optional.empty();
        } else if (line.equals(END)) {
            lines.offer(END); // Later calls must see the end too.
            throw new EOFException(ending());
        } else if (line.equals(TOO_LONG)) {
            throw new IllegalArgumentException(
                    "printed a line of more than " + (LINE_BYTES_MAX >> 20) + " MiB, the limit of a message");
        }
        String text = line.text();
        room.release(text.length());
        try {
            return Optional.of(parser.apply(text));
        } catch (IllegalArgumentException e) {
            String shown = text.length() > SHOWN_MAX ? text.substring(0, SHOWN_MAX) + "…" : text;
            if (line.isCutOff()) {
                throw new EOFException(ending() + " in the middle of the line \"" + shown + "\"");
            }
            throw new IllegalArgumentException("printed \"" + shown + "\", which " + e.getMessage(), e);
        }
    }

    private void read(InputStream output) {
        try (output) {
            readLines(output);
        } catch (IOException e) {
            // A closed stream has ended too.
        } catch (InterruptedException e) {
            return; // The channel has been closed.
        }
        tellEnd();
    }

    private void readLines(InputStream output) throws IOException, InterruptedException {
        var line = new ByteArrayOutputStream();
        byte[] chunk = new byte[CHUNK_BYTES];
        for (int length = output.read(chunk); length >= 0; length = output.read(chunk)) {
            int end;
            for (int start = 0; start < length; start = end + 1) {
                end = start;
                while (end < length && chunk[end] != '\n' && chunk[end] != '\r') end++;
                if (line.size() + end - start > LINE_BYTES_MAX) {
                    lines.put(TOO_LONG);
                    return;
                }
                line.write(chunk, start, end - start);
                if (end < length) take(line, false);
            }
        }
        take(line, true);
    }

    private void take(ByteArrayOutputStream line, boolean isCutOff) throws InterruptedException {
        String text = line.toString(StandardCharsets.UTF_8).strip();
        line.reset();
        if (!text.isEmpty()) {
            room.acquire(text.length());
            lines.put(new Line(text, isCutOff));
        }
    }

    private void tellEnd() {
        try {
            lines.put(END);
        } catch (InterruptedException e) {
            // The channel has been closed.
        }
    }

    /** The reader ends last, so that the program never meets a closed pipe. */
    @Override
    public void close() throws IOException {
        try {
            end();
        } finally {
            reader.interrupt();
        }
    }
}
