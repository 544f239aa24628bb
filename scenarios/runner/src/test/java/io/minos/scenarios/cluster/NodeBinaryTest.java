package io.minos.scenarios.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.minos.scenarios.scenario.ScenarioException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What was written against the old names finds the same stores. */
@SuppressWarnings("deprecation")
class NodeBinaryTest {
    @TempDir
    Path directory;

    @Test
    void an_etcd_is_found_by_its_path_and_says_its_version() throws Exception {
        Path program = Files.writeString(directory.resolve("etcd"), "#!/bin/sh\necho etcd Version: 3.5.99\n");
        assertThat(program.toFile().setExecutable(true)).isTrue();

        assertThat(NodeBinary.parse("etcd:" + program)).extracting(NodeBinary::name, NodeBinary::version).containsExactly("etcd", "3.5.99");
        assertThat(new NodeBinary.Etcd(program).version()).isEqualTo("3.5.99");
        assertThat(new NodeBinary.Etcd(program).command()).containsExactly(program.toString());
    }

    @Test
    void a_reference_node_is_named_by_the_words_that_start_it_and_tells_its_flags() throws Exception {
        Path program = Files.writeString(directory.resolve("node"), "#!/bin/sh\necho \"  --$1-name 'default'\"\n");
        assertThat(program.toFile().setExecutable(true)).isTrue();

        NodeBinary node = new NodeBinary.Reference(List.of(program.toString(), "my"));

        assertThat(node).extracting(NodeBinary::name, NodeBinary::command).containsExactly("reference", List.of(program.toString(), "my"));
        assertThat(NodeBinary.parse("reference:" + program + " my").command()).isEqualTo(node.command());
        assertThat(node.knows("my-name")).isTrue();
        assertThat(node.knows("other")).isFalse();
    }

    @Test
    void one_that_is_not_there_is_a_mistake_in_the_scenario() {
        assertThatThrownBy(() -> NodeBinary.parse("etcd:" + directory.resolve("none"))).isInstanceOf(ScenarioException.class).hasMessageContaining("is not an executable file");
    }
}
