package io.minos.scenarios.cluster.attach;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.minos.checker.history.Event;
import io.minos.checker.history.F;
import io.minos.checker.history.Recorder;
import io.minos.nemesis.cluster.Capabilities;
import io.minos.nemesis.cluster.Nodes;
import io.minos.nemesis.fault.Nemesis;
import io.minos.nemesis.process.Host;
import io.minos.nemesis.surge.Surges;
import io.minos.scenarios.cluster.SystemUnderTest;
import io.minos.scenarios.cluster.node.CommandAccess;
import io.minos.scenarios.scenario.Endpoints;
import io.minos.scenarios.scenario.Scenario;
import io.minos.scenarios.scenario.section.StoreUrls;
import io.minos.scenarios.store.support.RunKeys;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.BiPredicate;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** A cluster that somebody else runs. Minos neither starts nor stops its nodes, and removes what the run has left. */
public abstract class AttachedCluster implements SystemUnderTest, CommandAccess {
    protected final Endpoints endpoints;
    private final Path directory;
    private final Surges surges = new Surges();
    private ClientProxies proxies = ClientProxies.NONE;

    /** @param directory the run's own */
    protected AttachedCluster(Endpoints endpoints, Path directory) {
        this.endpoints = endpoints;
        this.directory = directory;
    }

    @Override
    public final List<String> nodes() {
        return endpoints.nodes();
    }

    /** Returns where a node listens. */
    protected InetSocketAddress address(String node) {
        return StoreUrls.address(endpoints.url(node));
    }

    /** Returns a node's address for people. */
    protected String url(String node) {
        return endpoints.url(node).toString();
    }

    /** Starts the proxies that the scenario's faults need. */
    protected final void openProxies(Scenario scenario) throws IOException {
        proxies = ClientProxies.open(scenario, nodes(), this::address);
    }

    protected final ClientProxies proxies() {
        return proxies;
    }

    @Override
    public InetSocketAddress entrance(String node) {
        return proxies.entrance(node).orElseGet(() -> StoreUrls.address(endpoints.url(node)));
    }

    /** Returns the first facts of the run, to which a store adds its own. */
    protected final Map<String, String> facts(String store, String version) {
        Map<String, String> facts = new LinkedHashMap<>();
        facts.put("target", store);
        facts.put("targetVersion", version);
        facts.put("attached", endpoints.toString());
        proxies.describe().ifPresent(words -> facts.put("network", words));
        return facts;
    }

    protected final void recordReady(Recorder recorder, String node) {
        recorder.record(
                Event.RUNNER,
                null,
                Event.Type.INFO,
                F.NODE_STATE,
                JsonNodeFactory.instance
                        .objectNode()
                        .put("node", node)
                        .put("state", "ready")
                        .put("detail", url(node)),
                null,
                null);
    }

    /**
     * Returns what faults can do to any existing cluster.
     *
     * @param hosts those that the scenario names, by node
     * @param answers says whether a node responds within a time
     * @param answersAlone says whether it needs no other node for that
     */
    protected final Capabilities capabilities(
            Map<String, Host> hosts, BiPredicate<String, Duration> answers, Predicate<String> answersAlone) {
        return proxies.stackOn(Capabilities.of(new Nodes() {
            @Override
            public List<String> nodes() {
                return endpoints.nodes();
            }

            @Override
            public boolean answers(String node, Duration deadline) {
                return answers.test(node, deadline);
            }

            @Override
            public boolean answersAlone(String node) {
                return answersAlone.test(node);
            }

            @Override
            public OptionalInt port(String node) {
                return IntStream.of(address(node).getPort())
                        .filter(port -> port > 0)
                        .findFirst();
            }

            @Override
            public String host(String node) {
                return address(node).getHostString();
            }

            @Override
            public Host machine(String node) {
                return Objects.requireNonNull(hosts.get(node), "the scenario names no host for " + node);
            }

            @Override
            public Path commandOutputs() {
                return directory.resolve("commands");
            }
        }));
    }

    public Nemesis nemesis(Recorder recorder, RandomGenerator random) {
        return new Nemesis(capabilities().with(Surges.class, surges), recorder, random);
    }

    @Override
    public <T> Optional<T> capability(Class<T> type) {
        boolean isOwn = type == CommandAccess.class || type == SystemUnderTest.class;
        return isOwn
                ? Optional.of(type.cast(this))
                : capabilities().with(Surges.class, surges).find(type);
    }

    @Override
    public String commandPrefix() {
        return facts().get(RunKeys.FACT) + CommandAccess.super.commandPrefix();
    }

    @Override
    public boolean isExisting() {
        return true;
    }

    @Override
    public void restartDeadNodes() {}

    /** Removes the run's data, once, and returns what is left and what to do about it. */
    public abstract Optional<String> leave();

    /** Names what {@link #leave} removes; empty if the run has not begun to write. */
    protected abstract Optional<String> footprint();

    /** Leaves, and returns the line that says what was removed, or what was not. */
    public final String leaveAndReport() {
        return leave().map(remains -> "NOT REMOVED: " + remains)
                .or(() -> footprint().map(removed -> "Removed: " + removed + "."))
                .orElse("Nothing was written to the cluster.");
    }

    @Override
    public void recover() {}

    @Override
    public void stop() {}

    @Override
    public void keepData() {}

    @Override
    public Map<String, Supplier<Stream<String>>> logs() {
        return Map.of();
    }

    @Override
    public List<ObjectNode> raftLogs() {
        return List.of();
    }
}
