package io.minos.scenarios.store.internal;

import io.minos.checker.internal.profile.ProfileNode;
import io.minos.nemesis.process.Placeholders;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/**
 * How a profile says to get a text from a node, such as its stacks or its metrics.
 *
 * @param argument the path, the text to send, the command or the signal
 * @param peerPort which of the node's peer ports is asked, from 1; 0 for its client port
 */
public record NodeQuery(Method method, String argument, int peerPort) {

    /** The placeholders of a command. */
    private static final List<String> PLACEHOLDERS = List.of("name", "pid", "host", "port", "data");

    /** Each is a field of the profile, in lower case. */
    public enum Method {
        HTTP, SEND, COMMAND, SIGNAL;

        String field() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    static NodeQuery read(ProfileNode query) {
        query.withOnly("http", "send", "command", "signal", "peerPort");
        List<Method> given = Stream.of(Method.values()).filter(method -> query.has(method.field())).toList();
        if (given.size() != 1) {
            throw query.wrong("must have exactly one of http, send, command and signal");
        }
        Method method = given.get(0);
        ProfileNode argument = query.at(method.field());
        if (method == Method.SIGNAL) {
            argument.oneOf(List.of("QUIT", "USR1", "USR2"), String::toString);
        } else if (method == Method.HTTP && !argument.text().matches("/[\\w/.?=&,:+~-]*")) {
            throw argument.wrong("must be a path at the node, such as /metrics");
        } else if (method == Method.COMMAND) {
            Placeholders.unknown(argument.text(), PLACEHOLDERS).ifPresent(name -> {
                throw argument.wrong("cannot have {" + name + "}; allowed are " + String.join(", ", PLACEHOLDERS));
            });
        }
        return new NodeQuery(method, argument.text(),
                query.at("peerPort").optional(port -> port.oneOf(List.of(1, 2, 3, 4), String::valueOf)).orElse(0));
    }
}
