package io.minos.scenarios.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.minos.scenarios.store.NodePlace;
import io.minos.scenarios.store.StoreProgram;
import io.minos.scenarios.store.Stores;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ProgramsByPathTest {
    @TempDir
    Path directory;

    private static List<String> command(StoreProgram program) {
        var nowhere = new InetSocketAddress(InetAddress.getLoopbackAddress(), 0);
        return program.command(
                new NodePlace(
                        "n1",
                        Path.of(""),
                        List.of(nowhere),
                        nowhere,
                        Map.of("n1", List.of(nowhere)),
                        OptionalLong.empty()),
                Map.of());
    }

    @Test
    void an_etcd_is_found_by_its_path_and_says_its_version() throws Exception {
        Path program = Files.writeString(directory.resolve("etcd"), "#!/bin/sh\necho etcd Version: 3.5.99\n");
        assertThat(program.toFile().setExecutable(true)).isTrue();

        assertThat(Stores.program("etcd:" + program))
                .extracting(StoreProgram::name, StoreProgram::version)
                .containsExactly("etcd", "3.5.99");
        assertThat(command(Stores.program("etcd:" + program))).startsWith(program.toString());
    }

    @Test
    void a_reference_node_is_named_by_the_words_that_start_it() throws Exception {
        Path program = Files.writeString(directory.resolve("node"), "#!/bin/sh\necho \"  --$1-name 'default'\"\n");
        assertThat(program.toFile().setExecutable(true)).isTrue();

        StoreProgram node = Stores.program("reference:" + program + " my");

        assertThat(node.name()).isEqualTo("reference");
        assertThat(command(node)).startsWith(program.toString(), "my");
    }

    @Test
    void one_that_is_not_there_is_refused() {
        assertThatThrownBy(() -> Stores.program("etcd:" + directory.resolve("none")))
                .isInstanceOf(IOException.class)
                .hasMessageContaining("is not an executable file");
    }
}
