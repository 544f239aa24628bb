package io.minos.checker.history.index;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.List;
import java.util.Optional;

/**
 * The fields of an exit after which the node's restart policy would start it again.
 *
 * @param policy as the user has written it, such as {@code always}
 * @param dependsOn the nodes that it is a client of; its peers are not among them
 */
public record RestartFacts(String policy, List<String> dependsOn) {

    public RestartFacts {
        dependsOn = List.copyOf(dependsOn);
    }

    public void writeTo(ObjectNode state) {
        dependsOn.forEach(state.put("restartPolicy", policy).putArray("dependsOn")::add);
    }

    static Optional<RestartFacts> read(JsonNode state) {
        return Optional.ofNullable(state.path("restartPolicy").textValue())
                .map(policy -> new RestartFacts(
                        policy,
                        state.path("dependsOn")
                                .valueStream()
                                .map(JsonNode::asText)
                                .toList()));
    }
}
