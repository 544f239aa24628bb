package io.minos.scenarios.cluster.attach.etcd;

import io.minos.client.ClientMix;
import io.minos.client.Diagnosis;
import io.minos.client.EtcdClient;
import io.minos.client.EtcdConnector;
import io.minos.client.LeaderPoll;
import io.minos.client.Outcome;
import io.minos.client.Protocol;
import io.minos.client.StatePoll;
import io.minos.etcd.api.MemberListResponse;
import io.minos.etcd.api.StatusResponse;
import io.minos.nemesis.fault.ClusterState;
import io.minos.scenarios.cluster.SystemUnderTest.Leadership;
import io.minos.scenarios.scenario.Endpoints;
import io.minos.scenarios.scenario.ScenarioException;
import io.minos.scenarios.store.PolledState;
import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.TreeMap;

/** What the members of an existing etcd cluster report about themselves to a user without the root role. */
final class ExistingMembers {
    private static final Duration POLL_TIMEOUT = Duration.ofMillis(700);
    private static final Duration TIMEOUT = Duration.ofSeconds(10);

    private final EtcdConnector connector;
    private final Protocol protocol;
    private final Endpoints endpoints;
    private final Map<Long, String> nodeOfMember = new LinkedHashMap<>();
    private final Map<String, EtcdClient> polled = new LinkedHashMap<>();
    private final Set<String> versions = new LinkedHashSet<>();

    /** @throws IOException one of them does not answer, or they are not one cluster; one line */
    ExistingMembers(EtcdConnector connector, Protocol protocol, Endpoints endpoints) throws IOException {
        this.connector = connector;
        this.protocol = protocol;
        this.endpoints = endpoints;
        long cluster = 0;
        for (String node : endpoints.nodes()) {
            StatusResponse status = identify(node);
            String known = nodeOfMember.putIfAbsent(status.getHeader().getMemberId(), node);
            if (known != null) {
                throw new IOException(named(known) + " and " + named(node) + " are the same member:"
                        + " give the URL of each member once, and none that leads to several");
            }
            if (cluster != 0 && cluster != status.getHeader().getClusterId()) {
                throw new IOException(named(node) + " is a member of another cluster than " + named("n1"));
            }
            cluster = status.getHeader().getClusterId();
            versions.add(status.getVersion());
            polled.put(node, client(node, POLL_TIMEOUT));
        }
    }

    /**
     * Returns how clients speak to the members, after each has answered that way. If no share is given they use gRPC,
     * unless a member serves only the gateway, as one behind a proxy for HTTP/1 does.
     *
     * @throws IOException a member does not answer; one line with the cause
     */
    static ClientMix protocol(EtcdConnector connector, Endpoints endpoints, OptionalInt gatewayPercent)
            throws IOException {
        var mix = new ClientMix(gatewayPercent.orElse(0));
        for (String node : endpoints.nodes()) {
            Diagnosis found = Diagnosis.of(connector, endpoints.url(node).toString(), mix);
            if (found.finding() == Diagnosis.Finding.OTHER_PROTOCOL && gatewayPercent.isEmpty()) {
                return protocol(connector, endpoints, OptionalInt.of(100));
            } else if (found.finding() != Diagnosis.Finding.SERVES) {
                throw new IOException(
                        node + " (" + endpoints.url(node) + ") " + TlsRemedies.withRemedy(found.explanation()));
            }
        }
        return mix;
    }

    /** Returns a status with the member's id, its cluster's id and its version. */
    private StatusResponse identify(String node) throws IOException {
        EtcdClient client = client(node, TIMEOUT);
        Outcome<StatusResponse> answer = client.raftStatus().join();
        if (answer.problem()
                .filter(error -> error.name().equals("permission-denied"))
                .isPresent()) {
            throw new IOException(named(node) + " does not show who leads: it refuses Status to this user, and"
                    + " /debug/vars is not reachable; let that path through, or give the user the root role");
        }
        StatusResponse status = required(node, answer);
        if (!status.getVersion().isEmpty()) {
            return status;
        }
        return status.toBuilder()
                .setHeader(required(node, client.memberList()).getHeader())
                .setVersion(client.version().join().orElse("unknown"))
                .build();
    }

    private <T> T required(String node, Outcome<T> answer) throws IOException {
        return answer.success()
                .orElseThrow(() -> new IOException(named(node) + " does not answer as etcd does: "
                        + TlsRemedies.explained(answer.problem().orElseThrow())));
    }

    private EtcdClient client(String node, Duration timeout) {
        return connector.client(protocol, endpoints.url(node).toString(), timeout);
    }

    /** Returns the node's name and URL, for a message. */
    String named(String node) {
        return node + " (" + endpoints.url(node) + ")";
    }

    /** Returns the members' versions, each once, in the order of the nodes. */
    List<String> versions() {
        return List.copyOf(versions);
    }

    /** Returns the peer URL of each node, in their order. An unnamed member would be on no side of a partition. */
    Map<String, URI> peerUrls() throws IOException {
        MemberListResponse list = required("n1", client("n1", TIMEOUT).memberList());
        Map<String, URI> urls = new TreeMap<>();
        for (var member : list.getMembersList()) {
            if (!nodeOfMember.containsKey(member.getID())) {
                throw new ScenarioException("faults of the network need the URL and the host of every member,"
                        + " and the one at " + member.getPeerURLs(0) + " is missing");
            }
            urls.put(nodeOfMember.get(member.getID()), URI.create(member.getPeerURLs(0)));
        }
        return urls;
    }

    Optional<Leadership> leadership() {
        var poll = new LeaderPoll(polled.size(), polled.size(), nodeOfMember::containsKey);
        polled.values().forEach(member -> member.raftStatus().thenAccept(answer -> poll.answered(answer.success())));
        return poll.result().map(status -> new Leadership(nodeOfMember.get(status.getLeader()), status.getRaftTerm()));
    }

    ClusterState state() {
        return new PolledState(new StatePoll(polled));
    }

    boolean answers(String node, Duration deadline) {
        EtcdClient client = client(node, deadline);
        return client.raftStatus()
                        .whenComplete((status, failure) -> client.close())
                        .join()
                instanceof Outcome.Ok;
    }
}
