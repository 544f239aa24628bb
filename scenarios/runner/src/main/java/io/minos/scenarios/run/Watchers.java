package io.minos.scenarios.run;

import io.minos.checker.check.WatchLimits;
import io.minos.checker.history.Event;
import io.minos.checker.history.Recorder;
import io.minos.checker.history.WatchStream;
import io.minos.checker.rule.watch.WatchWorkload;
import io.minos.client.WatchEnd;
import io.minos.client.operation.RecordedStore;
import io.minos.client.operation.Store;
import io.minos.client.operation.WatchSink;
import io.minos.client.operation.WatchSpec;
import io.minos.nemesis.threads.Daemons;
import io.minos.nemesis.threads.Deadline;
import io.minos.scenarios.cluster.ProcessIds;
import io.minos.scenarios.cluster.SystemUnderTest;
import io.minos.scenarios.run.load.WatchCourse;
import io.minos.scenarios.run.load.WatchGroups;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Executors;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.ToLongFunction;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * The watch workload: streams that go on where they broke off, on the next node, and streams that start anew in the past.
 * Responses are recorded on the threads they arrive on; everything that decides runs on one thread.
 */
final class Watchers implements AutoCloseable {
    private static final Duration REST = Duration.ofMillis(200);
    private static final Duration TIMEOUT = Duration.ofSeconds(5);
    /** Streams get this much longer to catch up than the check allows them. */
    private static final Duration BEYOND_DELAY = Duration.ofSeconds(1);
    private static final Duration END_WITHIN = Duration.ofSeconds(10);

    private final SystemUnderTest system;
    private final Recorder recorder;
    private final RandomGenerator random;
    private final ScheduledExecutorService thread;
    private final List<Watcher> watchers = new ArrayList<>();
    private final WatchGroups groups;
    private volatile boolean ending;
    private volatile boolean suspended;
    private boolean settled;

    /**
     * @param workload empty: nothing is watched
     * @param prefixes of the text keys watched
     * @param keySpaces of the binary keys watched
     */
    Watchers(Optional<WatchWorkload> workload, List<String> prefixes, List<String> keySpaces, SystemUnderTest system, Recorder recorder,
            ProcessIds ids, RandomGenerator random) {
        this.system = system;
        this.recorder = recorder;
        this.groups = new WatchGroups(workload.orElseGet(WatchWorkload::new), prefixes, keySpaces, ids::next, random);
        this.random = random;
        this.thread = Executors.newSingleThreadScheduledExecutor(Daemons.named("watchers"));
        workload.ifPresent(this::add);
    }

    private void add(WatchWorkload workload) {
        for (int i = 0; i < workload.streams(); i++) {
            var watcher = new Watcher(i, groups.course(i));
            watchers.add(watcher);
            thread.execute(watcher::open);
            if (groups.needTicks()) {
                long tick = WatchGroups.TICK.toMillis();
                thread.scheduleWithFixedDelay(watcher::tick, tick, tick, TimeUnit.MILLISECONDS);
            }
            if (groups.isOld(i)) {
                long period = workload.restartEvery().toMillis();
                thread.scheduleWithFixedDelay(watcher::startAnew, period, period, TimeUnit.MILLISECONDS);
            }
        }
    }

    /** Adds a stream for each node that always returns to that node, if anything is watched. */
    void addOnePerNode() {
        for (int node = 0; !watchers.isEmpty() && node < system.nodes().size(); node++) {
            start(groups.pinnedCourse(node));
        }
    }

    /** Adds a stream that keeps to this prefix. */
    void addOneOf(String prefix) {
        start(groups.courseOf(prefix, watchers.size()));
    }

    private void start(WatchCourse course) {
        var watcher = new Watcher(watchers.size(), course);
        watchers.add(watcher);
        thread.execute(watcher::open);
    }

    /**
     * Waits until every stream has told of this revision of its prefix, or for longer than the watch check allows; whether it
     * was too late is for the checks to say.
     */
    void awaitRevision(ToLongFunction<String> lastRevisionOfPrefix) throws InterruptedException {
        onTheThread(this::settle, Duration.ZERO);
        Map<String, String> facts = system.facts();
        Deadline deadline = Deadline.after(WatchLimits.of(name -> facts.getOrDefault(name, "")).delay().plus(BEYOND_DELAY));
        while (!deadline.hasPassed() && !watchers.stream().allMatch(watcher -> watcher.hasSeen(lastRevisionOfPrefix))) {
            Thread.sleep(20);
        }
    }

    /** Ends every stream for now, or lets each continue where it ended. */
    void suspend(boolean wanted) {
        suspended = wanted;
        if (wanted) {
            onTheThread(() -> watchers.forEach(Watcher::end), Duration.ZERO);
        }
    }

    private void settle() {
        settled = true;
        watchers.forEach(Watcher::tick);
    }

    /** Ends every stream, and returns when each end is recorded. */
    @Override
    public void close() {
        if (ending) {
            return;
        }
        ending = true;
        thread.execute(() -> watchers.forEach(Watcher::end));
        thread.shutdown();
        try {
            thread.awaitTermination(END_WITHIN.toMillis(), TimeUnit.MILLISECONDS);
            Deadline deadline = Deadline.after(END_WITHIN);
            while (groups.openWatches() > 0) {
                if (deadline.hasPassed()) {
                    throw new IllegalStateException(groups.openWatches() + " watches did not end");
                }
                Thread.sleep(5);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** A watcher at work. What it decides is in its course, which two threads touch: the one, and that of the stream. */
    private final class Watcher {
        private final WatchCourse course;
        private final int number;
        private @Nullable Store store;
        private WatchGroups.@Nullable Group stream;

        Watcher(int number, WatchCourse course) {
            this.number = number;
            this.course = course;
        }

        void open() {
            if (ending) {
                return;
            }
            if (suspended) {
                onTheThread(this::open, REST);
                return;
            }
            WatchSpec request;
            String name;
            synchronized (course) {
                name = system.nodes().get(course.node() % system.nodes().size());
                request = course.next();
            }
            store = system.connect(name, TIMEOUT);
            stream = groups.open(number, store, new RecordedStore(recorder, store, name), request, new Sink());
        }

        void tick() {
            if (stream != null && settled) {
                stream.settle();
            } else if (stream != null) {
                stream.tick();
            }
        }

        void startAnew() {
            synchronized (course) {
                course.startAnew(groups.revision(), random);
            }
            end();
        }

        void end() {
            if (stream != null) {
                stream.close();
            }
        }

        boolean hasSeen(ToLongFunction<String> revisionOfPrefix) {
            synchronized (course) {
                // Without revisions nothing shows that a stream has caught up, so it gets all the time that the check allows.
                return groups.revision() > 0 && course.seen() >= revisionOfPrefix.applyAsLong(course.prefix());
            }
        }

        private void ended(WatchEnd end) {
            end();
            stream = null;
            Objects.requireNonNull(store).disconnect();
            synchronized (course) {
                course.ended(end);
            }
        }

        private final class Sink implements WatchSink {
            @Override
            public void response(WatchStream.Message response, Event.Facts facts) {
                boolean cancelled;
                synchronized (course) {
                    cancelled = course.received(response);
                }
                if (cancelled) {
                    onTheThread(Watcher.this::end, Duration.ZERO);
                }
            }

            @Override
            public void end(WatchEnd end) {
                onTheThread(() -> ended(end), Duration.ZERO);
                onTheThread(Watcher.this::open, REST);
            }
        }
    }

    private void onTheThread(Runnable task, Duration delay) {
        try {
            thread.schedule(task, delay.toMillis(), TimeUnit.MILLISECONDS);
        } catch (RejectedExecutionException e) {
            // the run is over
        }
    }
}
