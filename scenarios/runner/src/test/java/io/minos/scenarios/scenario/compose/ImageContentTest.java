package io.minos.scenarios.scenario.compose;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ImageContentTest {
    private static final String IMAGE = """
            {"Id": "sha256:1111", "Created": "2026-01-01", "Os": "linux", "Architecture": "amd64",
             "Config": {"Cmd": ["kv"], "User": "", "Labels": {"com.docker.compose.project": "minos-build-1111"}},
             "RootFS": {"Type": "layers", "Layers": ["sha256:aaaa", "sha256:bbbb"]}}""";

    private static String sha256(String image) throws IOException {
        return ImageContent.sha256(ContainerEngine.JSON.readTree(image));
    }

    @Test
    void an_image_that_is_built_again_keeps_its_digest_unless_a_layer_or_a_setting_changes() throws IOException {
        assertThat(sha256(IMAGE.replace("1111", "2222").replace("2026", "2027").replace("\"\"", "null")))
                .isEqualTo(sha256(IMAGE));
        assertThat(sha256(IMAGE.replace("bbbb", "cccc"))).isNotEqualTo(sha256(IMAGE));
        assertThat(sha256(IMAGE.replace("kv", "kv2"))).isNotEqualTo(sha256(IMAGE));
    }

    @Test
    void only_the_code_in_a_bind_mount_counts(@TempDir Path mounted) throws IOException {
        Files.writeString(mounted.resolve("kv.conf"), "one");
        assertThat(ImageContent.ofMounted(mounted)).isEmpty();
        Files.writeString(mounted.resolve("kv.py"), "one");
        Optional<String> before = ImageContent.ofMounted(mounted);

        Files.writeString(mounted.resolve("kv.conf"), "two");
        assertThat(ImageContent.ofMounted(mounted)).isPresent().isEqualTo(before);
        Files.writeString(mounted.resolve("kv.py"), "two");
        assertThat(ImageContent.ofMounted(mounted)).isNotEqualTo(before);
    }
}
