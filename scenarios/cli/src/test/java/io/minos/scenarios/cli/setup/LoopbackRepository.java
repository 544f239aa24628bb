package io.minos.scenarios.cli.setup;

import com.sun.net.httpserver.HttpHandler;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.commons.codec.digest.DigestUtils;

/** A Maven repository on loopback. */
final class LoopbackRepository implements AutoCloseable {
    private final HttpServer server = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0);
    private final Map<String, HttpHandler> paths = new ConcurrentHashMap<>();

    LoopbackRepository() throws IOException {
        server.createContext(
                "/maven/",
                exchange -> paths.getOrDefault(
                                exchange.getRequestURI().getPath().substring("/maven/".length()), status(404))
                        .handle(exchange));
        server.start();
    }

    static HttpHandler status(int code) {
        return exchange -> {
            exchange.sendResponseHeaders(code, -1);
            exchange.close();
        };
    }

    static HttpHandler content(byte[] bytes) {
        return exchange -> {
            exchange.sendResponseHeaders(200, bytes.length);
            exchange.getResponseBody().write(bytes);
            exchange.close();
        };
    }

    URI url() {
        return URI.create("http://127.0.0.1:" + server.getAddress().getPort() + "/maven");
    }

    /** Serves a jar with its checksum. */
    void publish(String coordinates, byte[] jar) {
        String path = MavenDownloads.path(coordinates);
        serve(path, content(jar));
        serve(path + ".sha1", content(DigestUtils.sha1Hex(jar).getBytes(StandardCharsets.US_ASCII)));
    }

    void serve(String path, HttpHandler handler) {
        paths.put(path, handler);
    }

    @Override
    public void close() {
        server.stop(0);
    }
}
