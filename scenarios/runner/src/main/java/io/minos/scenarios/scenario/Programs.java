package io.minos.scenarios.scenario;

import io.minos.checker.internal.profile.ProfileException;
import io.minos.nemesis.disk.IoTracer;
import io.minos.nemesis.fault.OperatorAction;
import io.minos.nemesis.internal.shell.ShellScripts;
import io.minos.nemesis.process.Placeholders;
import io.minos.scenarios.scenario.internal.ClusterTrait;
import io.minos.scenarios.store.Backends;
import io.minos.scenarios.store.internal.ProgramProfile;
import io.minos.scenarios.store.internal.StoreSettings;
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
 * @param speaks the workloads of Maelstrom that the adapter answers, of {@link #SPEECHES}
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
public record Programs(String name, Path directory, Template start, Template adapter, Optional<Template> ready,
        Optional<Template> leader, Set<String> speaks, NodeLayout layout, Optional<Template> setup,
        Optional<Template> version, Map<String, Duration> timeouts, boolean leaderOnly, boolean noStackTraces,
        Optional<Path> profile, Map<String, Template> commands, boolean startsBeforeAdding, List<String> accepts,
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
    private static final List<String> WITHOUT_KEYS = List.of("total-queue", "fifo-queue", "kafka", "unique-ids");
    static final List<String> SPEECHES = Stream.concat(
            Stream.of(LIN_KV, TXN_RW_REGISTER, G_SET, TXN_LIST_APPEND, DELETE, BANK, COUNTER, WATCH, LEASE, LOCK),
            WITHOUT_KEYS.stream()).toList();

    /** The store that is described in a scenario file, as a target: this and the file. */
    public static final String TARGET = "program:";
    private static final String BUILD = "build";
    static final List<String> FIELDS = Stream.concat(
            Stream.of("name", "start", "adapter", "ready", "leader", "speaks", "setup", "version", "timeouts", "leaderOnly", "noStackTraces",
                    "profile", "join", "roles", "operators", "accepts", "leaders", "stateless", "clientRouting",
                    "embedded", "teardown", BUILD),
            NodeLayout.FIELDS.stream()).toList();

    private static final Map<String, Duration> DEFAULT_TIMEOUTS = new TreeMap<>(Map.of(
            "setup", Duration.ofSeconds(60), "operators", Duration.ofSeconds(15), "ready", Duration.ofSeconds(5),
            "leader", Duration.ofSeconds(3), "version", Duration.ofSeconds(10)));
    private static final String WRITE_AND_RUN = ShellScripts.read(Programs.class, "write-and-run.sh");

    public Programs {
        speaks = Set.copyOf(speaks);
        timeouts = Map.copyOf(timeouts);
        commands = Map.copyOf(commands);
        accepts = List.copyOf(accepts);
        traits = Set.copyOf(traits);
    }

    /** Creates a store of equal servers. */
    public Programs(String name, Path directory, Template start, Template adapter, Optional<Template> ready,
            Optional<Template> leader, Set<String> speaks, NodeLayout layout, Optional<Template> setup,
            Optional<Template> version, Map<String, Duration> timeouts, boolean leaderOnly, boolean noStackTraces,
            Optional<Path> profile, Map<String, Template> commands, boolean startsBeforeAdding, List<String> accepts) {
        this(name, directory, start, adapter, ready, leader, speaks, layout, setup, version, timeouts, leaderOnly,
                noStackTraces, profile, commands, startsBeforeAdding, accepts, Set.of());
    }

    /** Creates a store that declares no shapes. */
    public Programs(String name, Path directory, Template start, Template adapter, Optional<Template> ready,
            Optional<Template> leader, Set<String> speaks, NodeLayout layout, Optional<Template> setup,
            Optional<Template> version, Map<String, Duration> timeouts, boolean leaderOnly, boolean noStackTraces,
            Optional<Path> profile, Map<String, Template> commands, boolean startsBeforeAdding) {
        this(name, directory, start, adapter, ready, leader, speaks, layout, setup, version, timeouts, leaderOnly,
                noStackTraces, profile, commands, startsBeforeAdding, List.of());
    }

    /** Creates a store without roles and operator actions. */
    public Programs(String name, Path directory, Template start, Template adapter, Optional<Template> ready,
            Optional<Template> leader, Set<String> speaks, NodeLayout layout, Optional<Template> setup,
            Optional<Template> version, Map<String, Duration> timeouts, boolean leaderOnly, boolean noStackTraces,
            Optional<Path> profile) {
        this(name, directory, start, adapter, ready, leader, speaks, layout, setup, version, timeouts, leaderOnly,
                noStackTraces, profile, Map.of(), false);
    }
    /** Creates a store without a profile. */
    public Programs(String name, Path directory, Template start, Template adapter, Optional<Template> ready,
            Optional<Template> leader, Set<String> speaks, NodeLayout layout, Optional<Template> setup,
            Optional<Template> version, Map<String, Duration> timeouts, boolean leaderOnly, boolean noStackTraces) {
        this(name, directory, start, adapter, ready, leader, speaks, layout, setup, version, timeouts, leaderOnly,
                noStackTraces, Optional.empty());
    }

    /** Creates a store that may log stack traces. */
    public Programs(String name, Path directory, Template start, Template adapter, Optional<Template> ready,
            Optional<Template> leader, Set<String> speaks, NodeLayout layout, Optional<Template> setup,
            Optional<Template> version, Map<String, Duration> timeouts, boolean leaderOnly) {
        this(name, directory, start, adapter, ready, leader, speaks, layout, setup, version, timeouts, leaderOnly, false);
    }

    /** Creates a store with one port for its peers, and without files, a setup or a version. */
    public Programs(String name, Path directory, Template start, Template adapter, Optional<Template> ready,
            Optional<Template> leader, Set<String> speaks) {
        this(name, directory, start, adapter, ready, leader, speaks, NodeLayout.DEFAULT, Optional.empty(),
                Optional.empty(), DEFAULT_TIMEOUTS, false);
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
        return Backends.names(Scenario.NODES_MAX).stream().filter(node -> ofRole(node, "start").isPresent()).toList();
    }

    /** Returns the command that prints the leader of each shard; empty if the store has no shards. */
    public Optional<Template> leaders() {
        return Optional.ofNullable(commands.get("leaders"));
    }

    /** Returns the files and directories that the scenario declares as the store's build. */
    public List<Path> build() {
        return Stream.ofNullable(commands.get(BUILD)).flatMap(paths -> paths.words().stream())
                .map(path -> directory.resolve(path).normalize()).toList();
    }

    /** Returns whether a command or a file has this placeholder. */
    public boolean uses(String placeholder) {
        Stream<String> words = Stream.of(Stream.of(start, adapter), ready.stream(), leader.stream(), setup.stream(),
                commands.values().stream()).flatMap(each -> each).flatMap(command -> command.words().stream());
        return Stream.concat(words, layout.files().values().stream()).anyMatch(text -> Placeholders.has(text, placeholder));
    }

    static boolean areIn(Fields cluster) {
        return cluster.has(ClusterSection.COMPOSE) || FIELDS.stream().anyMatch(cluster::has);
    }

    /** @param cluster the fields of a scenario's cluster */
    static Programs read(String name, Path file, Fields cluster) {
        if (cluster.has("target")) {
            throw cluster.complaint(cluster.pathOf("target"), "is not for a store that is described by "
                    + (cluster.has("start") ? "start" : FIELDS.stream().filter(cluster::has).findFirst().orElse("start")));
        }
        Path directory = file.toAbsolutePath().normalize().getParent();
        Optional<Path> profile = cluster.optionalText("profile").map(path -> profile(cluster, directory, path));
        List<String> settings = settings(cluster, profile);
        NodeLayout layout = NodeLayout.read(cluster, settings);
        List<String> names = both(layout.names(), settings);
        List<String> ofStart = both(both(layout.namesWithData(), settings), List.of("flags"));
        List<String> ofAdapter = both(NodeLayout.NODE_NAMES, settings);
        Map<String, Template> commands = roles(cluster, Map.of("start", ofStart, "adapter", ofAdapter, "ready", names));
        template(cluster, "join", ofStart).ifPresent(join -> commands.put("join", join));
        Fields operators = cluster.section("operators", both(
                Stream.of(OperatorAction.values()).map(OperatorAction::text).toList(), List.of("members", "startsBeforeAdding")));
        commands.putAll(operators(cluster, operators, names));
        template(cluster, "leaders", names).ifPresent(leaders -> commands.put("leaders", leaders));
        template(cluster, "teardown", both(ofAdapter, List.of("prefix"))).ifPresent(teardown -> {
            if (!Placeholders.has(cluster.text("teardown"), "prefix")) {
                throw cluster.complaint(cluster.pathOf("teardown"), "must have {prefix}, and delete only keys under it");
            }
            commands.put("teardown", teardown);
        });
        if (cluster.has(BUILD)) {
            commands.put(BUILD, new Template(cluster.isText(BUILD) ? List.of(cluster.text(BUILD))
                    : cluster.list(BUILD, Fields.Element::text)));
        }
        Set<ClusterTrait> traits = Stream.of(ClusterTrait.values()).filter(trait -> cluster.truth(trait.field(), false))
                .collect(Collectors.toSet());
        boolean embedded = traits.contains(ClusterTrait.EMBEDDED);
        Template start = cluster.has("attach") ? new Template(List.of())
                : required(cluster, embedded ? "adapter" : "start", ofStart);
        var programs = new Programs(name(cluster, name), directory, start,
                embedded ? start : required(cluster, "adapter", ofAdapter), template(cluster, "ready", names),
                template(cluster, "leader", names), speeches(cluster), layout,
                template(cluster, "setup", names), template(cluster, "version", List.of()),
                timeouts(cluster), cluster.truth("leaderOnly", false), cluster.truth("noStackTraces", false),
                profile, commands, operators.truth("startsBeforeAdding", false), ScenarioFile.shapes(cluster, "accepts"),
                traits);
        programs.requireConsistentShape(cluster);
        settings.forEach(setting -> programs.requireUsed(cluster, setting));
        return programs;
    }

    private void requireConsistentShape(Fields cluster) {
        for (String field : List.of("start", "join", "roles")) {
            if (cluster.has(field) && traits.contains(ClusterTrait.EMBEDDED)) {
                throw cluster.complaint(cluster.pathOf(field), "is not for an embedded engine, whose adapter is its node");
            }
        }
        if (leader.isPresent() && leaders().isPresent()) {
            throw cluster.complaint(cluster.pathOf("leaders"), "and leader are mutually exclusive; keep one of them");
        } else if (!backends().equals(Backends.names(backends().size()))) {
            throw cluster.complaint(cluster.pathOf("roles"), "must number the backends from b1, without gaps");
        } else if (traits.contains(ClusterTrait.STATELESS) && backends().isEmpty() && !cluster.has(ClusterSection.COMPOSE)) {
            throw cluster.complaint(cluster.pathOf("stateless"), "needs a backend that keeps the data; give b1 a role");
        }
    }

    private static List<String> both(List<String> first, List<String> second) {
        return Stream.concat(first.stream(), second.stream()).toList();
    }

    /** Returns the names of the settings that the profile declares. */
    private static List<String> settings(Fields cluster, Optional<Path> profile) {
        Set<String> names = new TreeSet<>();
        try {
            if (profile.isPresent()) {
                StoreSettings declared = ProgramProfile.of(Optional.of(profile.get().toUri().toURL())).settings();
                names.addAll(declared.imposed().keySet());
                declared.draw().forEach(choices -> choices.forEach(choice -> names.addAll(choice.keySet())));
            }
        } catch (ProfileException | MalformedURLException e) {
            var refusal = new ScenarioException(String.valueOf(e.getMessage()));
            refusal.initCause(e);
            throw refusal;
        }
        cluster.texts("flags").keySet().stream().filter(flag -> !names.contains(flag)).findFirst().ifPresent(flag -> {
            throw cluster.complaint(cluster.pathOf("flags"), "has " + flag
                    + ", which is not among the settings of the store's profile" + Spelling.hint(flag, names));
        });
        return List.copyOf(names);
    }

    /** A hunt would count a setting as covered although it never reached the store. */
    private void requireUsed(Fields cluster, String setting) {
        if (setting.matches("flags|keep|via-.*") || layout.namesWithData().contains(setting)) {
            throw cluster.complaint(cluster.pathOf("profile"),
                    "must give the setting " + setting + " another name, since {" + setting + "} has a meaning already");
        } else if (!uses(setting) && !uses("flags")) {
            throw cluster.complaint(cluster.pathOf("profile"), "has the setting " + setting + ", which reaches no node;"
                    + " put {" + setting + "} into a command or a file, or {flags} into start");
        }
    }

    /** @param names the placeholders of each command that a role may have */
    private static Map<String, Template> roles(Fields cluster, Map<String, List<String>> names) {
        Map<String, Template> commands = new TreeMap<>();
        Set<String> assigned = new HashSet<>();
        Fields roles = cluster.section("roles", cluster.namesIn("roles"));
        for (String name : cluster.namesIn("roles")) {
            Fields role = roles.mapping(name, NodeLayout.ROLE_FIELDS);
            List<String> nodes = role.list("nodes", Fields.Element::text);
            if (nodes.isEmpty() || !nodes.stream().allMatch(node -> node.matches("[nb][1-9]") && assigned.add(node))) {
                throw role.complaint(role.pathOf("nodes"), "must list nodes that have no other role, such as [n1, n2]");
            } else if (nodes.stream().anyMatch(Backends::includes)
                    && (role.has("adapter") || !role.has("start") || !role.has("ready"))) {
                throw role.complaint(role.pathOf("nodes"), "has a backend, so the role needs start and ready, and no adapter");
            }
            new TreeMap<>(names).forEach((field, allowed) -> template(role, field, allowed)
                    .ifPresent(command -> nodes.forEach(node -> commands.put(node + "." + field, command))));
        }
        return commands;
    }

    private static Map<String, Template> operators(Fields cluster, Fields operators, List<String> ofNode) {
        Map<String, Template> commands = new TreeMap<>();
        template(operators, "members", ofNode).ifPresent(members -> commands.put("members", members));
        List<String> names = both(ofNode, List.of("data", "keep", "via-name", "via-id", "via-host", "via-port"));
        for (OperatorAction action : Stream.of(OperatorAction.values()).filter(one -> operators.has(one.text())).toList()) {
            String field = action.text();
            String needed = switch (action) {
                case ADD_MEMBER, ADD_LEARNER -> "remove-member";
                case REMOVE_MEMBER -> "members";
                case PROMOTE -> operators.has("add-learner") ? "members" : "leader";
                case TRANSFER_LEADER -> "leader";
                case DROP_REPLICA -> "add-replica";
                case SNAPSHOT, COMPACT, DEFRAGMENT, EXPIRE, ADD_REPLICA -> "";
            };
            boolean undoes = needed.equals("remove-member") || needed.equals("add-replica");
            boolean takesEvidence = action == OperatorAction.DROP_REPLICA
                    || (needed.isEmpty() && action != OperatorAction.ADD_REPLICA);
            Fields owner = needed.equals("leader") ? cluster : operators;
            if (!needed.isEmpty() && owner.optionalText(needed).isEmpty()) {
                throw operators.complaint(operators.pathOf(field), "needs " + owner.pathOf(needed)
                        + (undoes ? ", which undoes it" : ", which shows its effect"));
            } else if (takesEvidence && !operators.isText(field)) {
                Fields proved = operators.mapping(field, List.of("run", "evidence"));
                commands.put(field, required(proved, "run", names));
                template(proved, "evidence", names).ifPresent(evidence -> commands.put(field + ".evidence", evidence));
            } else {
                commands.put(field, required(operators, field, names));
            }
        }
        return commands;
    }
    private static String name(Fields cluster, String otherwise) {
        String name = cluster.text("name", otherwise);
        if (cluster.has("name") && !name.matches("[A-Za-z0-9-]{1,200}")) {
            throw cluster.complaint(cluster.pathOf("name"), "must consist of 1 to 200 letters, digits and dashes");
        }
        return name;
    }

    private static Path profile(Fields cluster, Path directory, String path) {
        if (path.indexOf(0) >= 0 || !Files.isRegularFile(directory.resolve(path))) {
            throw cluster.complaint(cluster.pathOf("profile"),
                    "must name a file, relative to this one; there is no " + path);
        }
        return directory.resolve(path).normalize();
    }

    private static Map<String, Duration> timeouts(Fields cluster) {
        Fields given = cluster.section("timeouts", List.copyOf(DEFAULT_TIMEOUTS.keySet()));
        Map<String, Duration> timeouts = new TreeMap<>();
        DEFAULT_TIMEOUTS.forEach((command, otherwise) -> {
            timeouts.put(command, given.duration(command, otherwise));
            if (timeouts.get(command).isZero()) {
                throw given.complaint(given.pathOf(command), "must be longer than 0s");
            }
        });
        return timeouts;
    }

    private static Template required(Fields cluster, String field, List<String> names) {
        if (cluster.has(ClusterSection.COMPOSE) && !cluster.has(field)) {
            return Template.parse("false", names); // The engine starts the nodes, and there may be other clients.
        }
        return template(cluster, field, names).orElseThrow(() -> cluster.complaint(cluster.pathOf(field), "is missing"));
    }

    private static Optional<Template> template(Fields cluster, String field, List<String> names) {
        try {
            return cluster.optionalText(field).map(text -> Template.parse(text, names));
        } catch (IllegalArgumentException e) {
            throw cluster.complaint(cluster.pathOf(field), e.getMessage());
        }
    }

    private static Set<String> speeches(Fields cluster) {
        Set<String> speaks = new TreeSet<>(cluster.list("speaks", element -> {
            if (!SPEECHES.contains(element.text())) {
                throw element.complaint("cannot be \"" + element.text() + "\"; allowed are " + String.join(", ", SPEECHES) + Spelling.hint(element.text(), SPEECHES));
            }
            return element.text();
        }));
        if (!cluster.has("speaks")) {
            return Set.of(LIN_KV);
        } else if (!speaks.contains(LIN_KV) && !speaks.contains(TXN_RW_REGISTER) && !WITHOUT_KEYS.containsAll(speaks)) {
            throw cluster.complaint(cluster.pathOf("speaks"), "must have " + LIN_KV + " or " + TXN_RW_REGISTER + ", since Minos reads and writes keys to see whether a node serves");
        }
        return speaks;
    }

    /** The command, as it is run in the right directory. */
    public List<String> command(Template template, Map<String, String> values) {
        return commandOf(template, Template.asWords(values));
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
        List<String> words = new ArrayList<>(List.of("sh", "-c", IoTracer.START_SCRIPT + WRITE_AND_RUN, directory.toString()));
        files.forEach((file, text) -> words.addAll(List.of(file.toAbsolutePath().toString(), text)));
        words.add("--");
        words.addAll(template.arguments(values));
        return words;
    }
}
