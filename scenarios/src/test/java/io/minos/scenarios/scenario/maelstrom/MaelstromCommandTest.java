package io.minos.scenarios.scenario.maelstrom;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.minos.checker.judge.JudgementFile;
import io.minos.checker.verdict.CheckResult;
import io.minos.checker.verdict.Judgement;
import io.minos.checker.verdict.Judgement.FaultRecord;
import io.minos.checker.verdict.Verdict;
import io.minos.scenarios.cli.Cli;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Nodes of a few lines of Python. */
@Timeout(60)
@Tag("programs")
class MaelstromCommandTest {
    /** Answers what the last lines say; {@code hand} sends a message on. */
    private static final String NODE = """
            import sys, json
            def hand(message): print(json.dumps(message), flush=True)
            def answer(to, body): hand({"src": me, "dest": to["src"], "body": dict(body, in_reply_to=to["body"]["msg_id"])})
            me, data = None, {}
            for line in sys.stdin:
                message = json.loads(line)
                body = message["body"]
                if body["type"] == "init":
                    me, first = body["node_id"], body["node_ids"][0]
                    answer(message, {"type": "init_ok"})
                elif body["type"] in ("read", "write", "cas"):
            """;

    private static final String TO_THE_FIRST = """
                    if me != first: hand(dict(message, dest=first)); continue
            """;
    private static final String DATA = """
                    key, value = body["key"], data.get(body["key"])
                    if body["type"] == "write" or value is not None and value == body.get("from"):
                        data[key] = body.get("value", body.get("to"))
                        answer(message, {"type": body["type"] + "_ok"})
                    elif value is None: answer(message, {"type": "error", "code": 20, "text": "no such key"})
                    elif body["type"] == "cas": answer(message, {"type": "error", "code": 22, "text": "another value"})
                    else: answer(message, {"type": "read_ok", "value": value})
            """;

    @TempDir
    Path directory;

    @BeforeAll
    static void there_is_a_python() {
        assumeTrue(Files.isExecutable(Path.of("/usr/bin/python3")), "there is no python3");
    }

    private Judgement judged(String program, String... more) throws Exception {
        String told = told(program, more);
        assertThat(directory.resolve("run/result.json")).as(told).exists();
        return JudgementFile.read(directory.resolve("run/result.json"));
    }

    private String told(String program, String... more) throws Exception {
        Path file = Files.writeString(directory.resolve("node.py"), program);
        List<String> words = new ArrayList<>(List.of(
                "maelstrom",
                "lin-kv",
                "/usr/bin/python3 '" + file + "'",
                "--time-limit",
                "2s",
                "--rate",
                "100",
                "--timeout",
                "500ms",
                "--seed",
                "1",
                "--out",
                directory.resolve("run").toString()));
        words.addAll(List.of(more));
        var out = new StringWriter();
        Cli.execute(words.toArray(String[]::new), new PrintWriter(out), new PrintWriter(out));
        return out.toString();
    }

    @Test
    void a_store_that_one_node_keeps_for_all_is_linearizable_under_partitions() throws Exception {
        Judgement judgement = judged(NODE + TO_THE_FIRST + DATA, "--partitions", "400ms");

        assertThat(judgement.verdict()).isEqualTo(Verdict.VALID);
        assertThat(judgement.faults()).isNotEmpty().allMatch(FaultRecord::effective);
        assertThat(judgement.run()).containsKeys("messagesBetweenNodes", "messagesForEachRequest");
    }

    @Test
    void nodes_that_do_not_speak_to_each_other_have_each_a_store_of_its_own() throws Exception {
        Judgement judgement = judged(NODE + DATA);

        assertThat(judgement.checks())
                .filteredOn(check -> check.verdict() == Verdict.INVALID)
                .extracting(CheckResult::check)
                .containsExactly("cas-register");
        assertThat(directory.resolve("run/messages.svg"))
                .content()
                .startsWith("<svg ")
                .containsPattern(">n\\d</text>")
                .contains("_ok");
    }

    @Test
    void a_response_of_another_type_is_a_violation() throws Exception {
        assertThat(judged(NODE + DATA.replace("read_ok", "red")).reason())
                .contains("is malformed: its type is \"red\", not read_ok or error");
    }

    @Test
    void a_time_without_a_unit_is_in_seconds_and_the_console_says_so() throws Exception {
        assertThat(told("print('x' * (17 << 20), flush=True)", "--latency", "3"))
                .contains("note: --latency 3 has no unit and is read as 3 s; write 3ms")
                .containsPattern("minos: node n\\d printed a line of more than 16 MiB");
    }

    @Test
    void a_program_that_prints_its_log_is_told_so_in_one_line() throws Exception {
        assertThat(told("print('starting', flush=True)\nimport time; time.sleep(60)"))
                .containsPattern("minos: node n\\d printed \"starting\", which is not a message")
                .doesNotContain("\tat ");
    }
}
