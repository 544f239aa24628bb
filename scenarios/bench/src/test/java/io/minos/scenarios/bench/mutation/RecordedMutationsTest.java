package io.minos.scenarios.bench.mutation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import io.minos.scenarios.launch.Destination;
import io.minos.scenarios.launch.PlannedRun;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.io.TempDir;

/** Mutates the histories of real processes. The deep tests record all of {@link TrueRuns}, and CI records one. */
@Tag("programs")
@Tag("oracle")
class RecordedMutationsTest {
    private static final long SEED = Long.getLong("minos.seed", 1);

    @TempDir
    Path directory;

    @TestFactory
    Stream<DynamicTest> every_mutation_of_a_recorded_run_is_invalid() throws IOException {
        return TrueRuns.planned(directory).entrySet().stream()
                .filter(run -> Boolean.getBoolean("minos.deep") || run.getKey().equals("maelstrom kafka, partitioned"))
                .map(run -> dynamicTest(
                        run.getKey(), () -> mutate(run.getKey(), run.getValue().apply(SEED))));
    }

    private void mutate(String name, PlannedRun planned) throws IOException {
        Path run = Files.createTempDirectory(directory, "run");
        var printed = new StringWriter();
        assertThat(planned.perform(Destination.empty(run), new PrintWriter(printed))
                        .exitCode())
                .as("%s", printed)
                .isZero();
        TrueHistory history = TrueHistory.recorded(name, run);

        MutationScore score = history.score(history.mutations(1, SEED));

        assertThat(score.mutations()).isPositive();
        assertThat(score.survivors()).isEmpty();
        assertThat(score.passes()).as("not named: %s", score.unnamed()).isTrue();
        assertThat(new ExcusedMutations(1).add(history, SEED)).isEmpty();
    }
}
