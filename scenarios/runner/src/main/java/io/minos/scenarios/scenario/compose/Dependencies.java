package io.minos.scenarios.scenario.compose;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Finds the services of which a node or a backend is a client, so that it may end when they fail. A store has to
 * survive the faults of its peers and of its clients, so neither is ever among them.
 */
record Dependencies(ComposeModel model) {

    /** Returns Minos's names for the nodes and backends on which this one depends, also through other services. */
    List<String> of(String service) {
        ComposeService client = model.services().get(service);
        Set<ComposeService> used = reachedFrom(client);
        return model.section().members().entrySet().stream()
                .filter(member -> {
                    ComposeService other = model.services().get(member.getValue());
                    return !arePeers(client, other)
                            && used.stream().anyMatch(one -> arePeers(one, other))
                            && !reachedFrom(other).contains(client);
                })
                .map(Map.Entry::getKey)
                .toList();
    }

    private Set<ComposeService> reachedFrom(ComposeService client) {
        Set<ComposeService> reached = new HashSet<>();
        for (Deque<ComposeService> next = new ArrayDeque<>(List.of(client)); !next.isEmpty(); ) {
            ComposeService one = next.pop();
            model.services().values().stream()
                    .filter(other -> uses(one, other) && reached.add(other))
                    .forEach(next::add);
        }
        return reached;
    }

    /** A database's variables may have the name of its application, so {@code depends_on} counts more than a name. */
    private boolean uses(ComposeService client, ComposeService server) {
        return !client.awaits(server).isEmpty() || (server.awaits(client).isEmpty() && names(client, server));
    }

    private boolean names(ComposeService client, ComposeService server) {
        Pattern name = Pattern.compile(model.aliases(server).stream()
                .map(Pattern::quote)
                .collect(Collectors.joining("|", "(?<![\\w.-])(?<!(?<!/)/)(?:", ")(?![\\w.-]|://)")));
        JsonNode definition = client.definition();
        return Stream.of("entrypoint", "command", "environment")
                .map(definition::path)
                .flatMap(ComposeService::elements)
                .map(ComposeService::text)
                .anyMatch(name.asPredicate());
    }

    private boolean arePeers(ComposeService one, ComposeService other) {
        List<String> both = List.of(one.name(), other.name());
        return one.declared().equals(other.declared())
                || model.section().nodes().containsAll(both)
                || (model.section().backends().containsAll(both) && origin(one).equals(origin(other)));
    }

    private static JsonNode origin(ComposeService service) {
        return service.definition().path(service.definition().has("image") ? "image" : "build");
    }
}
