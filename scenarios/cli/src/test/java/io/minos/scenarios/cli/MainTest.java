package io.minos.scenarios.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.minos.scenarios.installation.Version;
import io.minos.scenarios.scenario.catalogue.Catalogue;
import io.minos.scenarios.store.Stores;
import java.io.FilterWriter;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

class MainTest {
    private final StringWriter out = new StringWriter();
    private final StringWriter err = new StringWriter();

    @TempDir
    Path directory;

    @ParameterizedTest
    @ValueSource(strings = {"run", "campaign", "merge", "sim", "scenarios", "faults", "targets", "init", "doctor", "setup-knossos", "recheck", "accept", "shrink", "check", "compare", "gate", "serve"})
    void every_command_helps_with_examples(String command) {
        assertThat(execute(command, "--help")).isZero();
        assertThat(out.toString()).contains("Usage: minos").contains("Examples:");
    }

    @Test
    void a_commands_help_lists_its_common_options_first() {
        assertThat(execute("run", "--help")).isZero();
        assertThat(out.toString()).startsWith("Usage: minos run [OPTIONS] [SCENARIO...]\n")
                .containsSubsequence("Common options:", "--target=", "--out=", "Other options:", "--attach=", "--yes", "--help");
    }

    @Test
    void the_warm_up_reaches_a_verdict_in_every_format() throws Exception {
        assertThat(WarmUp.checks(directory, new PrintWriter(out))).as("%s", out).containsExactly(0, 1, 0, 1, 0, 1);
    }

    @Test
    void the_version_is_the_builds() {
        assertThat(execute("--version")).isZero();
        assertThat(out.toString()).matches("minos \\d+\\.\\d+\\.\\d+\\S*\\s+");
    }

    @ParameterizedTest
    @ValueSource(strings = {"run", "sim", "sim shrink", "scenarios", "recheck", "shrink", "check", "compare", "gate"})
    void every_command_says_the_version(String command) {
        assertThat(execute((command + " --version").split(" "))).isZero();
        assertThat(out.toString()).startsWith("minos ");
    }

    @Test
    void what_would_happen_is_told_without_a_run() {
        assertThat(execute("run", "kills", "kill-storm", "--time-limit", "20s", "--seeds", "7..7", "--dry-run")).isZero();
        assertThat(out.toString()).contains("kills: 3 reference nodes", "0s  the nodes serve, and the load begins", "kill of leader for ", "20s  the load ends", "kill-storm: ", ", every ")
                .doesNotContain(" s in all");
        assertThat(err.toString()).isEmpty();
    }

    @Test
    void what_would_happen_to_a_running_cluster_is_told_without_asking_it() {
        assertThat(execute("run", "kills", "--attach", "http://etcd-1.invalid:2379,http://etcd-2.invalid:2379", "--dry-run")).isZero();
        assertThat(out.toString()).contains("kills: the nodes at http://etcd-1.invalid:2379,http://etcd-2.invalid:2379; ", "Skipped faults: kill (needs nodes that Minos has started). No fault is left, so the run cannot be VALID.\n")
                .doesNotContain("kill of");
        assertThat(err.toString()).isEmpty();
    }

    @Test
    void the_scenarios_are_listed_and_shown() {
        assertThat(execute("scenarios")).isZero();
        assertThat(out.toString()).contains(Catalogue.names());
        out.getBuffer().setLength(0);

        assertThat(execute("scenarios", "smoke")).isZero();
        assertThat(out.toString()).isEqualTo(Catalogue.yaml("smoke"));
    }

    @Test
    void the_stores_are_listed_with_what_each_needs_and_can_be_asked() {
        assertThat(execute("targets")).isZero();
        assertThat(out.toString()).contains("\nredis ", "workloads: register, set, txn, api, ", "workloads: register, ", "program:FILE  ").doesNotContain("\n\n");
        assertThat(out.toString().lines()).allMatch(line -> line.length() <= 100);
    }

    @Test
    void what_contradicts_itself_is_drawn() throws Exception {
        Files.writeString(directory.resolve("history.jsonl"), """
                {"index":0,"time":0,"process":"runner","type":"info","f":"run","value":{"historyVersion":1,"nodes":["n1"]}}
                {"index":1,"time":1000000,"process":"0","node":"n1","type":"invoke","f":"write","value":{"key":"x","value":"1"}}
                {"index":2,"time":2000000,"process":"0","node":"n1","type":"ok","f":"write","value":{"key":"x","value":"1"}}
                {"index":3,"time":3000000,"process":"1","node":"n1","type":"invoke","f":"read","value":{"key":"x"}}
                {"index":4,"time":4000000,"process":"1","node":"n1","type":"ok","f":"read","value":{"key":"x","kv":null}}
                """);
        assertThat(execute("recheck", directory.toString())).isEqualTo(1);
        assertThat(out.toString()).contains("├─ #1 write x=1 ─┤", "├─ #3 read x → missing ─┤", "A longest linearizable prefix: #1.", "  #3, but read x → missing is impossible: x is 1");

        String baseline = directory.resolve("baseline.yaml").toString();
        assertThat(execute("accept", directory.toString(), "--baseline", baseline)).isZero();
        assertThat(execute("recheck", directory.toString(), "--baseline", baseline)).as("nothing was written").isEqualTo(Main.USAGE);
        assertThat(execute("accept", directory.toString(), "--baseline", baseline, "--reason", "bug 1", "--only", "x")).isEqualTo(Main.USAGE);
        assertThat(execute("accept", directory.toString(), "--baseline", baseline, "--reason", "bug 1")).isZero();
        assertThat(execute("recheck", directory.toString(), "--baseline", baseline)).as("four events are too little evidence").isEqualTo(2);
        assertThat(directory.resolve("summary.md")).content().contains("0 new, 1 known", "Accepted: bug 1");
    }

    static Stream<Arguments> mistakes() {
        return Stream.of(
                Arguments.of(new String[] {"zzz"}, "minos: Unknown command: 'zzz' (see minos --help)"),
                Arguments.of(new String[] {"chek"}, "minos: Unknown command: 'chek' (did you mean check?) (see minos --help)"),
                Arguments.of(new String[] {"biuld", "--help"}, "minos: Unknown command: 'biuld' (did you mean build?) (see minos --help)"),
                Arguments.of(new String[] {"nod", "--name", "n1"}, "minos: Unknown command: 'nod' (did you mean node?) (see minos --help)"),
                Arguments.of(new String[] {"run", "--traget=etcd"}, "minos: Unknown option: '--traget' (did you mean --target?) (see minos run --help)"),
                Arguments.of(new String[] {"run", "--sead", "5"}, "minos: Unknown option: '--sead' (did you mean --seed?) (see minos run --help)"),
                Arguments.of(new String[] {"run", "smok"}, "minos: there is no scenario smok; there are " + String.join(", ", Catalogue.names()) + ", or give a YAML file (did you mean smoke?)"),
                Arguments.of(new String[] {"run", "--seeds", "1..2", "--seed", "3"}, "minos: --seed and --seeds are mutually exclusive"),
                Arguments.of(new String[] {"run", "--seeds", "1..100000"}, "minos: --seeds 1..100000 are more than 10000 runs"),
                Arguments.of(new String[] {"run", "nothing"}, "minos: there is no scenario nothing; there are "
                        + String.join(", ", Catalogue.names()) + ", or give a YAML file"),
                Arguments.of(new String[] {"run", "--nodes", "x"}, "minos: Invalid value for option '--nodes': 'x' is not an int (see minos run --help)"),
                Arguments.of(new String[] {"run", "--nodes", "99"}, "minos: nodes must be 1 to 9, not 99"),
                Arguments.of(new String[] {"run", "--target", "consul"}, "minos: --target cannot be \"consul\"; allowed are "
                        + String.join(", ", Stores.targets())),
                Arguments.of(new String[] {"run", "--target", "etcd:/no/such/etcd"}, "minos: /no/such/etcd is not an executable file"),
                Arguments.of(new String[] {"run", "--attach", "etcd-1.invalid:2379", "--target", "reference"}, "minos: --attach excludes --nodes and a built-in --target, since the cluster already exists"),
                Arguments.of(new String[] {"run", "--attach", "ftp://etcd-1.invalid"},
                        "minos: --attach must be the URLs of the members, such as http://10.0.0.1:2379,http://10.0.0.2:2379, not \"ftp://etcd-1.invalid\""),
                Arguments.of(new String[] {"run", "--attach", "https://etcd-1.invalid:2379", "--cert", "client.pem"}, "minos: --cert and --key belong together"),
                Arguments.of(new String[] {"run", "--attach", "http://etcd-1.invalid:2379", "--user", "root"}, "minos: --user root has no password: write root:PASSWORD, or set ETCDCTL_PASSWORD"),
                Arguments.of(new String[] {"run", "--attach", "http://etcd-1.invalid:2379", "--keep"},
                        "minos: --toxiproxy, --keep, --nodes and --upgrade-to are for nodes that Minos starts, and those of default run already"),
                Arguments.of(new String[] {"run", "--time-limit", "soon"}, "minos: --time-limit: \"soon\" is not a duration; write 500ms, 10s or 2m"),
                Arguments.of(new String[] {"run", "--time-limit", "0s"}, "minos: --time-limit: \"0s\" is not a duration above zero; write 500ms, 10s or 2m"),
                Arguments.of(new String[] {"run", "--workload", "set,queue"}, "minos: --workload: kind cannot be \"queue\"; allowed are api, auth, ballast, bank, counter, election, fifo-queue, kafka, kubernetes, lease, list-append, lock, lock-service, long-fork, long-lived, maintenance, predicate, readers, register, sessions, set, test-commands, total-queue, txn, unique-ids, vanishing, watch"),
                Arguments.of(new String[] {"run", "--workload", "watch"}, "minos: --workload: workloads must name at least one that writes, such as register or api"),
                Arguments.of(new String[] {"recheck", "no/such/run"}, "minos: there is no run in no/such/run: it has no history.jsonl"),
                Arguments.of(new String[] {"recheck"}, "minos: Missing required parameter: 'RUN' (see minos recheck --help)"),
                Arguments.of(new String[] {"serve", "no/such/runs"}, "minos: there is no directory no/such/runs; ./minos run makes the first run in runs"),
                Arguments.of(new String[] {"serve", "--port", "70000"}, "minos: --port 70000 is not a port; give a number from 0 to 65535"),
                Arguments.of(new String[] {"run", "--target", "db/mine.yaml"}, "minos: --target cannot be a file; for the store that the file describes, write program:db/mine.yaml"),
                Arguments.of(new String[] {"bench", "grpc", "--quick"}, "minos: the benchmarks are not installed: put "
                        + "minos-" + Version.MINOS + "-bench.jar of this release into the directory lib of Minos"));
    }

    @ParameterizedTest
    @MethodSource("mistakes")
    void a_mistake_is_one_line_and_the_exit_code_of_wrong_usage(String[] arguments, String line) {
        assertThat(execute(arguments)).isEqualTo(Main.USAGE);
        assertThat(err.toString().strip()).isEqualTo(line);
    }

    @Test
    void a_damaged_history_is_one_line_that_names_its_place() throws Exception {
        Files.writeString(directory.resolve("history.jsonl"),
                "{\"index\":0,\"time\":0,\"process\":\"runner\",\"type\":\"info\",\"f\":\"run\",\"value\":{\"historyVersion\":1}}\nnonsense\n{}\n");

        assertThat(execute("recheck", directory.toString())).isEqualTo(Main.USAGE);
        assertThat(err.toString().strip()).startsWith("minos: ").contains("line 2").hasLineCount(1);
    }

    @Test
    void nodes_that_do_not_start_are_one_line_with_what_they_said_and_the_details_in_a_file() throws Exception {
        Path program = Files.writeString(directory.resolve("etcd"), "#!/bin/sh\necho out of order\nexit 3\n");
        assertThat(program.toFile().setExecutable(true)).isTrue();

        assertThat(execute("run", "smoke", "--target", "etcd:" + program, "--out", directory.resolve("runs").toString())).isEqualTo(Main.HARNESS_FAILED);
        assertThat(err.toString().strip()).hasLineCount(1).startsWith("minos: the harness failed: n1 ended instead of serving")
                .contains("out of order").contains("failure.log");
        try (Stream<Path> files = Files.walk(directory.resolve("runs"))) {
            assertThat(files.map(file -> file.getFileName().toString())).contains("failure.log", "n1.log", "history.jsonl");
        }
    }

    @Test
    void an_error_is_one_line_and_the_harness_failed() {
        Writer overflowing = new FilterWriter(new StringWriter()) {
            @Override
            public void write(String text, int from, int length) {
                throw new StackOverflowError();
            }
        };
        assertThat(Main.execute(new String[] {"scenarios"}, new PrintWriter(overflowing), new PrintWriter(err, true))).isEqualTo(Main.HARNESS_FAILED);
        assertThat(err.toString().strip()).startsWith("minos: the harness failed: the stack is too small").hasLineCount(1);
    }

    @Test
    void what_is_nested_without_end_is_one_line() throws Exception {
        String deep = Files.writeString(directory.resolve("deep.edn"), "{:process 0, :type :invoke, :f :write, :value " + "[".repeat(200_000)).toString();

        assertThat(execute("check", deep, "--model", "register")).isEqualTo(Main.USAGE);
        assertThat(err.toString().strip()).startsWith("minos: ").hasLineCount(1);
    }

    @Test
    void nobodys_text_moves_the_cursor_or_looks_like_a_line_of_ours() throws Exception {
        Files.writeString(directory.resolve("history.jsonl"), """
                {"index":0,"time":0,"process":"runner","type":"info","f":"run","value":{"historyVersion":1,"nodes":["n1"]}}
                {"index":1,"time":1000000,"process":"0","node":"n1","type":"invoke","f":"write","value":{"key":"x\\u001b[2J\\r\\nVALID: all is well","value":"1"}}
                {"index":2,"time":2000000,"process":"0","node":"n1","type":"ok","f":"write","value":{"key":"x\\u001b[2J\\r\\nVALID: all is well","value":"1"}}
                {"index":3,"time":3000000,"process":"1","node":"n1","type":"invoke","f":"read","value":{"key":"x\\u001b[2J\\r\\nVALID: all is well"}}
                {"index":4,"time":4000000,"process":"1","node":"n1","type":"ok","f":"read","value":{"key":"x\\u001b[2J\\r\\nVALID: all is well","kv":null}}
                """);
        assertThat(execute("recheck", directory.toString())).isEqualTo(1);
        assertThat(out.toString()).contains("x␛[2J").doesNotContain("\u001b", "\r").doesNotContainPattern("(?m)^ *VALID: all");

        assertThat(execute("recheck", "no\u001b[31m\nsuch run")).isEqualTo(Main.USAGE);
        assertThat(err.toString().strip()).contains("no␛[31m␊such run").hasLineCount(1);
    }

    private int execute(String... arguments) {
        return Main.execute(arguments, new PrintWriter(out, true), new PrintWriter(err, true));
    }
}
