package io.minos.scenarios.cluster.program;

import io.minos.checker.history.F;
import io.minos.checker.workload.shape.Shapes;
import io.minos.nemesis.cluster.Capability;
import io.minos.nemesis.fault.OperatorAction;
import io.minos.scenarios.os.build.BuildSource;
import io.minos.scenarios.scenario.Programs;
import io.minos.scenarios.scenario.Scenario;
import io.minos.scenarios.scenario.ScenarioException;
import io.minos.scenarios.scenario.Template;
import io.minos.scenarios.scenario.section.ClusterTrait;
import io.minos.scenarios.store.Backends;
import io.minos.scenarios.store.ClusterShape;
import io.minos.scenarios.store.Executables;
import io.minos.scenarios.store.Journal;
import io.minos.scenarios.store.NodePlace;
import io.minos.scenarios.store.ReplicatedProgram;
import io.minos.scenarios.store.StoreNodes;
import io.minos.scenarios.store.support.RunKeys;
import java.io.IOException;
import java.net.MalformedURLException;
import java.net.URL;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** A store behind an adapter. It has no revisions, and the operations that its adapter speaks. */
record DescribedProgram(Programs programs)
        implements ClusterShape, ReplicatedProgram, Shapes.Declaring, RunKeys.Confinable, BuildSource.Described {
    private static final Pattern VERSION_NUMBER = Pattern.compile("\\d++(\\.\\d++)++([-+][\\w.+-]*\\w)?");

    @Override
    public boolean logsRoutineStackTraces() {
        return !programs.noStackTraces() && ReplicatedProgram.super.logsRoutineStackTraces();
    }

    @Override
    public Optional<URL> profile() {
        return programs.profile().map(file -> {
            try {
                return file.toUri().toURL();
            } catch (MalformedURLException e) {
                throw new IllegalStateException("every file has a URL", e);
            }
        });
    }

    @Override
    public Shapes accepts() {
        return Shapes.of(programs.accepts());
    }

    @Override
    public String name() {
        return programs.name();
    }

    /**
     * Returns the first version number that the command prints, or else its first line.
     *
     * @throws ScenarioException if the command fails
     */
    @Override
    public String version() {
        if (programs.version().isEmpty()) {
            return "";
        }
        CommandResult result =
                CommandResult.run(programs, "version", programs.version().get(), Map.of());
        result.failure().ifPresent(failure -> {
            throw new ScenarioException(name() + ": " + failure);
        });
        String text = result.ended().text().strip();
        Matcher number = VERSION_NUMBER.matcher(text);
        return number.find() ? number.group() : text.lines().findFirst().orElse("");
    }

    @Override
    public Optional<Path> file() {
        return programs.start().words().stream()
                .findFirst()
                .map(programs.directory()::resolve)
                .filter(Files::isRegularFile);
    }

    @Override
    public List<Path> files() {
        return source().declared();
    }

    private Stream<List<String>> starts() {
        Stream<Template> ofRoles = IntStream.rangeClosed(1, Scenario.NODES_MAX)
                .boxed()
                .flatMap(number -> Stream.of("n" + number, "b" + number))
                .flatMap(node -> programs.ofRole(node, "start").stream());
        return Stream.concat(Stream.of(programs.start()), ofRoles)
                .map(Template::words)
                .filter(words -> !words.isEmpty())
                .distinct();
    }

    @Override
    public BuildSource source() {
        Map<String, Template> commands = new TreeMap<>(programs.commands());
        commands.keySet().removeIf(name -> !name.matches("join|\\w+\\.start"));
        commands.put("start", programs.start());
        programs.setup().ifPresent(setup -> commands.put("setup", setup));
        Map<String, String> settings = new TreeMap<>();
        commands.forEach((name, command) ->
                settings.put("cluster." + name, BuildSource.text(command.words(), programs.directory())));
        programs.layout().files().forEach((path, text) -> settings.put("cluster.files." + path, text));
        programs.layout().lists().entrySet().stream()
                .filter(list -> programs.uses(list.getKey()))
                .forEach(list -> settings.put(
                        "cluster.lists." + list.getKey(),
                        list.getValue().of() + " " + list.getValue().ofRole() + " "
                                + list.getValue().each()
                                + list.getValue().separator().orElse("")));
        Map<String, String> defaults = new TreeMap<>(flagsWhenJudged());
        if (!defaults.isEmpty()) {
            settings.put(
                    "cluster.profile",
                    defaults.entrySet().stream().map(Object::toString).collect(Collectors.joining(" ")));
        }
        return BuildSource.of(name(), programs.directory(), starts().toList(), programs.build(), settings, defaults);
    }

    @Override
    public Optional<String> missingExecutable() {
        if (programs.start().words().isEmpty()) {
            return Optional.of("its file has cluster.attach and no start, so Minos cannot start the store");
        }
        // An adapter that is named by its path may be built by the commands start or setup.
        return Executables.missing(
                        isSingleNode() ? "cluster.adapter" : "cluster.start",
                        programs.start().words(),
                        programs.directory())
                .or(() -> Executables.missing(
                                "cluster.adapter", programs.adapter().words(), programs.directory())
                        .filter(missing -> !programs.adapter().words().get(0).contains("/")));
    }

    @Override
    public boolean answers(String f) {
        return Requests.supports(programs.speaks(), f);
    }

    @Override
    public List<String> notJudged() {
        return Stream.concat(
                        Stream.of("revision", "serializable-reads", "durability"),
                        ReplicatedProgram.super.notJudged().stream())
                .distinct()
                .toList();
    }

    @Override
    public boolean tellsLeader() {
        return programs.leader().isPresent() || isSharded();
    }

    @Override
    public Optional<String> missingForTearDown() {
        return programs.commands().containsKey("teardown")
                ? Optional.empty()
                : Optional.of("a command cluster.teardown that deletes all keys under {prefix}");
    }

    /** Maelstrom's messages for a set have no key. */
    @Override
    public boolean getsKeyOf(String f) {
        return !f.equals(F.ADD) && !f.equals(F.MEMBERS);
    }

    @Override
    public boolean isSharded() {
        return programs.leaders().isPresent();
    }

    @Override
    public boolean clientRouting() {
        return isSharded() || programs.traits().contains(ClusterTrait.CLIENT_ROUTING);
    }

    @Override
    public int backends(int nodes) {
        return programs.backends().size();
    }

    @Override
    public boolean isStateless() {
        return programs.traits().contains(ClusterTrait.STATELESS);
    }

    @Override
    public boolean isSingleNode() {
        return programs.traits().contains(ClusterTrait.EMBEDDED);
    }

    @Override
    public List<String> command(NodePlace node, Map<String, String> flags) {
        return command(programs.ofRole(node.name(), "start").orElse(programs.start()), node, flags);
    }

    private List<String> command(Template start, NodePlace node, Map<String, String> flags) {
        Map<String, String> settings = namedSettings(flags);
        Map<Path, String> files = new LinkedHashMap<>();
        NodeValues.files(programs.layout(), node, settings)
                .forEach((path, text) -> files.put(node.data().resolve(path), text));
        Map<String, List<String>> values = NodeValues.of(programs.layout(), node, settings);
        values.putIfAbsent(
                "flags",
                flags.keySet().stream()
                        .filter(flag -> !settings.containsKey(flag))
                        .sorted()
                        .map(flag -> "--" + flag + "=" + flags.get(flag))
                        .toList());
        List<String> command = programs.loggedCommand(start, values, files);
        return isSingleNode() ? EmbeddedRelay.node(node.client(), command) : command;
    }

    @Override
    public boolean letsEmptyNodesJoin() {
        return programs.commands().containsKey("join") || ReplicatedProgram.super.letsEmptyNodesJoin();
    }

    @Override
    public List<String> commandToJoin(NodePlace node, Map<String, String> flags) {
        Template join = programs.commands().get("join");
        return join == null || Backends.includes(node.name()) ? command(node, flags) : command(join, node, flags);
    }

    /**
     * Returns a value for each setting that a command or a file names. Without a flag that is its imposed value, or
     * empty if it may be unset, or else its first choice.
     */
    Map<String, String> namedSettings(Map<String, String> flags) {
        Map<String, String> values = new TreeMap<>(ReplicatedProgram.super.flagsWhenJudged());
        settingRanges()
                .forEach(range -> range.choices()
                        .forEach(choice -> choice.forEach((name, value) -> values.putIfAbsent(
                                name,
                                range.choices().stream().allMatch(each -> each.containsKey(name)) ? value : ""))));
        values.keySet().removeIf(name -> !programs.uses(name));
        values.replaceAll(flags::getOrDefault);
        return values;
    }

    @Override
    public Map<String, String> flagsWhenJudged() {
        Map<String, String> flags = namedSettings(Map.of());
        flags.values().removeIf(String::isEmpty);
        flags.putAll(ReplicatedProgram.super.flagsWhenJudged());
        return flags;
    }

    @Override
    public Set<OperatorAction> operatorActions() {
        return Stream.of(OperatorAction.values())
                .filter(action -> programs.commands().containsKey(action.text()))
                .collect(Collectors.toSet());
    }

    @Override
    public int peerPorts() {
        return programs.layout().peerPorts().size() - (peersUseClientPort() ? 1 : 0);
    }

    @Override
    public boolean peersUseClientPort() {
        return programs.layout().peersUseClientPort();
    }

    @Override
    public StoreNodes nodes(List<NodePlace> places, Predicate<String> runs, Journal journal) {
        throw new UnsupportedOperationException("adapters need a directory for their logs");
    }

    @Override
    public StoreNodes nodes(List<NodePlace> places, Predicate<String> runs, Journal journal, Path directory)
            throws IOException {
        return new ProgramNodes(programs, places, runs, journal, directory);
    }

    @Override
    public Set<Capability> capabilities() {
        return Set.of(Capability.LEADER, Capability.CLOCKS, Capability.NAMES);
    }
}
