package io.minos.scenarios.run.episode;

import com.fasterxml.jackson.databind.JsonNode;
import io.minos.checker.check.facts.Padding;
import io.minos.checker.history.Action;
import io.minos.checker.history.Event;
import io.minos.checker.history.F;
import io.minos.checker.history.Recorder;
import io.minos.checker.rule.register.RegisterWorkload;
import io.minos.checker.workload.shape.Shapes;
import io.minos.client.operation.Answer;
import io.minos.client.operation.Operation;
import io.minos.client.operation.Store;
import io.minos.nemesis.threads.Deadline;
import io.minos.scenarios.cluster.SystemUnderTest;
import io.minos.scenarios.run.recovery.ProbeClient;
import io.minos.scenarios.run.schedule.FaultScheduler;
import io.minos.scenarios.scenario.Scenario;
import io.minos.scenarios.scenario.section.Abort;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.OptionalLong;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.IntConsumer;

/** Lets episodes steer a generated load, which reports its responses here and asks for its rate. Thread-safe. */
public final class SteeredClients implements EpisodeClients, AutoCloseable {
    /** No workload reads or watches this key. */
    private static final String PADDED = "minos/padding";

    private static final int PADDING_BYTES_MIN = 64;
    private static final int PADDING_BYTES_MAX = 512 << 10;
    private static final Duration TIMEOUT = Duration.ofSeconds(3);
    private static final int KEYS_READ_BACK = 8;

    private final Scenario scenario;
    private final SystemUnderTest system;
    private final ProbeClient probes;
    private final Recorder recorder;
    private final List<String> registers;
    private final AtomicLong writes = new AtomicLong();
    private final Set<String> written = ConcurrentHashMap.newKeySet();
    private final Map<String, Store> connections = new ConcurrentHashMap<>();
    private volatile OptionalDouble pace = OptionalDouble.empty();
    private volatile IntConsumer spotReads = node -> {};
    private volatile OptionalLong failingSinceNanos = OptionalLong.empty();
    private String padding = "";
    /** The writes of padding that were sent since the last {@link #endPadding}, and those that were acknowledged. */
    private long paddingSent;

    private long paddingAcknowledged;

    public SteeredClients(Scenario scenario, SystemUnderTest system, ProbeClient probes, Recorder recorder) {
        this.scenario = scenario;
        this.recorder = recorder;
        this.system = system;
        this.probes = probes;
        registers = scenario.workloads(RegisterWorkload.class)
                .map(RegisterWorkload::prefix)
                .toList();
    }

    public void acknowledged(Action request) {
        if (request.readOnly()) return;
        writes.incrementAndGet();
        if (written.size() < KEYS_READ_BACK
                && request instanceof Action.OfKey one
                && registers.stream().anyMatch(one.key()::startsWith)) {
            written.add(one.key());
        }
    }

    /** @param load takes the index of a node, on any thread */
    public void readWith(IntConsumer load) {
        spotReads = load;
    }

    @Override
    public void readAt(String node) {
        int index = scenario.withClients(system.nodes()).indexOf(node);
        if (!isMeasured() && index >= 0) spotReads.accept(index);
    }

    @Override
    public void probedInVain(long sinceNanos) {
        failingSinceNanos = OptionalLong.of(sinceNanos);
    }

    public OptionalLong failingSinceNanos() {
        return failingSinceNanos;
    }

    public OptionalDouble rate() {
        return pace;
    }

    @Override
    public long writes() {
        return writes.get();
    }

    @Override
    public void pace(OptionalDouble perSecond) {
        pace = perSecond;
    }

    @Override
    public void scale(double factor) {
        if (!isMeasured()) pace = OptionalDouble.of(factor == 0 ? 0 : factor * scenario.rate());
    }

    /** A pause of the writes would count as an outage. */
    private boolean isMeasured() {
        return scenario.hasLimits() || !scenario.experiment().abort().equals(Abort.NEVER);
    }

    /** A store with etcd's alarms gets a compare-and-set that fails, which fills its log and not its quota. */
    @Override
    public synchronized int pad(String node) {
        if (padding.isEmpty()) {
            int accepted =
                    system.capability(Shapes.class).map(Shapes::valueBytes).orElse(0);
            padding = new SplittableRandom(0)
                    .ints(Math.max(PADDING_BYTES_MIN, Math.min(PADDING_BYTES_MAX, accepted)), 'a', 'z' + 1)
                    .collect(StringBuilder::new, StringBuilder::appendCodePoint, StringBuilder::append)
                    .toString();
        }
        boolean makesRevision = !system.answers(F.ALARMS);
        Operation request = Operation.request(
                makesRevision ? new Action.Write(PADDED, padding) : new Action.Cas(PADDED, "never", padding));
        if (system.answers(request)) {
            if (makesRevision && paddingSent++ == 0) record(Padding.BEGINS, Padding.beginning(PADDED));
            if (ask(node, request).isPresent()) {
                if (makesRevision) paddingAcknowledged++;
                return padding.length();
            }
        }
        close();
        Deadline.pause(ProbeClient.REST_MILLIS);
        return 0;
    }

    @Override
    public synchronized void endPadding() {
        if (paddingSent == 0) return;
        record(Padding.ENDS, Padding.ending(PADDED, paddingAcknowledged, paddingSent - paddingAcknowledged));
        paddingSent = 0;
        paddingAcknowledged = 0;
    }

    private Optional<Answer> ask(String node, Operation request) {
        return connections
                .computeIfAbsent(node, to -> system.connectDirectly(to, TIMEOUT))
                .perform(request)
                .join()
                .success();
    }

    @Override
    public NodeComparison.Result compareNodes(FaultScheduler scheduler) {
        if (isMeasured() || !NodeComparison.applies(scenario, system)) return NodeComparison.NONE;
        pace = OptionalDouble.of(0);
        try {
            return new NodeComparison(scenario, system.nodes(), this::ask).perform(scheduler);
        } finally {
            pace = OptionalDouble.empty();
            close();
        }
    }

    private void record(String f, JsonNode value) {
        recorder.record(Event.RUNNER, null, Event.Type.INFO, f, value, null, null);
    }

    @Override
    public void readBack(String node) {
        close();
        for (String key : List.copyOf(written)) {
            if (probes.askDirectly(node, Operation.request(new Action.Read(key)))
                    .isEmpty()) break;
        }
        written.clear();
        probes.hangUp();
    }

    @Override
    public void close() {
        connections.values().forEach(Store::disconnect);
        connections.clear();
    }
}
