package io.minos.scenarios.scenario.etcd.kubernetes;

import com.fasterxml.jackson.databind.JsonNode;
import com.google.protobuf.Message;
import io.minos.checker.history.ApiCall;
import io.minos.client.Outcome;
import io.minos.client.operation.Answer;
import io.minos.client.operation.ApiJson;
import io.minos.client.operation.KubernetesRequests;
import io.minos.client.operation.Operation;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.random.RandomGenerator;

/**
 * Names the keys of the workload as kube-apiserver does, {@code PREFIX/RESOURCE/NAMESPACE/NAME}, and pages its
 * lists.
 */
final class Registry {
    /** It is not {@code /registry/}, in which kine keeps a key of its own. */
    static final String PREFIX = "/k8s/";

    static final String PODS = PREFIX + "pods/";
    static final String EVENTS = PREFIX + "events/";
    /** The heartbeats of nodes are few objects with many updates. */
    static final String HEARTBEATS = PREFIX + "leases/";

    static final List<String> RESOURCES = List.of(PODS, EVENTS, HEARTBEATS);

    private static final List<String> NAMESPACES = List.of("default/", "kube-system/");
    private static final int NODES = 3;

    private Registry() {}

    /** Draws the key of an object. Pods and events have this many names each. */
    static String key(int objects, RandomGenerator random) {
        String resource = RESOURCES.get(random.nextInt(RESOURCES.size()));
        if (resource.equals(HEARTBEATS)) {
            return resource + "kube-node-lease/node-" + random.nextInt(NODES);
        }
        int number = random.nextInt(objects);
        return resource
                + NAMESPACES.get(number % NAMESPACES.size())
                + (resource.equals(PODS) ? "pod-" : "event-")
                + number;
    }

    /** Draws the prefix of a resource, or of a resource within one namespace. */
    static String collection(RandomGenerator random) {
        String resource = RESOURCES.get(random.nextInt(RESOURCES.size()));
        return resource.equals(HEARTBEATS) || random.nextBoolean()
                ? resource
                : resource + NAMESPACES.get(random.nextInt(NAMESPACES.size()));
    }

    static Operation call(Message request) {
        return Operation.request(ApiJson.call(PREFIX, request));
    }

    /** Returns the revision of the list that a page belongs to. The header of a later page has a newer one. */
    static long listRevision(Answer page) {
        return ((ApiCall) page.told())
                .request()
                .path("revision")
                .asLong(page.facts().revision());
    }

    /** Returns the request for the page after this one, at the revision of the first; empty after the last page. */
    static Optional<Operation> nextPage(Answer page) {
        ApiCall call = (ApiCall) page.told();
        JsonNode kvs = response(page).path("kvs");
        if (!response(page).path("more").asBoolean() || kvs.isEmpty()) {
            return Optional.empty();
        }
        String from = kvs.get(kvs.size() - 1).path("key").asText() + "\0";
        return Optional.of(call(KubernetesRequests.list(listed(call), from, limit(call), listRevision(page))));
    }

    /** Returns the request that begins a list again, at the newest revision. */
    static Operation firstPage(ApiCall page) {
        return call(KubernetesRequests.list(listed(page), listed(page), limit(page), 0));
    }

    /** The end of a list's range is its prefix with the last slash incremented. */
    private static String listed(ApiCall page) {
        String end = page.request().path("range_end").asText();
        return end.substring(0, end.length() - 1) + "/";
    }

    private static long limit(ApiCall page) {
        return page.request().path("limit").asLong();
    }

    static JsonNode response(Answer answer) {
        return Objects.requireNonNull(((ApiCall) answer.told()).response());
    }

    /** Returns the key that the failure branch of a transaction has read; a missing node if it does not exist. */
    static JsonNode readOnFailure(Answer answer) {
        return response(answer).at("/responses/0/response_range/kvs/0");
    }

    static boolean wasCompacted(Outcome<?> outcome) {
        return outcome.problem()
                .filter(error -> error.name().equals("compacted"))
                .isPresent();
    }
}
