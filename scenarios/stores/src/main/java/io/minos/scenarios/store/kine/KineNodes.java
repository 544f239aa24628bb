package io.minos.scenarios.store.kine;

import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import io.minos.client.CallError;
import io.minos.client.GrpcEndpoint;
import io.minos.client.GrpcTransport;
import io.minos.client.Rpc;
import io.minos.client.coverage.RequestCounter;
import io.minos.client.operation.EtcdStore;
import io.minos.client.operation.KubernetesRequests;
import io.minos.client.operation.Store;
import io.minos.etcd.api.PutRequest;
import io.minos.scenarios.store.NodePlace;
import io.minos.scenarios.store.StoreNodes;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/** Speaks gRPC to the one node of a kine, which has no gateway, no leader and no operators' API. */
final class KineNodes implements StoreNodes {
    private static final Duration SERVES_WITHIN = Duration.ofSeconds(1);
    private static final Duration PUT_WITHIN = Duration.ofSeconds(3);

    private final GrpcTransport transport = GrpcTransport.start("kine");
    private final RequestCounter requests = new RequestCounter();
    private final InetSocketAddress address;
    private volatile String reason = "";

    KineNodes(NodePlace place) {
        address = place.client();
    }

    private GrpcEndpoint endpoint(InetSocketAddress at, Duration timeout) {
        return new GrpcEndpoint(transport, "http://" + at.getAddress().getHostAddress() + ":" + at.getPort(), timeout);
    }

    @Override
    public Store connect(String node, Map<String, InetSocketAddress> entrances, Duration timeout) {
        return new EtcdStore(requests.counting(endpoint(Objects.requireNonNull(entrances.get(node)), timeout)));
    }

    @Override
    public Optional<RequestCounter> requestCounter() {
        return Optional.of(requests);
    }

    @Override
    public boolean serves(String node) {
        return answers(node, SERVES_WITHIN);
    }

    @Override
    public String reason(String node) {
        return reason;
    }

    @Override
    public boolean answers(String node, Duration within) {
        Optional<String> problem = problemOf(Rpc.RANGE, KubernetesRequests.get("ready"), within);
        reason = problem.orElse("");
        return problem.isEmpty();
    }

    @Override
    public Optional<String> put(String node, String key, byte[] value) {
        return problemOf(Rpc.PUT,
                PutRequest.newBuilder().setKey(ByteString.copyFromUtf8(key)).setValue(ByteString.copyFrom(value))
                        .build(),
                PUT_WITHIN);
    }

    private <Q extends Message> Optional<String> problemOf(Rpc<Q, ?> rpc, Q request, Duration within) {
        GrpcEndpoint endpoint = endpoint(address, within);
        try {
            return endpoint.call(rpc, request).join().problem().map(CallError::toString);
        } finally {
            endpoint.close();
        }
    }

    @Override
    public void close() {
        transport.close();
    }
}
