package io.minos.scenarios.bench.overhead;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class CommandMeterTest {
    @TempDir
    Path scratch;

    private CommandMeter meter() {
        return new CommandMeter(scratch, Duration.ofMinutes(1));
    }

    @Test
    void the_peak_heap_is_the_most_that_a_full_collection_has_left() throws Exception {
        assertThat(meter().liveBytesMax(List.of("echo", """
                [0.3s][info][gc] GC(1) Pause Full (Allocation Failure) 40M->31M(42M) 9.1ms
                [0.4s][info][gc] GC(2) Pause Young (Allocation Failure) 41M->39M(42M) 1.0ms
                [0.5s][info][gc] GC(3) Pause Full (Allocation Failure) 42M->12M(42M) 8.2ms
                """))).isEqualTo(31L << 20);
    }

    @Test
    void the_processor_time_of_a_launchers_child_is_kept_apart_from_that_of_its_descendants() throws Exception {
        String node = "1 while (times)[0] < 0.3; sleep 1";

        CommandMeter.Shares seconds =
                meter().processorSeconds(List.of("sh", "-c", "sh -c \"perl -e '" + node + "'; true\"; true"));

        assertThat(seconds.others()).isGreaterThan(0.2).isGreaterThan(seconds.jvm());
    }

    @Test
    void a_command_without_a_verdict_is_not_measured() {
        assertThatThrownBy(() -> meter().seconds(List.of("sh", "-c", "echo no such store; exit 254")))
                .hasMessageEndingWith("gave no verdict; it ended with exit code 254: no such store");
    }

    @Test
    void a_run_whose_load_never_ended_is_not_judged_in_no_time() {
        assertThatThrownBy(() -> meter().secondsToJudge(List.of("true"), scratch.resolve("history.jsonl")))
                .hasMessageStartingWith("the end of the load was not seen");
    }
}
