package io.minos.scenarios.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.minos.scenarios.os.Sha256;
import io.minos.scenarios.store.StoreProgram;
import io.minos.scenarios.store.Stores;
import io.minos.scenarios.store.reference.ReferenceNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ProgramDigestTest {
    @TempDir
    private Path directory;

    private Path file(String name, String text) throws IOException {
        Path file = directory.resolve(name);
        Files.createDirectories(file.getParent());
        return Files.writeString(file, text);
    }

    private StoreProgram referenceNode(String launcher) throws IOException {
        return new ReferenceNode(List.of(file(launcher, "").toString(), "node"));
    }

    @Test
    void the_digest_of_a_described_store_covers_the_script_that_its_interpreter_runs() throws IOException {
        file("store.sh", "one");
        StoreProgram program = Stores.program("program:" + file("mine.yaml", """
                name: mine
                cluster: {start: 'sh store.sh --port {port}', adapter: sh adapter.sh}
                workloads: [{kind: register}]
                """));
        Map<String, String> before = Sha256.facts(program.files());
        file("store.sh", "two");

        assertThat(before).containsEntry("targetFiles", "sh, store.sh");
        assertThat(Sha256.facts(program.files()).get("targetSha256")).isNotEqualTo(before.get("targetSha256"));
    }

    @Test
    void the_reference_node_has_the_same_digest_in_a_checkout_and_in_its_package() throws IOException {
        file("checkout/node/server/target/node-0.2.0.jar", "server");
        file("checkout/node/server/target/node-0.2.0-tests.jar", "tests");
        file("checkout/node/server/target/lib/node-core-0.2.0.jar", "core");
        file("package/lib/node-0.2.0.jar", "server");
        file("package/lib/node-core-0.2.0.jar", "core");
        file("package/lib/node-sim-0.2.0.jar", "simulator");

        assertThat(Sha256.facts(referenceNode("checkout/minos").files()))
                .containsEntry("targetFiles", "node-0.2.0.jar, node-core-0.2.0.jar")
                .isEqualTo(Sha256.facts(referenceNode("package/minos").files()));
    }

    @Test
    void a_program_whose_files_are_unknown_or_unreadable_has_no_digest() throws IOException {
        assertThat(Sha256.facts(referenceNode("wrapper").files())).isEmpty();
        assertThat(Sha256.facts(List.of(file("there", ""), directory.resolve("missing"))))
                .isEmpty();
    }
}
