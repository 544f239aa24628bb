package io.minos.client;

import java.time.Duration;

/**
 * Decides how the clients of a load speak: a share of them through the JSON gateway, the others by gRPC. As among real
 * clients, some gRPC calls and streams require a leader. Thread-safe.
 */
public final class ClientMix {
    /** The name of the run's fact that has {@link #describe}. */
    public static final String FACT = "protocol";

    private static final int REQUIRE_LEADER_PERCENT = 25;

    private final int gatewayPercent;
    private final Share gateway;
    private final Share requireLeader = new Share(REQUIRE_LEADER_PERCENT);

    /** @param gatewayPercent 0 to 100 */
    public ClientMix(int gatewayPercent) {
        this.gatewayPercent = gatewayPercent;
        this.gateway = new Share(gatewayPercent);
    }

    /** Returns a new client, which the caller closes. */
    public Endpoint connect(EtcdConnector connector, String url, Duration timeout) {
        return gateway.getAsBoolean()
                ? connector.client(Protocol.GATEWAY, url, timeout)
                : new GrpcEndpoint(connector.grpc().withRequireLeader(requireLeader), url, timeout);
    }

    /** Returns the protocol for Minos's own requests: gRPC, unless no client uses it. */
    public Protocol own() {
        return gatewayPercent == 100 ? Protocol.GATEWAY : Protocol.GRPC;
    }

    /** Returns whether any client uses the gateway. */
    public boolean needsGateway() {
        return gatewayPercent > 0;
    }

    /** Returns the protocols in words, for a report. */
    public String describe() {
        if (gatewayPercent == 100) {
            return "JSON gateway";
        }
        return gatewayPercent == 0 ? "gRPC" : "gRPC, and the JSON gateway for " + gatewayPercent + "% of the clients";
    }
}
