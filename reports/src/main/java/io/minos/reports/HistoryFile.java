package io.minos.reports;

import io.minos.checker.history.Event;
import io.minos.checker.history.HarnessFailure;
import io.minos.checker.history.HistoryReader;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;

/**
 * A history as far as it can be read, an event at a time, so that its length does not matter. A report is wanted most when
 * something went wrong: what cannot be read is said in the report and does not prevent it.
 *
 * @param parsed the events that have already been read from the file, if any
 */
record HistoryFile(Path path, List<Event> parsed) {
    /**
     * Gives each event on with its line, in order.
     *
     * @return what is wrong with the file, as one sentence for a person; empty when it was read to its end
     */
    Optional<String> forEach(BiConsumer<Event, ByteBuffer> consumer) {
        if (!Files.exists(path)) {
            return Optional.of("There is no " + path.getFileName() + " in the run's directory.");
        }
        try {
            HistoryReader.Summary read = HistoryReader.forEachWithLine(path, parsed, consumer);
            return read.tornLine() == null ? Optional.empty() : Optional.of("The history's last line is truncated: the run was interrupted while it was written.");
        } catch (HarnessFailure failure) {
            return FileProblem.in(failure).map(problem -> "The history cannot be read: " + problem + ".").or(() -> Optional.of(String.valueOf(failure.getMessage())));
        }
    }
}
