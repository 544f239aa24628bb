package io.minos.nemesis.disk.fault;

import static io.minos.nemesis.fault.definition.Aim.ALL;
import static io.minos.nemesis.fault.definition.Aim.FOLLOWER;
import static io.minos.nemesis.fault.definition.Aim.FOLLOWERS;
import static io.minos.nemesis.fault.definition.Aim.LEADER;

import io.minos.checker.history.index.FaultTrait;
import io.minos.nemesis.cluster.Capabilities;
import io.minos.nemesis.cluster.Capability;
import io.minos.nemesis.disk.IoRule;
import io.minos.nemesis.disk.IoRule.Effect;
import io.minos.nemesis.disk.IoTrace;
import io.minos.nemesis.disk.IoTracer;
import io.minos.nemesis.disk.crash.RecordedDisks;
import io.minos.nemesis.fault.Evidence;
import io.minos.nemesis.fault.Parameter;
import io.minos.nemesis.fault.definition.Attempts;
import io.minos.nemesis.fault.definition.DrawRule.Role;
import io.minos.nemesis.fault.definition.Fault;
import io.minos.nemesis.fault.definition.FaultDefinition;
import io.minos.nemesis.fault.definition.FaultDefinition.Mechanism;
import io.minos.nemesis.fault.definition.FaultDefinition.Part;
import io.minos.nemesis.fault.definition.Injection;
import io.minos.nemesis.fault.definition.Parameters;
import io.minos.nemesis.fault.definition.SharedHelp;
import io.minos.nemesis.process.fault.Kill;
import io.minos.nemesis.threads.Deadline;
import java.io.IOException;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The node's disk is slow, or fails, where a store has to notice: when it syncs. Other writes go to memory first, and to a bad disk as fast as to a good one. The proof are
 * the syncs that were hit; a node that has none is not hit.
 */
public final class BadSyncs implements Fault {
    private static final Parameter<Integer> FACTOR = Parameters.whole("factor", "20", 2, 10_000)
            .means("A sync takes this many times its usual time, which counts as at least 1 ms.");
    private static final Parameter<Boolean> RESTART = Parameters.flag("restart", "false")
            .means("With `true`, the heal also restarts a node that has not exited, since it may rightly refuse to"
                    + " write.");
    public static final FaultDefinition SLOW = FaultDefinition.breaking(
                    Part.DISK, it -> new BadSyncs(it, FACTOR.in(it.parameters())), FACTOR)
            .needs(Capability.DISKS)
            .traits(FaultTrait.STALLS)
            .by(Mechanism.TRACER)
            .by(Mechanism.IO_POINTS)
            .drawn(Role.CONDITION
                    .of(4, FOLLOWERS, FOLLOWERS, LEADER, FOLLOWER, ALL)
                    .scaled("factor", 10, 200, ""))
            .says("Syncs of the targets' disks take many times as long.", """
                    The factor multiplies the usual time of a sync, or 1 ms if that is more.
                    """, SharedHelp.TRACING);
    public static final FaultDefinition FAILING = FaultDefinition.breaking(
                    Part.DISK, it -> new BadSyncs(it, 0), RESTART)
            .needs(Capability.DISKS)
            .traits(FaultTrait.FAILS_DISK)
            .by(Mechanism.TRACER)
            .by(Mechanism.FAILED_SYNCS)
            .drawn(Role.OUTAGE.of(0.7, LEADER, FOLLOWER).with("restart", "true"))
            .says("Syncs of the targets' disks fail with an input/output error.", """
                    The pages of a failed sync are lost. Healing restarts a node that has exited. With restart: true, \
                    it also kills and starts a node that runs on, since such a node may rightly refuse to write.
                    """, SharedHelp.TRACING);

    /** Of a good disk. In memory, where the nodes' disks are, a sync takes no time, and many times as long would be none either. */
    private static final Duration USUAL_MIN = Duration.ofMillis(1);
    /** A node that ignores the error has this long to acknowledge further writes. */
    private static final Duration RUNS_ON = Duration.ofMillis(500);

    private static final int USUAL_SYNCS = 20;
    private static final Duration USUAL_WITHIN = Duration.ofSeconds(1);
    private static final Duration FIRST_WITHIN = Duration.ofSeconds(3);

    private static final Logger log = LoggerFactory.getLogger(BadSyncs.class);

    private final String id;
    private final Capabilities cluster;
    private final List<String> targets;
    private final int factor;
    private final boolean restarts;
    private final Map<String, Duration> usual = new LinkedHashMap<>();
    private final Map<String, IoTracer> traced = new LinkedHashMap<>();
    private final Set<String> proved = new LinkedHashSet<>();

    /** @param factor how many times as long they take; 0: they fail */
    private BadSyncs(Injection it, int factor) {
        id = it.id();
        cluster = it.cluster();
        targets = it.targets();
        this.factor = factor;
        restarts = RESTART.in(it.parameters());
    }

    @Override
    public void inject(Consumer<Evidence> seen) throws IOException {
        Attempts.each(targets, node -> hit(node, seen));
    }

    private void hit(String node, Consumer<Evidence> seen) throws IOException {
        usual.put(node, factor == 0 ? Duration.ZERO : measure(node));
        harm(node);
        Deadline.await(FIRST_WITHIN, () -> !took(traced.get(node)).isEmpty());
        prove(node, seen);
    }

    private Duration measure(String node) throws IOException {
        try (IoTracer watched = trace(node, Duration.ZERO, Effect.NONE)) {
            Deadline.await(USUAL_WITHIN, () -> took(watched).size() >= USUAL_SYNCS);
            return typical(took(watched));
        }
    }

    private void harm(String node) throws IOException {
        traced.put(node, factor == 0 ? trace(node, Duration.ZERO, Effect.EIO) : trace(node, delay(node), Effect.NONE));
    }

    private Duration delay(String node) {
        Duration good = usual.get(node).compareTo(USUAL_MIN) < 0 ? USUAL_MIN : usual.get(node);
        return good.multipliedBy(factor - 1);
    }

    private IoTracer trace(String node, Duration delay, Effect effect) throws IOException {
        long pid = cluster.pid(node).orElseThrow(() -> new IOException(node + " does not run"));
        return IoTracer.of(
                pid,
                IoRule.everySync(delay, effect),
                cluster.nodes().commandOutputs().resolve(id + "-" + node + "-" + pid + ".txt"));
    }

    private static List<Duration> took(IoTracer tracer) {
        return tracer.trace().calls().stream().map(IoTrace.Call::took).toList();
    }

    private void prove(String node, Consumer<Evidence> seen) {
        List<Duration> took = took(traced.get(node));
        if (!took.isEmpty()) {
            proved.add(node);
            String how = factor == 0
                    ? " failed with an input/output error"
                    : " took " + millis(typical(took)) + ", the typical one; " + millis(usual.get(node)) + " before";
            seen.accept(Evidence.proof("syncs", node + ": " + took.size() + how));
        }
    }

    private static Duration typical(List<Duration> took) {
        return took.isEmpty() ? Duration.ZERO : took.stream().sorted().toList().get(took.size() / 2);
    }

    private static String millis(Duration duration) {
        return duration.toNanos() / 1000 / 1000.0 + " ms";
    }

    @Override
    public void observe(Consumer<Evidence> seen) {
        for (String node : traced.keySet()) {
            if (!proved.contains(node)) {
                prove(node, seen);
            }
            if (!traced.get(node).isAlive() && cluster.pid(node).isPresent()) {
                follow(node);
            }
        }
    }

    /** A node that was started again has the same disk. */
    private void follow(String node) {
        try {
            harm(node);
        } catch (IOException e) {
            log.debug("{} may have ended again, and is looked at again: {}", node, e.getMessage());
        }
    }

    @Override
    public void detach(Consumer<Evidence> seen) {
        traced.values().forEach(IoTracer::close);
    }

    @Override
    public void heal(Consumer<Evidence> seen) throws IOException {
        Attempts.each(traced.keySet(), node -> {
            release(node, seen);
            traced.remove(node);
        });
    }

    private void release(String node, Consumer<Evidence> seen) throws IOException {
        traced.get(node).close();
        prove(node, seen);
        if (!proved.contains(node)) {
            List<String> errors = traced.get(node).trace().errors();
            seen.accept(
                    errors.isEmpty()
                            ? Evidence.against("syncs", node + " had none")
                            : Evidence.malfunction("syncs", node + ": " + String.join("; ", errors)));
        }
        reportFailedWrites(cluster, node, seen);
        if (restarts
                && proved.contains(node)
                && !Deadline.await(RUNS_ON, () -> cluster.pid(node).isEmpty())) {
            var kill = new Kill(cluster, List.of(node));
            kill.inject(one -> seen.accept(Evidence.note(one.what(), "it survived the error; " + one.detail())));
            kill.heal(seen);
        } else if (factor == 0 && cluster.pid(node).isEmpty()) {
            cluster.processes().start(node);
            seen.accept(Evidence.note("process", node + " had ended and was started again"));
        }
    }

    static void reportFailedWrites(Capabilities cluster, String node, Consumer<Evidence> seen) {
        cluster.find(RecordedDisks.class)
                .map(disks -> disks.of(node).failedWrites())
                .filter(lost -> !lost.isEmpty())
                .ifPresent(lost -> seen.accept(Evidence.note(
                        "disk",
                        "Unless " + node + " writes these pages again, its next restart loses "
                                + String.join("; ", lost))));
    }
}
