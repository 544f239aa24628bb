package io.minos.node.config;

import java.util.Optional;
import java.util.stream.Stream;

/** What a security flag needs in order to have an effect. A proxy only dials peers, and has no peer port to protect. */
enum Needs {
    NOTHING,
    /** TLS with clients, or between a proxy and its members. */
    CLIENT_TLS,
    CLIENT_LISTENER,
    /** The node must demand the certificates that the flag restricts. */
    CLIENT_CERTIFICATES,
    /** TLS with a peer, in either direction. */
    PEER_TLS,
    PEER_LISTENER,
    PEER_CERTIFICATES,
    ANY_TLS,
    SIMPLE_TOKENS;

    /** Returns what the settings lack, as the end of the sentence "It needs …". */
    Optional<String> lacking(Settings given) {
        boolean proxy = isProxy(given);
        boolean clientListener =
                hasHttps(given, "listen-client-urls") || !proxy && hasHttps(given, "listen-metrics-urls");
        return switch (this) {
            case NOTHING -> Optional.empty();
            case CLIENT_LISTENER -> unless(clientListener, "an https URL in --listen-client-urls");
            case CLIENT_TLS -> proxy && dialsWithClientFiles(given) ? Optional.empty() : CLIENT_LISTENER.lacking(given);
            case CLIENT_CERTIFICATES -> clientListener ? certificates(given, "") : CLIENT_TLS.lacking(given);
            case PEER_LISTENER ->
                unless(proxy || hasHttps(given, "listen-peer-urls"), "an https URL in --listen-peer-urls");
            case PEER_TLS -> mayDialHttps(given) ? Optional.empty() : PEER_LISTENER.lacking(given);
            case PEER_CERTIFICATES ->
                proxy ? Optional.empty() : PEER_LISTENER.lacking(given).or(() -> certificates(given, "peer-"));
            case ANY_TLS ->
                unless(
                        clientListener || PEER_TLS.lacking(given).isEmpty(),
                        "an https URL in --listen-client-urls or --listen-peer-urls");
            case SIMPLE_TOKENS ->
                unless(!given.text("auth-token").startsWith("jwt"), "--auth-token=simple (JWTs have the option ttl)");
        };
    }

    private static Optional<String> certificates(Settings given, String prefix) {
        return unless(
                anyChanged(given, prefix + "client-cert-auth", prefix + "trusted-ca-file", prefix + "ca-file"),
                "--" + prefix + "trusted-ca-file or --" + prefix + "client-cert-auth");
    }

    private static boolean isProxy(Settings given) {
        return given.isChanged("proxy");
    }

    /** A proxy that has only peer certificates uses all of the peer's files for its members' client URLs too. */
    private static boolean dialsWithClientFiles(Settings given) {
        return anyChanged(given, "cert-file", "client-cert-file", "auto-tls")
                || !anyChanged(
                        given, "peer-cert-file", "peer-client-cert-file", "peer-trusted-ca-file", "peer-ca-file");
    }

    private static boolean mayDialHttps(Settings given) {
        return hasHttps(given, "initial-cluster")
                || hasHttps(given, "initial-advertise-peer-urls")
                || anyChanged(given, "discovery", "discovery-srv");
    }

    private static boolean hasHttps(Settings given, String flag) {
        return given.text(flag).contains("https://");
    }

    private static boolean anyChanged(Settings given, String... flags) {
        return Stream.of(flags).anyMatch(given::isChanged);
    }

    private static Optional<String> unless(boolean holds, String lacking) {
        return holds ? Optional.empty() : Optional.of(lacking);
    }
}
