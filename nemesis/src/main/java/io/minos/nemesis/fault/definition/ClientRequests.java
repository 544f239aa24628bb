package io.minos.nemesis.fault.definition;

import io.minos.checker.history.Action;
import io.minos.checker.history.Event;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.LongSupplier;

/**
 * Follows the clients' requests in the history, to tell whether a fault between clients and nodes has hit them. Bytes
 * at a proxy cannot tell that: a client may ask there only where the node listens, and send its requests past the
 * proxy. Thread-safe.
 */
public final class ClientRequests {
    /** A busy machine delays a request now and then, but not one in so many. */
    private static final int HIT_ONE_IN = 5;
    /** A request that fails after so long has met the fault, even if its client then finds another way. */
    private static final long TIMED_OUT_NANOS = Duration.ofMillis(200).toNanos();

    /**
     * How a fault shows in a request.
     *
     * @param delay a request that has waited so long under the fault was hit
     * @param delayOfFailure so was a request that has failed after so long, since a client may give up early
     */
    public record Symptom(Duration delay, Duration delayOfFailure) {}

    /** How many requests showed the symptom, how many did not, and how many failed or were open after a long wait. */
    public record Count(int hit, int missed, int timedOut) {
        static final Count NONE = new Count(0, 0, 0);

        Count plus(Count more) {
            return new Count(hit + more.hit, missed + more.missed, timedOut + more.timedOut);
        }

        public int requests() {
            return hit + missed;
        }

        public boolean showsFault() {
            return timedOut > 0 || (hit > 0 && hit * HIT_ONE_IN >= requests());
        }
    }

    private record Request(Event invocation, long sentNanos) {
        /** A watch or a lock waits by its nature. */
        boolean blocks() {
            return invocation.said() instanceof Action action
                    && action.effects().blocks();
        }

        String kind() {
            return invocation.f() + " " + invocation.node();
        }
    }

    private final LongSupplier clock;
    private final Map<String, Request> openByProcess = new HashMap<>();
    private final List<Tally> counting = new ArrayList<>();
    /** What the store itself takes at least, outside these faults, so that a slow store does not look delayed. */
    private final Map<String, Long> fastestNanosByKind = new HashMap<>();

    private boolean isRecorded;

    /** @param clock returns nanoseconds */
    public ClientRequests(LongSupplier clock) {
        this.clock = clock;
    }

    /** Takes each event of the history as it is recorded. */
    public synchronized void observe(Event event) {
        if (event.type() == Event.Type.INVOKE) {
            isRecorded = true;
            openByProcess.put(event.process(), new Request(event, clock.getAsLong()));
            return;
        }
        Request ended = openByProcess.remove(event.process());
        if (ended != null) {
            counting.forEach(tally -> tally.add(ended, event.type()));
            if (counting.isEmpty() && event.type() == Event.Type.OK) {
                fastestNanosByKind.merge(ended.kind(), clock.getAsLong() - ended.sentNanos(), Math::min);
            }
        }
    }

    /** Returns whether the history has any request. A JUnit test may use only clients that record nothing. */
    public synchronized boolean areRecorded() {
        return isRecorded;
    }

    /** Counts the requests that meet one fault, which may be in force several times. */
    public final class Tally {
        private final List<String> targets;
        private final Symptom symptom;
        private Count ofTargets = Count.NONE;
        private Count ofOthers = Count.NONE;
        private long sinceNanos;

        public Tally(List<String> targets, Symptom symptom) {
            this.targets = targets;
            this.symptom = symptom;
        }

        /** The fault is in force from now on. */
        public void start() {
            synchronized (ClientRequests.this) {
                if (!counting.contains(this)) {
                    sinceNanos = clock.getAsLong();
                    counting.add(this);
                }
            }
        }

        /** The fault is about to be lifted. */
        public void stop() {
            synchronized (ClientRequests.this) {
                if (counting.remove(this)) {
                    openByProcess.values().forEach(request -> add(request, Event.Type.INVOKE));
                }
            }
        }

        /** Counts the requests for the targets. If there are none, the other nodes' clients may be redirected there. */
        public Count count() {
            synchronized (ClientRequests.this) {
                Tally now = new Tally(targets, symptom);
                now.sinceNanos = sinceNanos;
                if (counting.contains(this)) {
                    openByProcess.values().forEach(request -> now.add(request, Event.Type.INVOKE));
                }
                Count own = ofTargets.plus(now.ofTargets);
                return own.requests() > 0 ? own : ofOthers.plus(now.ofOthers);
            }
        }

        /** @param outcome {@code INVOKE} for a request that is still open */
        private void add(Request request, Event.Type outcome) {
            if (request.blocks()) {
                return;
            }
            Count one = classify(request, outcome);
            if (targets.contains(String.valueOf(request.invocation().node()))) {
                ofTargets = ofTargets.plus(one);
            } else {
                ofOthers = ofOthers.plus(one);
            }
        }

        private Count classify(Request request, Event.Type outcome) {
            boolean beganBefore = request.sentNanos() - sinceNanos < 0;
            long waitedNanos = clock.getAsLong() - (beganBefore ? sinceNanos : request.sentNanos());
            boolean failed = outcome == Event.Type.FAIL || outcome == Event.Type.INFO;
            if (waitedNanos
                    >= (failed
                            ? symptom.delayOfFailure().toNanos()
                            : symptom.delay().toNanos() + fastestNanosByKind.getOrDefault(request.kind(), 0L))) {
                return new Count(1, 0, outcome != Event.Type.OK && waitedNanos >= TIMED_OUT_NANOS ? 1 : 0);
            }
            return beganBefore || outcome == Event.Type.INVOKE ? Count.NONE : new Count(0, 1, 0);
        }
    }
}
