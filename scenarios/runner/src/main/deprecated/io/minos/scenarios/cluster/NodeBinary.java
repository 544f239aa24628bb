package io.minos.scenarios.cluster;

import io.minos.scenarios.process.Question;
import io.minos.scenarios.scenario.ScenarioException;
import io.minos.scenarios.store.Journal;
import io.minos.scenarios.store.NodePlace;
import io.minos.scenarios.store.StoreNodes;
import io.minos.scenarios.store.StoreProgram;
import io.minos.scenarios.store.Stores;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.Predicate;

/** @deprecated The port is {@link StoreProgram}, and {@link Stores#program} finds one. */
@Deprecated(since = "0.2.0")
public interface NodeBinary extends StoreProgram {
    String COMMAND_PROPERTY = "minos.node.command";
    String COMMAND_VARIABLE = "MINOS_NODE_COMMAND";
    String HOME_PROPERTY = "minos.home";

    /** @throws ScenarioException when there is no such program here */
    static NodeBinary parse(String target) {
        try {
            return new Found(Stores.program(target));
        } catch (IOException e) {
            throw new ScenarioException(e.getMessage());
        }
    }

    /** What {@link Stores} finds. */
    StoreProgram program();

    /** The words that start it, before the flags. */
    default List<String> command() {
        InetSocketAddress nowhere = new InetSocketAddress(InetAddress.getLoopbackAddress(), 0);
        NodePlace place = new NodePlace("n1", Path.of(""), List.of(nowhere), nowhere, Map.of("n1", List.of(nowhere)), OptionalLong.empty());
        return program().command(place, Map.of()).stream().takeWhile(word -> !word.startsWith("--")).toList();
    }

    /** Whether its help has this flag, named without dashes. */
    default boolean knows(String flag) {
        return Question.answer(command(), "--help").contains("--" + flag + " ");
    }

    record Found(StoreProgram program) implements NodeBinary {}

    record Reference(List<String> command) implements NodeBinary {
        public Reference {
            command = List.copyOf(command);
        }

        @Override
        public StoreProgram program() {
            return parse("reference:" + String.join(" ", command)).program();
        }
    }

    record Etcd(Path executable) implements NodeBinary {
        @Override
        public StoreProgram program() {
            return parse("etcd:" + executable.toAbsolutePath()).program();
        }
    }

    @Override
    default String name() {
        return program().name();
    }

    @Override
    default String version() {
        return program().version();
    }

    @Override
    default boolean hasQuota() {
        return program().hasQuota();
    }

    @Override
    default int peerPorts() {
        return program().peerPorts();
    }

    @Override
    default boolean peersUseClientPort() {
        return program().peersUseClientPort();
    }

    @Override
    default List<String> command(NodePlace node, Map<String, String> flags) {
        return program().command(node, flags);
    }

    @Override
    default Map<String, String> flagsWhenJudged() {
        return program().flagsWhenJudged();
    }

    @Override
    default Map<String, String> imposedSettings(NodePlace node, Map<String, String> flags) {
        return program().imposedSettings(node, flags);
    }

    @Override
    default boolean answers(String f) {
        return program().answers(f);
    }

    @Override
    default List<String> notJudged() {
        return program().notJudged();
    }

    @Override
    default Set<String> withheld(Set<String> variables) {
        return program().withheld(variables);
    }

    @Override
    default StoreNodes nodes(List<NodePlace> places, Predicate<String> runs, Journal journal) {
        return program().nodes(places, runs, journal);
    }
}
