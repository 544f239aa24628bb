package io.minos.scenarios.maelstrom.run;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import io.minos.checker.interop.Recorded;
import io.minos.scenarios.maelstrom.network.Weather;
import io.minos.scenarios.maelstrom.workload.Workloads;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(90)
@SuppressWarnings("deprecation")
@Tag("programs")
class MaelstromRunTest {
    private static final String ECHO = """
            import json, sys
            for message in map(json.loads, sys.stdin):
                body = message["body"]
                body.update(type=body["type"] + "_ok", in_reply_to=body["msg_id"])
                print(json.dumps({"src": message["dest"], "dest": message["src"], "body": body}), flush=True)
            """;

    @Test
    void the_released_entry_point_still_records_a_run(@TempDir Path logs) throws Exception {
        assumeTrue(Files.isExecutable(Path.of("/usr/bin/python3")), "there is no python3");
        var plan = new Plan(List.of("/usr/bin/python3", "-c", ECHO), 1, 1, 100, Duration.ofSeconds(1),
                Duration.ofSeconds(30), Duration.ZERO, Weather.FAIR, 1, logs);

        MaelstromRun.Result result = new MaelstromRun(plan, Workloads.named("echo").orElseThrow(),
                JsonNodeFactory.instance.objectNode().put("scenario", "mine")).perform();

        assertThat(result.recording().operations()).isNotEmpty().allMatch(Recorded::ok);
        assertThat(result.history().run().path("scenario").asText()).isEqualTo("mine");
        assertThat(logs.resolve("n0.log")).exists();
    }
}
