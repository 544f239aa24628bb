package io.minos.scenarios.scenario.compose;

import com.fasterxml.jackson.databind.JsonNode;
import io.minos.format.Typos;
import io.minos.scenarios.scenario.ScenarioException;
import java.io.File;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * The user's files as {@code compose config} resolves them. Its texts keep Compose's {@code $$} for a dollar sign.
 *
 * @param services one for each container, by name
 */
record ComposeModel(ComposeSection section, JsonNode root, Map<String, ComposeService> services) {

    static ComposeModel resolve(ContainerEngine engine, ComposeSection section) throws IOException {
        JsonNode root = ContainerEngine.JSON.readTree(config(engine, section, "--format=json"));
        List<String> names = root.path("services").properties().stream()
                .map(Map.Entry::getKey)
                .toList();
        requireAmong(names, section.without(), section);
        Map<String, ComposeService> services = new LinkedHashMap<>();
        for (String name :
                names.stream().filter(one -> !section.without().contains(one)).toList()) {
            JsonNode definition = root.path("services").path(name);
            int replicas = definition
                    .at("/deploy/replicas")
                    .asInt(definition.path("scale").asInt(1));
            for (int number = 1; number <= replicas; number++) {
                var service = new ComposeService(replicas == 1 ? name : name + "-" + number, name, number, definition);
                if (services.put(service.name(), service) != null) {
                    throw section.refusal(service.name() + " names a service and a replica; rename the service");
                }
            }
        }
        requireAmong(services.keySet(), section.members().values(), section);
        return new ComposeModel(section, root, services);
    }

    /** Returns the model after an edit of the files that gives the nodes this image. */
    ComposeModel withImage(String image) {
        Map<String, ComposeService> edited = new LinkedHashMap<>(services);
        section.nodes().forEach(node -> edited.computeIfPresent(node, (name, service) -> service.withImage(image)));
        return new ComposeModel(section, root, edited);
    }

    static String config(ContainerEngine engine, ComposeSection section, String... options) {
        List<String> words = new ArrayList<>(engine.compose());
        section.files().forEach(file -> words.add("--file=" + file));
        section.profiles().forEach(profile -> words.add("--profile=" + profile));
        words.add("config");
        try {
            return ContainerEngine.client("compose config", ContainerEngine.joined(words, options))
                    .with(section.variables())
                    .output();
        } catch (IOException e) {
            throw section.refusal(String.valueOf(e.getMessage()));
        }
    }

    private static void requireAmong(Collection<String> known, Collection<String> named, ComposeSection section) {
        named.stream().filter(name -> !known.contains(name)).findFirst().ifPresent(name -> {
            throw section.refusal("cluster.compose names " + name + ", and the active services and replicas are "
                    + String.join(", ", known) + Typos.hint(name, known));
        });
    }

    /** @throws ScenarioException if a service could reach beyond the run's own containers */
    void requireIsolation() {
        services.values()
                .forEach(service -> service.unisolated().ifPresent(what -> {
                    throw section.refusal(
                            "the service " + service.declared() + " has " + what + ", which Minos cannot isolate;"
                                    + " list the service under cluster.compose.without, or override that in a second file");
                }));
    }

    /** @throws ScenarioException if a service uses a secret or a config that is external, or whose file is missing */
    void requireFiles() {
        for (String kind : List.of("secrets", "configs")) {
            services.values()
                    .forEach(service -> service.definition().path(kind).forEach(use -> {
                        String name = use.path("source").asText();
                        JsonNode definition = root.path(kind).path(name);
                        String file = ComposeService.text(definition.path("file"));
                        if (definition.path("external").asBoolean() || (!file.isEmpty() && !new File(file).exists())) {
                            throw section.refusal(kind + "." + name + " has no file on this machine; give it one");
                        }
                    }));
        }
    }

    /** Returns the address ranges of the network in which services have static addresses, if any has one. */
    Optional<JsonNode> fixedSubnet() {
        List<String> names = services.values().stream()
                .flatMap(service -> service.staticAddresses().keySet().stream())
                .distinct()
                .toList();
        return names.stream().findFirst().map(root.path("networks")::path).map(network -> {
            if (names.size() > 1
                    || network.at("/ipam/config").isEmpty()
                    || !network.path("driver").asText("bridge").equals("bridge")) {
                throw section.refusal(
                        "there are static addresses in " + String.join(" and ", names) + ", and Minos can"
                                + " keep them only in one bridge network whose subnet the file states; use the services' names");
            }
            return network.at("/ipam/config");
        });
    }

    /** Returns the commands and variables of the services, with the values that the environment gives them. */
    Stream<String> settings() {
        return services.values().stream()
                .map(ComposeService::definition)
                .flatMap(definition -> Stream.concat(
                        Stream.of("entrypoint", "command")
                                .flatMap(part -> ComposeService.texts(definition.path(part)).stream()),
                        definition.path("environment").properties().stream()
                                .map(variable -> variable.getKey() + "=" + ComposeService.text(variable.getValue()))));
    }

    /** Returns every name by which other services may know this one. */
    Set<String> aliases(ComposeService service) {
        JsonNode definition = service.definition();
        Set<String> names = new TreeSet<>(List.of(
                service.name(),
                service.declared(),
                service.hostname(),
                definition.path("container_name").asText(service.name()),
                root.path("name").asText() + "-" + service.declared() + "-" + service.number()));
        if (definition.has("domainname")) {
            names.add(service.hostname() + "." + definition.path("domainname").asText());
        }
        definition.path("networks").forEach(network -> names.addAll(ComposeService.texts(network.path("aliases"))));
        services.values().stream()
                .flatMap(other -> ComposeService.texts(other.definition().path("links")).stream())
                .filter(link -> link.startsWith(service.declared() + ":"))
                .forEach(link -> names.add(link.substring(link.indexOf(':') + 1)));
        return names;
    }

    /** Returns the services that no fault hits, and that may run on after the start. */
    Stream<String> unlistedServers() {
        return services().values().stream()
                .filter(one -> services().values().stream()
                        .noneMatch(other -> other.awaits(one).equals(ComposeService.COMPLETED)))
                .map(ComposeService::name)
                .filter(name -> !section().members().containsValue(name));
    }
}
