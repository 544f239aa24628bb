package io.minos.node.discovery;

import io.minos.node.config.PeerUrls;
import java.net.URI;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/** Converts between members and the form {@code name=url,name=url} in which they register. */
public final class ClusterText {
    private ClusterText() {}

    public static String of(SortedMap<String, List<URI>> cluster) {
        List<String> pairs = new ArrayList<>();
        cluster.forEach((name, urls) -> urls.forEach(url -> pairs.add(name + "=" + url)));
        return String.join(",", pairs);
    }

    /** @param source where the text comes from, for the error message */
    public static SortedMap<String, List<URI>> parse(String text, String source) throws DiscoveryException {
        SortedMap<String, List<URI>> cluster = new TreeMap<>();
        for (String pair : Arrays.stream(text.split(",", -1)).sorted().toList()) {
            String[] parts = pair.split("=", 2);
            if (parts.length != 2 || PeerUrls.wellFormed(List.of(parts[1])).isEmpty()) {
                throw new DiscoveryException(
                        "invalid URL: \"" + pair + "\" in " + source + " is not name=scheme://host:port");
            }
            cluster.computeIfAbsent(parts[0], name -> new ArrayList<>()).add(URI.create(parts[1].strip()));
        }
        return cluster;
    }
}
