package io.minos.scenarios.maelstrom;

import io.minos.nemesis.internal.threads.Daemons;
import io.minos.nemesis.process.OpenWatch;
import io.minos.scenarios.assertion.internal.AssertionCollector;
import io.minos.scenarios.process.TiedProcess;
import java.io.BufferedInputStream;
import java.io.ByteArrayOutputStream;
import java.io.Closeable;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;

/** A program whose input and output are messages, one a line, and whose errors go to a log. Thread-safe. */
public final class TalkingProgram implements Closeable {
    private static final int LINE_BYTES_MAX = 16 << 20;
    /** A program that says more than anybody takes has to wait. */
    private static final int UNREAD_MAX = 64;
    private static final int SHOWN_MAX = 120;
    /** No line is empty. */
    private static final String END = "";
    /** No line is blank either. Nothing is read after it. */
    private static final String TOO_LONG = " ";

    private final TiedProcess process;
    private final BlockingQueue<String> lines = new ArrayBlockingQueue<>(UNREAD_MAX);
    /** One for each character that may wait in {@code lines}. */
    private final Semaphore room = new Semaphore(LINE_BYTES_MAX);
    private final Thread reader;

    private TalkingProgram(TiedProcess process) {
        this.process = process;
        reader = Daemons.start("maelstrom-reader", this::read);
    }

    /** @param log gets what it prints on its standard error, after what is there */
    public static TalkingProgram start(List<String> command, Path log) throws IOException {
        return start(command, log, Path.of("").toAbsolutePath(), Map.of(), Optional.empty());
    }

    /** The same in another directory, with more environment variables, and with a watch for the files that it uses. */
    public static TalkingProgram start(List<String> command, Path log, Path directory, Map<String, String> variables,
            Optional<OpenWatch> watch) throws IOException {
        ProcessBuilder builder = new ProcessBuilder(command).directory(directory.toFile()).redirectError(ProcessBuilder.Redirect.appendTo(log.toFile()));
        builder.environment().putAll(variables);
        return new TalkingProgram(
                AssertionCollector.start(builder, log, ready -> TiedProcess.startWithInput(ready, watch)));
    }

    /** Returns the process that was started. */
    public Process process() {
        return process.root();
    }

    /**
     * Waits while the program has not read what a pipe holds, some 64 KiB.
     *
     * @throws IOException it has ended, or closed its input
     */
    public void send(Message message) throws IOException {
        sendLine(message.line());
    }

    /** Sends a line that is no message. */
    public synchronized void sendLine(String line) throws IOException {
        OutputStream input = process.root().getOutputStream();
        input.write((line + "\n").getBytes(StandardCharsets.UTF_8));
        input.flush();
    }

    /**
     * The next message that it says.
     *
     * @return empty: it says nothing in this time
     * @throws EOFException it will never say anything again
     * @throws IllegalArgumentException it said something else; the message says what, for a person
     */
    public Optional<Message> next(Duration within) throws IOException {
        return next(within, Message::parse);
    }

    /** Returns the next line as {@code parser} reads it, which throws a clause about a line that it cannot read. */
    public <T> Optional<T> next(Duration within, Function<String, T> parser) throws IOException {
        String line;
        try {
            line = lines.poll(Math.max(0, within.toNanos()), TimeUnit.NANOSECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("interrupted", e);
        }
        if (line == null) {
            return Optional.empty();
        } else if (line.equals(END)) {
            lines.offer(END); // whoever asks again is told the same
            throw new EOFException("ended" + status());
        } else if (line.equals(TOO_LONG)) {
            throw new IllegalArgumentException("printed a line of more than " + (LINE_BYTES_MAX >> 20) + " MiB, the limit of a message");
        }
        room.release(line.length());
        try {
            return Optional.of(parser.apply(line));
        } catch (IllegalArgumentException e) {
            String shown = line.length() > SHOWN_MAX ? line.substring(0, SHOWN_MAX) + "…" : line;
            throw new IllegalArgumentException("printed \"" + shown + "\", which " + e.getMessage(), e);
        }
    }

    private String status() throws IOException {
        try {
            return process.root().waitFor(1, TimeUnit.SECONDS) ? " with exit status " + process.root().exitValue() : " its output";
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("interrupted", e);
        }
    }

    public boolean isAlive() {
        return process.root().isAlive();
    }

    private void read() {
        try (InputStream output = new BufferedInputStream(process.root().getInputStream())) {
            var line = new ByteArrayOutputStream();
            for (int next = output.read(); next >= 0; next = output.read()) {
                if (next == '\n' || next == '\r') {
                    take(line);
                } else if (line.size() < LINE_BYTES_MAX) {
                    line.write(next);
                } else {
                    line.reset();
                    lines.put(TOO_LONG);
                    break;
                }
            }
            take(line);
        } catch (IOException e) {
            // closed, which is an end as well
        } catch (InterruptedException e) {
            return; // nobody asks any more
        }
        tellEnd();
    }

    private void take(ByteArrayOutputStream line) throws InterruptedException {
        String text = line.toString(StandardCharsets.UTF_8).strip();
        line.reset();
        if (!text.isEmpty()) {
            room.acquire(text.length());
            lines.put(text);
        }
    }

    private void tellEnd() {
        try {
            lines.put(END);
        } catch (InterruptedException e) {
            // nobody asks any more
        }
    }

    /** Ends it, with all that came of it. */
    @Override
    public void close() throws IOException {
        reader.interrupt();
        process.end();
    }
}
