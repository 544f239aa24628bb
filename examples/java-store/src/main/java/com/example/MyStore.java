package com.example;

import io.minos.scenarios.store.NodePlace;
import io.minos.scenarios.store.RefusedException;
import io.minos.scenarios.store.SimpleStore;
import io.minos.scenarios.store.StoreProgram;
import java.io.IOException;
import java.net.ConnectException;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** {@code --target com.example.MyStore:PATH}, where PATH is {@code examples/http-store/store.py}. */
public final class MyStore extends SimpleStore<URI> {
    private final HttpClient http = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    private String script = "";

    @Override
    public StoreProgram program(String path) throws IOException {
        if (!Files.isRegularFile(Path.of(path))) {
            throw new IOException("there is no file \"" + path + "\"; name store.py: --target com.example.MyStore:PATH");
        }
        script = path;
        return this;
    }

    @Override
    public List<String> command(NodePlace node, Map<String, String> flags) {
        return words("python3", script, "--name", node.name(), "--host", node.client().getHostString(),
                "--port", node.client().getPort(), "--peer-port", node.peer().getPort(),
                "--cluster", node.peers(), "--data", node.data());
    }

    @Override
    public URI connect(InetSocketAddress address) {
        return URI.create("http://" + address.getHostString() + ":" + address.getPort() + "/");
    }

    @Override
    public String read(URI node, String key) throws Exception {
        HttpResponse<String> response = send(HttpRequest.newBuilder(node.resolve(key)));
        return response.statusCode() == 404 ? null : response.body();
    }

    @Override
    public void write(URI node, String key, String value) throws Exception {
        send(HttpRequest.newBuilder(node.resolve(key)).PUT(BodyPublishers.ofString(value)));
    }

    @Override
    public boolean cas(URI node, String key, String expected, String value) throws Exception {
        return send(HttpRequest.newBuilder(node.resolve(key)).header("If-Match", expected)
                .PUT(BodyPublishers.ofString(value))).statusCode() == 204;
    }

    @Override
    public Map<String, String> list(URI node, String prefix) throws Exception {
        return read(node, prefix + "*").lines().map(line -> line.split(" ", 2))
                .collect(Collectors.toMap(pair -> pair[0], pair -> pair[1]));
    }

    private HttpResponse<String> send(HttpRequest.Builder request) throws Exception {
        try {
            HttpResponse<String> response = http.send(request.build(), BodyHandlers.ofString());
            if (response.statusCode() == 500) {
                throw new IOException(response.body()); // The write may have happened, or may happen later.
            }
            return response;
        } catch (ConnectException e) {
            throw new RefusedException("the node is down");
        }
    }
}
