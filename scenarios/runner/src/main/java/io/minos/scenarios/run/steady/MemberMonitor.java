package io.minos.scenarios.run.steady;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.minos.checker.history.Event;
import io.minos.checker.history.F;
import io.minos.checker.history.HistoryWriter;
import io.minos.nemesis.cluster.Capabilities;
import io.minos.nemesis.cluster.Nodes;
import io.minos.nemesis.threads.Daemons;
import io.minos.nemesis.threads.Deadline;
import io.minos.nemesis.threads.Waits;
import io.minos.scenarios.cluster.ClusterLifecycle;
import io.minos.scenarios.cluster.SystemUnderTest;
import io.minos.scenarios.cluster.node.CommandAccess;
import io.minos.scenarios.run.load.Phase;
import io.minos.scenarios.run.steady.SteadyState.Finding;
import io.minos.scenarios.scenario.Scenario;
import io.minos.scenarios.scenario.plan.Place;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Probes every member outside Minos's faults, feeds a {@link SteadyState}, and records which members go down and come
 * back. Each kind of probe of each member has a thread, so that a member which hangs delays nothing else.
 */
public final class MemberMonitor implements AutoCloseable {
    private static final Logger log = LoggerFactory.getLogger(MemberMonitor.class);
    private static final long PERIOD_NANOS = TimeUnit.MILLISECONDS.toNanos(150);
    private static final long PERIOD_WHILE_WAITING_NANOS = TimeUnit.MILLISECONDS.toNanos(50);
    private static final long POLL_MILLIS = 20;
    private static final Duration ENDS_WITHIN = Duration.ofSeconds(3);
    /** Leaks are measured while nothing is sent, and no fault follows the final reads. */
    private static final Set<String> QUIET_PHASES =
            Set.of(Phase.IDLE.text(), Phase.FINAL.text(), Phase.HELD_BACK.text(), Phase.DONE.text());

    private final SteadyState state;
    private final ClientWrites writes = new ClientWrites();
    private final HistoryWriter history;
    private final Consumer<String> console;
    private final List<Thread> threads = new ArrayList<>();
    private volatile boolean quiet;
    private volatile boolean closed;

    /**
     * What is monitored.
     *
     * @param store is null if Minos has no client of its own for the cluster
     * @param timeout of the clients' requests
     */
    public record Subject(
            Capabilities cluster,
            @Nullable SystemUnderTest store,
            boolean isAttached,
            Duration timeout,
            Duration recoveryBound) {
        /** Returns nothing unless the scenario has faults, and either a blast radius or an existing cluster. */
        public static Optional<Subject> of(Scenario scenario, ClusterLifecycle cluster) {
            boolean isAttached = Place.of(scenario.cluster()).isAttached();
            if (scenario.allFaults().isEmpty()
                    || !(isAttached || scenario.experiment().isBounded())) {
                return Optional.empty();
            }
            SystemUnderTest store = cluster.capability(SystemUnderTest.class).orElse(null);
            return cluster.capability(CommandAccess.class)
                    .map(CommandAccess::capabilities)
                    .or(() -> cluster.capability(Nodes.class).map(Capabilities::of))
                    .map(members ->
                            new Subject(members, store, isAttached, scenario.timeout(), cluster.recoveryBound()));
        }
    }

    /** Begins to probe. Prints a line for each member that goes down or comes back. */
    public MemberMonitor(Subject subject, HistoryWriter history, Consumer<String> console) {
        this.history = history;
        this.console = console;
        List<String> nodes = subject.cluster().names();
        List<String> backends = subject.cluster().nodes().backends();
        state = new SteadyState(nodes, backends, subject.isAttached(), subject.recoveryBound(), history::timeNanos);
        history.tell(this::observe);
        history.tell(writes::observe);
        for (String node : nodes) {
            var probe = new MemberProbe(
                    node, subject.cluster(), backends.contains(node) ? null : subject.store(), subject.timeout());
            threads.add(Daemons.start("status-of-" + node, () -> repeat(node, () -> askStatus(node, probe))));
            if (probe.canRead()) threads.add(Daemons.start("reads-of-" + node, () -> keepReading(node, probe)));
        }
        threads.add(Daemons.start("member-monitor", this::keepReviewing));
    }

    public FaultGate gate() {
        return state;
    }

    /** A fault's targets are recorded before the fault can have any effect. */
    private void observe(Event event) {
        boolean isNote = event.process().equals(Event.NEMESIS) || event.f().equals(F.PHASE);
        JsonNode value = isNote ? event.value() : null;
        if (value == null) return;
        switch (event.f()) {
            case F.FAULT_INJECT ->
                state.injected(
                        value.path("id").asText(),
                        value.path("target").valueStream().map(JsonNode::asText).toList());
            case F.FAULT_HEALED -> state.healed(value.path("id").asText());
            case F.PHASE -> {
                String phase = value.path("name").asText();
                quiet = QUIET_PHASES.contains(phase);
                if (!phase.equals(Phase.OVERTIME.text())) state.cancelWait();
            }
            default -> {
                /* The evidence of a fault says nothing about the other members. */
            }
        }
    }

    private void repeat(String node, Runnable probe) {
        long endedNanos = history.timeNanos() - PERIOD_NANOS;
        do {
            long period = state.holdsBack() ? PERIOD_WHILE_WAITING_NANOS : PERIOD_NANOS;
            if (!quiet && !state.isUnderFault(node) && history.timeNanos() - endedNanos >= period) {
                try {
                    probe.run();
                } catch (RuntimeException e) { // The member is then not seen to serve, so no fault is admitted.
                    log.debug("a probe of {} failed", node, e);
                }
                endedNanos = history.timeNanos();
            }
        } while (!closed && Deadline.pause(POLL_MILLIS));
    }

    private void askStatus(String node, MemberProbe probe) {
        long sentNanos = history.timeNanos();
        MemberProbe.Status status = probe.status();
        if (status != MemberProbe.Status.ANSWERED) {
            state.statusFailed(node, sentNanos, status == MemberProbe.Status.FAILED);
            return;
        }
        state.answered(node);
        if (!probe.canRead()) state.served(node, history.timeNanos());
    }

    private void keepReading(String node, MemberProbe probe) {
        try (probe) {
            repeat(node, () -> {
                long sentNanos = history.timeNanos();
                if (probe.read()) {
                    state.served(node, history.timeNanos());
                } else {
                    state.readFailed(node, sentNanos);
                }
            });
        }
    }

    private void keepReviewing() {
        while (Deadline.pause(POLL_MILLIS) && !closed) {
            state.writesFail(writes.areFailing(history.timeNanos()));
            if (!quiet) state.review().forEach(this::record);
        }
    }

    private void record(Finding finding) {
        ObjectNode value = JsonNodeFactory.instance.objectNode();
        if (finding instanceof Finding.Down down) {
            note(F.MEMBER_DOWN, value.put("node", down.node()).put("agoNanos", history.timeNanos() - down.seenNanos()));
            console.accept(down.node() + " is down, although no fault targets it.");
        } else if (finding instanceof Finding.Up up) {
            note(F.MEMBER_UP, value.put("node", up.node()));
            console.accept(up.node() + " serves again.");
        } else if (finding instanceof Finding.Waited waited) {
            note(
                    F.STEADY_STATE,
                    value.put("kind", waited.kind())
                            .put("waitedNanos", waited.nanos())
                            .put("reached", waited.isReached()));
        }
    }

    private void note(String f, ObjectNode value) {
        history.record(Event.RUNNER, null, Event.Type.INFO, f, value, null, null);
    }

    /** Returns when no more will be recorded. A probe that hangs ends with its own timeout. */
    @Override
    public void close() {
        closed = true;
        Waits.unlessInterrupted(
                () -> Deadline.await(ENDS_WITHIN, () -> threads.stream().noneMatch(Thread::isAlive)));
    }
}
