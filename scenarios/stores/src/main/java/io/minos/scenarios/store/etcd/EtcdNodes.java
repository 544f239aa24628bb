package io.minos.scenarios.store.etcd;

import com.google.protobuf.ByteString;
import io.minos.checker.history.Action;
import io.minos.checker.history.Credentials;
import io.minos.client.ClientMix;
import io.minos.client.Diagnosis;
import io.minos.client.Endpoint;
import io.minos.client.EtcdClient;
import io.minos.client.EtcdConnector;
import io.minos.client.LeaderPoll;
import io.minos.client.Outcome;
import io.minos.client.Protocol;
import io.minos.client.Rpc;
import io.minos.client.StatePoll;
import io.minos.client.coverage.RequestCounter;
import io.minos.client.operation.EtcdStore;
import io.minos.client.operation.Operation;
import io.minos.client.operation.Store;
import io.minos.etcd.api.PutRequest;
import io.minos.etcd.api.RangeRequest;
import io.minos.etcd.api.StatusRequest;
import io.minos.etcd.api.StatusResponse;
import io.minos.nemesis.fault.ClusterState;
import io.minos.nemesis.fault.Membership;
import io.minos.nemesis.fault.Operators;
import io.minos.reports.text.NextCommands;
import io.minos.scenarios.store.DateHeader;
import io.minos.scenarios.store.Journal;
import io.minos.scenarios.store.Leader;
import io.minos.scenarios.store.NodePlace;
import io.minos.scenarios.store.NodeTls;
import io.minos.scenarios.store.PolledState;
import io.minos.scenarios.store.StoreNodes;
import io.minos.scenarios.store.StoreProgram;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.URI;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.net.ssl.SSLContext;

/** The members of an etcd cluster, and what they say of themselves when asked. */
public class EtcdNodes implements StoreNodes {
    private static final int RANGE_STREAM_SINCE = 7;
    private static final Duration GATEWAY_TIMEOUT = Duration.ofSeconds(1);

    private final Optional<NodeTls.ClientCertificates> certificates;
    private final EtcdConnector connector;
    private final Map<String, Member> members = new LinkedHashMap<>();
    private final RequestCounter requests = new RequestCounter();
    private final Predicate<String> runs;
    private final Map<String, RootLogin> logins = new ConcurrentHashMap<>();
    private final Journal journal;
    private final Operator operator;
    private final Membership membership;
    /** Learned from each node's own answers; a node may have been several members, one after the other. */
    private final Map<Long, String> nodeOfMemberId = new ConcurrentHashMap<>();

    private final Map<String, Long> memberIds = new ConcurrentHashMap<>();
    /** Why a node did not serve when it was last examined. */
    private final Map<String, String> reasons = new ConcurrentHashMap<>();
    /** Both change only while the cluster starts. */
    private volatile ClientMix mix = new ClientMix(0);

    private volatile boolean mixWasChosen;
    private volatile boolean hasRangeStream;
    private final AtomicLong ranges = new AtomicLong();

    protected EtcdNodes(List<NodePlace> places, Predicate<String> runs, Journal journal) {
        certificates = places.stream()
                .flatMap(place -> place.tls().stream())
                .findFirst()
                .map(NodeTls::clients);
        EtcdConnector plain = EtcdConnector.start("cluster");
        connector = tls().map(plain::withTls).orElse(plain);
        places.forEach(place -> members.put(
                place.name(), Member.of(place.name(), url(place.client()), asRoot(place.name()), mix.own())));
        this.runs = runs;
        this.journal = journal;
        operator = new Operator(this, journal);
        membership = new MemberChanges(
                this,
                journal,
                places.stream()
                        .collect(Collectors.toMap(
                                NodePlace::name, place -> url(place.peers().get(place.name())))));
    }

    @Override
    public Store connect(String node, Map<String, InetSocketAddress> entrances, Duration timeout) {
        String url = url(entrances.get(node));
        Endpoint client = mix.connect(asRoot(node), url, timeout);
        Endpoint ofUsers = certificates
                .<Endpoint>map(authority -> new CertificateUsers(
                        client,
                        user -> new ClientMix(0).connect(connector.withTls(authority.named(user)), url, timeout)))
                .orElse(client);
        return new EtcdStore(requests.counting(ofUsers))
                .exercisingStreams(() -> hasRangeStream && ranges.incrementAndGet() % 2 == 0);
    }

    @Override
    public Optional<String> shellCommand(String node, InetSocketAddress address, Operation read) {
        String get = "etcdctl --endpoints " + url(address) + " get ";
        if (certificates.isPresent()) return Optional.empty(); // The clients' keys exist only in memory.
        if (read.asked() instanceof Action.Read one) {
            return Optional.of(get + NextCommands.quoted(one.key()) + (one.serializable() ? " --consistency s" : ""));
        }
        return read.asked() instanceof Action.Range range
                ? Optional.of(get + "--prefix " + NextCommands.quoted(range.prefix())
                        + (range.serializable() ? " --consistency s" : ""))
                : Optional.empty();
    }

    /** etcd knows users by their certificates only over TLS, and not through its gateway. */
    @Override
    public boolean answers(Operation operation) {
        Credentials user = Credentials.of(operation.asked());
        return user == null || !user.isCertificate() || certificates.isPresent() && mix.own() == Protocol.GRPC;
    }

    RootLogin login(String node) {
        return logins.computeIfAbsent(node, absent -> new RootLogin());
    }

    /** Returns a connector whose clients send root's token for this node, once authentication is on. */
    private EtcdConnector asRoot(String node) {
        return connector.withToken(login(node)::token);
    }

    @Override
    public void enableAuthentication() throws IOException {
        AuthSetup.enable(this, journal);
        members.values()
                .forEach(member -> login(member.name())
                        .keep(member.putting(), () -> runs.test(member.name()), () -> othersThan(member.name())));
    }

    private Stream<EtcdClient> othersThan(String node) {
        return running().filter(member -> !member.name().equals(node)).map(Member::status);
    }

    @Override
    public Store connectDirectly(String node, Map<String, InetSocketAddress> addresses, Duration timeout) {
        return counted(asRoot(node).client(mix.own(), url(addresses.get(node)), timeout));
    }

    /** Returns the TLS context of a client that is no user by its certificate. */
    private Optional<SSLContext> tls() {
        return certificates.map(authority -> authority.named(""));
    }

    private String url(InetSocketAddress address) {
        return EtcdProgram.url(address, certificates.isPresent());
    }

    /** Returns a client that speaks gRPC whatever the load does; the caller closes it. */
    EtcdClient grpc(String node, Duration timeout) {
        return asRoot(node).client(Protocol.GRPC, member(node).url(), timeout);
    }

    @Override
    public void useGateway(int percent) {
        mixWasChosen = true;
        mix = new ClientMix(percent);
        members.replaceAll((name, member) -> Member.of(name, member.url(), asRoot(name), mix.own()));
    }

    @Override
    public Map<String, String> facts() {
        return Map.of(ClientMix.FACT, mix.describe());
    }

    /** Returns the store for a client whose operations are recorded: its requests count in the coverage table. */
    Store counted(Endpoint transport) {
        return new EtcdStore(requests.counting(transport));
    }

    @Override
    public Optional<RequestCounter> requestCounter() {
        return Optional.of(requests);
    }

    Stream<Member> running() {
        return members.values().stream().filter(member -> runs.test(member.name()));
    }

    Member member(String node) {
        Member member = members.get(node);
        if (member == null) {
            throw new IllegalArgumentException("there is no node " + node);
        }
        return member;
    }

    /** Whether a linearizable read works, which needs a leader and a majority. */
    @Override
    public boolean serves(String node) {
        var read = RangeRequest.newBuilder()
                .setKey(ByteString.copyFromUtf8("ready"))
                .build();
        Member member = member(node);
        Outcome<?> outcome = member.status().await(Rpc.RANGE, read);
        if (outcome instanceof Outcome.Ok && mix.needsGateway() && mix.own() == Protocol.GRPC) {
            outcome = asRoot(node)
                    .client(Protocol.GATEWAY, member.url(), GATEWAY_TIMEOUT)
                    .await(Rpc.RANGE, read);
        }
        boolean serves = outcome instanceof Outcome.Ok
                && learn(node, member.status().status()).isPresent();
        if (serves) {
            reasons.remove(node);
        }
        return serves;
    }

    @Override
    public String reason(String node) {
        return reasons.getOrDefault(node, "");
    }

    /** If the scenario leaves the protocol open and the node serves only the gateway, all clients use that. */
    @Override
    public Optional<String> diagnose(String node) {
        String url = member(node).url();
        Diagnosis found = Diagnosis.of(connector, url, mix);
        if (found.finding() == Diagnosis.Finding.OTHER_PROTOCOL && !mixWasChosen) {
            useGateway(100);
        } else if (found.finding() == Diagnosis.Finding.NO_ANSWER) {
            reasons.put(node, url + " " + found.explanation());
        } else if (found.finding() != Diagnosis.Finding.SERVES) {
            return Optional.of("(" + url + ") " + found.explanation());
        } else {
            reasons.remove(node);
        }
        return Optional.empty();
    }

    @Override
    public boolean answers(String node, Duration within) {
        EtcdClient client = asRoot(node).client(mix.own(), member(node).url(), within);
        try {
            Outcome<StatusResponse> status = client.status();
            if (RootLogin.isNeeded(status)) {
                // Without a majority nobody can log in, and the refusal is all that the node can answer.
                return !login(node).renew(client, othersThan(node))
                        || learn(node, client.status()).isPresent();
            }
            return learn(node, status).isPresent();
        } finally {
            client.close();
        }
    }

    @Override
    public OptionalLong wallClock(String node) {
        URI url = URI.create(member(node).url());
        return DateHeader.seconds(new InetSocketAddress(url.getHost(), url.getPort()), tls());
    }

    /**
     * Asks all that run at once, and answers as soon as a majority of the members agree: one that hangs must not make the
     * news of a new leader late. Without such a majority, who leads in the highest term once all have answered.
     */
    @Override
    public Optional<Leader> leader() {
        Map<String, CompletableFuture<Outcome<StatusResponse>>> asked = new LinkedHashMap<>();
        running()
                .forEach(member ->
                        asked.put(member.name(), member.status().call(Rpc.STATUS, StatusRequest.getDefaultInstance())));
        var poll = new LeaderPoll(members.size(), asked.size(), nodeOfMemberId::containsKey);
        asked.forEach((node, answer) -> answer.thenAccept(outcome -> poll.answered(learn(node, outcome))));
        return poll.result().map(status -> new Leader(nodeOf(status.getLeader()), status.getRaftTerm()));
    }

    @Override
    public ClusterState state() {
        return new PolledState(new StatePoll(running().collect(Collectors.toMap(Member::name, Member::status))));
    }

    private Optional<StatusResponse> learn(String node, Outcome<StatusResponse> outcome) {
        outcome.success().map(status -> status.getHeader().getMemberId()).ifPresent(id -> {
            nodeOfMemberId.put(id, node);
            memberIds.put(node, id);
        });
        outcome.success()
                .ifPresent(status -> hasRangeStream = Takeover.minor(status.getVersion()) >= RANGE_STREAM_SINCE);
        return outcome.success();
    }

    /** The node with this id as etcd knows it; the id in hexadecimal when that node never answered. */
    String nodeOf(long memberId) {
        return nodeOfMemberId.getOrDefault(memberId, Long.toHexString(memberId));
    }

    /** As the node itself said last; 0: it never answered. */
    protected final long memberId(String node) {
        return memberIds.getOrDefault(node, 0L);
    }

    /** Whether a node has ever been this member, whose id is in hexadecimal. */
    boolean isKnown(String memberId) {
        return nodeOfMemberId.containsKey(Long.parseUnsignedLong(memberId, 16));
    }

    @Override
    public Optional<Membership> membership() {
        return Optional.of(membership);
    }

    @Override
    public Optional<String> put(String node, String key, byte[] value) {
        var request = PutRequest.newBuilder()
                .setKey(ByteString.copyFromUtf8(key))
                .setValue(ByteString.copyFrom(value))
                .build();
        return member(node).putting().await(Rpc.PUT, request).problem().map(Object::toString);
    }

    @Override
    public Operators operators() {
        return new EtcdOperators(this, operator);
    }

    @Override
    public String version(String node) {
        return member(node)
                .status()
                .status()
                .success()
                .map(StatusResponse::getVersion)
                .orElse("");
    }

    /** Only between versions of etcd is there anything to heed. */
    @Override
    public Optional<String> takeover(String node, StoreProgram next) throws IOException {
        Member asked = runs.test(node)
                ? member(node)
                : running().findFirst().orElseThrow(() -> new IOException("no node runs"));
        boolean isEtcd = next instanceof EtcdBinary || next instanceof EtcdImage;
        return isEtcd ? new Takeover(asked.putting()).by(next.version()) : Optional.empty();
    }

    /** Those for which the cluster has raised NOSPACE. */
    @Override
    public Set<String> full() {
        return operator.noSpaceAlarms();
    }

    @Override
    public void makeRoom(String prefix) throws IOException {
        operator.recoverSpace(prefix);
    }

    /** A stopping etcd gives each gRPC connection a second to end. */
    @Override
    public void hangUp() {
        connector.hangUp();
    }

    @Override
    public void close() {
        logins.values().forEach(RootLogin::close);
        connector.close();
    }
}
