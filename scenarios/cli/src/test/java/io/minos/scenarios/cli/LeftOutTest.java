package io.minos.scenarios.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A scenario's file does not pass without a part that it requires. */
class LeftOutTest {
    private static final String STORE = "cluster: {start: 'sleep {port}', adapter: cat}\n";
    private static final String REGISTER = "workloads: [{kind: register}]\n";
    private static final String KILL = "{kind: kill, target: n1, at: 1s, for: 1s}";

    @TempDir
    private Path directory;

    private String printed;

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            {kind: compact, at: 3s}                         | the fault compact needs
            {kind: pause, target: leader, at: 3s, for: 1s}  | give cluster.leader
            """)
    void a_fault_that_cannot_hit_its_target_is_refused_unless_it_is_optional(String fault, String line)
            throws IOException {
        assertThat(plan(STORE + REGISTER + "faults: [" + KILL + ", " + fault + "]"))
                .isEqualTo(Main.USAGE);
        assertThat(printed).contains(line).hasLineCount(1);

        assertThat(plan(STORE + REGISTER + "faults: [" + KILL + ", " + fault.replace("}", ", optional: true}") + "]"))
                .as(printed)
                .isZero();
    }

    @Test
    void a_workload_is_skipped_only_on_another_store_than_the_files_own() throws IOException {
        String workloads = "workloads: [{kind: register}, {kind: list-append}]\n";
        Path store = Files.writeString(directory.resolve("store.yaml"), "name: store\n" + STORE + REGISTER);

        assertThat(plan(STORE + workloads)).isEqualTo(Main.USAGE);
        assertThat(printed).contains("the workload list-append needs");

        assertThat(plan(workloads, "--target", "program:" + store)).as(printed).isZero();
        assertThat(printed).contains("Skipped workloads: list-append");
    }

    @Test
    void an_existing_cluster_does_not_pass_with_some_of_the_faults() throws IOException {
        String faults = "faults: [{kind: command, at: 1s, for: 1s, inject: a, heal: b, evidence: c},"
                + " {kind: response-loss, at: 3s, for: 1s}]";

        assertThat(plan(REGISTER + faults, "--attach", "https://127.0.0.1:1")).isEqualTo(Main.USAGE);
        assertThat(printed).contains("the fault response-loss needs a proxy");
        assertThat(plan(REGISTER + faults, "--attach", "http://127.0.0.1:1"))
                .as(printed)
                .isZero();
    }

    private int plan(String scenario, String... options) throws IOException {
        Path file = Files.writeString(directory.resolve("mine.yaml"), "name: mine\n" + scenario);
        var out = new StringWriter();
        int code = Main.execute(
                Stream.concat(Stream.of("run", file.toString(), "--dry-run"), Stream.of(options))
                        .toArray(String[]::new),
                new PrintWriter(out),
                new PrintWriter(out));
        printed = out.toString();
        return code;
    }
}
