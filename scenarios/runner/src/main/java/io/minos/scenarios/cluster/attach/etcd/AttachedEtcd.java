package io.minos.scenarios.cluster.attach.etcd;

import com.google.protobuf.ByteString;
import io.minos.checker.history.Action;
import io.minos.checker.history.LeaseAction;
import io.minos.checker.history.Recorder;
import io.minos.checker.rule.revision.RevisionMonotonic;
import io.minos.client.CallError;
import io.minos.client.ClientMix;
import io.minos.client.Endpoint;
import io.minos.client.EtcdClient;
import io.minos.client.EtcdConnector;
import io.minos.client.Rpc;
import io.minos.client.coverage.RequestCounter;
import io.minos.client.operation.EtcdStore;
import io.minos.client.operation.Namespace;
import io.minos.client.operation.Operation;
import io.minos.client.operation.Store;
import io.minos.etcd.api.DeleteRangeRequest;
import io.minos.nemesis.cluster.Capabilities;
import io.minos.nemesis.cluster.LeaderQuery;
import io.minos.nemesis.cluster.Packets;
import io.minos.nemesis.fault.ClusterState;
import io.minos.nemesis.network.HostNetwork;
import io.minos.nemesis.network.HostedNode;
import io.minos.nemesis.network.Network;
import io.minos.nemesis.process.Host;
import io.minos.nemesis.threads.Deadline;
import io.minos.reports.runs.Provenance;
import io.minos.scenarios.cluster.ProcessIds;
import io.minos.scenarios.cluster.SystemUnderTest.Leadership;
import io.minos.scenarios.cluster.attach.Access;
import io.minos.scenarios.cluster.attach.AttachedCluster;
import io.minos.scenarios.scenario.Endpoints;
import io.minos.scenarios.scenario.Hosts;
import io.minos.scenarios.scenario.Scenario;
import io.minos.scenarios.scenario.plan.Place;
import io.minos.scenarios.store.support.RunKeys;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.LocalDateTime;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/**
 * A cluster of etcd that runs already and that others use. The run is its guest: all that it writes is below a prefix of its own and hangs on a lease of its own, so
 * that it is gone some time later even if nobody can delete it any more. Nothing is started, stopped, compacted or looked at that is not the run's. Thread-safe.
 */
public class AttachedEtcd extends AttachedCluster {
    /** The store's name in messages and in the run's facts. */
    public static final String STORE = "etcd";

    private static final Duration LOGIN_TIMEOUT = Duration.ofSeconds(3);
    private static final Duration TIMEOUT = Duration.ofSeconds(10);
    /** Beyond twice the run's length: for a load that is prolonged, for nodes that come back slowly, and for judging. */
    private static final Duration KEPT_LONGER = Duration.ofMinutes(30);
    /** What a fault has broken is mended meanwhile. */
    private static final Duration LEFT_WITHIN = Duration.ofSeconds(40);

    private static final long RETRY_MILLIS = 25;
    private static final DateTimeFormatter STAMP = DateTimeFormatter.ofPattern("yyyyMMdd-HHmmss");
    /** A run grants far fewer leases than there are numbers below this. */
    private static final int LEASE_BITS = 24;

    private final RequestCounter requests = new RequestCounter();
    private final Optional<Hosts> hosts;
    private final boolean filtersPackets;
    private final AtomicReference<String> token = new AtomicReference<>("");
    private final EtcdConnector connector;
    private final ClientMix mix;
    private @Nullable Login login;
    private final ExistingMembers members;
    private final Capabilities capabilities;
    private Optional<HostNetwork> network = Optional.empty();
    private List<HostedNode> filtered = List.of();
    private final GrantedLeases leases;
    private final String prefix;
    private final Namespace namespace;
    private final Duration kept;
    private volatile boolean entered;
    private volatile boolean left;
    private final List<String> remains = new ArrayList<>();

    /**
     * Finds its members; writes nothing yet.
     *
     * @param directory the run's own
     * @throws IOException one of them does not answer, or they are no cluster; one line
     */
    public AttachedEtcd(Scenario scenario, Endpoints endpoints, Access access, Path directory) throws IOException {
        super(endpoints, directory);
        this.hosts = scenario.cluster().hosts();
        this.filtersPackets = Endpoints.filtersPackets(scenario);
        this.kept = scenario.expectedRunTime().multipliedBy(2).plus(KEPT_LONGER);
        long lease = (1L << 60) + (new SecureRandom().nextLong(1L << (60 - LEASE_BITS)) << LEASE_BITS);
        this.prefix =
                "minos/run-" + LocalDateTime.now().format(STAMP) + "-" + Long.toHexString(lease >>> LEASE_BITS) + "/";
        this.namespace = new Namespace(prefix, lease);
        this.leases = new GrantedLeases(lease);
        this.connector = EtcdConnector.start("attached").withTls(access.tls()).withToken(token::get);
        try {
            mix = ExistingMembers.protocol(
                    connector, endpoints, scenario.cluster().connections().gatewayPercent());
            if (!access.user().isEmpty()) {
                login = new Login(
                        access.user(),
                        access.password(),
                        nodes().stream()
                                .map(node -> client(node, LOGIN_TIMEOUT))
                                .toList(),
                        token::set);
            }
            members = new ExistingMembers(connector, mix.own(), endpoints);
            openProxies(scenario);
            capabilities = findHosts(Long.toHexString(lease >>> LEASE_BITS));
        } catch (IOException | RuntimeException e) {
            close();
            throw e;
        }
    }

    @Override
    protected final InetSocketAddress address(String node) {
        URI url = endpoints.url(node);
        int port = url.getPort() >= 0 ? url.getPort() : url.getScheme().equals("https") ? 443 : 80;
        return InetSocketAddress.createUnresolved(super.address(node).getHostString(), port);
    }

    private EtcdClient client(String node, Duration timeout) {
        return connector.client(mix.own(), url(node), timeout);
    }

    /** @param run a name that no other run has on the members' hosts */
    private Capabilities findHosts(String run) throws IOException {
        List<HostedNode> hosted =
                hosts.isEmpty() ? List.of() : MemberHosts.find(hosts.get(), members.peerUrls(), filtersPackets);
        Map<String, Host> machines = new HashMap<>();
        hosted.forEach(node -> machines.put(node.address().name(), node.host()));
        Capabilities all = capabilities(machines, members::answers, _ -> true)
                .with(LeaderQuery.class, () -> leadership().map(Leadership::node));
        if (hosted.isEmpty() || !filtersPackets) {
            return all;
        }
        HostNetwork filters = new HostNetwork(hosted, run);
        network = Optional.of(filters);
        filtered = hosted;
        return all.with(Network.class, filters).with(Packets.class, filters::interference);
    }

    /** Returns what faults can do to this cluster: ask for its leader, and with hosts, filter its packets. */
    @Override
    public Capabilities capabilities() {
        return capabilities;
    }

    @Override
    public boolean answers(String f) {
        return Place.ATTACHED.supports(f);
    }

    @Override
    public Optional<RequestCounter> requestCounter() {
        return Optional.of(requests);
    }

    @Override
    public List<String> notJudged() {
        return Place.ATTACHED.notJudged();
    }

    @Override
    public Map<String, String> facts() {
        Map<String, String> facts = facts(STORE, members.versions().getFirst());
        if (members.versions().size() > 1) {
            facts.put(Provenance.MIXED_VERSIONS, "true");
        }
        facts.put(ClientMix.FACT, mix.describe());
        network.ifPresent(
                hosts -> facts.merge("network", hosts.describe(), (clients, peers) -> peers + "; " + clients));
        facts.put(RunKeys.FACT, prefix);
        facts.put(RevisionMonotonic.SHARED, "true");
        return facts;
    }

    /** Sees that every member serves, and grants the lease that all keys are to hang on. */
    @Override
    public synchronized void start(Recorder recorder, ProcessIds ids) throws IOException {
        if (left) {
            throw new IOException("Minos was interrupted");
        }
        for (String node : nodes()) {
            serve(node, Operation.request(new Action.Read(OWN_PREFIX + node)));
            recordReady(recorder, node);
        }
        serve("n1", Operation.request(new LeaseAction.Grant(0, kept.toSeconds())));
        entered = true;
    }

    private void serve(String node, Operation operation) throws IOException {
        Store client = connectDirectly(node, TIMEOUT);
        Optional<CallError> problem = client.perform(operation).join().problem();
        client.disconnect();
        if (problem.isPresent()) {
            throw new IOException(members.named(node) + " does not serve: " + problem.get());
        }
    }

    @Override
    public Store connect(String node, Duration timeout) {
        String url = proxies()
                .entrance(node)
                .map(proxy -> "http://" + proxy.getHostString() + ":" + proxy.getPort())
                .orElseGet(() -> url(node));
        return guest(mix.connect(connector, url, timeout));
    }

    private Store guest(Endpoint member) {
        // What is deleted when the run leaves would be taken for lost.
        return new EtcdStore(namespace.of(new Muted(requests.counting(member), () -> left, leases::observe)));
    }

    @Override
    public Store connectDirectly(String node, Duration timeout) {
        return guest(client(node, timeout));
    }

    @Override
    public Optional<Leadership> leadership() {
        return members.leadership();
    }

    @Override
    public ClusterState state() {
        return members.state();
    }

    /**
     * Deletes all that the run has written, and ends its leases: then nothing more of it can be written either. Does so once, and tries for as long as a cluster may
     * need that a fault has broken.
     *
     * @return what is left, and what to do about it; empty: nothing is
     */
    @Override
    public synchronized Optional<String> leave() {
        network.ifPresent(HostNetwork::close); // first: a cluster that is cut apart deletes nothing
        if (entered && !left) {
            left = true;
            Deadline deadline = Deadline.after(LEFT_WITHIN);
            Optional<CallError> problem = delete();
            while (problem.isPresent() && !deadline.hasPassed() && Deadline.pause(RETRY_MILLIS)) {
                problem = delete();
            }
            problem.ifPresent(error -> remains.add("the run's keys could not be deleted: " + error + ". They expire"
                    + " within " + kept.toMinutes() + " minutes, or now with: etcdctl del --prefix " + prefix));
            network.ifPresent(rules -> remains.addAll(MemberHosts.rulesLeft(filtered, rules.tablePrefix())));
        }
        left = true;
        return remains.isEmpty() ? Optional.empty() : Optional.of(String.join("; ", remains));
    }

    @Override
    protected Optional<String> footprint() {
        return Optional.of("the run's leases and its keys under " + prefix
                        + network.map(rules -> ", and the hosts' nftables tables " + rules.tablePrefix() + "*")
                                .orElse(""))
                .filter(any -> entered);
    }

    /** Through the first member that does it. */
    private Optional<CallError> delete() {
        Optional<CallError> problem = Optional.empty();
        for (String node : nodes()) {
            Endpoint guest = namespace.of(client(node, TIMEOUT));
            problem = leases.revoke(guest)
                    .or(() -> guest.call(
                                    Rpc.DELETE,
                                    DeleteRangeRequest.newBuilder()
                                            .setRangeEnd(ByteString.copyFrom(new byte[1]))
                                            .build())
                            .join()
                            .problem());
            guest.close();
            if (problem.isEmpty()) {
                return problem;
            }
        }
        return problem;
    }

    @Override
    public void close() {
        leave();
        if (login != null) {
            login.close();
        }
        connector.close();
        proxies().close();
    }
}
