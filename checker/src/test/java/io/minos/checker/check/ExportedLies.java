package io.minos.checker.check;

import io.minos.checker.Oracles;
import io.minos.checker.history.Event;
import io.minos.checker.history.HistoryWriter;
import io.minos.checker.history.SimulatedEtcd;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;

/** Writes histories like those of {@link MutatedHistoriesTest}, before and after a lie, for {@code OtherCommitTest}. */
public final class ExportedLies {
    private ExportedLies() {}

    /** @param arguments the directory that gets the subdirectory {@code lies} */
    public static void main(String[] arguments) throws IOException {
        Path group = Files.createDirectories(Path.of(arguments[0], "lies"));
        Mutation[] lies = Mutation.values();
        for (int i = 0; i < Oracles.histories(1_000, 10_000) / 10; i++) {
            long seed = Oracles.seed(i);
            List<Event> events = SimulatedEtcd.events(seed, new SimulatedEtcd.Load(120, 4, 45, 0.04, false));
            HistoryWriter.write(group.resolve(i + ".jsonl"), events);
            Mutation lie = lies[i % lies.length];
            Optional<List<Event>> mutated = lie.of(events, new SplittableRandom(seed));
            if (mutated.isPresent()) HistoryWriter.write(group.resolve(i + "." + lie + ".jsonl"), mutated.get());
        }
    }
}
