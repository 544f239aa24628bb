package io.minos.scenarios.store.kine;

import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import io.minos.checker.check.WatchLimits;
import io.minos.client.CallError;
import io.minos.client.Endpoint;
import io.minos.client.GrpcEndpoint;
import io.minos.client.GrpcTransport;
import io.minos.client.Rpc;
import io.minos.client.coverage.RequestCounter;
import io.minos.client.operation.EtcdStore;
import io.minos.client.operation.KubernetesRequests;
import io.minos.client.operation.Store;
import io.minos.etcd.api.MemberListRequest;
import io.minos.etcd.api.PutRequest;
import io.minos.nemesis.process.Exec;
import io.minos.scenarios.store.Backends;
import io.minos.scenarios.store.Leader;
import io.minos.scenarios.store.NodePlace;
import io.minos.scenarios.store.StoreNodes;
import io.minos.scenarios.store.sql.postgres.PostgresServer;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.stream.Collectors;

/** Speaks gRPC to kines, which have no gateway, no elections and no operators' API. */
final class KineNodes implements StoreNodes {
    private static final Duration SERVES_WITHIN = Duration.ofSeconds(1);
    private static final Duration PUT_WITHIN = Duration.ofSeconds(3);

    private final GrpcTransport transport = GrpcTransport.start("kine");
    private final RequestCounter requests = new RequestCounter();
    private final Map<String, InetSocketAddress> addresses;
    private final Optional<PostgresServer> postgres;
    private volatile String reason = "";
    private volatile boolean plainPuts = true;

    KineNodes(List<NodePlace> places, Optional<PostgresServer> postgres) {
        addresses = places.stream().collect(Collectors.toMap(NodePlace::name, NodePlace::client));
        this.postgres = postgres;
    }

    private InetSocketAddress address(String node) {
        return Objects.requireNonNull(addresses.get(node));
    }

    /** kine drops a watcher that has fallen behind (broadcaster.go), and tells it so without a reason. */
    @Override
    public Map<String, String> facts() {
        Map<String, String> facts = new LinkedHashMap<>(new WatchLimits(0, WatchLimits.OF_ETCD.delay(), true).facts());
        postgres.ifPresent(server -> facts.put(Backends.PROGRAM, "PostgreSQL " + server.version()));
        return facts;
    }

    @Override
    public Optional<Leader> leader() {
        return postgres.map(server -> new Leader(Backends.names(1).get(0), 0));
    }

    private GrpcEndpoint endpoint(InetSocketAddress at, Duration timeout) {
        return new GrpcEndpoint(transport, "http://" + at.getAddress().getHostAddress() + ":" + at.getPort(), timeout);
    }

    @Override
    public Store connect(String node, Map<String, InetSocketAddress> entrances, Duration timeout) {
        Endpoint counted = requests.counting(endpoint(Objects.requireNonNull(entrances.get(node)), timeout));
        return plainPuts ? new EtcdStore(counted) : new ConditionalWrites(counted, new EtcdStore(counted), timeout);
    }

    @Override
    public void useFlags(Map<String, String> flags) {
        plainPuts = !"false".equals(flags.get(KineProgram.PLAIN_PUTS));
    }

    @Override
    public Optional<RequestCounter> requestCounter() {
        return Optional.of(requests);
    }

    @Override
    public boolean serves(String node) {
        return postgres.isPresent() && Backends.includes(node)
                ? answers(node, SERVES_WITHIN)
                : reads(node, SERVES_WITHIN);
    }

    @Override
    public String reason(String node) {
        return reason;
    }

    @Override
    public boolean answers(String node, Duration within) {
        if (postgres.isEmpty()) {
            return reads(node, within);
        }
        // kine lists its members without its database.
        return Backends.includes(node)
                ? acceptsConnections(postgres.get(), address(node), within)
                : problemOf(node, Rpc.MEMBER_LIST, MemberListRequest.getDefaultInstance(), within)
                        .isEmpty();
    }

    private static boolean acceptsConnections(PostgresServer server, InetSocketAddress at, Duration within) {
        return Exec.ask(
                        List.of(
                                server.programs().resolve("pg_isready").toString(),
                                "-U",
                                PostgresServer.USER,
                                "-d",
                                "postgres",
                                "-h",
                                at.getAddress().getHostAddress(),
                                "-p",
                                Integer.toString(at.getPort())),
                        within)
                .status()
                .equals(OptionalInt.of(0));
    }

    private boolean reads(String node, Duration within) {
        Optional<String> problem = problemOf(node, Rpc.RANGE, KubernetesRequests.get("ready"), within);
        reason = problem.orElse("");
        return problem.isEmpty();
    }

    @Override
    public Optional<String> put(String node, String key, byte[] value) {
        return problemOf(
                postgres.isPresent() && Backends.includes(node) ? "n1" : node,
                Rpc.PUT,
                PutRequest.newBuilder()
                        .setKey(ByteString.copyFromUtf8(key))
                        .setValue(ByteString.copyFrom(value))
                        .build(),
                PUT_WITHIN);
    }

    private <Q extends Message> Optional<String> problemOf(String node, Rpc<Q, ?> rpc, Q request, Duration within) {
        GrpcEndpoint endpoint = endpoint(address(node), within);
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
