package io.minos.checker.history;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Reads history files, line by line; see docs/reference/history.md. */
public final class HistoryReader {
    /** The fact of a run whose history ends in the middle of a line: the number of that line, which was dropped. */
    public static final String CUT_OFF_LINE = "cutOffLine";

    private HistoryReader() {}

    /**
     * What was read.
     *
     * @param tornLine the text of a last line that was cut off, as a crash of the run leaves it, perhaps inside a character;
     *     null: none. It was not given on.
     */
    public record Summary(long events, @Nullable String tornLine) {}

    /**
     * The whole file as a history. If its last line was cut off, its run event gets the fact {@value #CUT_OFF_LINE}.
     *
     * @throws HarnessFailure if it cannot be read, is no history, or breaks the harness's rules; one line, with the line number
     */
    public static History read(Path file) {
        History history = opened(file, stream -> history(file, stream, Runtime.getRuntime().maxMemory()));
        if (Files.isRegularFile(file)) history.derived(HistorySource.class, read -> new HistorySource(file));
        return history;
    }

    /**
     * The same from a stream, which is closed: a compressed file, say.
     *
     * @param file its name, for what goes wrong
     * @throws HarnessFailure as {@link #read(Path)}
     */
    public static History read(Path file, InputStream stream) {
        try (stream) {
            return history(file, stream, Runtime.getRuntime().maxMemory());
        } catch (IOException e) {
            throw unreadable(file, e);
        }
    }

    static History history(Path file, InputStream stream, long heapBytes) throws IOException {
        EventLines lines = new EventLines(file, stream);
        List<Event> events = new ArrayList<>();
        Summary summary = lines.forEach(event -> {
            events.add(event);
            lines.requireRoom(heapBytes);
        });
        if (summary.tornLine() != null && events.get(0).value() instanceof ObjectNode run) run.put(CUT_OFF_LINE, lines.number());
        try {
            return History.of(events);
        } catch (HarnessFailure e) {
            throw lines.located(e);
        }
    }

    /** What a history's first event says of the run, as far as there is one; nothing else is read. */
    public static Optional<JsonNode> run(Path file) {
        try (InputStream stream = SavedText.open(file)) {
            return new EventLines(file, stream).first().map(Event::value);
        } catch (IOException | HarnessFailure e) {
            return Optional.empty(); // whoever reads on is told
        }
    }

    /**
     * Gives each event on, in order, without keeping any.
     *
     * @throws HarnessFailure as {@link #read}, except for the rules of invocations and completions, which are not looked at
     */
    public static Summary forEach(Path file, Consumer<Event> consumer) {
        return opened(file, stream -> new EventLines(file, stream).forEach(consumer));
    }

    /**
     * As {@link #forEach}, and with each event its line in UTF-8, which is valid only during the call.
     *
     * @throws HarnessFailure as {@link #forEach}
     */
    public static Summary forEachWithLine(Path file, BiConsumer<Event, ByteBuffer> consumer) {
        return forEachWithLine(file, List.of(), consumer);
    }

    /** @param parsed the file's first events, which the caller has read before; their lines are not parsed again */
    public static Summary forEachWithLine(Path file, List<Event> parsed, BiConsumer<Event, ByteBuffer> consumer) {
        return opened(file, stream -> {
            EventLines lines = new EventLines(file, stream).beginningWith(parsed);
            return lines.forEach(event -> consumer.accept(event, lines.bytes()));
        });
    }

    private interface Reading<T> {
        T from(InputStream stream) throws IOException;
    }

    private static <T> T opened(Path file, Reading<T> reading) {
        try (InputStream stream = SavedText.open(file)) {
            return reading.from(stream);
        } catch (NoSuchFileException e) {
            throw new HarnessFailure("There is no history " + file + ".", e);
        } catch (IOException e) {
            throw unreadable(file, e);
        }
    }

    private static HarnessFailure unreadable(Path file, IOException e) {
        return new HarnessFailure("The history " + file + " cannot be read: " + e.getMessage(), e);
    }

    /** What a history has besides operations. */
    public record Rest(List<Event> notes, List<WatchStream> watches, Summary summary) {}

    /**
     * Gives each operation on as it completes, and in the end those that never did, without keeping any.
     *
     * @throws HarnessFailure as {@link #read}
     */
    public static Rest forEachOperation(Path file, Consumer<Operation> consumer) {
        Pairing pairing = new Pairing(consumer);
        try (ReadAhead ahead = ReadAhead.of(file)) {
            Summary summary = ahead.forEach(pairing::accept);
            pairing.end();
            return new Rest(pairing.notes(), pairing.watches(), summary);
        }
    }
}
