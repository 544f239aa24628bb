package io.minos.scenarios.store.profile;

import io.minos.format.Key;
import io.minos.format.Mapping;
import io.minos.format.Section;
import io.minos.format.Types;
import io.minos.nemesis.process.Placeholders;
import java.util.List;
import java.util.Map;

/**
 * How a profile says to get a text from a node, such as its stacks or its metrics.
 *
 * @param argument the path, the text to send, the command or the signal
 * @param peerPort which of the node's peer ports is asked, from 1; 0 for its client port
 */
public record NodeQuery(Method method, String argument, int peerPort) {

    private static final List<String> PLACEHOLDERS = List.of("name", "pid", "host", "port", "data");

    static final Section<NodeQuery> SECTION = new Section<>("query", NodeQuery::read);
    private static final Map<Method, Key<String>> ARGUMENTS = Map.of(
            Method.HTTP,
                    SECTION.key(
                            "http",
                            Types.TEXT.check(
                                    path -> path.matches("/[\\w/.?=&,:+~-]*"),
                                    "must be a path at the node, such as /metrics"),
                            "Minos gets the page with this path, such as `/metrics`, from the node's client port."),
            Method.SEND,
                    SECTION.key(
                            "send",
                            Types.TEXT,
                            "Minos sends this text to the node's client port, and reads the answer."),
            Method.COMMAND,
                    SECTION.key(
                            "command",
                            Types.TEXT.map(NodeQuery::command),
                            "Minos runs this command on the node's machine, and reads its output. The command may use `{"
                                    + String.join("}`, `{", PLACEHOLDERS) + "}`."),
            Method.SIGNAL,
                    SECTION.key(
                            "signal",
                            Types.choice("QUIT", "USR1", "USR2"),
                            "Minos sends the node this signal, and reads what the node then logs."));
    private static final Key<Integer> PEER_PORT = SECTION.key(
                    "peerPort",
                    Types.integer(1, 4),
                    "`http` and `send` go to this one of the node's peer ports, where 1 is the first.")
            .orElse(0, "the client port");

    /** The ways to ask a node. */
    public enum Method {
        HTTP,
        SEND,
        COMMAND,
        SIGNAL
    }

    private static NodeQuery read(Mapping query) {
        var given = ARGUMENTS.entrySet().stream()
                .filter(method -> query.has(method.getValue()))
                .toList();
        if (given.size() != 1) throw query.wrong("must have exactly one of http, send, command and signal");
        return new NodeQuery(given.get(0).getKey(), query.get(given.get(0).getValue()), query.get(PEER_PORT));
    }

    private static String command(String command) {
        Placeholders.unknown(command, PLACEHOLDERS).ifPresent(name -> {
            throw new IllegalArgumentException(
                    "cannot have {" + name + "}; allowed are " + String.join(", ", PLACEHOLDERS));
        });
        return command;
    }
}
