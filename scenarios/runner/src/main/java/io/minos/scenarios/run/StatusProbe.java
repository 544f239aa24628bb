package io.minos.scenarios.run;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import io.minos.checker.history.Event;
import io.minos.checker.history.F;
import io.minos.checker.history.Recorder;
import io.minos.nemesis.threads.Daemons;
import io.minos.nemesis.threads.Waits;
import io.minos.scenarios.cluster.ClusterLifecycle;
import io.minos.scenarios.cluster.SystemUnderTest;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/** Asks five times a second who leads, past the faults, and records every change. */
final class StatusProbe implements AutoCloseable {
    private static final long PERIOD_MILLIS = 200;

    private final ClusterLifecycle system;
    private final Recorder recorder;
    private final Progress progress;
    private final Thread thread;
    private final Map<Long, String> leadersOfTerms = new HashMap<>();
    private boolean doubted;
    private volatile boolean closed;
    private Optional<SystemUnderTest.Leadership> last = Optional.empty();

    StatusProbe(ClusterLifecycle system, Recorder recorder, Progress progress) {
        this.system = system;
        this.recorder = recorder;
        this.progress = progress;
        thread = Daemons.start("status-probe", this::work);
    }

    private void work() {
        try {
            while (!closed) {
                look();
                Thread.sleep(PERIOD_MILLIS);
            }
        } catch (InterruptedException e) {
            // closed
        }
    }

    private void look() {
        Optional<SystemUnderTest.Leadership> now = system.leadership();
        progress.leader(now.map(SystemUnderTest.Leadership::node));
        boolean isStale = now.filter(seen -> seen.term() > 0
                && !leadersOfTerms.computeIfAbsent(seen.term(), _ -> seen.node()).equals(seen.node())).isPresent();
        // etcd names a new leader before it has applied an entry of that leader's term, and until then reports the old
        // term. The next look usually has the right one. If not, the leader is recorded without a term.
        if (isStale) now = doubted ? Optional.of(new SystemUnderTest.Leadership(now.get().node(), 0)) : Optional.empty();
        doubted = isStale;
        if (now.isPresent() && !now.equals(last)) {
            last = now;
            var value = JsonNodeFactory.instance.objectNode().put("node", now.get().node());
            if (now.get().term() > 0) value.put("term", now.get().term());
            recorder.record(Event.RUNNER, null, Event.Type.INFO, F.LEADER, value, null, null);
        }
    }

    /** Returns when no more will be recorded. */
    @Override
    public void close() {
        closed = true;
        thread.interrupt();
        Waits.unlessInterrupted(() -> thread.join(5_000));
    }
}
