package io.minos.scenarios.store.etcd;

import static org.assertj.core.api.Assertions.assertThat;

import io.minos.scenarios.store.reference.ReferenceNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RenamedFlagsTest {
    private static final Set<String> ETCD_3_5 = Set.of(
            "name",
            "experimental-corrupt-check-time",
            "experimental-watch-progress-notify-interval",
            "experimental-initial-corrupt-check");
    private static final Set<String> ETCD_3_6 = Set.of(
            "name",
            "corrupt-check-time",
            "experimental-corrupt-check-time",
            "watch-progress-notify-interval",
            "experimental-watch-progress-notify-interval",
            "experimental-initial-corrupt-check",
            "feature-gates");
    private static final Set<String> ETCD_3_7 =
            Set.of("name", "corrupt-check-time", "watch-progress-notify-interval", "feature-gates");

    @TempDir
    Path directory;

    @Test
    void a_flag_has_the_name_that_the_version_knows() {
        Map<String, String> old = Map.of("experimental-corrupt-check-time", "5s", "snapshot-count", "500");
        Map<String, String> now = Map.of("corrupt-check-time", "5s", "snapshot-count", "500");

        assertThat(RenamedFlags.named(old, ETCD_3_5::contains)).isEqualTo(old);
        assertThat(RenamedFlags.named(now, ETCD_3_5::contains)).isEqualTo(old);
        assertThat(RenamedFlags.named(old, ETCD_3_7::contains)).isEqualTo(now);
        assertThat(RenamedFlags.named(now, ETCD_3_7::contains)).isEqualTo(now);
    }

    @Test
    void what_the_user_writes_in_the_new_spelling_overrules_a_default_in_the_old_one() {
        Map<String, String> both =
                Map.of("watch-progress-notify-interval", "2s", "experimental-watch-progress-notify-interval", "500ms");

        assertThat(RenamedFlags.named(both, ETCD_3_5::contains))
                .isEqualTo(Map.of("experimental-watch-progress-notify-interval", "2s"));
        assertThat(RenamedFlags.named(both, ETCD_3_6::contains))
                .isEqualTo(Map.of("watch-progress-notify-interval", "2s"));
        assertThat(RenamedFlags.named(both, ETCD_3_7::contains))
                .isEqualTo(Map.of("watch-progress-notify-interval", "2s"));
    }

    @Test
    void a_switch_that_became_a_gate_joins_the_gates_that_are_given() {
        Map<String, String> flags =
                Map.of("experimental-initial-corrupt-check", "true", "feature-gates", "SetMemberLocalAddr=true");

        assertThat(RenamedFlags.named(flags, ETCD_3_7::contains))
                .isEqualTo(Map.of("feature-gates", "SetMemberLocalAddr=true,InitialCorruptCheck=true"));
    }

    @Test
    void gates_are_switches_again_before_3_6_and_one_that_was_none_is_left_for_etcd_to_refuse() {
        Map<String, String> flags = Map.of("feature-gates", "InitialCorruptCheck=true, SetMemberLocalAddr=true");

        assertThat(RenamedFlags.named(flags, ETCD_3_5::contains))
                .isEqualTo(Map.of(
                        "experimental-initial-corrupt-check", "true", "feature-gates", "SetMemberLocalAddr=true"));
    }

    @Test
    void the_reference_node_takes_both_spellings() {
        var reference = new ReferenceNode(List.of("node"));

        assertThat(reference.named(Map.of(
                        "watch-progress-notify-interval",
                        "1s",
                        "feature-gates",
                        "InitialCorruptCheck=true",
                        "snapshot-count",
                        "9")))
                .isEqualTo(Map.of(
                        "experimental-watch-progress-notify-interval",
                        "1s",
                        "experimental-initial-corrupt-check",
                        "true",
                        "snapshot-count",
                        "9"));
    }

    @Test
    void a_program_has_the_flags_that_begin_a_line_of_its_help() throws IOException {
        EtcdProgram etcd = saying("""
                Member:
                  --name 'default'
                    Human-readable name. Use --nickname for another.
                  --watch-progress-notify-interval
                    Duration of periodic watch progress notifications.
                """);

        assertThat(etcd.knows("name")).isTrue();
        assertThat(etcd.knows("nickname")).as("mentioned only").isFalse();
        assertThat(etcd.knows("watch-progress")).as("a beginning only").isFalse();
        assertThat(etcd.knows("experimental-watch-progress-notify-interval"))
                .as("by its old name")
                .isTrue();
        assertThat(etcd.named(Map.of("experimental-watch-progress-notify-interval", "1s")))
                .isEqualTo(Map.of("watch-progress-notify-interval", "1s"));
    }

    private EtcdProgram saying(String help) throws IOException {
        Path text = Files.writeString(directory.resolve("help"), help);
        Path program = Files.writeString(directory.resolve("etcd"), "#!/bin/sh\nexec cat " + text + "\n");
        Files.setPosixFilePermissions(program, PosixFilePermissions.fromString("rwxr-xr-x"));
        return new EtcdBinary(program);
    }
}
