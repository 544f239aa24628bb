package io.minos.node.config;

import java.net.URI;
import java.util.Optional;

/** Where a member without data finds the other members. */
public sealed interface DiscoveryOptions {
    /**
     * The members register in a directory of a v2 API ({@code --discovery}).
     *
     * @param fallsBackToProxy whether a process that finds the cluster full becomes its proxy
     */
    record Token(URI url, Optional<URI> httpProxy, boolean fallsBackToProxy) implements DiscoveryOptions {}

    /**
     * The members are listed in DNS ({@code --discovery-srv}).
     *
     * @param serviceName the suffix of the service, or empty
     */
    record Srv(String domain, String serviceName) implements DiscoveryOptions {}
}
