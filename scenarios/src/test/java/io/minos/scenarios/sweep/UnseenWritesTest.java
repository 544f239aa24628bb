package io.minos.scenarios.sweep;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.minos.nemesis.canary.Canary;
import io.minos.scenarios.cli.Cli;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A store that never syncs, and that replaces its one file at every write. */
@Tag("programs")
@Timeout(120)
final class UnseenWritesTest {
    private static final String STORE = """
            import json, os, sys
            os.chdir(sys.argv[1])
            data = json.load(open("table")) if os.path.exists("table") else {}
            for message in map(json.loads, sys.stdin):
                request = message["body"]
                kind, key = request["type"], str(request.get("key"))
                body = {"type": kind + "_ok", "value": data.get(key), "in_reply_to": request["msg_id"]}
                if kind in ("read", "cas") and key not in data:
                    body.update(type="error", code=20)
                elif kind == "cas" and data[key] != request["from"]:
                    body.update(type="error", code=22)
                elif kind in ("write", "cas"):
                    data[key] = request.get("to", request.get("value"))
                    with open(sys.argv[2], "w") as new: json.dump(data, new)
                    os.rename(sys.argv[2], "table")
                print(json.dumps({"src": message["dest"], "dest": message["src"], "body": body}), flush=True)
            """;

    @TempDir
    Path directory;

    @ParameterizedTest
    @CsvSource({"../new, 2, could not see how table of n1 changed", "new, 1, the rename of new to table"})
    void a_store_that_never_syncs_does_not_pass_a_power_cut(String temporary, int exitCode, String text)
            throws IOException {
        assumeTrue(Canary.RECORDER.passes(), "the recorder cannot run here");
        Files.writeString(directory.resolve("store.py"), STORE);
        Path file = Files.writeString(directory.resolve("store.yaml"), """
                name: store
                cluster: {embedded: true, adapter: "python3 store.py {data} %s"}
                workloads: [{kind: register}]
                duration: 1500ms
                faults:
                  - {kind: pause, at: 100ms, for: 50ms}
                  - {kind: power-cut, at: 1s, for: 50ms, optional: true, parameters: {state: nothing}}
                """.formatted(temporary));
        var out = new StringWriter();

        int code = Cli.execute(
                new String[] {"run", file.toString(), "--seed", "1", "--out", directory + "/run"},
                new PrintWriter(out),
                new PrintWriter(out));

        assertThat(code).as(out::toString).isEqualTo(exitCode);
        assertThat(directory.resolve("run/result.json"))
                .content()
                .satisfies(result -> assertThat(result.contains(text)).as(text).isTrue());
    }
}
