package io.minos.scenarios.bench.mutation;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import io.minos.checker.history.Event;
import io.minos.checker.history.F;
import io.minos.checker.history.History;
import io.minos.checker.history.HistoryWriter;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.zip.GZIPOutputStream;

/** Writes the histories of {@link HistoryMutationTest} and their mutations, for {@code OtherCommitTest}. */
public final class ExportedMutations {
    private ExportedMutations() {}

    /** @param arguments the directory that gets the subdirectory {@code mutations} */
    public static void main(String[] arguments) throws IOException {
        Path group = Files.createDirectories(Path.of(arguments[0], "mutations"));
        long seed = Long.getLong("minos.seed", 1);
        int eachMax = Integer.getInteger("minos.histories", Boolean.getBoolean("minos.deep") ? 100_000 : 1_000) / 100;
        for (int h = 0; h < HistoryMutationTest.HISTORIES.size(); h++) {
            History history = withRunEvent(HistoryMutationTest.HISTORIES.get(h));
            write(group, h + "", history.events());
            List<HistoryMutation> mutations =
                    new ArrayList<>(TrueHistory.of("", history).mutations(1, seed));
            Collections.shuffle(mutations, new Random(seed));
            for (int i = 0; i < Math.min(eachMax, mutations.size()); i++) {
                HistoryMutation mutation = mutations.get(i);
                write(
                        group,
                        h + "." + i + "." + mutation.describe().replaceAll("[^\\w.-]+", "_"),
                        mutation.applyTo(history.events()));
            }
        }
    }

    /** A file must begin with a run event, which a history that a test has made by hand lacks. */
    private static History withRunEvent(History history) {
        if (history.events().get(0).f().equals(F.RUN)) return history;
        List<Event> events = new ArrayList<>();
        events.add(new Event(
                0, 0, "runner", null, Event.Type.INFO, F.RUN, JsonNodeFactory.instance.objectNode(), null, null));
        for (Event event : history.events()) {
            events.add(new Event(
                    event.index() + 1,
                    event.timeNanos(),
                    event.process(),
                    event.node(),
                    event.type(),
                    event.f(),
                    event.value(),
                    event.error(),
                    event.facts()));
        }
        return History.of(events);
    }

    private static void write(Path group, String name, List<Event> events) throws IOException {
        Path plain = group.resolve(name + ".jsonl");
        HistoryWriter.write(plain, events);
        try (var gzip = new GZIPOutputStream(Files.newOutputStream(group.resolve(name + ".jsonl.gz")))) {
            Files.copy(plain, gzip);
        }
        Files.delete(plain);
    }
}
