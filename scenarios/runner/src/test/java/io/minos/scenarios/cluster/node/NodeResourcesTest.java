package io.minos.scenarios.cluster.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.minos.scenarios.store.profile.ProgramProfile;
import java.io.IOException;
import java.net.URL;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Reads figures from what stores and the kernel print, and refuses a wrong profile. */
class NodeResourcesTest {

    @ParameterizedTest
    @ValueSource(
            strings = {
                "# HELP open 7\nopen_max 9\nopen{to=\"a}\"} 1e+01\nopen{to=\"b\"} 2.0 17\n",
                "reopen:3\r\nopen:12\r\n",
                "open\t12\n",
                "{\"was_open\": 1, \"open\": 12}"
            })
    void a_gauge_is_found_by_its_whole_name(String metrics) {
        assertThat(NodeResources.gauge(metrics, "open")).hasValue(12);
        assertThat(NodeResources.gauge(metrics, "ope")).isEmpty();
    }

    @Test
    void data_files_count_only_if_they_are_deleted_or_opened_again_and_again() {
        assertThat(NodeResources.descriptors(List.of(
                        "data /d",
                        "descriptor 1 /d/1.sst",
                        "descriptor 1 socket:[7]",
                        "descriptor 1 /d/0.sst (deleted)",
                        "descriptor 1 /d/log",
                        "descriptor 1 /d/log",
                        "descriptor 1 /d/log")))
                .hasValue(3);
    }

    @Test
    void goroutines_are_counted_by_their_creator() {
        assertThat(NodeResources.goroutines("""
                created by net/http.(*Server).Serve in goroutine 7
                created by net/http.(*Server).Serve in goroutine 8
                created by main.main
                """))
                .isEqualTo(Map.of("goroutines-of-http.Server.Serve", 2L, "goroutines-of-main.main", 1L));
    }

    @ParameterizedTest
    @CsvSource(delimiter = ';', textBlock = """
            stacks: {http: metrics};         stacks.http must be a path
            stacks: {http: /a, send: b};     stacks must have exactly one
            stacks: {signal: KILL};          stacks.signal cannot be
            stacks: {command: "dump {pif}"}; stacks.command cannot have {pif}
            resources: {gauges: [open]};     resources must have both
            resources: {files: [wal/x]};     resources.files[0] must be a pattern
            """)
    void a_wrong_profile_is_refused_with_its_line(String text, String complaint, @TempDir Path directory)
            throws IOException {
        URL file = Files.writeString(directory.resolve("profile.yaml"), text)
                .toUri()
                .toURL();
        assertThatThrownBy(() -> ProgramProfile.of(Optional.of(file))).hasMessageContaining("line 1: " + complaint);
    }
}
