package io.minos.nemesis.process.fault;

import static io.minos.nemesis.fault.definition.Aim.FOLLOWER;
import static io.minos.nemesis.fault.definition.Aim.LEADER;
import static io.minos.nemesis.fault.definition.Aim.RANDOM;

import io.minos.checker.history.index.FaultTrait;
import io.minos.nemesis.cluster.Capabilities;
import io.minos.nemesis.cluster.Capability;
import io.minos.nemesis.fault.Evidence;
import io.minos.nemesis.fault.definition.Attempts;
import io.minos.nemesis.fault.definition.DrawRule.Role;
import io.minos.nemesis.fault.definition.Fault;
import io.minos.nemesis.fault.definition.FaultDefinition;
import io.minos.nemesis.fault.definition.FaultDefinition.Part;
import io.minos.nemesis.process.Held;
import io.minos.nemesis.process.HostProcess;
import io.minos.nemesis.process.NodeThreads;
import io.minos.nemesis.process.Signal;
import io.minos.nemesis.threads.Deadline;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;

/** SIGSTOP, and SIGCONT to heal. */
public final class Pause implements Fault {
    public static final FaultDefinition DEFINITION = FaultDefinition.breaking(Part.PROCESS, it -> new Pause(it.cluster(), it.targets(), it.trigger().event().isPresent(), it.probed()))
            .needs(Capability.PROCESSES)
            .traits(FaultTrait.STALLS)
            .drawn(Role.OUTAGE.of(7, LEADER, LEADER, LEADER, FOLLOWER, RANDOM))
            .says("The targets are paused by SIGSTOP, and resumed.",
                    """
                    Evidence: the process is stopped, and the node does not respond.
                    """);

    /** A thread that waits for a slow disk stops when that has answered. */
    private static final Duration STATE_WITHIN = Duration.ofSeconds(20);
    /** So many times as long as its answer took before, and at least this: on a busy machine a late answer is no missing one. */
    private static final int TIMES_AS_LONG = 4;
    private static final Duration ANSWER_WITHIN_MIN = Duration.ofMillis(300);
    private static final Duration ANSWER_BEFORE_WITHIN = Duration.ofSeconds(2);

    private final Capabilities cluster;
    private final List<String> targets;
    private final boolean urgent;
    private final boolean probed;
    private final Map<String, HostProcess> stopped = new LinkedHashMap<>();
    /** Should Minos be killed, a stopped child must run again to notice the end of its parent. */
    private final List<Held> resumers = new ArrayList<>();
    private final Set<String> reported = new LinkedHashSet<>();

    /**
     * @param urgent whether there is no time to measure how fast a node answers before it is stopped
     * @param probed whether an earlier pause has shown that a stopped node is silent
     */
    Pause(Capabilities cluster, List<String> targets, boolean urgent, boolean probed) {
        this.probed = probed;
        this.urgent = urgent;
        this.cluster = cluster;
        this.targets = List.copyOf(targets);
    }

    /**
     * Returns a pause that no nemesis records. Its caller heals it.
     *
     * @param probed whether an earlier pause has shown that these nodes are silent when they are stopped
     */
    public static Pause of(Capabilities cluster, List<String> targets, boolean probed) {
        return new Pause(cluster, targets, false, probed);
    }

    @Override
    public void inject(Consumer<Evidence> seen) throws IOException {
        Attempts.each(targets, node -> stop(node, seen));
    }

    private void stop(String node, Consumer<Evidence> seen) throws IOException {
        long pid = cluster.pid(node).orElse(-1);
        if (pid < 0) {
            seen.accept(Evidence.against("process-state", node + " was not running"));
            return;
        }
        Duration within = urgent || probed ? ANSWER_WITHIN_MIN : answerWithin(node);
        HostProcess process = HostProcess.of(cluster.nodes().machine(node), pid);
        stopped.put(node, process);
        Signal.STOP.send(process.host(), pid);
        long stoppedNanos = System.nanoTime();
        // The state of a process is that of its first thread; another may answer one more request before it stops.
        Deadline.await(STATE_WITHIN, () -> isIn(process, "[Tt]+"));
        seen.accept(stateEvidence(node, process, process.states()).hitAt(stoppedNanos));
        if (!probed) seen.accept(answerEvidence(node, within));
        String[] all = NodeThreads.of(process.host(), pid).pids().stream().map(String::valueOf).toArray(String[]::new);
        if (all.length > 1) {
            resumers.add(Held.on(process.host(), "true", "kill -s CONT \"$@\"", all));
        }
    }

    private Duration answerWithin(String node) {
        long asked = System.nanoTime();
        cluster.nodes().answers(node, ANSWER_BEFORE_WITHIN);
        return Duration.ofNanos(Math.max(ANSWER_WITHIN_MIN.toNanos(), TIMES_AS_LONG * (System.nanoTime() - asked)));
    }

    private static boolean isIn(HostProcess process, String states) {
        try {
            return process.states().matches(states);
        } catch (IOException e) {
            return false; // its host does not say
        }
    }

    /** A process that another fault traces is in state t when it is stopped. */
    private static boolean isStopped(String states) {
        return states.startsWith("T") || states.startsWith("t");
    }

    private static Evidence stateEvidence(String node, HostProcess process, String states) {
        String detail = node + ": pid " + process.pid() + " is in state " + (states.isEmpty() ? "gone" : states.charAt(0));
        return isStopped(states) ? Evidence.proof("process-state", detail) : Evidence.against("process-state", detail + ", not T");
    }

    private Evidence answerEvidence(String node, Duration within) {
        return cluster.nodes().answers(node, within)
                ? Evidence.malfunction("answer", node + " still answers")
                : Evidence.proof("answer", node + " does not answer within " + within.toMillis() + " ms");
    }

    @Override
    public void observe(Consumer<Evidence> seen) throws IOException {
        for (Map.Entry<String, HostProcess> node : stopped.entrySet()) {
            String states = node.getValue().states();
            if (!isStopped(states) && reported.add(node.getKey())) {
                seen.accept(stateEvidence(node.getKey(), node.getValue(), states));
            }
        }
    }

    @Override
    public void heal(Consumer<Evidence> seen) throws IOException {
        Attempts attempts = new Attempts();
        attempts.attempt(() -> observe(seen));
        for (Map.Entry<String, HostProcess> node : List.copyOf(stopped.entrySet())) {
            if (attempts.attempt(() -> seen.accept(resume(node.getKey(), node.getValue())))) {
                stopped.remove(node.getKey());
            }
        }
        attempts.finish();
        resumers.forEach(Held::revoke);
        resumers.clear();
    }

    private static Evidence resume(String node, HostProcess process) throws IOException {
        if (process.states().isEmpty()) {
            return Evidence.note("process-state", node + ": pid " + process.pid() + " is gone");
        }
        Signal.CONT.send(process.host(), process.pid());
        if (!Deadline.await(STATE_WITHIN, () -> isIn(process, "[^T].*|"))) {
            throw new IOException(node + ": pid " + process.pid() + " stays stopped after SIGCONT");
        }
        return Evidence.note("process-state", node + ": pid " + process.pid() + " runs again");
    }
}
