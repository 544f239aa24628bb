package io.minos.scenarios.store.reference;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.minos.nemesis.cluster.Capability;
import io.minos.nemesis.process.Exec;
import io.minos.scenarios.installation.Launcher;
import io.minos.scenarios.installation.Version;
import io.minos.scenarios.store.Journal;
import io.minos.scenarios.store.NodePlace;
import io.minos.scenarios.store.SettingRange;
import io.minos.scenarios.store.StoreNodes;
import io.minos.scenarios.store.etcd.EtcdNodes;
import io.minos.scenarios.store.etcd.EtcdProgram;
import io.minos.scenarios.store.etcd.RenamedFlags;
import io.minos.scenarios.store.profile.ProgramProfile;
import java.io.IOException;
import java.net.URL;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import java.util.stream.Gatherers;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** @param command the words that start it, before the flags */
public record ReferenceNode(List<String> command) implements EtcdProgram {
    private static final Logger log = LoggerFactory.getLogger(ReferenceNode.class);
    /** Without the jars of tests, sources and Javadoc. */
    private static final String OWN_JARS = "node-{,core-}[0-9]*{[0-9],SNAPSHOT}.jar";

    private static final Map<List<String>, String> HELP = new ConcurrentHashMap<>();

    public ReferenceNode {
        command = List.copyOf(command);
    }

    @Override
    public String name() {
        return "reference";
    }

    @Override
    public Optional<URL> profile() {
        return ProgramProfile.beside(ReferenceNode.class);
    }

    @Override
    public String version() {
        return Version.ofNode();
    }

    /** Returns the node's own jars in the checkout or package whose launcher starts it; none for other commands. */
    @Override
    public List<Path> files() {
        Optional<String> launcher =
                command.stream().filter(word -> word.endsWith("/minos")).findFirst();
        if (launcher.isEmpty()) {
            return List.of();
        }
        try {
            Path home = Path.of(launcher.get()).toRealPath().getParent();
            Path built = home.resolve("node/server/target");
            List<Path> jars = new ArrayList<>();
            for (Path directory : List.of(home.resolve("lib"), built, built.resolve("lib"))) {
                if (Files.isDirectory(directory)) {
                    try (DirectoryStream<Path> found = Files.newDirectoryStream(directory, OWN_JARS)) {
                        found.forEach(jars::add);
                    }
                }
            }
            return jars.stream().sorted(Comparator.comparing(Path::getFileName)).toList();
        } catch (IOException e) {
            return List.of();
        }
    }

    /** All of etcd 3.4's. Another command than this Minos's own may start an older node, which lacks the one that came later. */
    @Override
    public boolean knows(String flag) {
        return !flag.equals(CATCH_UP)
                || ReferenceKind.ownCommand().equals(Optional.of(command))
                || HELP.computeIfAbsent(command, words -> Exec.answer(words, "--help"))
                        .contains(flag);
    }

    @Override
    public Map<String, String> named(Map<String, String> flags) {
        return RenamedFlags.named(flags, flag -> !RenamedFlags.isNewName(flag));
    }

    /** Its launcher then starts it for a short life, and with the planted bug of this JVM. */
    @Override
    public Map<String, String> environment(NodePlace node) {
        return Launcher.mutant()
                .map(bug -> Map.of("MINOS_JUDGED", "1", "MINOS_MUTANT", bug))
                .orElse(Map.of("MINOS_JUDGED", "1"));
    }

    @Override
    public List<String> restoreTool() {
        return Stream.concat(command.stream(), Stream.of("restore")).toList();
    }

    @Override
    public List<SettingRange> settingRanges() {
        return knows(CATCH_UP) ? EtcdProgram.super.settingRanges() : List.of();
    }

    @Override
    public StoreNodes nodes(List<NodePlace> places, Predicate<String> runs, Journal journal) {
        return new Nodes(places, runs, journal);
    }

    /** Etcd's, but for the logs on their disks, which the node's own tool reads. */
    private final class Nodes extends EtcdNodes {
        Nodes(List<NodePlace> places, Predicate<String> runs, Journal journal) {
            super(places, runs, journal);
        }

        /** Without those of members that were removed or damaged, and are not replaced: the check says whose it lacks. */
        @Override
        public List<ObjectNode> raftLogs(Map<String, Path> data, Path scratch) {
            var tool = new RaftLogs(command);
            // Each takes a JVM's start, so they are read side by side.
            return data.entrySet().stream()
                    .gather(Gatherers.mapConcurrent(
                            Runtime.getRuntime().availableProcessors(),
                            node -> raftLog(tool, node.getKey(), node.getValue())))
                    .flatMap(Optional::stream)
                    .toList();
        }

        private Optional<ObjectNode> raftLog(RaftLogs tool, String node, Path data) {
            try {
                return Optional.of(
                        tool.read(node, memberId(node), data.resolve("member").resolve("wal")));
            } catch (IOException e) {
                log.warn("{}", e.getMessage());
                return Optional.empty();
            }
        }
    }

    @Override
    public Set<Capability> capabilities() {
        return new ReferenceKind().capabilitiesOnceInstalled();
    }
}
