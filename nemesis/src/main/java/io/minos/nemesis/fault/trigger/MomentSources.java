package io.minos.nemesis.fault.trigger;

import io.minos.checker.history.Event;
import io.minos.checker.history.F;
import io.minos.nemesis.cluster.Capabilities;
import io.minos.nemesis.fault.Evidence;
import io.minos.nemesis.fault.Moment;
import io.minos.nemesis.threads.Daemons;
import io.minos.nemesis.threads.Deadline;
import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.regex.Pattern;

/** Feeds {@link TriggerQueue}s with Minos's own requests and with the lines that nodes log. Thread-safe. */
public final class MomentSources {
    private static final long LOG_POLL_MILLIS = 2;
    private static final Map<String, Moment.Work> WORK_OF_OPERATIONS = Map.of(
            F.COMPACT, Moment.Work.COMPACTION,
            F.DEFRAGMENT, Moment.Work.DEFRAGMENTATION,
            F.MEMBER_ADD, Moment.Work.MEMBERSHIP_CHANGE,
            F.MEMBER_REMOVE, Moment.Work.MEMBERSHIP_CHANGE,
            F.MEMBER_PROMOTE, Moment.Work.MEMBERSHIP_CHANGE);

    /** A request that is not recorded in the history. */
    public interface Unrecorded {
        /** Returns what came of it, in a few words. */
        String send() throws IOException;
    }

    /** Provides capabilities that report their requests here, and so can be created only after this object. */
    public interface Reporter {
        Capabilities stackOn(Capabilities cluster);
    }

    /** A request that has been sent. */
    private final class Request {
        private final Moment.Work work;
        private final String name;
        private final String node;
        private final String subject;
        private final long sentNanos = System.nanoTime();
        private volatile String outcome = "had no response when the fault was in force";
        private volatile boolean inFlight = true;

        private Request(Moment.Work work, String name, String node, String subject) {
            this.work = work;
            this.name = name;
            this.node = node;
            this.subject = subject;
        }

        void end(boolean succeeded) {
            outcome = (succeeded ? "succeeded after " : "failed after ") + (System.nanoTime() - sentNanos) / 1_000_000
                    + " ms";
            inFlight = false;
            for (TriggerQueue sensor : sensors) {
                if (succeeded && sensor.moment() instanceof Moment.After after && after.work() == work) {
                    sensor.report(subject, node + " responded to the request " + name, () -> true, () -> "");
                }
            }
        }
    }

    private final Capabilities cluster;
    private final List<TriggerQueue> sensors = new CopyOnWriteArrayList<>();
    private final Map<String, Request> requestsByProcess = new ConcurrentHashMap<>();

    public MomentSources(Capabilities cluster) {
        this.cluster = cluster;
    }

    public TriggerQueue sensor(Moment.OnEvent moment) {
        TriggerQueue sensor = new TriggerQueue(moment);
        if (moment instanceof Moment.LogLine line) {
            followLogs(Pattern.compile(line.regex()), sensor);
        }
        sensors.add(sensor);
        return sensor;
    }

    /** Describes the event that has woken this thread, for a fault whose injection began at this time. */
    public Optional<Evidence> evidence(long injectedNanos) {
        return sensors.stream()
                .filter(sensor -> sensor.isAwaitedBy(Thread.currentThread()))
                .findFirst()
                .flatMap(sensor -> sensor.evidence(injectedNanos));
    }

    /** Takes each event of the history as it is recorded. */
    public void observe(Event event) {
        Moment.Work work = WORK_OF_OPERATIONS.get(event.f());
        String node = event.node();
        if (work == null || node == null) {
            return;
        }
        if (event.type() == Event.Type.INVOKE) {
            requestsByProcess.put(event.process(), begin(work, event.f(), node, node));
            return;
        }
        Request request = requestsByProcess.remove(event.process());
        if (request != null) {
            request.end(event.type() == Event.Type.OK);
        }
    }

    /**
     * Sends a request that is not in the history, and reports it to the faults that wait for one.
     *
     * @param node gets the request
     * @param subject the node that those faults hit by default
     */
    public static String send(
            Capabilities cluster, Moment.Work work, String name, String node, String subject, Unrecorded request)
            throws IOException {
        Optional<Request> sent =
                cluster.find(MomentSources.class).map(sources -> sources.begin(work, name, node, subject));
        boolean succeeded = false;
        try {
            String result = request.send();
            succeeded = true;
            return result;
        } finally {
            if (sent.isPresent()) {
                sent.get().end(succeeded);
            }
        }
    }

    /** Reports a request that is about to be sent. */
    private Request begin(Moment.Work work, String name, String node, String subject) {
        Request request = new Request(work, name, node, subject);
        for (TriggerQueue sensor : sensors) {
            if (sensor.moment() instanceof Moment.During during && during.work() == work) {
                sensor.report(
                        subject,
                        "the request " + name + " was sent to " + node,
                        () -> request.inFlight,
                        () -> "; it " + request.outcome);
            }
        }
        return request;
    }

    /** The user's regular expression runs on a thread of its own, so a slow one blocks no other. */
    private void followLogs(Pattern pattern, TriggerQueue sensor) {
        Map<String, LogWatch> logs = new LinkedHashMap<>();
        cluster.names().forEach(node -> logs.put(node, new LogWatch(cluster, node, pattern)));
        Daemons.start("log-moment", () -> {
            while (!sensor.isClosed() && Deadline.pause(LOG_POLL_MILLIS)) {
                logs.forEach((node, log) -> log.take()
                        .ifPresent(line -> sensor.report(node, node + " logged: " + line, () -> true, () -> "")));
            }
        });
    }
}
