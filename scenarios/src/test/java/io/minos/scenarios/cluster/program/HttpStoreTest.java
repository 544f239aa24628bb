package io.minos.scenarios.cluster.program;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.minos.checker.history.HistoryReader;
import io.minos.checker.history.Operation;
import io.minos.checker.verdict.Verdict;
import io.minos.nemesis.process.Exec;
import io.minos.scenarios.cli.Cli;
import io.minos.scenarios.manual.Manual;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The example of a store behind an adapter, with and without its bug. */
@Timeout(120)
@Tag("programs")
class HttpStoreTest {
    @TempDir
    Path directory;

    @ParameterizedTest
    @CsvSource({"http-store.yaml, 6s, VALID", "stale.yaml, 3s, INVALID"})
    void it_is_judged(String scenario, String time, Verdict verdict) {
        assumeTrue(Exec.answer(List.of("python3"), "--version").startsWith("Python 3"), "no python3 here");
        var out = new StringWriter();

        int exit = Cli.execute(
                new String[] {
                    "run",
                    Manual.ROOT.resolve("examples/http-store").resolve(scenario).toString(),
                    "--time-limit",
                    time,
                    "--out",
                    directory.resolve("run").toString()
                },
                new PrintWriter(out),
                new PrintWriter(out));

        assertThat(exit).as(out.toString()).isEqualTo(verdict.exitCode());
    }

    @Test
    void a_store_whose_followers_refuse_everything_is_judged_at_its_leader() throws IOException {
        Files.writeString(directory.resolve("adapter.sh"), """
                [ "$1" != n2 ] || exec python3 "$4/adapter.py" "$2" "$3"
                exec python3 -u -c '
                import json, sys
                for m in map(json.loads, sys.stdin):
                    body = {"type": "init_ok"} if m["body"]["type"] == "init" else {"type": "error", "code": 11}
                    print(json.dumps({"src": m["dest"], "dest": m["src"], "body": {**body, "in_reply_to": m["body"]["msg_id"]}}))'
                """);

        run(Verdict.VALID, """
                cluster:
                  start: python3 'EXAMPLE/store.py' --name {name} --port {port} --peer-port {peer-port} --cluster {cluster} --data {data}
                  adapter: sh adapter.sh {name} {host} {port} 'EXAMPLE'
                """);

        assertThat(directory.resolve("run/history.jsonl")).content().contains("redirected to the leader");
        List<Operation> answered = HistoryReader.read(directory.resolve("run/history.jsonl")).operations().stream()
                .filter(operation -> operation.ok() && operation.ofLoad())
                .toList();
        assertThat(answered).extracting(Operation::node).contains("n1", "n3");
        assertThat(answered).extracting(Operation::answeredBy).containsOnly("n2");
    }

    private String run(Verdict expected, String yaml) throws IOException {
        assumeTrue(Exec.answer(List.of("python3"), "--version").startsWith("Python 3"), "no python3 here");
        String example =
                Manual.ROOT.resolve("examples/http-store").toAbsolutePath().toString();
        Path scenario = Files.writeString(
                directory.resolve("store.yaml"),
                "name: store\nworkloads: [{kind: register}]\nconcurrency: 3\nrate: 50\nduration: 2s\n"
                        + yaml.replace("EXAMPLE", example));
        var out = new StringWriter();

        int exit = Cli.execute(
                new String[] {
                    "run",
                    scenario.toString(),
                    "--out",
                    directory.resolve("run").toString()
                },
                new PrintWriter(out),
                new PrintWriter(out));

        assertThat(exit).as(out.toString()).isEqualTo(expected.exitCode());
        return out.toString();
    }
}
