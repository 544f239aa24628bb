package io.minos.checker.history.index;

import com.fasterxml.jackson.databind.JsonNode;
import io.minos.checker.history.F;
import io.minos.checker.history.History;
import java.util.ArrayList;
import java.util.List;
import java.util.function.UnaryOperator;

/**
 * What the first line of a history says about the cluster.
 *
 * @param nodes the nodes that clients reach, as they were at the start
 * @param backends the nodes that keep the data for those, and that no client reaches
 * @param remote whether the nodes ran on other machines, with those machines' clocks and programs
 */
public record RunHeader(List<String> nodes, List<String> backends, boolean remote) {

    /** The field with the names of the backends, separated by commas. */
    public static final String BACKENDS = "backends";
    /** The field that is {@code true} if any node may have sent a response, whichever was asked. */
    public static final String CLIENT_ROUTING = "clientRouting";
    /** The field that is {@code true} if a node may answer every read with the data of another node. */
    public static final String HIDDEN_COPIES = "hiddenCopies";
    /** The field that is {@code true} or {@code false} in a run that has {@code hosts}. */
    public static final String REMOTE = "remoteHosts";
    /** The field that is {@code true} if a sweep has cut the load off at a crash. */
    public static final String CRASH_STATE = "crashState";
    /** The field that says at which point, and with which loss, a sweep has crashed the cluster. */
    public static final String CRASH_POINT = "crashPoint";
    /** The field of a regression test that is true if a sweep follows its run. */
    public static final String SWEEPS = "sweeps";

    public RunHeader {
        nodes = List.copyOf(nodes);
        backends = List.copyOf(backends);
    }

    static RunHeader read(JsonNode run) {
        List<String> nodes = new ArrayList<>();
        run.path("nodes")
                .forEach(node -> nodes.add(node.isObject() ? node.path("name").asText() : node.asText()));
        String backends = run.path(BACKENDS).asText();
        return new RunHeader(
                nodes,
                backends.isEmpty() ? List.of() : List.of(backends.split(", ")),
                isRemote(name -> run.path(name).asText()));
    }

    /** @param fields gives the text of each field of a header, and an empty text for one that is missing */
    public static boolean isRemote(UnaryOperator<String> fields) {
        String stated = fields.apply(REMOTE);
        return stated.isEmpty() ? OlderHistories.isRemote(fields.apply("hosts")) : Boolean.parseBoolean(stated);
    }

    /** Returns whether the node of an operation is only where its client began, and may not have responded. */
    public static boolean hasClientRouting(History history) {
        return history.run().path(CLIENT_ROUTING).asBoolean();
    }

    /** Returns whether test commands are the only load, so that the history has none of the load's requests. */
    public static boolean hasOnlyTestCommands(History history) {
        JsonNode workloads = history.run().path("workloads");
        return workloads.size() == 1 && workloads.has(F.TEST_COMMANDS);
    }

    /** Returns whether the history is a state of a sweep, whose recorded run has to show that the load was enough. */
    public static boolean isCrashState(History history) {
        return history.run().path(CRASH_STATE).asBoolean();
    }
}
