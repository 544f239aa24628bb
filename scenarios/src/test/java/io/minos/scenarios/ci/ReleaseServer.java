package io.minos.scenarios.ci;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

/**
 * Serves a directory's files and Git repositories on loopback. Under {@code /private} it demands GitLab's job token,
 * and under {@code /public} it refuses one, as GitLab may for a project that has not allowed the job.
 */
final class ReleaseServer implements AutoCloseable {
    static final String TOKEN = "glcbt-of-the-job";
    private static final String LOGIN =
            "Basic " + Base64.getEncoder().encodeToString(("gitlab-ci-token:" + TOKEN).getBytes(UTF_8));

    /** The headers of each request, as text. */
    final List<String> headers = new CopyOnWriteArrayList<>();

    private final Path root;
    private final HttpServer server = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0);
    private volatile String storage = "";

    ReleaseServer(Path root) throws IOException {
        this.root = root;
        server.createContext("/", exchange -> {
            try (exchange) {
                serve(exchange);
            }
        });
        server.start();
    }

    String url() {
        return "http://127.0.0.1:" + server.getAddress().getPort();
    }

    /** Redirects downloads to another server, as GitHub and GitLab do to their object stores. */
    void redirectTo(ReleaseServer other) {
        storage = other.url();
    }

    private void serve(HttpExchange exchange) throws IOException {
        headers.add(exchange.getRequestHeaders().entrySet().toString());
        String whole = exchange.getRequestURI().getPath();
        String path = whole.replaceFirst("^/(private/|public/)?", "");
        boolean loggedIn = LOGIN.equals(exchange.getRequestHeaders().getFirst("Authorization"));
        if (whole.startsWith(loggedIn ? "/public/" : "/private/")) {
            exchange.getResponseHeaders().add("WWW-Authenticate", "Basic realm=\"GitLab\"");
            exchange.sendResponseHeaders(401, -1);
        } else if (path.endsWith("/info/refs") || path.endsWith("/git-upload-pack")) {
            uploadPack(exchange, root.resolve(path.split("/", 2)[0]), path.endsWith("/info/refs"));
        } else if (!storage.isEmpty()) {
            exchange.getResponseHeaders().add("Location", storage + "/" + path);
            exchange.sendResponseHeaders(302, -1);
        } else if (Files.isRegularFile(root.resolve(path))) {
            exchange.sendResponseHeaders(200, 0);
            Files.copy(root.resolve(path), exchange.getResponseBody());
        } else {
            exchange.sendResponseHeaders(404, -1);
        }
    }

    /** Speaks Git's smart HTTP protocol, which a shallow fetch needs. */
    private static void uploadPack(HttpExchange exchange, Path repository, boolean advertise) throws IOException {
        Process git = new ProcessBuilder(
                        "timeout",
                        "60",
                        "git",
                        "upload-pack",
                        "--stateless-rpc",
                        advertise ? "--advertise-refs" : "--",
                        repository.toString())
                .start();
        try (OutputStream request = git.getOutputStream()) {
            exchange.getRequestBody().transferTo(request);
        }
        exchange.getResponseHeaders()
                .add("Content-Type", "application/x-git-upload-pack-" + (advertise ? "advertisement" : "result"));
        exchange.sendResponseHeaders(200, 0);
        exchange.getResponseBody().write((advertise ? "001e# service=git-upload-pack\n0000" : "").getBytes(UTF_8));
        git.getInputStream().transferTo(exchange.getResponseBody());
    }

    @Override
    public void close() {
        server.stop(0);
    }
}
