package io.minos.scenarios.scenario.etcd;

import java.net.URI;
import java.util.List;
import java.util.stream.Stream;

/** Reads the client URLs of an existing cluster, as etcdctl's {@code --endpoints} has them. */
public final class MemberUrls {
    private static final String EXAMPLE = "http://10.0.0.1:2379,http://10.0.0.2:2379";

    private MemberUrls() {}

    public static List<URI> parse(String text) {
        if (text.contains("@")) {
            throw new IllegalArgumentException(
                    "must be URLs without a user or a password; give those by --user and $ETCDCTL_PASSWORD");
        }
        return Stream.of(text.split(",", -1)).map(one -> parsed(one.strip())).toList();
    }

    private static URI parsed(String text) {
        try {
            URI url = URI.create(text.contains("://") ? text : "http://" + text);
            boolean complete =
                    List.of("http", "https").contains(url.getScheme()) && url.getHost() != null && url.getPort() > 0;
            boolean more = !List.of("", "/").contains(url.getRawPath())
                    || url.getRawQuery() != null
                    || url.getRawFragment() != null;
            if (complete && !more) {
                return URI.create(url.getScheme() + "://" + url.getRawAuthority());
            }
        } catch (IllegalArgumentException e) {
            // the complaint below serves both
        }
        throw new IllegalArgumentException(
                "must be the URLs of the members, such as " + EXAMPLE + ", not \"" + text + "\"");
    }
}
