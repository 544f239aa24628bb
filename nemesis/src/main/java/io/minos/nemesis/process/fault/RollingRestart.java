package io.minos.nemesis.process.fault;

import static io.minos.nemesis.fault.definition.Aim.ALL;
import static io.minos.nemesis.fault.definition.Aim.LEADER;

import io.minos.checker.history.index.FaultTrait;
import io.minos.nemesis.cluster.Capabilities;
import io.minos.nemesis.cluster.Capability;
import io.minos.nemesis.fault.Evidence;
import io.minos.nemesis.fault.Restarts;
import io.minos.nemesis.fault.definition.DrawRule.Role;
import io.minos.nemesis.fault.definition.Fault;
import io.minos.nemesis.fault.definition.FaultDefinition;
import io.minos.nemesis.fault.definition.FaultDefinition.Part;
import io.minos.nemesis.fault.definition.Parameters;
import io.minos.nemesis.fault.definition.SharedHelp;
import io.minos.nemesis.threads.Deadline;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Consumer;

/**
 * Each target in turn is stopped gently, started again, and serves before the next. There is nothing to heal. It does
 * not wait for what may take long, such as the end of a partition, since the same thread has to heal that: it goes on
 * when it is called again.
 */
public final class RollingRestart implements Fault {
    public static final FaultDefinition DEFINITION = FaultDefinition.straining(
                    Part.PROCESS,
                    it -> !Parameters.WAITS.in(it.parameters())
                            ? new GracefulStop(it.cluster(), it.targets())
                            : new RollingRestart(it.cluster(), it.targets()),
                    Parameters.WAITS)
            .needs(Capability.RESTARTS)
            .traits(FaultTrait.ENDS_PROCESS)
            .drawn(Role.PROCEDURE.of(1.5, ALL, LEADER))
            .says(
                    "Each target in turn is stopped gracefully, started again, and serves before the next.",
                    SharedHelp.RESTART_EVIDENCE);

    /** All others served when the node was restarted, so that it is seldom in vain to wait for it. */
    private static final Duration SERVES_WITHIN = Duration.ofSeconds(60);

    interface Step {
        /** As {@link Restarts#restart}. */
        Optional<String> restart(String node) throws IOException;
    }

    /** A node that was started and has not been seen to serve. */
    private record Starting(String node, OptionalLong pidBefore, String versionBefore) {}

    private final Capabilities cluster;
    private final Restarts restarts;
    private final Step step;
    private final Deque<String> waiting;
    private final List<String> restarted = new ArrayList<>();
    private Optional<Starting> starting = Optional.empty();
    private Duration patience = SERVES_WITHIN;
    private String obstacle = "";

    public RollingRestart(Capabilities cluster, List<String> targets) {
        this(cluster, targets, cluster.get(Restarts.class)::restart);
    }

    RollingRestart(Capabilities cluster, Collection<String> nodes, Step step) {
        this.cluster = cluster;
        this.restarts = cluster.get(Restarts.class);
        this.step = step;
        this.waiting = new ArrayDeque<>(nodes);
    }

    @Override
    public void inject(Consumer<Evidence> seen) throws IOException {
        goOn(seen);
    }

    @Override
    public void observe(Consumer<Evidence> seen) throws IOException {
        goOn(seen);
    }

    /** As far as it comes now, with evidence of each node that serves again; whether all do. */
    boolean goOn(Consumer<Evidence> seen) throws IOException {
        while (lastServes(seen)) {
            if (waiting.isEmpty()) {
                return true;
            }
            String node = waiting.element();
            var next = new Starting(node, cluster.pid(node), restarts.version(node));
            Optional<String> notYet = step.restart(node);
            if (notYet.isPresent()) {
                obstacle = node + " was not restarted: " + notYet.get();
                return false;
            }
            starting = Optional.of(next);
            patience = SERVES_WITHIN;
            restarted.add(waiting.remove());
        }
        return false;
    }

    private boolean lastServes(Consumer<Evidence> seen) {
        if (starting.isPresent()) {
            Starting last = starting.get();
            Deadline.await(
                    patience,
                    () -> restarts.serves(last.node())
                            || cluster.pid(last.node()).isEmpty());
            if (!restarts.serves(last.node())) {
                obstacle = last.node() + " was restarted, and "
                        + (cluster.pid(last.node()).isEmpty() ? "ended" : "does not serve");
                patience = Duration.ZERO;
                return false;
            }
            seen.accept(served(last));
            starting = Optional.empty();
        }
        return true;
    }

    private Evidence served(Starting last) {
        OptionalLong pid = cluster.pid(last.node());
        String detail = last.node() + ": " + state(last.pidBefore(), last.versionBefore()) + " → "
                + state(pid, restarts.version(last.node()));
        return pid.equals(last.pidBefore()) ? Evidence.against("restart", detail) : Evidence.proof("restart", detail);
    }

    private static String state(OptionalLong pid, String version) {
        return (pid.isPresent() ? "pid " + pid.getAsLong() : "no process")
                + (version.isEmpty() ? "" : " with " + version);
    }

    /** Restarts no further node. Of those that are not through there is evidence against it. */
    @Override
    public void heal(Consumer<Evidence> seen) throws IOException {
        if (!waiting.isEmpty() || !goOn(seen)) {
            seen.accept(Evidence.against("restart", "it timed out: " + obstacle));
            waiting.clear();
            starting = Optional.empty();
        }
    }

    /** Those that were, in order. */
    List<String> restarted() {
        return List.copyOf(restarted);
    }

    /** What it waited for last. */
    String obstacle() {
        return obstacle;
    }
}
