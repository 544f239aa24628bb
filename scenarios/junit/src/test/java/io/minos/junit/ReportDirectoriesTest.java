package io.minos.junit;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ReportDirectoriesTest {
    @TempDir
    Path parent;

    @Test
    void a_test_finds_its_directory_without_what_an_earlier_build_left_and_its_repetitions_get_others()
            throws IOException {
        Files.createDirectories(parent.resolve("Test.works/nodes"));
        Files.writeString(parent.resolve("Test.works/nodes/n1.log"), "old");
        var directories = new ReportDirectories(parent);

        assertThat(directories.fresh("Test.works"))
                .isEqualTo(parent.resolve("Test.works"))
                .doesNotExist();
        assertThat(directories.fresh("Test.works")).isEqualTo(parent.resolve("Test.works-2"));
        assertThat(directories.fresh("Test.other")).isEqualTo(parent.resolve("Test.other"));
    }

    @Test
    void a_rerun_sets_a_violation_aside_and_deletes_a_pass() throws IOException {
        for (String run : List.of("T.run", "T.run.invalid-1", "T.hunt/runs/hunt-1", "T.pass")) {
            Files.writeString(
                    Files.createDirectories(parent.resolve(run)).resolve("result.json"),
                    "{\"verdict\": \"" + (run.equals("T.pass") ? "VALID" : "INVALID") + "\"}");
        }

        List.of("T.run", "T.hunt", "T.pass").forEach(new ReportDirectories(parent)::fresh);

        assertThat(parent.toFile().list())
                .containsExactlyInAnyOrder("T.run.invalid-1", "T.run.invalid-2", "T.hunt.invalid-1");
    }
}
