package io.minos.scenarios.scenario.compose;

import io.minos.format.Mapping;
import io.minos.scenarios.scenario.Scenario;
import io.minos.scenarios.scenario.ScenarioException;
import io.minos.scenarios.scenario.ScenarioFile;
import io.minos.scenarios.scenario.section.ComposeKeys;
import io.minos.scenarios.scenario.section.ConfiguredFile;
import io.minos.scenarios.store.AttachableStore;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * What a scenario says under {@code cluster.compose}.
 *
 * @param nodes the services that clients reach, which become {@code n1}, {@code n2} and so on
 * @param backends the services that get faults and no clients
 * @param client a built-in store, a JDBC URL or a store's class; empty for an adapter or test commands
 * @param ports where each of the nodes listens for clients; empty if the store or the file has to say
 * @param variables are interpolated into the files
 * @param data paths in containers that get an empty volume
 * @param copied paths in containers whose bind mounts get a private copy
 * @param outbound whether containers may connect to addresses outside the project, except those of this machine
 * @param reachable the addresses to which containers may connect in any case
 */
public record ComposeSection(
        List<Path> files,
        List<String> nodes,
        List<String> backends,
        String client,
        List<Integer> ports,
        String user,
        String passwordVariable,
        Map<String, String> variables,
        List<String> profiles,
        List<String> without,
        List<String> data,
        List<String> copied,
        boolean outbound,
        List<NetworkFence.Reachable> reachable) {
    /** The files that Compose takes if none is named, of each list the first that exists. */
    private static final List<String> DEFAULT_FILES =
            List.of("compose.yaml", "compose.yml", "docker-compose.yml", "docker-compose.yaml");

    private static final List<String> OVERRIDE_FILES = List.of(
            "compose.override.yml",
            "compose.override.yaml",
            "docker-compose.override.yml",
            "docker-compose.override.yaml");

    /** Returns the section of a scenario file, if it has one. */
    public static Optional<ComposeSection> in(ConfiguredFile source) {
        Path directory = source.path().toAbsolutePath().getParent();
        return ScenarioFile.readTarget(
                source, top -> ScenarioFile.composeSection(top).map(found -> read(found, directory)));
    }

    /** Returns a section that names nothing but the file. */
    static ComposeSection of(Path file) {
        return new ComposeSection(
                withOverride(file.toAbsolutePath()),
                List.of(),
                List.of(),
                "",
                List.of(),
                "",
                "",
                Map.of(),
                List.of(),
                List.of(),
                List.of(),
                List.of(),
                false,
                List.of());
    }

    /** Returns the files that a plain {@code compose up} beside this file would merge, if it would take this one. */
    private static List<Path> withOverride(Path file) {
        Function<List<String>, Stream<Path>> first = names -> names.stream()
                .map(file::resolveSibling)
                .filter(Files::isRegularFile)
                .limit(1);
        return first.apply(DEFAULT_FILES).noneMatch(file::equals)
                ? List.of(file)
                : Stream.concat(Stream.of(file), first.apply(OVERRIDE_FILES)).toList();
    }

    private static ComposeSection read(Mapping compose, Path directory) {
        List<String> files = compose.get(ComposeKeys.FILE);
        List<String> missing = files.stream()
                .filter(file -> file.indexOf(0) >= 0 || !Files.isRegularFile(directory.resolve(file)))
                .toList();
        if (files.isEmpty() || !missing.isEmpty()) {
            throw compose.wrong(
                    ComposeKeys.FILE,
                    "must name a Compose file, relative to this file"
                            + (missing.isEmpty() ? "" : "; there is no " + missing.get(0)));
        }
        List<Integer> ports = ports(compose);
        String client = compose.get(ComposeKeys.CLIENT);
        if (AttachableStore.of(client).isPresent() && !client.matches("[\\w:]+//\\{host}:\\{port}([/;?].*)?")) {
            throw compose.wrong(
                    ComposeKeys.CLIENT,
                    "must have {host}:{port} as its only address, so that it leads to the run's own containers");
        }
        List<Path> paths =
                files.stream().map(file -> directory.resolve(file).normalize()).toList();
        boolean isExact = compose.at(ComposeKeys.FILE).node().isArray();
        var section = new ComposeSection(
                isExact ? paths : withOverride(paths.get(0)),
                compose.get(ComposeKeys.NODES),
                compose.get(ComposeKeys.BACKENDS),
                client,
                ports,
                compose.get(ComposeKeys.USER),
                compose.get(ComposeKeys.PASSWORD_VARIABLE),
                compose.get(ComposeKeys.VARIABLES),
                compose.get(ComposeKeys.PROFILES),
                compose.get(ComposeKeys.WITHOUT),
                compose.get(ComposeKeys.DATA),
                compose.get(ComposeKeys.COPIED),
                compose.get(ComposeKeys.OUTBOUND),
                compose.get(ComposeKeys.REACHABLE).stream()
                        .map(NetworkFence.Reachable::read)
                        .toList());
        if (section.backends.size() > Scenario.NODES_MAX) {
            throw compose.wrong(ComposeKeys.BACKENDS, "must have at most " + Scenario.NODES_MAX + " services");
        } else if (Set.copyOf(section.members().values()).size()
                < section.members().size()) {
            throw compose.wrong(ComposeKeys.NODES, "and backends must not name a service twice");
        }
        return section;
    }

    private static List<Integer> ports(Mapping compose) {
        List<Integer> ports = compose.get(ComposeKeys.PORT);
        int nodes = compose.get(ComposeKeys.NODES).size();
        if (compose.at(ComposeKeys.PORT).node().isArray() && ports.size() != nodes) {
            throw compose.wrong(ComposeKeys.PORT, "must be one number, or a list with one for each node");
        }
        ports.stream().filter(port -> port < 1 || port > 0xffff).findFirst().ifPresent(port -> {
            throw compose.wrong(ComposeKeys.PORT, "must be 1 to 65535, not " + port);
        });
        return ports.size() == 1 ? Collections.nCopies(nodes, ports.get(0)) : ports;
    }

    /** Returns a section with which the files only start. A section needs a node, whose port is not used. */
    ComposeSection forTrial(String anyService, List<String> omitted, List<String> emptied) {
        return new ComposeSection(
                files,
                List.of(anyService),
                List.of(),
                "",
                List.of(1),
                "",
                "",
                variables,
                profiles,
                omitted,
                emptied,
                List.of(),
                false,
                List.of());
    }

    /** Returns the service of each backend and then of each node, by Minos's names for them. */
    public Map<String, String> members() {
        Map<String, String> members = new LinkedHashMap<>();
        IntStream.range(0, backends.size()).forEach(i -> members.put("b" + (i + 1), backends.get(i)));
        IntStream.range(0, nodes.size()).forEach(i -> members.put("n" + (i + 1), nodes.get(i)));
        return members;
    }

    ScenarioException refusal(String what) {
        return new ScenarioException(files.get(0).getFileName() + ": " + what);
    }
}
