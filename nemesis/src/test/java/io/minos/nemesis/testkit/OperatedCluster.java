package io.minos.nemesis.testkit;

import io.minos.nemesis.fault.Operators;
import io.minos.nemesis.fault.Restarts;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;

/** A cluster without processes, for what operators do: which nodes serve, which version may follow which and what the store answers is what a test says. */
public final class OperatedCluster implements WholeCluster, Operators, Restarts {
    public final Map<String, Long> pids = new HashMap<>(Map.of("n1", 1L, "n2", 2L, "n3", 3L));
    public final Map<String, String> versions = new HashMap<>(Map.of("n1", "1", "n2", "1", "n3", "1"));
    public final Set<String> away = new HashSet<>();
    public final List<String> done = new ArrayList<>();
    String leader = "n1";
    public boolean handsOver = true;
    public boolean endsWhenRestarted;
    public Optional<String> noWayBack = Optional.empty();
    public Optional<Path> log = Optional.empty();
    public URI failpoints = URI.create("http://127.0.0.1:1");

    @Override
    public List<String> nodes() {
        return List.of("n1", "n2", "n3");
    }

    @Override
    public OptionalLong pid(String node) {
        return pids.containsKey(node) ? OptionalLong.of(pids.get(node)) : OptionalLong.empty();
    }

    @Override
    public Optional<String> leader() {
        return Optional.of(leader);
    }

    @Override
    public int kill(String node) {
        pids.remove(node);
        return 137;
    }

    @Override
    public void start(String node) {
        pids.putIfAbsent(node, 100L);
    }

    @Override
    public Optional<Path> logFile(String node) {
        return log;
    }

    @Override
    public boolean answers(String node, Duration deadline) {
        return serves(node);
    }

    @Override
    public Optional<String> put(String node, String key, byte[] value) {
        return Optional.empty();
    }

    @Override
    public Set<String> noSpaceAlarms() {
        return Set.of();
    }

    @Override
    public void recoverSpace(String ballastPrefix) {}

    @Override
    public Operators operators() {
        return this;
    }

    @Override
    public Restarts restarts() {
        return this;
    }

    @Override
    public String handOver(String from, String to) {
        leader = handsOver ? to : from;
        return "asked";
    }

    @Override
    public String defragment(String node) throws IOException {
        if (away.contains(node)) {
            throw new IOException("no answer");
        }
        return "9 bytes → 8 bytes";
    }

    @Override
    public URI failpoints(String node) {
        return failpoints;
    }

    @Override
    public boolean serves(String node) {
        return pids.containsKey(node) && !away.contains(node);
    }

    @Override
    public String version(String node) {
        return versions.get(node);
    }

    @Override
    public Optional<String> restart(String node) {
        Optional<String> sick = nodes().stream().filter(other -> !serves(other)).findFirst();
        if (sick.isEmpty()) {
            done.add(node);
            pids.merge(node, 10L, Long::sum);
            if (endsWhenRestarted) {
                pids.remove(node);
            }
        }
        return sick.map(other -> other + " does not serve");
    }

    @Override
    public Optional<String> upgrade(String node, String target) {
        return changed(node, target);
    }

    @Override
    public Optional<String> noWayBack(String node) {
        return noWayBack;
    }

    @Override
    public Optional<String> goBack(String node) {
        return changed(node, "1");
    }

    private Optional<String> changed(String node, String version) {
        Optional<String> notYet = restart(node);
        if (notYet.isEmpty()) {
            versions.put(node, version);
        }
        return notYet;
    }
}
