package io.minos.checker.known;

import io.minos.checker.history.AuthCall;
import io.minos.checker.history.Event;
import io.minos.checker.history.F;
import io.minos.checker.history.History;
import io.minos.checker.history.WatchStream;
import io.minos.checker.internal.events.EventIndex;
import io.minos.checker.internal.events.FaultTrait;
import io.minos.checker.internal.events.NodeExit;
import io.minos.checker.internal.events.RecordedFault;
import io.minos.checker.logs.LogClock;
import io.minos.checker.verdict.Anomaly;
import io.minos.checker.verdict.Call;
import io.minos.checker.verdict.Judgement.FaultRecord;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * What happened to each member of a run, as far as {@link KnownBugs} needs it to tell bugs with similar symptoms apart.
 * The history and the logs are read at the first question. Not thread-safe.
 */
public final class Circumstances {
    private static final String DEFRAGMENTATION_BEGINS = "\"starting defragment\"";
    private static final Pattern DEFRAGMENTATION_ENDS = Pattern.compile("\"(finished|failed to) defragment\"");
    /** Covers the next commit of the database, which etcd makes every 100 ms, and the delay until an exit is noted. */
    private static final long NEXT_COMMIT_NANOS = Duration.ofSeconds(1).toNanos();
    /** 3.5 says that the compaction is ahead of the revisions that are left; 3.4 only says that it goes on. */
    private static final Pattern INTERRUPTED_COMPACTION =
            Pattern.compile("compaction encountered error.*future revision|resume scheduled compaction at ");
    /** The cache of permissions is stale from this line on, which comes before the snapshot is reported as applied. */
    private static final Pattern AUTH_RESTORED = Pattern.compile("\"restoring auth store\"|recovering auth store");
    private static final Pattern ALARM_RAISED = Pattern.compile("alarm NOSPACE raised|\"alarm raised\".*\"NOSPACE\"");

    /** The first words of etcd, with either logger, and of ZooKeeper about a leader's snapshot. */
    private static final Pattern SNAPSHOT = Pattern.compile("applying snapshot|Getting a snapshot from leader");
    /** How long the consequences of a stall or an election may take to show. */
    private static final long AFTERMATH_NANOS = Duration.ofSeconds(10).toNanos();
    /** The runner polls for the leader, and may see a new one only after its first responses. */
    private static final long SEEN_LATE_NANOS = Duration.ofSeconds(2).toNanos();
    private static final String DIFF = "Getting a diff from the leader ";
    /** The servers of a new ensemble sync too, from the zxid 0. */
    private static final String EMPTY_DIFF = DIFF + "0x0";
    private static final String ELECTED = "LEADING - LEADER ELECTION TOOK";

    private final Supplier<History> history;
    private final Map<String, Supplier<Stream<String>>> logs;
    /** For each circumstance, the members that met it, and when they first did. */
    private @Nullable Map<Circumstance, Map<String, Long>> firstNanos;

    /** @param logs each node's log, line by line */
    public Circumstances(Supplier<History> history, Map<String, Supplier<Stream<String>>> logs) {
        this.history = history;
        this.logs = logs;
    }

    /** Returns whether one of the members whose responses make up the anomaly had met the circumstance by then. */
    boolean precedesAtSameMember(Circumstance circumstance, Anomaly anomaly) {
        Map<String, Long> members = members(circumstance);
        return anomaly.calls().stream().anyMatch(call -> members.getOrDefault(call.node(), Long.MAX_VALUE) < seenNanos(anomaly));
    }

    /** Returns whether any member had met the circumstance when the anomaly was seen. */
    boolean precedes(Circumstance circumstance, Anomaly anomaly) {
        return members(circumstance).values().stream().anyMatch(nanos -> nanos < seenNanos(anomaly));
    }

    /** As {@link #precedes}, and also if the anomaly has no time, as a panic without a timestamp has none. */
    boolean mayPrecede(Circumstance circumstance, Anomaly anomaly) {
        return seenNanos(anomaly) == 0 ? !members(circumstance).isEmpty() : precedes(circumstance, anomaly);
    }

    /** Returns whether a leader was stalled by a fault and replaced meanwhile, during the anomaly or just before it. */
    boolean deposedStalledLeader(Anomaly anomaly) {
        List<Event> leaders = history.get().notes(F.LEADER);
        // A command may be any fault.
        Stream<FaultRecord> stalls = EventIndex.of(history.get()).faults().stream()
                .filter(fault -> fault.mayHave(FaultTrait.STALLS, FaultTrait.RUNS_COMMAND)).map(RecordedFault::record);
        return stalls.anyMatch(fault -> {
            long endNanos = fault.healedNanos() == null ? Long.MAX_VALUE : fault.healedNanos() + AFTERMATH_NANOS;
            return fault.injectedNanos() < seenNanos(anomaly) && firstNanos(anomaly) <= endNanos
                    && IntStream.range(1, leaders.size()).anyMatch(i -> fault.target().contains(node(leaders.get(i - 1)))
                            && leaders.get(i).timeNanos() > fault.injectedNanos()
                            && leaders.get(i).timeNanos() <= Math.min(endNanos, seenNanos(anomaly) + SEEN_LATE_NANOS));
        });
    }

    /** Returns whether the leader changed during the anomaly or just before it. */
    boolean leaderChanged(Anomaly anomaly) {
        return history.get().notes(F.LEADER).stream().skip(1).anyMatch(change ->
                change.timeNanos() >= firstNanos(anomaly) - AFTERMATH_NANOS && change.timeNanos() <= seenNanos(anomaly) + SEEN_LATE_NANOS);
    }

    /** Returns whether the anomaly's watch starts at a revision that its member had not reached, as far as it said. */
    boolean watchesFuture(Anomaly anomaly) {
        return watches(anomaly).anyMatch(stream -> stream.responses().stream()
                .noneMatch(response -> response.created() && response.revision() >= stream.watch().startRevision()));
    }

    /** Returns whether the client of the anomaly's watch requests progress notifications. */
    boolean requestsProgress(Anomaly anomaly) {
        return watches(anomaly).anyMatch(stream -> stream.watch().askProgress());
    }

    private Stream<WatchStream> watches(Anomaly anomaly) {
        return history.get().watches().stream().filter(stream -> anomaly.operations().contains(stream.request().index()));
    }

    private static String node(Event note) {
        return note.value() == null ? "" : note.value().path("node").asText();
    }

    private static long firstNanos(Anomaly anomaly) {
        return anomaly.calls().stream().mapToLong(Call::invokedNanos).min().orElse(seenNanos(anomaly));
    }

    private Map<String, Long> members(Circumstance circumstance) {
        if (firstNanos == null) {
            firstNanos = read(history.get());
        }
        return firstNanos.getOrDefault(circumstance, Map.of());
    }

    private static long seenNanos(Anomaly anomaly) {
        return anomaly.prelude() != null ? anomaly.prelude().seenNanos() : anomaly.calls().stream()
                .mapToLong(call -> Objects.requireNonNullElse(call.completedNanos(), call.invokedNanos())).max().orElse(0);
    }

    private Map<Circumstance, Map<String, Long>> read(History run) {
        Map<Circumstance, Map<String, Long>> found = new EnumMap<>(Circumstance.class);
        Circumstance crash = run.run().path("nodes").size() == 1 ? Circumstance.CRASH_ALONE : Circumstance.CRASH_AMONG_PEERS;
        boolean hasAuth = run.operations().stream().anyMatch(operation -> operation.f().equals(AuthCall.CHANGE));
        Map<String, List<Long>> crashes = crashes(run);
        crashes.forEach((node, times) -> add(found, crash, node, times.get(0)));
        for (RecordedFault fault : EventIndex.of(run).faults()) {
            for (String node : fault.targets()) {
                long nanos = fault.injectedNanos();
                if (fault.mayHave(FaultTrait.LOSES_UNSYNCED_DATA)) add(found, Circumstance.POWER_CUT, node, nanos);
                if (fault.mayHave(FaultTrait.SKEWS_CLOCK)) add(found, Circumstance.CLOCK_FAULT, node, nanos);
            }
        }
        new TreeMap<>(logs).forEach((node, log) -> {
            MemberLog read = new MemberLog(LogClock.of(run, node));
            try (Stream<String> lines = log.get()) {
                lines.forEach(read::take);
            } catch (UncheckedIOException e) {
                // The check node-logs reports a log that cannot be read. What was read so far stands.
            }
            read.interruptedCompactions.forEach(nanos -> add(found, Circumstance.INTERRUPTED_COMPACTION, node, nanos));
            read.electionsAfterDiff.forEach(nanos ->
                    logs.keySet().forEach(any -> add(found, Circumstance.LEADER_AFTER_DIFF, any, nanos)));
            read.installations.forEach(nanos -> add(found, Circumstance.SNAPSHOT, node, nanos));
            if (hasAuth) {
                read.snapshots.forEach(nanos -> add(found, Circumstance.SNAPSHOT_WITH_AUTH, node, nanos));
                read.alarms.forEach(nanos -> add(found, Circumstance.ALARM_WITH_AUTH, node, nanos));
            }
            long previous = Long.MIN_VALUE;
            for (long nanos : crashes.getOrDefault(node, List.of())) {
                if (read.defragments(previous, nanos)) {
                    add(found, Circumstance.CRASH_IN_DEFRAGMENTATION, node, nanos);
                }
                previous = nanos;
            }
        });
        return found;
    }

    private static void add(Map<Circumstance, Map<String, Long>> found, Circumstance what, String node, long nanos) {
        found.computeIfAbsent(what, absent -> new TreeMap<>()).merge(node, nanos, Math::min);
    }

    private static Map<String, List<Long>> crashes(History run) {
        Map<String, List<Long>> crashes = new TreeMap<>();
        for (NodeExit exit : EventIndex.of(run).exits()) {
            if (!exit.isOrderly()) crashes.computeIfAbsent(exit.node(), absent -> new ArrayList<>()).add(exit.nanos());
        }
        return crashes;
    }

    /** The times of the lines that matter in one member's log. */
    private static final class MemberLog {
        private final LogClock clock;
        private final List<Long> interruptedCompactions = new ArrayList<>();
        private final List<Long> snapshots = new ArrayList<>();
        private final List<Long> installations = new ArrayList<>();
        private final List<Long> alarms = new ArrayList<>();
        private final List<Long> electionsAfterDiff = new ArrayList<>();
        /** For each time at which a defragmentation began or ended, whether it began. */
        private final TreeMap<Long, Boolean> defragmentations = new TreeMap<>();
        private boolean knowsZone;
        private boolean gotDiff;

        MemberLog(LogClock clock) {
            this.clock = clock;
        }

        void take(String line) {
            // The clock learns the time zone from the first timestamp; after that, few lines need one.
            if (knowsZone && !line.contains("defragment") && !line.contains("compaction") && !line.contains("auth store")
                    && !line.contains("snapshot") && !line.contains("NOSPACE") && !line.contains(DIFF) && !line.contains(ELECTED)) {
                return;
            }
            clock.nanos(line).ifPresent(nanos -> {
                knowsZone = true;
                if (line.contains(DEFRAGMENTATION_BEGINS)) {
                    defragmentations.put(nanos, true);
                } else if (DEFRAGMENTATION_ENDS.matcher(line).find()) {
                    defragmentations.put(nanos, false);
                } else if (INTERRUPTED_COMPACTION.matcher(line).find()) {
                    interruptedCompactions.add(nanos);
                } else if (AUTH_RESTORED.matcher(line).find()) {
                    snapshots.add(nanos);
                } else if (SNAPSHOT.matcher(line).find()) {
                    installations.add(nanos);
                } else if (ALARM_RAISED.matcher(line).find()) {
                    alarms.add(nanos);
                } else if (line.contains(DIFF) && !line.contains(EMPTY_DIFF)) {
                    gotDiff = true;
                } else if (gotDiff && line.contains(ELECTED)) {
                    electionsAfterDiff.add(nanos);
                }
            });
        }

        /** Returns whether the process that lived between two crashes ended in or just after a defragmentation. */
        boolean defragments(long previousCrashNanos, long crashNanos) {
            Map.Entry<Long, Boolean> last = defragmentations.floorEntry(crashNanos);
            return last != null && last.getKey() > previousCrashNanos
                    && (last.getValue() || crashNanos - last.getKey() <= NEXT_COMMIT_NANOS);
        }
    }
}
