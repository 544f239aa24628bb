package io.minos.scenarios.run.load;

import io.minos.checker.history.Event;
import io.minos.checker.history.WatchStream;
import io.minos.checker.rule.watch.WatchWorkload;
import io.minos.client.WatchEnd;
import io.minos.client.operation.RecordedStore;
import io.minos.client.operation.SharedWatchStream;
import io.minos.client.operation.Store;
import io.minos.client.operation.WatchOptions;
import io.minos.client.operation.WatchSink;
import io.minos.client.operation.WatchSpec;
import io.minos.client.operation.WatchedStream;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Opens the streams of the watch workload, on a real cluster and in the simulator. Each begins with a watch of a whole
 * prefix, which its {@link WatchCourse} steers. Drawn watches join it and are canceled in mid-stream. The caller keeps
 * the time, and calls everything from one thread; responses may arrive on others.
 */
public final class WatchGroups {
    /** How often {@link Group#tick} is to be called. */
    public static final Duration TICK = Duration.ofMillis(250);

    private static final int PAUSE_TICKS = 12;
    private static final int READING_TICKS = 4;

    private final WatchWorkload workload;
    private final List<String> prefixes;
    private final List<String> keySpaces;
    private final Supplier<String> processes;
    private final RandomGenerator random;
    private final WatchDraw draw;
    private final AtomicInteger open = new AtomicInteger();
    private int nextWatch;

    /**
     * @param prefixes of the workloads with text keys
     * @param keySpaces of the workloads of calls. They get the first streams, as evidence for their replay.
     * @param processes returns a process id that has not been used
     */
    public WatchGroups(
            WatchWorkload workload,
            List<String> prefixes,
            List<String> keySpaces,
            Supplier<String> processes,
            RandomGenerator random) {
        this.workload = workload;
        // A key space without a slash is a single key, whose changes kine does not report.
        this.keySpaces = keySpaces.stream().filter(space -> space.endsWith("/")).toList();
        this.prefixes =
                Stream.concat(this.keySpaces.stream(), prefixes.stream()).toList();
        this.processes = processes;
        this.random = random;
        this.draw = new WatchDraw(workload, this.prefixes, this.keySpaces);
    }

    /** Returns the course of the stream with this number, from 0. */
    public WatchCourse course(int stream) {
        List<String> inTurn = new ArrayList<>(prefixes);
        Collections.rotate(inTurn, -stream);
        return new WatchCourse(inTurn, stream, isOld(stream), workload);
    }

    /** Returns the course of a further stream, which resumes only on this node. */
    public WatchCourse pinnedCourse(int node) {
        return courseOf(prefixes.get((workload.streams() + node) % prefixes.size()), node)
                .pinned();
    }

    /** Returns the course of a further stream, which begins on this node. */
    public WatchCourse courseOf(String prefix, int node) {
        return new WatchCourse(prefix, node, false, workload);
    }

    /** Returns whether this stream starts again and again in the past. */
    public boolean isOld(int stream) {
        return stream >= workload.streams() - workload.old();
    }

    /** Returns whether {@link Group#tick} has anything to do. */
    public boolean needTicks() {
        return workload.perStream() > 1 || workload.slow() > 0 || workload.askProgress();
    }

    /** Returns the greatest revision of any response's header. */
    public long revision() {
        return draw.revision();
    }

    /** Returns the number of watches whose end has not been recorded. */
    public int openWatches() {
        return open.get();
    }

    /**
     * @param recorded records what is asked of {@code store}
     * @param sink gets the responses and the end of the first watch
     */
    public Group open(int stream, Store store, RecordedStore recorded, WatchSpec first, WatchSink sink) {
        return new Group(stream < workload.slow(), store, recorded, first, sink);
    }

    /** The watches of one stream. Where the protocol has no shared streams, each has a connection of its own. */
    public final class Group implements WatchedStream {
        private final RecordedStore recorded;
        private final @Nullable SharedWatchStream shared;
        private final boolean slow;
        private final boolean asksProgress;
        private final int drawnMax;
        private final Watch first;
        private final List<Watch> drawn = new ArrayList<>();
        private int ticks;
        private boolean settled;

        private Group(boolean slow, Store store, RecordedStore recorded, WatchSpec spec, WatchSink sink) {
            this.recorded = recorded;
            this.slow = slow;
            asksProgress = spec.asksProgress();
            drawnMax = store.supportsWatchOptions() ? workload.perStream() - 1 : 0;
            shared = store.openWatchStream("s" + nextWatch, TICK.multipliedBy(slow ? PAUSE_TICKS : 0))
                    .orElse(null);
            first = new Watch(
                    store.supported(new WatchSpec(
                            spec.prefix(),
                            spec.startRevision(),
                            spec.prevKv(),
                            asksProgress,
                            WatchOptions.wholePrefix(keySpaces.contains(spec.prefix())))),
                    sink);
            if (workload.askProgress()) {
                requestProgress();
            }
        }

        /** Does nothing on a stream that cannot take further requests. */
        public void requestProgress() {
            if (shared != null) {
                recorded.requestProgress(shared);
            }
        }

        /** Cancels and creates drawn watches, asks for progress, and pauses or resumes reading, each when it is due. */
        public void tick() {
            if (settled || first.over) {
                return;
            }
            ticks++;
            if (slow && shared != null) {
                shared.pauseReading(ticks % (READING_TICKS + PAUSE_TICKS) >= READING_TICKS);
            }
            long ticksPerWatch = Math.max(
                    1, workload.restartEvery().dividedBy(workload.perStream()).dividedBy(TICK));
            if (ticks % ticksPerWatch == 0 && !drawn.isEmpty() && drawn.size() == drawnMax) {
                drawn.remove(random.nextInt(drawn.size())).handle.close();
            }
            List<Watch> over = drawn.stream().filter(watch -> watch.over).toList();
            over.forEach(watch -> watch.handle.close());
            drawn.removeAll(over);
            // A request after a creation races with the new watch, and one before it must be answered.
            boolean asks = workload.askProgress() && random.nextInt(4) > 0;
            if (asks && ticks % 2 != 0) {
                requestProgress();
            }
            if (drawn.size() < drawnMax) {
                List<Long> takenIds = shared == null ? List.of() : shared.takenIds();
                drawn.add(new Watch(draw.next(takenIds, asksProgress, random), null));
            }
            if (asks && ticks % 2 == 0) {
                requestProgress();
            }
        }

        /** From now on the stream is read without pauses, and its watches stay as they are. */
        public void settle() {
            settled = true;
            if (shared != null) {
                shared.pauseReading(false);
            }
        }

        /** Ends all its watches. It is also to be called when the first has ended by itself. */
        @Override
        public void close() {
            settled = true;
            if (shared != null) {
                shared.close();
            } else {
                first.handle.close();
                drawn.forEach(watch -> watch.handle.close());
            }
        }

        private final class Watch implements WatchSink {
            private final String prefix;
            private final @Nullable WatchSink sink;
            private final WatchedStream handle;
            private volatile boolean over;

            Watch(WatchSpec spec, @Nullable WatchSink sink) {
                this.prefix = spec.prefix();
                this.sink = sink;
                open.incrementAndGet();
                String name = "w" + nextWatch++;
                handle = shared == null
                        ? recorded.watch(processes.get(), name, spec, this)
                        : recorded.watch(processes.get(), name, spec, shared, this);
            }

            @Override
            public void response(WatchStream.Message response, Event.Facts facts) {
                draw.observe(prefix, response);
                if (response.canceled()) {
                    over = true;
                }
                if (sink != null) {
                    sink.response(response, facts);
                }
            }

            @Override
            public void end(WatchEnd end) {
                over = true;
                if (sink != null) {
                    sink.end(end);
                }
                open.decrementAndGet();
            }
        }
    }
}
