package io.minos.scenarios.scenario.section;

import io.minos.checker.workload.shape.Shapes;
import io.minos.format.Key;
import io.minos.format.Mapping;
import io.minos.format.Section;
import io.minos.format.Types;
import io.minos.format.Typos;
import io.minos.format.ValueType;
import io.minos.nemesis.fault.OperatorAction;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Declares the keys of {@code cluster} that describe a store by commands. */
public final class ProgramKeys {
    /** The groups of messages of an adapter that have no key. */
    public static final List<String> WITHOUT_KEYS = List.of("total-queue", "fifo-queue", "kafka", "unique-ids");

    private static final List<String> SPEECHES = Stream.concat(
                    Stream.of(
                            "lin-kv",
                            "txn-rw-register",
                            "g-set",
                            "txn-list-append",
                            "delete",
                            "bank",
                            "counter",
                            "watch",
                            "lease",
                            "lock"),
                    WITHOUT_KEYS.stream())
            .toList();
    /** The complaint lists the usual groups first, which that of a choice would not. */
    private static final ValueType<String> SPEECH = Types.TEXT
            .keywords(Map.of("enum", SPEECHES))
            .mapAt(
                    (word, place) -> {
                        if (SPEECHES.contains(word)) return word;
                        throw place.wrong("cannot be \"" + word + "\"; allowed are " + String.join(", ", SPEECHES)
                                + Typos.hint(word, SPEECHES));
                    },
                    word -> word)
            .described("`" + String.join("`, `", SPEECHES) + "`", Map.of());

    public static final Map<String, Duration> USUAL_TIMEOUTS = Map.of(
            "setup",
            Duration.ofSeconds(60),
            "operators",
            Duration.ofSeconds(15),
            "ready",
            Duration.ofSeconds(5),
            "leader",
            Duration.ofSeconds(3),
            "version",
            Duration.ofSeconds(10));
    private static final ValueType<PlacedText> COMMAND = PlacedText.type("command");

    public static final Section<Mapping> SECTION = Section.of("program");
    private static final Section<Map<String, Duration>> TIMEOUT = new Section<>("timeouts", ProgramKeys::timeouts);
    private static final Section<Mapping> ROLE = Section.of("role");
    private static final Section<Mapping> LIST = Section.of("list");
    private static final Section<Mapping> OPERATOR = Section.of("operators");
    private static final Section<ActionCommands> PROVED = new Section<>("action", ActionCommands::read);

    public static final Key<String> NAME = SECTION.key(
                    "name",
                    Types.TEXT.check(
                            name -> name.matches("[A-Za-z0-9-]{1,200}"),
                            "must consist of 1 to 200 letters, digits and dashes"),
                    "Reports, gates and profiles call the store by this name, which has only letters, digits and dashes.")
            .byDefault("the scenario's name");
    public static final Key<PlacedText> START = SECTION.key(
            "start",
            COMMAND,
            "This command starts one node, also"
                    + " after a kill. The node must stay in the foreground, and log to its standard output or error.");
    public static final Key<PlacedText> ADAPTER = SECTION.key(
            "adapter",
            COMMAND,
            "This command starts an"
                    + " [adapter](../adapters.md), the program that passes one client's requests to one node.");
    public static final Key<PlacedText> READY = SECTION.key(
            "ready",
            COMMAND,
            "This command must succeed when a node"
                    + " can take requests. Without it, Minos tries requests as soon as the node listens.");
    public static final Key<PlacedText> LEADER = SECTION.key(
            "leader",
            COMMAND,
            "This command prints the name or"
                    + " address of the leader, so that faults can aim at it. Minos runs it for each node, and believes the"
                    + " most frequent answer.");
    public static final Key<List<String>> SPEAKS = SECTION.key(
                    "speaks",
                    Types.list(SPEECH),
                    "The adapter supports these [groups of messages](protocol.md#messages), each of which enables workloads.")
            .orElse(List.of("lin-kv"));
    public static final Key<PlacedText> SETUP = SECTION.key(
            "setup",
            COMMAND,
            "This command runs once, for `n1`, when"
                    + " all nodes listen. Use it to form the cluster or to create a schema. Its output is kept in"
                    + " `nodes/n1.setup.out`.");
    public static final Key<PlacedText> VERSION = SECTION.key(
            "version",
            COMMAND,
            "This command prints the store's"
                    + " version. Minos takes the first version number in its output, or else the first line.");
    public static final Key<Map<String, Duration>> TIMEOUTS = SECTION.key(
                    "timeouts", TIMEOUT, "A command counts as failed if it has not ended within its time limit.")
            .orElse(USUAL_TIMEOUTS, "as below");
    public static final Key<Boolean> LEADER_ONLY = SECTION.key(
                    "leaderOnly",
                    Types.BOOLEAN,
                    "Set this if only the"
                            + " leader serves. A request that a node refuses with error 11 is then sent to the other nodes. In an experiment, clients [stay with the leader](service.md#clients-like-your-own).")
            .orElse(false);
    public static final Key<Boolean> NO_STACK_TRACES = SECTION.key(
                    "noStackTraces",
                    Types.BOOLEAN,
                    "Set this if the"
                            + " store never logs a stack trace in normal operation. Every stack trace in a node's log is then a"
                            + " violation.")
            .orElse(false);
    public static final Key<String> PROFILE = SECTION.key(
            "profile",
            Types.TEXT.described("path", Map.of()),
            "This [profile](profile.md) lists the store's crash messages, known bugs and settings.");
    public static final Key<PlacedText> JOIN = SECTION.key(
            "join",
            COMMAND,
            "This command replaces `start` for a node"
                    + " that has no data and must join the running cluster, for example after `wipe`.");
    public static final Key<Map<String, Mapping>> ROLES = SECTION.key(
                    "roles",
                    Types.map(ROLE),
                    "A [role](#roles-and-backends) gives some nodes other commands than the rest.")
            .orElse(Map.of());
    public static final Key<Mapping> OPERATORS = SECTION.key(
            "operators",
            OPERATOR,
            "These commands perform"
                    + " [operator actions](#operator-actions), such as snapshots, which Minos then uses as faults.");
    public static final Key<List<String>> ACCEPTS = SECTION.key(
                    "accepts",
                    Types.list(Types.TEXT).map(words -> Shapes.of(words).words()),
                    "The adapter and the store accept these"
                            + " [shapes](workloads.md#shapes) of keys and values. `minos doctor` tries each shape, and prints the"
                            + " list.")
            .orElse(List.of());
    public static final Key<PlacedText> LEADERS = SECTION.key(
            "leaders",
            COMMAND,
            "This command replaces `leader` in a"
                    + " sharded store, and prints one leader on each line. It implies `clientRouting`.");
    static final Key<Boolean> STATELESS = SECTION.key(
                    "stateless",
                    Types.BOOLEAN,
                    "Set this if only the"
                            + " [backends](#roles-and-backends) keep data. Disk faults then hit the backends.")
            .orElse(false);
    static final Key<Boolean> CLIENT_ROUTING = SECTION.key(
                    "clientRouting",
                    Types.BOOLEAN,
                    "Set this if your client"
                            + " library chooses the node, for example by following redirects. Minos then does not assume that a"
                            + " response came from the node that it asked.")
            .orElse(false);
    static final Key<Boolean> EMBEDDED = SECTION.key(
                    "embedded",
                    Types.BOOLEAN,
                    "Set this for a library without a"
                            + " server, such as a storage engine. The adapter is then the only node, and there is no `start`.")
            .orElse(false);
    public static final Key<PlacedText> TEARDOWN = SECTION.key(
            "teardown",
            COMMAND,
            "This command deletes all keys"
                    + " under `{prefix}` when a run on an [existing cluster](attach.md#your-own-store) ends.");
    public static final Key<List<String>> BUILD = SECTION.key(
                    "build",
                    Types.oneOrList(Types.TEXT.described("path", Map.of())),
                    "These files and directories"
                            + " [belong to the store's build](policy.md#declaring-a-build), and stand for the files that Minos cannot"
                            + " see the nodes open.")
            .byDefault("what the nodes open")
            .needsValue();
    public static final Key<List<PlacedText>> PORTS = SECTION.key(
                    "ports",
                    Types.list(PlacedText.type("text")),
                    "Nodes reach each other on the ports with these names, whose numbers Minos chooses. Include `client` if"
                            + " nodes also reach each other on the port for clients.")
            .byDefault("`[peer]`");
    public static final Key<Map<String, Mapping>> LISTS = SECTION.key(
                    "lists",
                    Types.map(LIST),
                    "Each entry defines a"
                            + " placeholder `{NAME}` that lists addresses of nodes in your store's format.")
            .orElse(Map.of());
    public static final Key<Map<String, String>> FILES = SECTION.key(
                    "files",
                    Types.TEXTS,
                    "Each entry is a path under"
                            + " `{data}` and the content of that file. Minos fills in the placeholders and writes the file before"
                            + " every start. All files together may have 64 KiB.")
            .orElse(Map.of());

    private static final List<Key<Duration>> TIME_LIMITS = List.of(
            timeLimit("leader", "`leader` and `leaders`"),
            timeLimit("operators", "each command under `operators`"),
            timeLimit("ready", "one try of `ready`"),
            timeLimit("setup", "`setup` and `teardown`"),
            timeLimit("version", "`version`"));

    public static final Key<List<String>> ROLE_NODES = ROLE.key(
                    "nodes",
                    Types.list(Types.TEXT),
                    "These nodes have the"
                            + " role, such as `[n1, n2]`, or `[b1]` for a backend. A node has at most one role.")
            .orElse(List.of(), "required");

    static {
        ROLE.key(START).meaning("This command replaces `start` for these nodes. A backend needs it.");
        ROLE.key(ADAPTER).meaning("This command replaces `adapter` for these nodes. A backend cannot have it.");
        ROLE.key(READY).meaning("This command replaces `ready` for these nodes. A backend needs it.");
    }

    public static final Key<String> OF = LIST.key(
                    "of",
                    Types.TEXT,
                    "This selects the nodes: `all`, the `others`, the"
                            + " `first`, those of a role, or `self` for the address that the node should advertise.")
            .required();
    public static final Key<String> EACH = LIST.key(
                    "each", Types.TEXT, "This is the format of one node's entry, such as `{name}={host}:{peer-port}`.")
            .required();
    public static final Key<String> SEPARATOR = LIST.key(
            "separator",
            Types.TEXT,
            "This text joins the entries into"
                    + " one argument. Without it, each word of each entry is an argument of its own.");

    private static final Key<PlacedText> RUN =
            PROVED.key("run", COMMAND, "This command performs the action.").required();
    private static final Key<PlacedText> EVIDENCE = PROVED.key(
            "evidence",
            COMMAND,
            "The output of this command must"
                    + " change with the action, but not with the load. Without it, Minos trusts the exit status of `run`.");
    private static final ValueType<ActionCommands> PLAIN =
            COMMAND.map(run -> new ActionCommands(run, Optional.empty()));
    private static final Map<OperatorAction, Key<ActionCommands>> ACTIONS = Stream.of(OperatorAction.values())
            .collect(Collectors.toUnmodifiableMap(action -> action, ProgramKeys::declare));
    public static final Key<PlacedText> MEMBERS = OPERATOR.key(
            "members",
            COMMAND,
            "This command prints the name or"
                    + " address of each member on a line, with the word `learner` if the member does not vote.");
    public static final Key<Boolean> STARTS_BEFORE_ADDING = OPERATOR.key(
                    "startsBeforeAdding",
                    Types.BOOLEAN,
                    "Set this" + " if a new node must be running before it is added. Otherwise Minos adds it first.")
            .orElse(false);

    /** The commands of one operator action. */
    public record ActionCommands(PlacedText run, Optional<PlacedText> evidence) {
        private static ActionCommands read(Mapping action) {
            return new ActionCommands(action.get(RUN), action.find(EVIDENCE));
        }
    }

    private ProgramKeys() {}

    public static Key<ActionCommands> keyOf(OperatorAction action) {
        return Objects.requireNonNull(ACTIONS.get(action));
    }

    private static Key<Duration> timeLimit(String name, String commands) {
        return TIMEOUT.key(
                        name,
                        Types.DURATION.check(limit -> !limit.isZero(), "must be longer than 0s"),
                        "This is the time limit of " + commands + ".")
                .orElse(Objects.requireNonNull(USUAL_TIMEOUTS.get(name)));
    }

    private static Map<String, Duration> timeouts(Mapping given) {
        return TIME_LIMITS.stream().collect(Collectors.toMap(Key::name, given::get));
    }

    private static Key<ActionCommands> declare(OperatorAction action) {
        boolean takesEvidence = switch (action) {
            case SNAPSHOT, COMPACT, DEFRAGMENT, EXPIRE, DROP_REPLICA -> true;
            default -> false;
        };
        ValueType<ActionCommands> type = takesEvidence ? Types.either(PLAIN, PROVED) : PLAIN;
        return OPERATOR.key(
                action.text(),
                type,
                "This command "
                        + switch (action) {
                            case ADD_MEMBER ->
                                "adds the node as a voting member. Omit it only if a joining node adds itself.";
                            case ADD_LEARNER -> "adds the node as a member that does not vote.";
                            case REMOVE_MEMBER -> "removes the node from the members.";
                            case PROMOTE ->
                                "makes a learner a voter. Without `add-learner`, it makes a standby the primary.";
                            case TRANSFER_LEADER -> "makes the node the leader while the old leader is still running.";
                            case SNAPSHOT -> "makes the node take a snapshot.";
                            case COMPACT ->
                                "makes the node discard its history, except for the latest `{keep}` revisions.";
                            case DEFRAGMENT -> "makes the node rewrite its files to free unused space.";
                            case EXPIRE -> "makes data expire that no workload uses.";
                            case DROP_REPLICA ->
                                "takes the node's copy of the data away. The node keeps running, and stays a member.";
                            case ADD_REPLICA ->
                                "gives the node a copy of the data again. It also runs after a failed `drop-replica`.";
                        });
    }
}
