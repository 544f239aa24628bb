package io.minos.checker.definitions;

import io.minos.checker.Oracles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;

/** Writes histories as {@link DefinitionsTest} draws them, for {@code OtherCommitTest}. */
public final class ExportedDefinitions {
    private ExportedDefinitions() {}

    /** @param arguments the directory that gets a subdirectory for each set of options of {@code minos check} */
    public static void main(String[] arguments) throws IOException {
        List<GuaranteeCell> cells = GuaranteeCell.all();
        int each = (Oracles.histories(1_000, 20_000) + cells.size() - 1) / cells.size();
        for (GuaranteeCell cell : cells) {
            boolean imported = cell.workload().isImported();
            Path group = Files.createDirectories(Path.of(arguments[0], imported ? cell.toString() : "definitions"));
            if (imported) {
                Files.write(
                        group.resolve("options"),
                        List.of("--model", cell.workload().kind, "--consistency-model", cell.guarantee()));
            }
            var random = new SplittableRandom(Oracles.seed(cell.toString().hashCode()));
            List<SmallHistory> drawn = new ArrayList<>();
            while (drawn.size() < each) drawn.addAll(cell.draw(random));
            for (int i = 0; i < each; i++) {
                Files.writeString(
                        group.resolve(cell + "." + i + (imported ? ".edn" : ".jsonl")), cell.text(drawn.get(i)));
            }
        }
    }
}
