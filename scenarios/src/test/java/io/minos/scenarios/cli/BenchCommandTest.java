package io.minos.scenarios.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.PrintWriter;
import java.io.StringWriter;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import picocli.CommandLine;

/** The command line with the jar of the benchmarks on its class path. */
class BenchCommandTest {
    private final StringWriter printed = new StringWriter();
    private final StringWriter complaints = new StringWriter();

    @Test
    void the_benchmarks_help_with_examples_and_say_the_version() {
        assertThat(minos("bench grpc --version")).isZero();
        assertThat(minos("bench --help")).isZero();

        assertThat(printed.toString()).startsWith("minos ").contains("Usage: minos bench", "Examples:");
    }

    @Test
    void the_help_starts_with_five_commands_and_leads_to_all_others() {
        assertThat(minos("--help")).isZero();
        assertThat(printed.toString().lines().filter(line -> line.matches("  [a-z]+ +[A-Z].*")))
                .hasSize(5);

        assertThat(minos("help all")).isZero();
        new CommandLine(new Main()).getSubcommands().forEach((name, command) -> {
            assertThat(printed.toString()).contains(name.equals("help") ? name : "\n  " + name + " ");
            command.getSubcommands()
                    .keySet()
                    .forEach(inner -> assertThat(printed.toString()).contains("\n  " + name + " " + inner + " "));
        });
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        drivr | there is no store "drivr"; there are node, etcd, etcd:PATH (did you mean minos bench driver?)
        driver --rate 9 | --rate applies only to the store none
        driver none --nodes 1 | --nodes does not apply to the store none
        driver none --open 4001 | --rate must be 1 to 1000000, and --open 1 to 4000 and at most 10 times the rate
        overhead --round 1s | --rounds must be positive, and --round at least 10s
        store-mutations --pairs | --pairs requires --control
        zookeeper | there is no store "zookeeper"; there are node, etcd, etcd:PATH
        node --rounds 0 | --rounds, --nodes and --clients must be positive
        grpc zookeeper | there is no store "zookeeper"; there are node, etcd, etcd:PATH
        grpc node --connections 0 | --rounds, --connections, --nodes and --clients must be positive
        grpc node --watch-rate -1 | --watch-rate must be 0 to 100000
        grpc node --time-limit 30s | --time-limit is too short for 80 rounds and 40 s of warm-ups; give 49s or more, \
        or measure less
        grpc node --work swim | --work cannot be "swim"; allowed are put, range, serial
        """)
    void a_mistake_is_one_line_and_the_exit_code_of_wrong_usage(String words, String line) {
        assertThat(minos("bench " + words)).isEqualTo(Main.USAGE);
        assertThat(complaints.toString().strip()).isEqualTo("minos: " + line);
    }

    private int minos(String words) {
        return Main.execute(words.split(" "), new PrintWriter(printed, true), new PrintWriter(complaints, true));
    }
}
