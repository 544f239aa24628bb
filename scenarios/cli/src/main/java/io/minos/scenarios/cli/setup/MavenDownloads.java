package io.minos.scenarios.cli.setup;

import io.minos.checker.history.HarnessFailure;
import java.io.IOException;
import java.io.InputStream;
import java.net.ConnectException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.Collectors;
import org.apache.commons.codec.digest.DigestUtils;

/** Downloads jars from Maven repositories, and accepts only those that match the checksum beside them. */
final class MavenDownloads {
    private static final int OK = 200;
    private static final int NOT_FOUND = 404;
    private static final int SHA1_DIGITS = 40;
    private static final Duration CONNECTING_MAX = Duration.ofSeconds(20);

    private final HttpClient http = HttpClient.newBuilder()
            .version(HttpClient.Version.HTTP_1_1)
            .followRedirects(HttpClient.Redirect.NORMAL)
            .connectTimeout(CONNECTING_MAX)
            .build();
    private final List<URI> repositories;
    private final Duration timePerFile;

    /** @param repositories are asked in this order, until one has the jar */
    MavenDownloads(List<URI> repositories, Duration timePerFile) {
        this.repositories = List.copyOf(repositories);
        this.timePerFile = timePerFile;
    }

    /** Returns where a repository has the jar of {@code GROUP:ARTIFACT:VERSION}. */
    static String path(String coordinates) {
        String[] parts = coordinates.split(":", -1);
        return String.join("/", parts[0].replace('.', '/'), parts[1], parts[2], parts[1] + "-" + parts[2] + ".jar");
    }

    /**
     * Downloads a jar into a directory, and returns where it came from.
     *
     * @throws HarnessFailure if no repository has it, or it does not arrive intact; the directory may then hold a part
     */
    URI download(String coordinates, Path directory) throws IOException, InterruptedException {
        String path = path(coordinates);
        Path jar = directory.resolve(path.substring(path.lastIndexOf('/') + 1));
        for (URI repository : repositories) {
            URI source = URI.create(repository.toString().replaceFirst("/*$", "/") + path);
            if (get(source, jar)) {
                verify(source, jar);
                return source;
            }
        }
        throw new HarnessFailure("there is no " + coordinates + " in "
                + repositories.stream().map(URI::toString).collect(Collectors.joining(" or "))
                + "; name a repository that has it with --repository");
    }

    /** SHA-1 is the strongest checksum that Maven Central and Clojars have for every jar. */
    private void verify(URI source, Path jar) throws IOException, InterruptedException {
        Path checksum = Path.of(jar + ".sha1");
        if (!get(URI.create(source + ".sha1"), checksum)) {
            throw new HarnessFailure(source + " has no checksum (.sha1) beside it; name another --repository");
        }
        String stated;
        try (InputStream in = Files.newInputStream(checksum)) {
            stated = new String(in.readNBytes(SHA1_DIGITS), StandardCharsets.US_ASCII); // A file name may follow.
        }
        Files.delete(checksum);
        if (!stated.equalsIgnoreCase(DigestUtils.sha1Hex(Files.readAllBytes(jar)))) {
            throw new HarnessFailure("the download of " + source + " is damaged, because it does not match its "
                    + "checksum; try again, or name another --repository");
        }
    }

    /** Returns whether the repository has the file. A request's own timeout would end with the response's headers. */
    private boolean get(URI source, Path file) throws InterruptedException {
        Future<HttpResponse<Path>> response = http.sendAsync(
                HttpRequest.newBuilder(source).build(),
                HttpResponse.BodyHandlers.ofFile(
                        file,
                        StandardOpenOption.CREATE,
                        StandardOpenOption.WRITE,
                        StandardOpenOption.TRUNCATE_EXISTING));
        try {
            int status =
                    response.get(timePerFile.toMillis(), TimeUnit.MILLISECONDS).statusCode();
            if (status != OK && status != NOT_FOUND) throw failed(source, "the response has the status " + status);
            return status == OK;
        } catch (ExecutionException e) {
            Throwable cause = e.getCause();
            throw failed(
                    source,
                    cause instanceof ConnectException
                            ? "the host cannot be reached"
                            : cause.getMessage() == null ? cause.toString() : cause.getMessage());
        } catch (TimeoutException e) {
            throw failed(source, "it did not arrive within " + timePerFile.toSeconds() + " s");
        } finally {
            response.cancel(true);
        }
    }

    private static HarnessFailure failed(URI source, String why) {
        return new HarnessFailure(
                "cannot download " + source + ": " + why + "; try again, or name a mirror with --repository");
    }
}
