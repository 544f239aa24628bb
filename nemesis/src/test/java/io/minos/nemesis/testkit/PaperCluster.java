package io.minos.nemesis.testkit;

import io.minos.nemesis.process.Host;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;

/** A cluster without processes: who runs, who leads and what a put is answered is what a test says. */
public final class PaperCluster implements WholeCluster {
    public final Set<String> running = new TreeSet<>(Set.of("n1", "n2", "n3"));
    /** Refusals of the next puts; then all are accepted. */
    public final Deque<String> refusals = new ArrayDeque<>();

    public Predicate<String> silent = node -> false;
    public Set<String> alarms = Set.of();
    /** Nodes at which a put raises the alarm. */
    public Set<String> overQuota = Set.of();

    public Optional<String> leader = Optional.of("n1");
    public Path outputs = Path.of("target", "commands");
    public Host machine = Host.HERE;
    public List<String> backends = List.of();

    @Override
    public List<String> nodes() {
        return List.of("n1", "n2", "n3");
    }

    @Override
    public Host machine(String node) {
        return machine;
    }

    @Override
    public Path commandOutputs() {
        return outputs;
    }

    @Override
    public OptionalLong pid(String node) {
        return running.contains(node) ? OptionalLong.of(1) : OptionalLong.empty();
    }

    @Override
    public Optional<String> leader() {
        return leader;
    }

    @Override
    public int kill(String node) {
        throw new UnsupportedOperationException("nobody is there to be killed");
    }

    @Override
    public void start(String node) {
        running.add(node);
    }

    @Override
    public boolean answers(String node, Duration deadline) {
        return running.contains(node) && !silent.test(node);
    }

    @Override
    public Optional<String> put(String node, String key, byte[] value) {
        if (overQuota.contains(node)) {
            alarms = Set.of(node);
        }
        return Optional.ofNullable(refusals.poll());
    }

    @Override
    public Set<String> noSpaceAlarms() {
        return alarms;
    }

    @Override
    public void recoverSpace(String ballastPrefix) {}

    @Override
    public List<String> backends() {
        return backends;
    }
}
