package io.minos.scenarios.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.minos.scenarios.scenario.RunOption;
import io.minos.scenarios.scenario.RunOptions;
import io.minos.scenarios.scenario.catalogue.Catalogue;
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

class RehearsalTest {
    @TempDir
    Path directory;

    private String dryRun(String head, String fault, String options) throws IOException {
        Path file = Files.writeString(
                directory.resolve("own.yaml"),
                "name: own\nworkloads: [{kind: register}]\n" + head
                        + "\nfaults: [{kind: command, target: n1, for: 1s, heal: 'true', " + fault + "}]\n");
        String[] line = Stream.concat(
                        Stream.of("run", file.toString(), "--dry-run"),
                        Stream.of(options).filter(option -> !option.isEmpty()))
                .toArray(String[]::new);
        var out = new StringWriter();
        assertThat(Main.execute(line, new PrintWriter(out), new PrintWriter(out)))
                .as(out::toString)
                .isZero();
        return out.toString();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            hypothesis: it holds             | inject: 'echo {port}'                       | ``                 | pause
            cluster: {attach: '127.0.0.1:1'} | inject: 'echo {host}'                       | --target=reference | pause
            ``                               | inject: echo                                | --target=reference | pause
            ``                               | inject: echo, parameters: {where: host}     | ``                 | pause
            ``                               | inject: echo, parameters: {containers: kv}  | ``                 | pause
            ``                               | inject: echo, parameters: {rehearsal: kill} | ``                 | kill
            """)
    void a_built_in_fault_stands_in_for_a_command_that_may_reach_an_existing_cluster(
            String head, String fault, String options, String kind) throws IOException {
        assertThat(dryRun(head, fault, options))
                .contains(kind + " of n1", "This rehearsal injects " + kind)
                .doesNotContain("inject: echo");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            hypothesis: it holds | inject: 'echo {pid}'                              | ``
            hypothesis: it holds | inject: echo, parameters: {rehearsal: as-written} | ``
            hypothesis: it holds | inject: echo                                      | --attach=127.0.0.1:1
            ``                   | inject: 'echo {port}'                             | --target=reference
            ``                   | inject: echo                                      | ``
            """)
    void a_command_for_the_nodes_of_the_run_stays(String head, String fault, String options) throws IOException {
        assertThat(dryRun(head, fault, options)).contains("inject: echo").doesNotContain("This rehearsal");
    }

    @Test
    void no_node_starts_on_the_hosts_of_the_existing_cluster() throws IOException {
        Path file = Files.writeString(
                directory.resolve("own.yaml"),
                "{name: own, workloads: [{kind: register}], cluster: {attach: '127.0.0.1:1', hosts: {n1: env}}}");
        var rehearsal = RunOptions.NONE.with(RunOption.TARGET, "reference");

        assertThat(Catalogue.find(file.toString(), rehearsal).cluster().hosts()).isEmpty();
        assertThat(Catalogue.find(file.toString(), RunOptions.NONE).cluster().hosts())
                .isPresent();
    }
}
