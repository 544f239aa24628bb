package io.minos.nemesis.process;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(60)
final class ShellTest {
    @TempDir
    Path directory;

    /** The later children give the shell the time to notice the death of its first one, if that is killed before it. */
    @Test
    void a_command_that_times_out_neither_goes_on_nor_reports_its_killed_children() throws IOException {
        Path next = directory.resolve("next");
        String line = "sleep 50 & first=$!; for i in $(seq 40); do sleep 50 & done; wait $first; : >" + next;

        Shell.Ended ended = Shell.run(line, directory.resolve("output"), Duration.ofMillis(500));

        assertThat(ended).isEqualTo(new Shell.Ended(false, "did not end within 500 ms"));
        assertThat(next).doesNotExist();
    }
}
