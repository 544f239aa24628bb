package io.minos.scenarios.scenario.compose;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.minos.nemesis.process.Exec;
import java.io.BufferedReader;
import java.io.IOException;
import java.net.StandardProtocolFamily;
import java.net.URLDecoder;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.Channels;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Copies an image from a fake engine. An archive is one word here, which becomes the id of the loaded image. */
@Tag("programs")
class ImageSourceTest {
    private static final ContainerEngine RUNNER = new ContainerEngine(List.of("sh", "-c", """
            if [ "$1" = load ]; then read -r id && echo "Loaded image ID: $id"; else echo "[{\\"Id\\": \\"$3\\"}]"; fi
            """, "docker"), List.of());
    private static final String INCOMPLETE = "echo 'content digest sha256:2: not found' >&2; exit 1";
    private static final String IMAGE = "{\"Id\": \"sha256:1\", \"Os\": \"linux\", \"Architecture\": \"%s\"%s}";

    @TempDir
    Path directory;

    private ServerSocketChannel socket;

    @BeforeEach
    void listen() throws IOException {
        socket = ServerSocketChannel.open(StandardProtocolFamily.UNIX)
                .bind(UnixDomainSocketAddress.of(directory.resolve("sock")));
        assumeTrue(
                Exec.ask(List.of("curl", "--version"), Duration.ofSeconds(60)).succeeded(), "there is no curl here");
    }

    @AfterEach
    void close() throws IOException {
        socket.close();
    }

    /** Responds to one request, and returns its first line. */
    private FutureTask<String> respond(int status) {
        var request = new FutureTask<>(() -> {
            try (SocketChannel client = socket.accept()) {
                List<String> head = new BufferedReader(Channels.newReader(client, UTF_8))
                        .lines()
                        .takeWhile(line -> !line.isEmpty())
                        .toList();
                client.write(UTF_8.encode("HTTP/1.0 " + status + " Status\r\n\r\none-platform\n"));
                return URLDecoder.decode(head.get(0), UTF_8);
            }
        });
        new Thread(request).start();
        return request;
    }

    private String copy(String save, String image) throws IOException {
        var engine = new ContainerEngine(
                List.of("sh", "-c", save, "docker", "--host", "unix://" + directory.resolve("sock")), List.of());
        return new ImageSource(engine, RUNNER)
                .forRunner(ContainerEngine.JSON.readTree(image))
                .path("Id")
                .asText();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {"amd64 | '' | ''", "arm64 | , \"Variant\": \"v8\" | ,\"variant\":\"v8\""})
    void it_requests_only_the_platform_of_the_image(String architecture, String has, String sent) throws Exception {
        FutureTask<String> request = respond(200);

        assertThat(copy(INCOMPLETE, IMAGE.formatted(architecture, has))).isEqualTo("one-platform");

        assertThat(request.get(1, TimeUnit.MINUTES))
                .isEqualTo("GET /images/sha256:1/get?platform={\"os\":\"linux\"," + "\"architecture\":\"" + architecture
                        + "\"" + sent + "} HTTP/1.1");
    }

    @Test
    void it_saves_the_whole_image_if_the_engine_refuses_the_platform() throws IOException {
        respond(404);

        assertThat(copy("echo \"$3-$4\"", IMAGE.formatted("amd64", ""))).isEqualTo("save-sha256:1");
    }

    @Test
    void it_reports_why_the_engine_saves_nothing() {
        respond(404);

        assertThatThrownBy(() -> copy(INCOMPLETE, IMAGE.formatted("amd64", "")))
                .hasMessage("the copy of an image failed: content digest sha256:2: not found");
    }
}
