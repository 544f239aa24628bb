package io.minos.scenarios.launch.job;

import io.minos.nemesis.fault.Target;
import io.minos.scenarios.scenario.Endpoints;
import io.minos.scenarios.scenario.ScenarioException;
import io.minos.scenarios.scenario.section.StoreUrls;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The pods that a scenario attaches to.
 *
 * @param namespace empty if the hosts' names have none, which means that of the Job
 */
record Pods(Map<String, String> byNode, String namespace) {
    private static final Pattern HOST =
            Pattern.compile("([a-z0-9-]+-\\d+)\\.[a-z][a-z0-9-]*(?:\\.([a-z0-9-]+)(?:\\.svc(?:\\..*)?)?)?");

    static Pods of(Endpoints endpoints) {
        Map<String, String> byNode = new LinkedHashMap<>();
        Set<String> namespaces = new HashSet<>();
        for (String node : endpoints.nodes()) {
            String host = StoreUrls.address(endpoints.url(node)).getHostString();
            Matcher parts = HOST.matcher(host);
            if (!parts.matches()) {
                throw new ScenarioException("cluster.attach must name each pod of a StatefulSet as POD.SERVICE or"
                        + " POD.SERVICE.NAMESPACE, such as db-0.db, and not " + host);
            }
            byNode.put(node, parts.group(1));
            namespaces.add(Objects.requireNonNullElse(parts.group(2), ""));
        }
        if (namespaces.size() > 1) {
            throw new ScenarioException("cluster.attach must give all pods the same namespace, or none");
        }
        return new Pods(byNode, namespaces.iterator().next());
    }

    /** Returns the pods that a fault with this target may hit. */
    List<String> hitBy(Target target) {
        if (target instanceof Target.OneOf choice) {
            return choice.targets().stream()
                    .flatMap(one -> hitBy(one).stream())
                    .distinct()
                    .toList();
        } else if (target instanceof Target.Named named && byNode.keySet().containsAll(named.nodes())) {
            return named.nodes().stream().map(byNode::get).toList();
        }
        return List.copyOf(byNode.values());
    }
}
