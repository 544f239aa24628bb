package io.minos.node.proxy;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.minos.node.config.PeerUrls;
import io.minos.node.discovery.StateFile;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The peer URLs that a proxy last saw, in etcd's file and format. */
public final class ProxyClusterFile {
    private static final String FIELD = "PeerURLs";

    private final ObjectMapper mapper = new ObjectMapper();
    private final StateFile file;

    public ProxyClusterFile(Path dataDir) {
        this.file = new StateFile(dataDir.resolve("proxy/cluster"));
    }

    /** Returns an empty list if the file does not exist. */
    public List<URI> read() throws IOException {
        Optional<String> text = file.read();
        if (text.isEmpty()) {
            return List.of();
        }
        try {
            List<URI> urls = urls(mapper.readTree(text.get()), FIELD);
            if (!urls.isEmpty()) {
                return urls;
            }
        } catch (JsonProcessingException malformed) {
            // It is reported below.
        }
        throw new IOException(file.path() + " lists no peer URLs: delete it to find the cluster by the flags again");
    }

    void write(List<URI> peerUrls) throws IOException {
        String text = mapper.writeValueAsString(Map.of(FIELD, peerUrls));
        if (!file.read().equals(Optional.of(text))) {
            file.write(text);
        }
    }

    /** Returns the valid URLs in all arrays with the given name, sorted. */
    static List<URI> urls(JsonNode json, String field) {
        return json.findValues(field).stream()
                .flatMap(JsonNode::valueStream)
                .map(url -> url.asText().strip())
                .filter(url -> PeerUrls.wellFormed(List.of(url)).isPresent())
                .sorted()
                .map(URI::create)
                .toList();
    }
}
