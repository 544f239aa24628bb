package io.minos.scenarios.run.liveness;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.minos.checker.check.facts.ServiceErrors;
import io.minos.checker.check.profile.LogFormat;
import io.minos.checker.check.profile.StoreProfile;
import io.minos.checker.history.Event;
import io.minos.checker.history.F;
import io.minos.checker.history.HistoryWriter;
import io.minos.checker.history.index.EventIndex;
import io.minos.checker.history.index.FaultTrait;
import io.minos.checker.history.index.RecordedFault;
import io.minos.checker.measure.liveness.LivenessNotes;
import io.minos.checker.measure.logs.ThreadDump;
import io.minos.format.output.Artifacts;
import io.minos.nemesis.cluster.Capabilities;
import io.minos.nemesis.members.StuckMembers;
import io.minos.nemesis.process.NodeThreads;
import io.minos.nemesis.threads.Daemons;
import io.minos.nemesis.threads.Waits;
import io.minos.scenarios.cluster.node.NodeInspection;
import io.minos.scenarios.cluster.node.RunningNode;
import io.minos.scenarios.cluster.node.StackDump;
import io.minos.scenarios.store.profile.Diagnostics;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Follows a run's history, takes the stack dumps of nodes that hang, and samples memory in stalls. Thread-safe. */
public final class HangMonitor implements AutoCloseable {

    private static final String DIRECTORY = "stacks";
    /** This is less than any check allows, since the next fault may end the hang. */
    private static final Duration SUSPECT_AFTER = Duration.ofSeconds(2);

    private static final Duration UNREADABLE_AFTER = Duration.ofSeconds(15);
    private static final Duration SAMPLE_AFTER = Duration.ofSeconds(1);
    private static final int EARLY_DUMPS_PER_NODE = 2;
    private static final Duration CLOSE_WITHIN = Duration.ofSeconds(10);
    /** A member that keeps up is only behind by what is in flight. */
    private static final long LAG_MIN = 500;

    private static final int WRITE_ATTEMPTS = 5;

    private record Requests(String node, String f) {}

    private final NodeInspection cluster;
    private final HistoryWriter recorder;
    private final Path directory;
    private final Diagnostics profile;
    private final LogFormat logFormat;
    private final Duration recoveryBound;
    private final ExecutorService thread = Executors.newSingleThreadExecutor(Daemons.named("stack-dumps"));
    private final Map<String, Integer> dumps = new ConcurrentHashMap<>();
    private final ProcessorPressure pressure = new ProcessorPressure(Path.of("/proc"));
    private final ExecutorService samples = Executors.newSingleThreadExecutor(Daemons.named("processor-samples"));
    private final StallSampler stalls;
    private volatile @Nullable String reasonAtEnd;
    /** When a fault last began or ended. */
    private volatile long faultNanos;
    // The recorder's lock guards the remaining fields, since it is held while an event is observed.
    private final EventIndex events = new EventIndex();
    private final Map<Requests, Long> failingSinceNanos = new HashMap<>();
    private final Map<String, Integer> earlyDumps = new HashMap<>();
    /** The requests that have failed for long without a fault, and have not succeeded on that process since. */
    private final Set<Requests> hung = new LinkedHashSet<>();

    private final Set<String> suspects = new HashSet<>();
    private long successNanos;
    private long sampledNanos;
    private boolean hasFault;
    private boolean closed;

    /** The cluster serves, and its load begins now. */
    public HangMonitor(NodeInspection cluster, HistoryWriter recorder, Path directory) {
        this.cluster = cluster;
        this.recorder = recorder;
        this.directory = directory;
        StoreProfile store = cluster.profile().map(StoreProfile::ofCopy).orElse(StoreProfile.EMPTY);
        profile = Diagnostics.of(store);
        logFormat = store.logs();
        recoveryBound = store.time().recovery();
        recorder.tell(this::observe);
        cluster.capabilities().get(StuckMembers.class).diagnoseBy(this::isStuck);
        stalls = new StallSampler(this);
    }

    NodeInspection cluster() {
        return cluster;
    }

    Duration recoveryBound() {
        return recoveryBound;
    }

    Diagnostics profile() {
        return profile;
    }

    /** Returns the faults that have reached a node so far. */
    List<RecordedFault> faults() {
        synchronized (recorder) {
            return events.faults().stream()
                    .filter(fault -> !fault.targets().isEmpty())
                    .toList();
        }
    }

    /** Returns those of them whose heal has not begun, since a node that catches up takes memory too. */
    List<RecordedFault> faultsInForce() {
        synchronized (recorder) {
            return !hasFault
                    ? List.of()
                    : faults().stream().filter(fault -> !fault.hasHealBegun()).toList();
        }
    }

    void record(String f, ObjectNode value) {
        synchronized (recorder) {
            if (!closed) LivenessNotes.record(recorder, f, value);
        }
    }

    void observe(Event event) {
        String node = event.node();
        if (event.process().equals(Event.NEMESIS)) faultNanos = event.timeNanos();
        boolean hasFailed = node != null && event.type() != Event.Type.INVOKE && event.type() != Event.Type.OK;
        if (hasFailed && event.timeNanos() - sampledNanos > SAMPLE_AFTER.toNanos()) {
            sampledNanos = event.timeNanos();
            sampleProcessors();
        }
        if (event.process().equals(Event.NEMESIS) || event.f().equals(F.NODE_STATE)) {
            events.observe(event);
            JsonNode state = event.f().equals(F.NODE_STATE) ? event.value() : null;
            if (state != null) {
                hung.removeIf(
                        requests -> requests.node().equals(state.path("node").asText()));
            }
            hasFault = events.allHealedNanos() == Long.MAX_VALUE;
            failingSinceNanos.clear();
            suspects.clear();
        } else if (node != null && !hasFault && event.type() != Event.Type.INVOKE) {
            var requests = new Requests(node, event.f());

            if (event.f().equals(F.FINAL_READ) && event.type() != Event.Type.OK) {
                long since = failingSinceNanos.computeIfAbsent(requests, first -> event.timeNanos());
                if (event.timeNanos() - since > UNREADABLE_AFTER.toNanos()) dumpAtEnd(node + " did not read its data");
            } else if (!ServiceErrors.isOutage(event.error())) {
                // A node answers these by itself, so they do not show that the others of their name work.
                if (!(failingSinceNanos.isEmpty() && hung.isEmpty()) && !isSerializable(event)) {
                    failingSinceNanos.remove(requests);
                    hung.remove(requests);
                }
                if (event.type() == Event.Type.OK) successNanos = event.timeNanos();
            } else {
                long since = failingSinceNanos.computeIfAbsent(requests, first -> event.timeNanos());
                // If nothing succeeds, the machine may be overloaded, and a dump would add to that.
                if (successNanos - since > SUSPECT_AFTER.toNanos()) suspect(requests);
                // A follower may refuse requests for ever, so a refusal counts only if no other node serves.
                if (event.timeNanos() - since > SUSPECT_AFTER.toNanos()
                        && (ServiceErrors.isTimeout(event.error()) || successNanos < since)) {
                    hung.add(requests);
                }
            }
        }
    }

    /** Is called when a request has failed. The judge needs to know whether an outage may be due to this machine. */
    void sampleProcessors() {
        synchronized (recorder) {
            if (samples.isShutdown()) return;
            samples.execute(() -> pressure.atFailure(recorder.timeNanos(), this::threadWaits)
                    .ifPresent(sample -> record(LivenessNotes.PROCESSORS, sample)));
        }
    }

    /** Returns nothing just after a fault has begun or ended, so that a storm does not pay for reading all threads. */
    private Map<Long, Duration> threadWaits() {
        Map<Long, Duration> waits = new HashMap<>();
        if (faultNanos > 0 && recorder.timeNanos() - faultNanos < SAMPLE_AFTER.toNanos()) return waits;
        try {
            for (RunningNode node : cluster.runningNodes()) {
                waits.putAll(NodeThreads.of(node.host(), node.pid()).waits());
            }
            return waits;
        } catch (IOException unreachable) {
            return Map.of();
        }
    }

    private static boolean isSerializable(Event event) {
        JsonNode value = event.value();
        return value != null && value.findPath("serializable").asBoolean();
    }

    private void suspect(Requests failing) {
        if (!thread.isShutdown()
                && suspects.add(failing.node())
                && earlyDumps.merge(failing.node(), 1, Integer::sum) <= EARLY_DUMPS_PER_NODE) {
            thread.execute(() -> dump(failing.node()::equals, "its " + failing.f() + " requests kept failing", false));
        }
    }

    /** A member is stuck if only the fault that started it was in force, the others serve, and it is far behind. */
    boolean isStuck(String node, Duration waited) {
        long from = recorder.timeNanos() - recoveryBound.toNanos();
        Capabilities nodes = cluster.capabilities();
        List<RecordedFault> recent =
                faults().stream().filter(fault -> fault.healedNanos() > from).toList();
        if (waited.compareTo(recoveryBound) < 0
                || nodes.pid(node).isEmpty()
                || recent.size() != 1
                || !recent.get(0).has(FaultTrait.CRASHES, FaultTrait.CHANGES_MEMBERS, FaultTrait.DAMAGES_FILES)
                || nodes.names().stream().anyMatch(other -> nodes.pid(other).isEmpty())) {
            return false;
        }
        boolean answers = nodes.nodes().answers(node, CLOSE_WITHIN);
        long lag = answers ? cluster.state().lags().getOrDefault(node, 0L) : 0;
        if ((answers && lag < LAG_MIN)
                || IntStream.range(0, WRITE_ATTEMPTS)
                        .noneMatch(attempt -> cluster.nodes().stream()
                                .anyMatch(other ->
                                        !other.equals(node) && nodes.writes().takesWrites(other)))) {
            return false;
        }
        ObjectNode note =
                JsonNodeFactory.instance.objectNode().put("node", node).put("waitedMillis", recoveryBound.toMillis());
        record(LivenessNotes.STUCK_MEMBER, answers ? note.put("lag", lag) : note);
        dumpAtEnd(node + " never caught up");
        return true;
    }

    /** Returns whether a member is stuck, which no further fault should disturb. */
    public boolean hasStuckMember() {
        return !cluster.capabilities().get(StuckMembers.class).isEmpty();
    }

    /** Has {@link #beforeStop} dump all nodes, since one node may hang because of another. The first reason counts. */
    public void dumpAtEnd(String reason) {
        if (reasonAtEnd == null) reasonAtEnd = reason;
    }

    /** Takes the dumps that had to wait until no request is left. Go shows its stacks only as it exits. */
    public void beforeStop() {
        stalls.finish();
        synchronized (recorder) {
            hung.stream()
                    .findFirst()
                    .ifPresent(failing -> dumpAtEnd(
                            "the " + failing.f() + " requests of " + failing.node() + " failed until the end"));
        }
        String reason = reasonAtEnd;
        if (reason != null) dump(node -> true, reason, true);
    }

    /** Dumps the nodes side by side, so that none has reacted to the end of another. */
    void dump(Predicate<String> nodes, String reason, boolean mayDisturb) {
        Map<String, CompletableFuture<String>> texts = new LinkedHashMap<>();
        cluster.runningNodes().stream()
                .filter(node -> nodes.test(node.name()))
                .forEach(node -> texts.put(
                        node.name(),
                        CompletableFuture.supplyAsync(
                                () -> StackDump.of(node, profile.stacks(), mayDisturb),
                                task -> Daemons.start("stack-dump-" + node.name(), task))));
        Map<String, ThreadDump> threads = new LinkedHashMap<>();
        texts.forEach((node, text) -> threads.put(node, new ThreadDump(text.join(), logFormat)));
        threads.forEach((node, own) -> {
            ObjectNode note =
                    JsonNodeFactory.instance.objectNode().put("node", node).put("reason", reason);
            own.summarizeIn(
                    note,
                    threads.values().stream()
                            .filter(other -> !other.equals(own))
                            .toList());
            write(node, Objects.requireNonNull(texts.get(node)).join(), note);
        });
    }

    private void write(String node, String stacks, ObjectNode note) {
        String file = DIRECTORY + "/" + node + "-" + dumps.merge(node, 1, Integer::sum) + ".txt";
        try {
            Files.createDirectories(directory.resolve(DIRECTORY));
            Artifacts.replace(directory.resolve(file), stacks);
            note.put("file", file);
        } catch (IOException e) {
            note.put("error", e.toString());
        }
        record(LivenessNotes.STACK_DUMP, note);
    }

    /** Waits for a dump that is under way, and records nothing afterwards. */
    @Override
    public void close() {
        stalls.finish();
        synchronized (recorder) {
            thread.shutdownNow();
            samples.shutdown();
        }
        Waits.unlessInterrupted(() -> thread.awaitTermination(CLOSE_WITHIN.toSeconds(), TimeUnit.SECONDS));
        synchronized (recorder) {
            closed = true;
        }
    }
}
