package io.minos.scenarios.os;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class Sha256Test {
    @Test
    void a_file_has_the_digest_that_everybody_computes_of_it(@TempDir Path directory) throws Exception {
        Path file = Files.writeString(directory.resolve("etcd"), "abc");
        assertThat(Sha256.of(file)).contains("ba7816bf8f01cfea414140de5dae2223b00361a396177a9cb410ff61f20015ad");
        assertThat(Sha256.of(directory.resolve("missing"))).isEmpty();
    }

    @Test
    void a_large_file_has_the_digest_of_its_content_whatever_its_name(@TempDir Path place) throws Exception {
        String content = "x".repeat(8 << 20);
        String digest = Sha256.ofText(content);

        for (String name : List.of("a store", "back\\slash")) {
            assertThat(Sha256.of(Files.writeString(place.resolve(name), content)))
                    .contains(digest);
        }
    }

    @Test
    void a_directory_among_the_files_counts_with_all_that_it_has(@TempDir Path directory) throws Exception {
        Path file = Files.createDirectories(directory.resolve("classes/kv")).resolve("Kv.class");
        Files.writeString(file, "one");
        String before = Sha256.ofFiles(List.of(directory.resolve("classes"))).orElseThrow();

        Files.writeString(file, "one");
        assertThat(Sha256.ofFiles(List.of(directory.resolve("classes")))).contains(before);
        Files.writeString(file, "two");
        assertThat(Sha256.ofFiles(List.of(directory.resolve("classes"))).orElseThrow())
                .isNotEqualTo(before);
    }
}
