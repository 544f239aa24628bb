package io.minos.scenarios.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.minos.scenarios.bench.mutation.TrueRuns;
import io.minos.scenarios.cli.internal.CommandLineEnvironment;
import io.minos.scenarios.launch.internal.Destination;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(180)
@Tag("programs")
class BenchMutationsCommandTest {
    @TempDir
    Path directory;

    private final StringWriter output = new StringWriter();

    @Test
    void every_mutation_of_a_recorded_maelstrom_run_with_timeouts_is_invalid() throws IOException {
        String run = directory.resolve("run").toString();
        assertThat(TrueRuns.planned(CommandLineEnvironment.INSTANCE, "etcd", directory).get("maelstrom kafka, partitioned")
                .apply(1).perform(Destination.empty(Path.of(run)), new PrintWriter(output, true)).exitCode())
                .as("%s", output).isZero();

        assertThat(minos("bench", "mutations", run)).as("%s", output).isZero();

        assertThat(output.toString()).containsPattern("(\\d\\d+) impossible histories, changed in \\d+ fields: \\1 INVALID");
    }

    @Test
    void a_directory_without_a_history_is_refused_in_one_line() {
        assertThat(minos("bench", "mutations", directory.toString())).isEqualTo(Main.USAGE);
        assertThat(output.toString().lines()).singleElement().asString().contains("it has no history.jsonl");
    }

    private int minos(String... arguments) {
        PrintWriter writer = new PrintWriter(output, true);
        return Main.execute(arguments, writer, writer);
    }
}
