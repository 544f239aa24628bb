package io.minos.checker.history;

import java.io.IOException;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.util.function.Consumer;

/** A history that is being written: each reading goes on where the last one ended. For one thread. */
public final class GrowingHistory {
    private final Path file;
    private final LineParser parser = new LineParser();
    private long readBytes;

    public GrowingHistory(Path file) {
        this.file = file;
    }

    /**
     * Gives on the events that were recorded since. A line that is written by half waits for the next reading.
     *
     * @throws HarnessFailure if the file cannot be read or is no history; one line
     */
    public void readOn(Consumer<Event> consumer) {
        try (FileChannel channel = FileChannel.open(file)) {
            channel.position(readBytes);
            Lines lines = new Lines(Channels.newInputStream(channel));
            while (lines.next() && lines.whole()) {
                Event event = parser.parse(lines.buffer(), lines.from(), lines.length());
                if (readBytes == 0) {
                    EventLines.checkVersion(file, 1, event);
                }
                readBytes += lines.length() + 1;
                consumer.accept(event);
            }
        } catch (IOException e) {
            throw new HarnessFailure(
                    "The history " + file + " cannot be read beyond byte " + readBytes + ": " + e.getMessage(), e);
        }
    }
}
