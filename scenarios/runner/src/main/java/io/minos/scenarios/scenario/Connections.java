package io.minos.scenarios.scenario;

import java.util.Map;
import java.util.OptionalInt;

/**
 * How clients and peers connect to the nodes of a store with etcd's API.
 *
 * @param gatewayPercent the share of the clients that use the JSON gateway; empty means gRPC for all, unless the store
 *     serves only the gateway
 * @param tls whether clients and peers use TLS, with certificates that Minos makes
 */
public record Connections(OptionalInt gatewayPercent, boolean tls) {
    public static final Connections DEFAULT = new Connections(OptionalInt.empty(), false);
    public static final String GATEWAY = "gateway";
    public static final String TLS = "tls";
    private static final String SHARE = "a share from 0% to 100%";

    static Connections read(Fields cluster) {
        return new Connections(
                cluster.optional(GATEWAY, SHARE, Connections::percent).map(OptionalInt::of).orElse(OptionalInt.empty()),
                cluster.truth(TLS, false));
    }

    void write(Map<String, Object> cluster) {
        gatewayPercent.ifPresent(percent -> cluster.put(GATEWAY, percent + "%"));
        if (tls) {
            cluster.put(TLS, "true");
        }
    }

    /**
     * Returns the same with the share of the option {@code --gateway}.
     *
     * @throws ScenarioException if the text is no share
     */
    public Connections withGateway(String share) {
        try {
            return new Connections(OptionalInt.of(percent(share)), tls);
        } catch (IllegalArgumentException e) {
            throw new ScenarioException("--gateway must be " + SHARE + ", not \"" + share + "\"");
        }
    }

    public Connections withTls() {
        return new Connections(gatewayPercent, true);
    }

    private static int percent(String text) {
        if (!text.matches("(100|[1-9]?\\d)%")) {
            throw new IllegalArgumentException(text);
        }
        return Integer.parseInt(text.substring(0, text.length() - 1));
    }
}
