package io.minos.scenarios.cli.setup;

import static io.minos.scenarios.cli.setup.LoopbackRepository.content;
import static io.minos.scenarios.cli.setup.LoopbackRepository.status;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpHandler;
import io.minos.checker.history.HarnessFailure;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

@Timeout(120)
class MavenDownloadsTest {
    private static final String COORDINATES = "org.example:a.b:1.0";
    private static final String JAR = "org/example/a.b/1.0/a.b-1.0.jar";
    /** The SHA-1 of "abc", from FIPS 180. */
    private static final String SHA1 = "A9993E364706816ABA3E25717850C26C9CD0D89D";

    @TempDir
    Path directory;

    private LoopbackRepository repository;

    @BeforeEach
    void start() throws IOException {
        repository = new LoopbackRepository();
        repository.serve(JAR, content("abc".getBytes(UTF_8)));
        repository.serve(JAR + ".sha1", content((SHA1 + "  a.b-1.0.jar\n").getBytes(UTF_8)));
    }

    @AfterEach
    void stop() {
        repository.close();
    }

    private URI download(Duration time, URI... repositories) throws IOException, InterruptedException {
        return new MavenDownloads(List.of(repositories), time).download(COORDINATES, directory);
    }

    @Test
    void a_jar_comes_from_the_first_repository_that_has_it_and_redirects_are_followed() throws Exception {
        repository.serve("empty/" + JAR, exchange -> {
            exchange.sendResponseHeaders(404, 0);
            exchange.getResponseBody().write("a page that is longer than the jar".getBytes(UTF_8));
            exchange.close();
        });
        repository.serve("storage", content("abc".getBytes(UTF_8)));
        repository.serve(JAR, exchange -> {
            exchange.getResponseHeaders().add("Location", repository.url() + "/storage");
            status(302).handle(exchange);
        });

        URI source = download(Duration.ofMinutes(1), URI.create(repository.url() + "/empty/"), repository.url());

        assertThat(source).hasToString(repository.url() + "/" + JAR);
        assertThat(directory.toFile().list()).containsExactly("a.b-1.0.jar");
        assertThat(directory.resolve("a.b-1.0.jar")).hasContent("abc");
    }

    static Stream<Arguments> defects() {
        HttpHandler cutOff = exchange -> {
            exchange.sendResponseHeaders(200, 3);
            exchange.getResponseBody().write('a');
            exchange.getResponseBody().flush();
            throw new IOException("the server closes the connection");
        };
        return Stream.of(
                Arguments.of(JAR, content("abd".getBytes(UTF_8)), "is damaged"),
                Arguments.of(JAR, status(200), "is damaged"),
                Arguments.of(JAR, cutOff, "cannot download"),
                Arguments.of(JAR, status(503), "the status 503"),
                Arguments.of(JAR, status(404), "there is no " + COORDINATES),
                Arguments.of(JAR + ".sha1", status(200), "is damaged"),
                Arguments.of(JAR + ".sha1", content("<html>Please log in</html>".getBytes(UTF_8)), "is damaged"),
                Arguments.of(JAR + ".sha1", status(404), "has no checksum"));
    }

    @ParameterizedTest
    @MethodSource("defects")
    void a_jar_that_is_not_shown_to_be_intact_is_refused(String path, HttpHandler defect, String message) {
        repository.serve(path, defect);

        assertThatThrownBy(() -> download(Duration.ofMinutes(1), repository.url()))
                .isInstanceOf(HarnessFailure.class)
                .hasMessageContainingAll(message, repository.url().toString(), "--repository");
    }

    @Test
    void a_download_that_stalls_after_its_headers_ends_at_the_deadline() {
        repository.serve(JAR, exchange -> {
            exchange.sendResponseHeaders(200, 3);
            exchange.getResponseBody().flush();
        });

        assertThatThrownBy(() -> download(Duration.ofSeconds(1), repository.url()))
                .hasMessageContaining("did not arrive within 1 s");
    }
}
