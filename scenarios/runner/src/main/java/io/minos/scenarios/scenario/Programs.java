package io.minos.scenarios.scenario;

import static io.minos.scenarios.scenario.section.ProgramKeys.ADAPTER;
import static io.minos.scenarios.scenario.section.ProgramKeys.JOIN;
import static io.minos.scenarios.scenario.section.ProgramKeys.LEADER;
import static io.minos.scenarios.scenario.section.ProgramKeys.LEADERS;
import static io.minos.scenarios.scenario.section.ProgramKeys.MEMBERS;
import static io.minos.scenarios.scenario.section.ProgramKeys.PROFILE;
import static io.minos.scenarios.scenario.section.ProgramKeys.ROLES;
import static io.minos.scenarios.scenario.section.ProgramKeys.ROLE_NODES;
import static io.minos.scenarios.scenario.section.ProgramKeys.START;
import static io.minos.scenarios.scenario.section.ProgramKeys.TEARDOWN;
import static io.minos.scenarios.scenario.section.ProgramKeys.WITHOUT_KEYS;
import static io.minos.scenarios.scenario.section.ProgramKeys.keyOf;

import io.minos.checker.check.profile.ProfileException;
import io.minos.format.Key;
import io.minos.format.Mapping;
import io.minos.format.Typos;
import io.minos.nemesis.disk.IoTracer;
import io.minos.nemesis.fault.OperatorAction;
import io.minos.nemesis.process.Placeholders;
import io.minos.nemesis.process.ShellScripts;
import io.minos.scenarios.scenario.section.ClusterTrait;
import io.minos.scenarios.scenario.section.PlacedText;
import io.minos.scenarios.scenario.section.ProgramKeys;
import io.minos.scenarios.store.Backends;
import io.minos.scenarios.store.profile.ProgramProfile;
import io.minos.scenarios.store.profile.StoreSettings;
import java.net.MalformedURLException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A store of any kind, as commands that a scenario's cluster has in place of a target.
 *
 * @param name the store's, which is by default the scenario's
 * @param directory where the commands are run: the scenario file's
 * @param start starts a node
 * @param adapter asks one node for one client, as it is told by Maelstrom's protocol
 * @param ready succeeds when a node can be asked; empty: it can be when it listens
 * @param leader prints which node leads; empty: nobody says
 * @param speaks the workloads of Maelstrom that the adapter answers, of {@code cluster.speaks}
 * @param setup forms the cluster, once, when all nodes listen
 * @param version prints the store's version
 * @param timeouts the time limits of the commands that end, by their fields
 * @param leaderOnly whether the scenario says that followers refuse requests
 * @param noStackTraces whether the scenario says that every stack trace in a node's log is a bug
 * @param profile the file with the store's profile
 * @param commands the others, by names such as {@code join}, {@code snapshot}, {@code snapshot.evidence} and, for the
 *     role of a node, {@code n1.start}
 * @param startsBeforeAdding whether a new node must be running before it is added
 * @param accepts the shapes of keys and values that the adapter and the store can take
 * @param traits an internal type
 */
public record Programs(
        String name,
        Path directory,
        Template start,
        Template adapter,
        Optional<Template> ready,
        Optional<Template> leader,
        Set<String> speaks,
        NodeLayout layout,
        Optional<Template> setup,
        Optional<Template> version,
        Map<String, Duration> timeouts,
        boolean leaderOnly,
        boolean noStackTraces,
        Optional<Path> profile,
        Map<String, Template> commands,
        boolean startsBeforeAdding,
        List<String> accepts,
        Set<ClusterTrait> traits) {
    public static final String LIN_KV = "lin-kv";
    public static final String TXN_RW_REGISTER = "txn-rw-register";
    public static final String G_SET = "g-set";
    public static final String TXN_LIST_APPEND = "txn-list-append";
    public static final String DELETE = "delete";
    public static final String BANK = "bank";
    public static final String COUNTER = "counter";
    public static final String WATCH = "watch";
    public static final String LEASE = "lease";
    public static final String LOCK = "lock";

    private static final String WRITE_AND_RUN = ShellScripts.read(Programs.class, "write-and-run.sh");

    public Programs {
        speaks = Set.copyOf(speaks);
        timeouts = Map.copyOf(timeouts);
        commands = Map.copyOf(commands);
        accepts = List.copyOf(accepts);
        traits = Set.copyOf(traits);
    }
    /** Returns the time limit of the command {@code setup}, {@code ready}, {@code leader} or {@code version}. */
    public Duration timeout(String command) {
        return Objects.requireNonNull(timeouts.get(command), command);
    }

    /** Returns the command that the node's role has in place of the cluster's {@code start}, {@code adapter} or {@code ready}. */
    public Optional<Template> ofRole(String node, String field) {
        return Optional.ofNullable(commands.get(node + "." + field));
    }

    /** Returns the nodes that serve no clients, which are those that a role names {@code b1}, {@code b2} and so on. */
    public List<String> backends() {
        return Backends.names(Scenario.NODES_MAX).stream()
                .filter(node -> ofRole(node, "start").isPresent())
                .toList();
    }

    /** Returns the command that prints the leader of each shard; empty if the store has no shards. */
    public Optional<Template> leaders() {
        return Optional.ofNullable(commands.get("leaders"));
    }

    /** Returns the files and directories that the scenario declares as the store's build. */
    public List<Path> build() {
        return Stream.ofNullable(commands.get(ProgramKeys.BUILD.name()))
                .flatMap(paths -> paths.words().stream())
                .map(path -> directory.resolve(path).normalize())
                .toList();
    }

    /** Returns whether a command or a file has this placeholder. */
    public boolean uses(String placeholder) {
        Stream<String> words = Stream.of(
                        Stream.of(start, adapter),
                        ready.stream(),
                        leader.stream(),
                        setup.stream(),
                        commands.values().stream())
                .flatMap(each -> each)
                .flatMap(command -> command.words().stream());
        return Stream.concat(words, layout.files().values().stream())
                .anyMatch(text -> Placeholders.has(text, placeholder));
    }

    static boolean areIn(Mapping cluster) {
        return cluster.has(ClusterSection.COMPOSE)
                || ProgramKeys.SECTION.keys().stream().anyMatch(cluster::has);
    }

    /** @param name the scenario's */
    static Programs read(String name, Path file, Mapping cluster) {
        if (cluster.has(ClusterSection.TARGET)) {
            throw cluster.wrong(
                    ClusterSection.TARGET,
                    "is not for a store that is described by "
                            + Stream.concat(Stream.of(START), ProgramKeys.SECTION.keys().stream())
                                    .filter(cluster::has)
                                    .findFirst()
                                    .orElse(START)
                                    .name());
        }
        Path directory = file.toAbsolutePath().normalize().getParent();
        Optional<Path> profile = cluster.find(PROFILE).map(path -> profile(cluster, directory, path));
        List<String> settings = settings(cluster, profile);
        NodeLayout layout = NodeLayout.read(cluster, settings);
        List<String> names = both(layout.names(), settings);
        List<String> ofStart = both(both(layout.namesWithData(), settings), List.of("flags"));
        List<String> ofAdapter = both(NodeLayout.NODE_NAMES, settings);
        Map<String, Template> commands = roles(cluster, ofStart, ofAdapter, names);
        Mapping operators = cluster.open(ProgramKeys.OPERATORS);
        commands.putAll(operators(cluster, operators, names));
        put(commands, "", cluster, JOIN, ofStart);
        put(commands, "", cluster, LEADERS, names);
        put(commands, "", cluster, TEARDOWN, both(ofAdapter, List.of("prefix")));
        if (cluster.find(TEARDOWN)
                .filter(teardown -> !Placeholders.has(teardown.text(), "prefix"))
                .isPresent()) {
            throw cluster.wrong(TEARDOWN, "must have {prefix}, and delete only keys under it");
        }
        cluster.find(ProgramKeys.BUILD).ifPresent(paths -> commands.put(ProgramKeys.BUILD.name(), new Template(paths)));
        Set<ClusterTrait> traits = Stream.of(ClusterTrait.values())
                .filter(trait -> cluster.get(trait.key()))
                .collect(Collectors.toSet());
        boolean embedded = traits.contains(ClusterTrait.EMBEDDED);
        Template start = cluster.has(ClusterSection.ATTACH)
                ? new Template(List.of())
                : required(cluster, embedded ? ADAPTER : START, ofStart);
        var programs = new Programs(
                cluster.find(ProgramKeys.NAME).orElse(name),
                directory,
                start,
                embedded ? start : required(cluster, ADAPTER, ofAdapter),
                template(cluster, ProgramKeys.READY, names),
                template(cluster, LEADER, names),
                speeches(cluster),
                layout,
                template(cluster, ProgramKeys.SETUP, names),
                template(cluster, ProgramKeys.VERSION, List.of()),
                cluster.get(ProgramKeys.TIMEOUTS),
                cluster.get(ProgramKeys.LEADER_ONLY),
                cluster.get(ProgramKeys.NO_STACK_TRACES),
                profile,
                commands,
                operators.get(ProgramKeys.STARTS_BEFORE_ADDING),
                cluster.get(ProgramKeys.ACCEPTS),
                traits);
        programs.requireConsistentShape(cluster);
        settings.forEach(setting -> programs.requireUsed(cluster, setting));
        return programs;
    }

    private void requireConsistentShape(Mapping cluster) {
        if (traits.contains(ClusterTrait.EMBEDDED)) {
            cluster.refuse(List.of(START, JOIN, ROLES), "is not for an embedded engine, whose adapter is its node");
        }
        if (leader.isPresent() && leaders().isPresent()) {
            throw cluster.wrong(LEADERS, "and leader are mutually exclusive; keep one of them");
        } else if (!backends().equals(Backends.names(backends().size()))) {
            throw cluster.wrong(ROLES, "must number the backends from b1, without gaps");
        } else if (traits.contains(ClusterTrait.STATELESS)
                && backends().isEmpty()
                && !cluster.has(ClusterSection.COMPOSE)) {
            throw cluster.wrong(ClusterTrait.STATELESS.key(), "needs a backend that keeps the data; give b1 a role");
        }
    }

    private static List<String> both(List<String> first, List<String> second) {
        return Stream.concat(first.stream(), second.stream()).toList();
    }

    /** Returns the names of the settings that the profile declares. */
    private static List<String> settings(Mapping cluster, Optional<Path> profile) {
        Set<String> names = new TreeSet<>();
        try {
            if (profile.isPresent()) {
                StoreSettings declared = ProgramProfile.of(
                                Optional.of(profile.get().toUri().toURL()))
                        .settings();
                names.addAll(declared.imposed().keySet());
                declared.draw().forEach(choices -> choices.forEach(choice -> names.addAll(choice.keySet())));
            }
        } catch (ProfileException | MalformedURLException e) {
            var refusal = new ScenarioException(String.valueOf(e.getMessage()));
            refusal.initCause(e);
            throw refusal;
        }
        cluster.get(ClusterSection.FLAGS).keySet().stream()
                .filter(flag -> !names.contains(flag))
                .findFirst()
                .ifPresent(flag -> {
                    throw cluster.wrong(
                            ClusterSection.FLAGS,
                            "has " + flag + ", which is not among the settings of the store's profile"
                                    + Typos.hint(flag, names));
                });
        return List.copyOf(names);
    }

    /** A hunt would count a setting as covered although it never reached the store. */
    private void requireUsed(Mapping cluster, String setting) {
        if (setting.matches("flags|keep|via-.*") || layout.namesWithData().contains(setting)) {
            throw cluster.wrong(
                    PROFILE,
                    "must give the setting " + setting + " another name, since {" + setting
                            + "} has a meaning already");
        } else if (!uses(setting) && !uses("flags")) {
            throw cluster.wrong(
                    PROFILE,
                    "has the setting " + setting + ", which reaches no node;" + " put {" + setting
                            + "} into a command or a file, or {flags} into start");
        }
    }

    private static Map<String, Template> roles(
            Mapping cluster, List<String> ofStart, List<String> ofAdapter, List<String> ofReady) {
        Map<String, Template> commands = new TreeMap<>();
        Set<String> assigned = new HashSet<>();
        for (Mapping role : cluster.get(ROLES).values()) {
            List<String> nodes = role.get(ROLE_NODES);
            if (nodes.isEmpty() || !nodes.stream().allMatch(node -> node.matches("[nb][1-9]") && assigned.add(node))) {
                throw role.wrong(ROLE_NODES, "must list nodes that have no other role, such as [n1, n2]");
            } else if (nodes.stream().anyMatch(Backends::includes)
                    && (role.has(ADAPTER) || !role.has(START) || !role.has(ProgramKeys.READY))) {
                throw role.wrong(ROLE_NODES, "has a backend, so the role needs start and ready, and no adapter");
            }
            for (String node : nodes) {
                put(commands, node + ".", role, ADAPTER, ofAdapter);
                put(commands, node + ".", role, ProgramKeys.READY, ofReady);
                put(commands, node + ".", role, START, ofStart);
            }
        }
        return commands;
    }

    private static Map<String, Template> operators(Mapping cluster, Mapping operators, List<String> ofNode) {
        Map<String, Template> commands = new TreeMap<>();
        put(commands, "", operators, MEMBERS, ofNode);
        List<String> names = both(ofNode, List.of("data", "keep", "via-name", "via-id", "via-host", "via-port"));
        for (OperatorAction action : OperatorAction.values()) {
            if (!operators.has(keyOf(action))) continue;
            prerequisite(action, operators).ifPresent(needed -> {
                Mapping owner = needed.equals(LEADER) ? cluster : operators;
                if (owner.find(needed).isEmpty()) {
                    boolean shows = needed.equals(LEADER) || needed.equals(MEMBERS);
                    throw operators.wrong(
                            keyOf(action),
                            "needs " + owner.at(needed).path()
                                    + (shows ? ", which shows its effect" : ", which undoes it"));
                }
            });
            ProgramKeys.ActionCommands given = operators.get(keyOf(action));
            commands.put(action.text(), parsed(given.run(), names));
            given.evidence().ifPresent(evidence -> commands.put(action.text() + ".evidence", parsed(evidence, names)));
        }
        return commands;
    }

    private static Optional<Key<?>> prerequisite(OperatorAction action, Mapping operators) {
        return switch (action) {
            case ADD_MEMBER, ADD_LEARNER -> Optional.of(keyOf(OperatorAction.REMOVE_MEMBER));
            case REMOVE_MEMBER -> Optional.of(MEMBERS);
            case PROMOTE -> Optional.of(operators.has(keyOf(OperatorAction.ADD_LEARNER)) ? MEMBERS : LEADER);
            case TRANSFER_LEADER -> Optional.of(LEADER);
            case DROP_REPLICA -> Optional.of(keyOf(OperatorAction.ADD_REPLICA));
            case SNAPSHOT, COMPACT, DEFRAGMENT, EXPIRE, ADD_REPLICA -> Optional.empty();
        };
    }

    private static Path profile(Mapping cluster, Path directory, String path) {
        if (path.indexOf(0) >= 0 || !Files.isRegularFile(directory.resolve(path))) {
            throw cluster.wrong(PROFILE, "must name a file, relative to this one; there is no " + path);
        }
        return directory.resolve(path).normalize();
    }

    private static Template required(Mapping cluster, Key<PlacedText> key, List<String> names) {
        // With Compose, the engine starts the nodes, and there may be other clients.
        return cluster.has(ClusterSection.COMPOSE) && !cluster.has(key)
                ? Template.parse("false", names)
                : parsed(cluster.get(key), names);
    }

    private static void put(
            Map<String, Template> commands, String prefix, Mapping owner, Key<PlacedText> key, List<String> names) {
        template(owner, key, names).ifPresent(command -> commands.put(prefix + key.name(), command));
    }

    private static Optional<Template> template(Mapping owner, Key<PlacedText> key, List<String> names) {
        return owner.find(key).map(command -> parsed(command, names));
    }

    private static Template parsed(PlacedText command, List<String> names) {
        return command.place().checked(() -> Template.parse(command.text(), names));
    }

    private static Set<String> speeches(Mapping cluster) {
        Set<String> speaks = Set.copyOf(cluster.get(ProgramKeys.SPEAKS));
        if (!speaks.contains(LIN_KV) && !speaks.contains(TXN_RW_REGISTER) && !WITHOUT_KEYS.containsAll(speaks)) {
            throw cluster.wrong(
                    ProgramKeys.SPEAKS,
                    "must have " + LIN_KV + " or " + TXN_RW_REGISTER
                            + ", since Minos reads and writes keys to see whether a node serves");
        }
        return speaks;
    }

    /** Returns the command as it is run in the right directory, with values that may be several words. */
    public List<String> commandOf(Template template, Map<String, List<String>> values) {
        List<String> words = new ArrayList<>(List.of("sh", "-c", "cd \"$0\" && exec \"$@\"", directory.toString()));
        words.addAll(template.arguments(values));
        return words;
    }

    /** The same, which first says on its standard error what is run: a log begins with it, also that of a program that says nothing. */
    public List<String> loggedCommand(Template template, Map<String, String> values) {
        return loggedCommand(template, Template.asWords(values), Map.of());
    }

    /** Returns a logged command that first writes these files, so that they are written where the command runs. */
    public List<String> loggedCommand(Template template, Map<String, List<String>> values, Map<Path, String> files) {
        List<String> words =
                new ArrayList<>(List.of("sh", "-c", IoTracer.START_SCRIPT + WRITE_AND_RUN, directory.toString()));
        files.forEach((file, text) -> words.addAll(List.of(file.toAbsolutePath().toString(), text)));
        words.add("--");
        words.addAll(template.arguments(values));
        return words;
    }
}
