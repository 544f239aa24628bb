package io.minos.scenarios.sim;

import io.minos.checker.history.Event;
import io.minos.checker.history.WatchStream;
import io.minos.checker.rule.watch.WatchWorkload;
import io.minos.client.WatchEnd;
import io.minos.client.operation.WatchSink;
import io.minos.client.operation.WatchSpec;
import io.minos.client.operation.WatchedStream;
import io.minos.scenarios.run.load.WatchCourse;
import io.minos.scenarios.run.load.WatchGroups;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;

/** The watch workload, in simulated time. Some watchers are slow readers. */
final class SimulatedWatchers {
    private static final Duration REST = Duration.ofMillis(200);
    private static final Duration TIMEOUT = Duration.ofSeconds(5);
    private static final int SLOW_ONE_IN = 4;
    private static final long SLOW_NANOS_MAX = 50_000_000;

    private final SimulatedSystem system;
    private final RandomGenerator random;
    private final List<Watcher> watchers = new ArrayList<>();
    /** If not all: those that are watched at. */
    private Optional<Supplier<SortedSet<Long>>> survivors = Optional.empty();
    private final WatchGroups groups;
    private final boolean asksProgress;
    private boolean ending;

    /**
     * @param workload empty: nothing is watched
     * @param prefixes of the text keys watched
     * @param keySpaces of the binary keys watched
     * @param askProgressEvery zero: never
     */
    SimulatedWatchers(SimulatedSystem system, Optional<WatchWorkload> workload, List<String> prefixes, List<String> keySpaces,
            Duration askProgressEvery) {
        this.system = system;
        this.random = system.cluster().randomness().stream("watchers", 0);
        this.groups = new WatchGroups(workload.orElseGet(WatchWorkload::new), prefixes, keySpaces, system.ids()::next, random);
        this.asksProgress = !askProgressEvery.isZero();
        workload.ifPresent(this::begin);
        if (!watchers.isEmpty() && !askProgressEvery.isZero()) {
            every(askProgressEvery, WatchGroups.Group::requestProgress);
        }
        if (groups.needTicks()) {
            every(WatchGroups.TICK, group -> {
                if (survivors.isEmpty()) {
                    group.tick();
                }
            });
        }
    }

    private void begin(WatchWorkload workload) {
        for (int i = 0; i < workload.streams(); i++) {
            LongSupplier readingNanos = random.nextInt(SLOW_ONE_IN) == 0 ? () -> random.nextLong(SLOW_NANOS_MAX) : () -> 0;
            Watcher watcher = new Watcher(i, readingNanos);
            watchers.add(watcher);
            watcher.open();
            if (groups.isOld(i)) {
                watcher.startAnewEvery(workload.restartEvery().toNanos());
            }
        }
    }

    private void every(Duration period, Consumer<WatchGroups.Group> action) {
        system.agenda().after(period.toNanos(), () -> {
            if (!ending) {
                watchers.forEach(watcher -> watcher.stream.ifPresent(action));
                every(period, action);
            }
        });
    }

    /** From now on these members are watched, and nobody starts anew. */
    void keepTo(Supplier<SortedSet<Long>> members) {
        survivors = Optional.of(members);
        watchers.forEach(watcher -> watcher.stream.ifPresent(WatchGroups.Group::settle));
        watchers.stream().filter(watcher -> !members.get().contains(watcher.member)).forEach(Watcher::end);
    }

    /** The watcher that has not been told of everything up to this revision, in words; empty if there is none. */
    Optional<String> behind(long toRevision) {
        return watchers.stream().filter(watcher -> !watcher.hasTold(toRevision)).findFirst()
                .map(watcher -> "the watch of " + watcher.course.prefix() + "* at " + SimulatedSystem.name(watcher.member) + " has delivered up to revision "
                        + watcher.course.seen() + ", and not all up to " + toRevision);
    }

    /** Ends every stream; the ends are recorded when {@link #allEnded}. */
    void end() {
        ending = true;
        watchers.forEach(Watcher::end);
    }

    boolean allEnded() {
        return groups.openWatches() == 0;
    }

    private final class Watcher {
        private final int number;
        private final WatchCourse course;
        private final LongSupplier readingNanos;
        private long member;
        private Optional<WatchGroups.Group> stream = Optional.empty();
        private Optional<SimulatedWatch> watch = Optional.empty();

        Watcher(int number, LongSupplier readingNanos) {
            this.number = number;
            this.course = groups.course(number);
            this.readingNanos = readingNanos;
        }

        void open() {
            if (ending) {
                return;
            }
            List<Long> members = survivors.map(some -> List.copyOf(some.get())).orElseGet(system::members);
            member = members.get(course.node() % members.size());
            SimulatedClient client = new SimulatedClient(system, system.cluster().member(member), TIMEOUT.toNanos(), readingNanos, opened -> watch = Optional.of(opened), system.caller());
            WatchSpec next = course.next();
            WatchSpec first = new WatchSpec(next.prefix(), next.startRevision(), next.prevKv(), next.asksProgress() || asksProgress);
            stream = Optional.of(groups.open(number, system.store(client), system.recorded(client, member), first, new Sink()));
        }

        void startAnewEvery(long periodNanos) {
            system.agenda().after(periodNanos, () -> {
                if (!ending && survivors.isEmpty()) {
                    course.startAnew(groups.revision(), random);
                    end();
                    startAnewEvery(periodNanos);
                }
            });
        }

        void end() {
            stream.ifPresent(WatchedStream::close);
        }

        boolean hasTold(long toRevision) {
            return watch.filter(one -> one.hasTold(toRevision)).isPresent();
        }

        private final class Sink implements WatchSink {
            @Override
            public void response(WatchStream.Message response, Event.Facts facts) {
                if (course.received(response)) {
                    Watcher.this.end();
                }
            }

            @Override
            public void end(WatchEnd end) {
                stream = Optional.empty();
                course.ended(end);
                system.agenda().after(REST.toNanos(), Watcher.this::open);
            }
        }
    }
}
