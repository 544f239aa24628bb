package io.minos.scenarios.store.program;

import io.minos.checker.history.F;
import io.minos.scenarios.scenario.Programs;
import io.minos.scenarios.store.Executables;
import io.minos.scenarios.store.Journal;
import io.minos.scenarios.store.NodePlace;
import io.minos.scenarios.store.StoreNodes;
import io.minos.scenarios.store.StoreProgram;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** A store that has neither revisions nor leases nor watches, as far as anybody knows. */
record DescribedProgram(Programs programs) implements StoreProgram {
    private static final Map<String, List<String>> ANSWERED = Map.of(
            Programs.LIN_KV, List.of(F.CAS),
            Programs.TXN_RW_REGISTER, List.of(F.TXN),
            Programs.G_SET, List.of(F.ADD, F.MEMBERS));

    @Override
    public String name() {
        return programs.name();
    }

    @Override
    public String version() {
        return "";
    }

    @Override
    public Optional<Path> file() {
        return Optional.of(programs.directory().resolve(programs.start().words().get(0))).filter(Files::isRegularFile);
    }

    @Override
    public List<Path> files() {
        return Executables.filesOf(programs.start().words(), programs.directory());
    }

    @Override
    public boolean answers(String f) {
        return List.of(F.READ, F.WRITE, F.FINAL_READ).contains(f) || programs.speaks().stream().anyMatch(speech -> ANSWERED.get(speech).contains(f));
    }

    @Override
    public List<String> notJudged() {
        return List.of("revision", "serializable-reads", "durability");
    }

    @Override
    public boolean tellsLeader() {
        return programs.leader().isPresent();
    }

    @Override
    public List<String> command(NodePlace node, Map<String, String> flags) {
        return programs.loggedCommand(programs.start(), told(node));
    }

    /** What commands may be told of a node, by the names in their templates. */
    static Map<String, String> told(NodePlace node) {
        Map<String, InetSocketAddress> peers = node.peers();
        Map<String, String> told = new HashMap<>(toldAdapters(node, node.client()));
        told.put("peer-port", Integer.toString(node.peer().getPort()));
        told.put("peers", peers.keySet().stream().filter(name -> !name.equals(node.name())).map(name -> text(peers.get(name))).collect(Collectors.joining(",")));
        told.put("cluster", peers.keySet().stream().map(name -> name + "=" + text(peers.get(name))).collect(Collectors.joining(",")));
        told.put("data", node.data().toAbsolutePath().toString());
        return told;
    }

    /** @param entrance where clients reach the node: itself, or a proxy */
    static Map<String, String> toldAdapters(NodePlace node, InetSocketAddress entrance) {
        int id = List.copyOf(node.reached().keySet()).indexOf(node.name()) + 1;
        return Map.of("name", node.name(), "id", Integer.toString(id), "host", entrance.getAddress().getHostAddress(), "port", Integer.toString(entrance.getPort()));
    }

    static String text(InetSocketAddress address) {
        return address.getAddress().getHostAddress() + ":" + address.getPort();
    }

    @Override
    public StoreNodes nodes(List<NodePlace> places, Predicate<String> runs, Journal journal) {
        throw new UnsupportedOperationException("adapters need a directory for their logs");
    }

    @Override
    public StoreNodes nodes(List<NodePlace> places, Predicate<String> runs, Journal journal, Path directory) throws IOException {
        return new ProgramNodes(programs, places, runs, journal, directory);
    }
}
