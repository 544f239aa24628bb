package io.minos.scenarios.scenario.maelstrom;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.fasterxml.jackson.databind.JsonNode;
import io.minos.checker.judge.JudgementFile;
import io.minos.checker.txn.ConsistencyModel;
import io.minos.checker.verdict.Judgement;
import io.minos.scenarios.cli.Cli;
import io.minos.scenarios.cli.maelstrom.MaelstromTestCommand;
import io.minos.scenarios.cluster.maelstrom.LatencyDistribution;
import io.minos.scenarios.cluster.maelstrom.Weather;
import io.minos.scenarios.launch.MaelstromFront;
import io.minos.scenarios.run.maelstrom.cluster.RandomPartitions;
import io.minos.scenarios.run.maelstrom.workload.Workload;
import io.minos.scenarios.scenario.Template;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import picocli.CommandLine;

/** Maelstrom's own command line. */
@Timeout(90)
@Tag("programs")
class MaelstromTestCommandTest {
    /** Keeps what it is told; with the argument {@code -relay} it tells the others once. Its lines end with CR. */
    private static final String BROADCAST = """
            #!/usr/bin/python3
            import json, sys
            seen, nodes = set(), []
            for line in sys.stdin:
                message = json.loads(line)
                body = message["body"]
                def send(dest, **body): print(json.dumps({"src": message["dest"], "dest": dest, "body": body}), end="\\r", flush=True)
                print("message", message["id"], file=sys.stderr, flush=True)
                nodes = body.get("node_ids", nodes)
                if "-die" in sys.argv and message["dest"] == "n1" and body["type"] == "broadcast":
                    print('{"src": "n1", "de', end="", flush=True)
                    sys.exit("out of luck")
                if "message" in body: seen.add(body["message"])
                if body["type"] == "broadcast" and "-relay" in sys.argv:
                    for node in nodes: send(node, type="relay", message=body["message"])
                if "msg_id" in body: send(message["src"], type=body["type"] + "_ok", in_reply_to=body["msg_id"], messages=sorted(seen))
            """;

    private final StringWriter out = new StringWriter();

    @TempDir
    Path directory;

    private int minos(List<String> words) {
        return Cli.execute(words.toArray(String[]::new), new PrintWriter(out), new PrintWriter(out));
    }

    private static MaelstromFront session(String options) {
        var command = new MaelstromTestCommand();
        new CommandLine(command)
                .setCaseInsensitiveEnumValuesAllowed(true)
                .parseArgs(("--bin /bin/sh " + options).strip().split(" "));
        return command.front();
    }

    @Test
    void the_defaults_are_maelstroms() {
        MaelstromFront session = session("");

        assertThat(session.program().test().name()).isEqualTo("lin-kv");
        assertThat(session.program().names()).containsExactly("n1", "n2", "n3", "n4", "n5");
        assertThat(session)
                .extracting(
                        MaelstromFront::concurrency,
                        MaelstromFront::rate,
                        MaelstromFront::load,
                        MaelstromFront::timeout,
                        MaelstromFront::partitions)
                .containsExactly(5, 5.0, Duration.ofSeconds(60), Duration.ofSeconds(1), Optional.empty());
    }

    @Test
    void options_have_maelstroms_units() {
        MaelstromFront session = session(
                "-w txn-rw-register --node-count 3 --concurrency 2n --time-limit 5 --time-limit 20 --rate 1000"
                        + " --latency 100 --latency-dist exponential --consistency-models read-committed,serializable --availability total"
                        + " --nemesis partition --nemesis-interval 2.5 --topology tree --no-ssh --username me argument");

        assertThat(session)
                .extracting(MaelstromFront::concurrency, MaelstromFront::load, MaelstromFront::partitions)
                .containsExactly(
                        6, Duration.ofSeconds(20), Optional.of(new RandomPartitions(Duration.ofMillis(2500), true)));
        assertThat(session.program().names()).containsExactly("n0", "n1", "n2");
        assertThat(session.program().command()).containsExactly("/bin/sh", "argument");
        assertThat(session.program().network())
                .isEqualTo(new Weather(Duration.ofMillis(100), 0, 0, LatencyDistribution.EXPONENTIAL, true));
        assertThat(session.program().test().consistency())
                .containsExactly(ConsistencyModel.READ_COMMITTED, ConsistencyModel.SERIALIZABLE);
        assertThat(session.program().test().availability()).isEqualTo(1);
        assertThat(session("--nodes a,b -n c").program().names()).containsExactly("a", "b", "c");
    }

    @Test
    void the_options_of_transactions_shape_them() {
        Workload.Talk talk = session("-w txn-list-append --key-count 1 --max-txn-length 1 --max-writes-per-key 2")
                .program()
                .test()
                .workload()
                .get()
                .talk(new SplittableRandom(1));
        List<JsonNode> txns =
                Stream.generate(() -> talk.next().body().get("txn")).limit(30).toList();

        assertThat(txns).allMatch(txn -> txn.size() == 1);
        assertThat(txns)
                .filteredOn(txn -> txn.at("/0/0").asText().equals("append"))
                .extracting(txn -> txn.at("/0/1").asInt())
                .startsWith(0, 0, 1, 1, 2, 2);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "test -w echo|Missing required option: '--bin=FILE'",
                "test --bin /no/such/file|--bin /no/such/file is not a file",
                "test --bin /bin/sh -w brodcast|there is no workload brodcast",
                "test --bin /bin/sh --concurrency n2|--concurrency must be a number",
                "test --bin /bin/sh --availability 90|--availability must be total or a number from 0 to 1",
                "test --bin /bin/sh --nemesis kill|--nemesis cannot be \"kill\"",
                "test --bin /bin/sh --consistency-models eventual|--consistency-models: there is no consistency model eventual",
                "test --bin /bin/sh --nodes 3|--nodes takes names here",
                "test --bin /bin/sh --nodes a,../b|each node needs a name of its own",
                "test --bin /bin/sh --time-limit 0|--time-limit must be a positive number of seconds",
                "echo|give a WORKLOAD and the COMMAND",
            })
    void a_mistake_is_refused_in_one_line(String arguments, String message) {
        assertThat(minos(List.of(("maelstrom " + arguments).split(" ")))).isEqualTo(Cli.USAGE);
        assertThat(out.toString().strip()).startsWith("minos: " + message).hasLineCount(1);
    }

    private int broadcast(String... more) throws IOException {
        assumeTrue(Files.isExecutable(Path.of("/usr/bin/python3")), "there is no python3");
        Path bin = Files.writeString(directory.resolve("a node"), BROADCAST);
        assertThat(bin.toFile().setExecutable(true)).isTrue();
        List<String> words = new ArrayList<>(List.of(
                "maelstrom",
                "test",
                "-w",
                "broadcast",
                "--bin",
                bin.toString(),
                "--node-count",
                "2",
                "--time-limit",
                "1",
                "--rate",
                "100",
                "--recovery-time",
                "1",
                "--out",
                directory.resolve("run").toString()));
        words.addAll(List.of(more));
        return minos(words);
    }

    private Judgement judgement(String run) throws IOException {
        return JudgementFile.read(directory.resolve(run).resolve("result.json"));
    }

    @Test
    void a_node_that_dies_within_a_line_has_crashed_and_its_request_is_indeterminate() throws IOException {
        assertThat(broadcast("--", "-relay", "-die")).as(out.toString()).isEqualTo(1);

        assertThat(judgement("run").counts().info()).isPositive();
        assertThat(judgement("run").checks())
                .filteredOn(check -> check.check().equals("node-logs"))
                .singleElement()
                .satisfies(check -> assertThat(check.reason()).contains("n1", "out of luck"));
    }

    @Test
    void a_run_can_be_judged_again_and_its_command_runs_it_again() throws IOException {
        assertThat(broadcast("--password", "secret", "--log-stderr", "--log-net-send", "--", "-relay"))
                .as(out.toString())
                .isZero();
        assertThat(out.toString())
                .containsPattern("(?m)^n1: message \\d+$")
                .contains("send {\"id\":0,", "stable latency: median");
        String run = directory.resolve("run").toString();
        String reason = judgement("run").checks().get(0).reason();

        for (String command : List.of("check", "recheck", "check --consistency-model serializable")) {
            out.getBuffer().setLength(0);
            int code = minos(
                    Stream.concat(Stream.of(command.split(" ")), Stream.of(run)).toList());
            assertThat(code).isEqualTo(command.contains("--") ? Cli.USAGE : 0);
            assertThat(out.toString()).contains(code == 0 ? reason : "not for broadcast");
        }

        String again = (String) judgement("run").run().get("command");
        assertThat(again).startsWith("./minos maelstrom test ").doesNotContain("secret", "--out");
        List<String> words = new ArrayList<>(Template.words(again.substring("./minos ".length())));
        words.addAll(2, List.of("--out", directory.resolve("again").toString()));
        assertThat(minos(words)).isZero();
        assertThat(judgement("again").run()).containsEntry("command", again);
    }

    @Test
    void nodes_that_exchange_no_messages_pass_without_a_partition() throws IOException {
        assumeTrue(Files.isExecutable(Path.of("/usr/bin/python3")), "there is no python3");
        Path bin = Files.writeString(directory.resolve("echo"), """
                #!/usr/bin/python3
                import json, sys
                for message in map(json.loads, sys.stdin):
                    body = message["body"]
                    reply = dict(body, type=body["type"] + "_ok", in_reply_to=body["msg_id"])
                    print(json.dumps({"src": message["dest"], "dest": message["src"], "body": reply}), flush=True)
                """);
        assertThat(bin.toFile().setExecutable(true)).isTrue();

        assertThat(minos(List.of(
                        "maelstrom",
                        "test",
                        "-w",
                        "echo",
                        "--bin",
                        bin.toString(),
                        "--node-count",
                        "2",
                        "--time-limit",
                        "1",
                        "--rate",
                        "100",
                        "--nemesis",
                        "partition",
                        "--out",
                        directory.resolve("run").toString())))
                .as(out.toString())
                .isZero();
        assertThat(out.toString()).contains("no node sent a message to another");
    }

    @Test
    void the_nemesis_drops_messages_and_the_final_read_of_each_node_shows_it() throws IOException {
        assertThat(broadcast("--nemesis", "partition", "--nemesis-interval", "100", "--seed", "1", "--", "-relay"))
                .as(out.toString())
                .isOne();

        assertThat(judgement("run").faults()).isNotEmpty().allMatch(Judgement.FaultRecord::effective);
        assertThat(judgement("run").reason()).containsPattern("the final read of n[01], #\\d+, does not have it");
        assertThat(minos(List.of("recheck", directory.resolve("run").toString())))
                .isOne();
    }
}
