package io.minos.nemesis.testkit;

import io.minos.nemesis.fault.Membership;
import io.minos.nemesis.network.Disturbance;
import io.minos.nemesis.network.Network;
import io.minos.nemesis.network.Passage;
import io.minos.nemesis.network.Traffic;
import io.minos.nemesis.network.Way;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/** A cluster without processes, whose members change as an operator says, and whose files are real: each start writes a line. */
public class ChangingCluster implements WholeCluster, Membership, Network {
    /** Of no process on any machine: Linux has none so high. */
    private static final long PID = Integer.MAX_VALUE;

    public final Map<String, String> members = new TreeMap<>(Map.of("n1", "a", "n2", "b", "n3", "c"));
    public final Set<String> running = new TreeSet<>();
    private final Path directory;
    private char nextId = 'd';

    public ChangingCluster(Path directory) throws IOException {
        this.directory = directory;
        for (String node : nodes()) {
            start(node);
        }
    }

    @Override
    public List<String> nodes() {
        return List.of("n1", "n2", "n3");
    }

    @Override
    public Optional<String> spare() {
        return Optional.of("n4");
    }

    @Override
    public Path data(String node) {
        return directory.resolve(node);
    }

    public String log(String node) throws IOException {
        return Files.readString(data(node).resolve("log"));
    }

    @Override
    public OptionalLong pid(String node) {
        return running.contains(node) ? OptionalLong.of(PID) : OptionalLong.empty();
    }

    @Override
    public int kill(String node) {
        running.remove(node);
        return 137;
    }

    @Override
    public void start(String node) throws IOException {
        if (running.add(node)) {
            Files.createDirectories(data(node));
            Files.writeString(
                    data(node).resolve("log"),
                    "what " + members.get(node) + " has promised\n",
                    StandardOpenOption.CREATE,
                    StandardOpenOption.APPEND);
        }
    }

    @Override
    public Optional<Membership> membership() {
        return Optional.of(this);
    }

    @Override
    public Set<String> list() {
        return new TreeSet<>(members.values());
    }

    @Override
    public void remove(String node) {
        members.remove(node);
    }

    @Override
    public void add(String node, boolean learner) {
        members.put(node, nextId++ + (learner ? " (learner)" : ""));
    }

    @Override
    public void promote(String node) {
        members.computeIfPresent(node, (name, id) -> id.replace(" (learner)", ""));
    }

    @Override
    public Optional<String> leader() {
        return Optional.of("n1");
    }

    @Override
    public boolean answers(String node, Duration deadline) {
        return running.contains(node);
    }

    /** By a majority. */
    @Override
    public Optional<String> put(String node, String key, byte[] value) {
        return running.size() > 1 ? Optional.empty() : Optional.of("no leader");
    }

    @Override
    public Set<String> noSpaceAlarms() {
        return Set.of();
    }

    @Override
    public void recoverSpace(String ballastPrefix) {}

    @Override
    public Disturbance interference(String label, Collection<Way> ways) {
        throw new UnsupportedOperationException("nothing connects the nodes");
    }

    @Override
    public List<Passage> probe(Collection<Way> ways, Duration deadline) {
        return List.of();
    }

    @Override
    public Map<Way, Traffic> traffic(Collection<Way> ways) {
        return Map.of();
    }

    @Override
    public void catchUp() {}

    @Override
    public void refuseClients(String node) {}

    @Override
    public void acceptClients(String node) {}
}
