package io.minos.scenarios.scenario;

import com.fasterxml.jackson.databind.node.TextNode;
import io.minos.format.FileValue;
import io.minos.format.Types;
import io.minos.format.ValueType;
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
    static final ValueType<Integer> SHARE = Types.percent(0, 100).wanted("a share from 0% to 100%");

    /**
     * Returns the same with the share of the option {@code --gateway}.
     *
     * @throws ScenarioException if the text is no share
     */
    public Connections withGateway(String share) {
        return new Connections(
                OptionalInt.of(SHARE.read(FileValue.top(
                        "--gateway",
                        TextNode.valueOf(share),
                        (option, path, what) -> new ScenarioException(option + " " + what)))),
                tls);
    }

    public Connections withTls() {
        return new Connections(gatewayPercent, true);
    }
}
