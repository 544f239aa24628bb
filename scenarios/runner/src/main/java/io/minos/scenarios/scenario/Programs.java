package io.minos.scenarios.scenario;

import io.minos.nemesis.disk.IoTracer;
import io.minos.nemesis.internal.shell.ShellScripts;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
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
 */
public record Programs(String name, Path directory, Template start, Template adapter, Optional<Template> ready,
        Optional<Template> leader, Set<String> speaks, NodeLayout layout, Optional<Template> setup,
        Optional<Template> version, Map<String, Duration> timeouts, boolean leaderOnly, boolean noStackTraces,
        Optional<Path> profile) {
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
    static final List<String> FIELDS = Stream.concat(
            Stream.of("name", "start", "adapter", "ready", "leader", "speaks", "setup", "version", "timeouts", "leaderOnly", "noStackTraces",
                    "profile"),
            NodeLayout.FIELDS.stream()).toList();

    private static final Map<String, Duration> DEFAULT_TIMEOUTS = new TreeMap<>(Map.of(
            "setup", Duration.ofSeconds(60), "ready", Duration.ofSeconds(5),
            "leader", Duration.ofSeconds(3), "version", Duration.ofSeconds(10)));
    private static final String WRITE_AND_RUN = ShellScripts.read(Programs.class, "write-and-run.sh");

    public Programs {
        speaks = Set.copyOf(speaks);
        timeouts = Map.copyOf(timeouts);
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

    static boolean areIn(Fields cluster) {
        return FIELDS.stream().anyMatch(cluster::has);
    }

    /** @param cluster the fields of a scenario's cluster */
    static Programs read(String name, Path file, Fields cluster) {
        for (String other : List.of("target", "flags")) {
            if (cluster.has(other)) {
                throw cluster.complaint(cluster.pathOf(other), "is not for a store that is described by start, which has its flags");
            }
        }
        Path directory = file.toAbsolutePath().normalize().getParent();
        NodeLayout layout = NodeLayout.read(cluster);
        return new Programs(name(cluster, name), directory, required(cluster, "start", layout.namesWithData()),
                required(cluster, "adapter", NodeLayout.NODE_NAMES), template(cluster, "ready", layout.names()),
                template(cluster, "leader", layout.names()), speeches(cluster), layout,
                template(cluster, "setup", layout.names()), template(cluster, "version", List.of()),
                timeouts(cluster), cluster.truth("leaderOnly", false), cluster.truth("noStackTraces", false),
                cluster.optionalText("profile").map(path -> profile(cluster, directory, path)));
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
