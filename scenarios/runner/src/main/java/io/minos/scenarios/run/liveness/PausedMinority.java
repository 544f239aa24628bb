package io.minos.scenarios.run.liveness;

import io.minos.checker.history.Action;
import io.minos.checker.history.F;
import io.minos.checker.measure.liveness.MemberTrial;
import io.minos.client.CallError;
import io.minos.client.operation.Operation;
import io.minos.client.operation.Store;
import io.minos.nemesis.fault.Evidence;
import io.minos.nemesis.process.fault.Pause;
import io.minos.nemesis.threads.Daemons;
import io.minos.nemesis.threads.Waits;
import io.minos.scenarios.cluster.SystemUnderTest;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Carries out the trials of bare majorities, after the last request of a history. The history gets only the outcome of
 * each trial, so that no other check has to reckon with its pause and its writes.
 */
final class PausedMinority implements MemberTrials.Cluster {
    private static final long POLL_MILLIS = 5;
    private static final long REST_MILLIS = 100;

    private final HangMonitor monitor;
    private final SystemUnderTest system;
    private final Duration timeout;
    private final boolean isGuaranteed;
    /** The nodes that an earlier pause has shown to fall silent. */
    private final Set<String> silenced = new HashSet<>();

    private final AtomicLong written = new AtomicLong();

    /** @param timeout of one write */
    PausedMinority(HangMonitor monitor, SystemUnderTest system, Duration timeout, boolean isGuaranteed) {
        this.monitor = monitor;
        this.system = system;
        this.timeout = timeout;
        this.isGuaranteed = isGuaranteed;
    }

    /** Returns a new write each time, since one key may belong to one node. */
    Optional<Operation> nextWrite() {
        long number = written.getAndIncrement();
        return system.answers(F.READ)
                ? Optional.of(Operation.request(new Action.Write(SystemUnderTest.OWN_PREFIX + "trial-" + number, "w")))
                : system.probes().stream()
                        .filter(probe -> !probe.asked().readOnly())
                        .findFirst();
    }

    @Override
    public Duration recoveryBound() {
        return monitor.recoveryBound();
    }

    @Override
    public Optional<String> leader() {
        return monitor.cluster().capabilities().leader();
    }

    @Override
    public MemberTrials.Outcome writeWithout(List<String> paused, Duration within) throws InterruptedException {
        List<String> majority =
                system.nodes().stream().filter(node -> !paused.contains(node)).toList();
        List<Evidence> seen = new ArrayList<>();
        var writes = new Writes();
        Pause pause = Pause.of(monitor.cluster().capabilities(), paused, silenced.containsAll(paused));
        try {
            try {
                pause.inject(seen::add);
                if (Evidence.prove(seen)) writes.sendTo(majority, within);
            } finally {
                pause.heal(seen::add);
                writes.awaitEnd();
            }
        } catch (IOException e) {
            throw new UncheckedIOException("a pause of " + String.join(", ", paused) + " failed: " + e.getMessage(), e);
        }
        if (!Evidence.prove(seen)) return abandon("a pause of " + String.join(", ", paused) + " had no effect");
        silenced.addAll(paused);
        MemberTrial trial = writes.outcome(majority, paused);
        monitor.record(MemberTrial.EVENT, trial.json());
        if (trial.hasCommitted()) return MemberTrials.Outcome.COMMITTED;
        if (trial.isControl()) return MemberTrials.Outcome.FAILED;
        if (trial.waited().compareTo(recoveryBound()) >= 0) {
            monitor.dumpAtEnd("the majority " + String.join(", ", majority) + " committed no write");
            return MemberTrials.Outcome.FAILED;
        }
        return servesAgain() ? MemberTrials.Outcome.FAILED : MemberTrials.Outcome.ABANDONED;
    }

    @Override
    public void rest(Duration time) throws InterruptedException {
        Thread.sleep(time.toMillis());
    }

    /** A node that is resumed may start an election, which must not count against the next trial. */
    private boolean servesAgain() throws InterruptedException {
        var writes = new Writes();
        writes.sendTo(system.nodes(), recoveryBound());
        writes.awaitEnd();
        if (!writes.hasCommitted) {
            monitor.record(
                    MemberTrial.EVENT, writes.outcome(system.nodes(), List.of()).json());
            monitor.dumpAtEnd("the cluster committed no write after a pause");
        }
        return writes.hasCommitted;
    }

    private MemberTrials.Outcome abandon(String reason) {
        monitor.record(MemberTrial.EVENT, MemberTrial.skipped(reason));
        return MemberTrials.Outcome.ABANDONED;
    }

    /** Writes through several nodes side by side. Only what is acknowledged before {@link #sendTo} returns counts. */
    private final class Writes {
        private final List<Thread> writers = new ArrayList<>();
        private final AtomicLong failedAfterNanos = new AtomicLong();
        private volatile boolean isAcknowledged;
        private volatile boolean isOver;
        private volatile String error = "no response";
        private boolean hasCommitted;

        void sendTo(List<String> nodes, Duration within) throws InterruptedException {
            long startNanos = System.nanoTime();
            // Only a write that began after the bound can show that the outage is permanent.
            boolean awaitsLast = within.equals(recoveryBound());
            long limitNanos = within.plus(awaitsLast ? timeout.multipliedBy(3) : Duration.ZERO)
                    .toNanos();
            nodes.forEach(node -> writers.add(Daemons.start("member-trial", () -> write(node, startNanos))));
            try {
                while (!isAcknowledged
                        && failedAfterNanos.get() < within.toNanos()
                        && System.nanoTime() - startNanos < limitNanos
                        && nodes.stream().noneMatch(system::isCrashed)) {
                    Thread.sleep(POLL_MILLIS);
                }
                hasCommitted = isAcknowledged;
            } finally {
                isOver = true;
            }
        }

        private void write(String node, long startNanos) {
            while (!isOver && !isAcknowledged) {
                long afterNanos = System.nanoTime() - startNanos;
                Store client = system.connectDirectly(node, timeout);
                Optional<CallError> problem = client.perform(nextWrite().orElseThrow())
                        .whenComplete((outcome, failure) -> client.disconnect())
                        .join()
                        .problem();
                if (isOver) return;
                if (problem.isEmpty()) {
                    isAcknowledged = true;
                    return;
                }
                error = problem.get().toString();
                monitor.sampleProcessors();
                failedAfterNanos.accumulateAndGet(afterNanos, Math::max);
                if (!Waits.unlessInterrupted(() -> Thread.sleep(REST_MILLIS))) return;
            }
        }

        void awaitEnd() throws InterruptedException {
            for (Thread writer : writers) writer.join(timeout.toMillis());
        }

        MemberTrial outcome(List<String> majority, List<String> paused) {
            return new MemberTrial(
                    majority,
                    paused,
                    Duration.ofNanos(failedAfterNanos.get()),
                    hasCommitted ? "" : error,
                    isGuaranteed);
        }
    }
}
