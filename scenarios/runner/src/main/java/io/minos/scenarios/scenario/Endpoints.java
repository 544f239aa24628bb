package io.minos.scenarios.scenario;

import io.minos.nemesis.cluster.Capability;
import io.minos.nemesis.fault.FaultSpec;
import io.minos.scenarios.scenario.etcd.MemberUrls;
import io.minos.scenarios.scenario.section.StoreUrls;
import io.minos.scenarios.store.AttachableStore;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Where the members of a cluster that runs already serve clients. In the order given they are called {@code n1}, {@code n2} and so on.
 *
 * @param urls each with a scheme, a host and a port, and nothing else; or opaque, with the encoded URL of an
 *     {@link AttachableStore}
 * @param client the target of a user's store whose clients send the requests; empty if the URLs choose the clients
 */
public record Endpoints(List<URI> urls, Optional<StoreTarget> client) {

    public Endpoints {
        urls = List.copyOf(urls);
        if (urls.stream().distinct().count() < urls.size()) {
            throw new IllegalArgumentException("names a member twice");
        }
    }

    /** Creates endpoints whose URLs choose the clients. */
    public Endpoints(List<URI> urls) {
        this(urls, Optional.empty());
    }

    /** Returns the same members with the clients of this target, if it is a user's adapter or class. */
    public Endpoints through(StoreTarget target) {
        return target.client().isUsers() && store().isEmpty()
                ? new Endpoints(urls, Optional.of(target.client()))
                : this;
    }

    /** Returns whether a plug-in or a user's store has the clients. */
    public boolean hasOwnClients() {
        return !client.isEmpty() || store().isPresent();
    }

    /**
     * @param text URLs with commas between; one without a scheme is of http
     * @throws IllegalArgumentException it is something else; the message goes on where the name of the field or option ends
     */
    public static Endpoints parse(String text) {
        List<String> own = StoreUrls.split(text);
        return new Endpoints(
                own.isEmpty()
                        ? MemberUrls.parse(text)
                        : own.stream().map(StoreUrls::encoded).toList());
    }

    /**
     * Returns the scenario for these members: without flags and compactions, which are for their operators to decide,
     * and without hosts unless a fault needs their packet filters.
     *
     * @throws ScenarioException if there is not one host for each member
     */
    public Scenario adapt(Scenario scenario) {
        Optional<Hosts> hosts = scenario.cluster()
                .hosts()
                .filter(any -> (client.isEmpty() && filtersPackets(scenario))
                        || scenario.faults().stream().anyMatch(FaultSpec::runsOnHost));
        if (hosts.filter(all -> all.places().size() != urls.size()).isPresent()) {
            throw new ScenarioException(scenario.name() + ": hosts must lead to each of the " + urls.size()
                    + " members of the existing cluster, such as {n1: ssh a, n2: ssh b, n3: ssh c}");
        }
        var cluster = new Scenario.Cluster(
                target(),
                urls.size(),
                hasOwnClients() ? scenario.cluster().flags() : Map.of(),
                scenario.cluster().diskBytes(),
                hosts,
                scenario.cluster().connections());
        return scenario.with(Map.of("cluster", cluster, "compactEvery", Duration.ZERO));
    }

    /** Returns whether a fault of the scenario needs the members' packet filters. */
    public static boolean filtersPackets(Scenario scenario) {
        return scenario.faultKinds().stream()
                .anyMatch(kind ->
                        kind.needs().contains(Capability.LINKS) || kind.needs().contains(Capability.PACKETS));
    }

    /** Returns the plug-in that takes these URLs; empty for those of HTTP. */
    public Optional<AttachableStore> store() {
        return urls.stream().findFirst().filter(URI::isOpaque).flatMap(url -> AttachableStore.of(url.toString()));
    }

    public StoreTarget target() {
        return new StoreTarget.Attached(this);
    }

    public List<String> nodes() {
        return IntStream.rangeClosed(1, urls.size()).mapToObj(i -> "n" + i).toList();
    }

    public URI url(String node) {
        return urls.get(nodes().indexOf(node));
    }

    /** As it is typed. */
    @Override
    public String toString() {
        return urls.stream()
                .map(url -> client.isEmpty() ? StoreUrls.decoded(url) : url.getRawAuthority())
                .collect(Collectors.joining(","));
    }
}
