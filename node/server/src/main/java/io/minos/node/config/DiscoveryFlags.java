package io.minos.node.config;

import java.net.URI;
import java.net.URISyntaxException;
import java.util.Collections;
import java.util.List;
import java.util.Optional;

/** Reads the discovery flags (etcd 3.4, embed/config.go and etcdmain/config.go). */
final class DiscoveryFlags {
    private static final int PORT_MAX = 65_535;
    private static final String DOMAIN = "([\\w-]{1,63}[.])*[\\w-]{1,63}[.]?";

    private DiscoveryFlags() {}

    static Optional<DiscoveryOptions> read(Settings settings, boolean fromFile) throws ConfigException {
        String url = settings.text("discovery");
        String domain = settings.text("discovery-srv");
        String service = settings.text("discovery-srv-name");
        boolean isStatic = hasInitialCluster(settings, fromFile);
        if (Collections.frequency(List.of(isStatic, !url.isEmpty(), !domain.isEmpty()), true) > 1) {
            throw invalid("multiple discovery or bootstrap flags are set. "
                    + "Choose one of \"initial-cluster\", \"discovery\" or \"discovery-srv\"");
        }
        if (!url.isEmpty()) {
            return Optional.of(token(settings));
        }
        if (!domain.isEmpty()) {
            if (!domain.matches(DOMAIN)) {
                throw invalid("--discovery-srv must be a DNS domain (got \"" + domain + "\")");
            }
            if (!service.matches("[\\w-]*")) {
                throw invalid("--discovery-srv-name must be part of a DNS label (got \"" + service + "\")");
            }
            return Optional.of(new DiscoveryOptions.Srv(domain, service));
        }
        if (!service.isEmpty() && !isStatic) {
            throw invalid("--discovery-srv-name requires --discovery-srv");
        }
        return Optional.empty();
    }

    /** As in etcd, the default counts as unset if a file spells it out. */
    private static boolean hasInitialCluster(Settings settings, boolean fromFile) {
        String cluster = settings.text("initial-cluster");
        boolean isDefault =
                cluster.equals(Flags.named("initial-cluster").orElseThrow().standard());
        return settings.isSet("initial-cluster") && !cluster.isEmpty() && !(fromFile && isDefault);
    }

    private static DiscoveryOptions token(Settings settings) throws ConfigException {
        String proxy = settings.text("discovery-proxy");
        Optional<URI> httpProxy = proxy.isEmpty()
                ? Optional.empty()
                : Optional.of(httpUrl("discovery-proxy", proxy.contains("://") ? proxy : "http://" + proxy));
        return new DiscoveryOptions.Token(
                httpUrl("discovery", settings.text("discovery")),
                httpProxy,
                settings.text("discovery-fallback").equals("proxy"));
    }

    private static URI httpUrl(String flag, String text) throws ConfigException {
        try {
            URI url = new URI(text);
            if (text.matches("https?://[^?#]+") && url.getHost() != null && url.getPort() <= PORT_MAX) {
                return url;
            }
        } catch (URISyntaxException malformed) {
            // It is reported below.
        }
        throw invalid("--" + flag + " must be an http or https URL without a query (got \"" + text + "\")");
    }

    private static ConfigException invalid(String why) {
        return new ConfigException(ConfigException.INVALID, why);
    }
}
