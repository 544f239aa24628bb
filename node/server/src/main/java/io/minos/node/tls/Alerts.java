package io.minos.node.tls;

import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** What the other end of a TLS connection objects to, in the words of Go's library, which etcd's log has and scripts look for. */
public final class Alerts {
    private static final Pattern RECEIVED = Pattern.compile("Received fatal alert: (\\w+)");
    /** Those that are not merely the alert's name. */
    private static final Map<String, String> WORDS = Map.of(
            "certificate_unknown",
            "unknown certificate",
            "certificate_expired",
            "expired certificate",
            "certificate_revoked",
            "revoked certificate",
            "unknown_ca",
            "unknown certificate authority",
            "protocol_version",
            "protocol version not supported",
            "decrypt_error",
            "error decrypting message");

    public static final String BAD_CERTIFICATE = "remote error: tls: bad certificate";

    private Alerts() {}

    /** The failure's own text if it is no alert of the other end's. */
    public static String text(Throwable failure) {
        String text = String.valueOf(failure.getMessage());
        Matcher alert = RECEIVED.matcher(text);
        return alert.find()
                ? "remote error: tls: "
                        + WORDS.getOrDefault(alert.group(1), alert.group(1).replace('_', ' '))
                : text;
    }
}
