package io.minos.scenarios.sim;

import io.minos.format.Key;
import io.minos.format.Mapping;
import io.minos.format.Section;
import io.minos.format.Types;
import io.minos.format.ValueType;
import io.minos.node.sim.WorldOptions;
import io.minos.scenarios.scenario.Components;
import io.minos.scenarios.scenario.Scenario;
import java.time.Duration;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiConsumer;

/**
 * The section {@code simulation} of a scenario file. Each of the four maps has the options of one part of
 * {@link WorldOptions} that differ from what the cluster's flags and disk say, by the names of their keys.
 */
record SimulationSection(
        Map<String, Object> network,
        Map<String, Object> disk,
        Map<String, Object> clocks,
        Map<String, Object> node,
        Duration settleWithin,
        int leases,
        int users,
        Duration askProgressEvery,
        long operationsMax,
        int extensionsMax) {
    private static final WorldOptions QUIET = WorldOptions.quiet(1);
    private static final ValueType<Long> NANOS = Types.DURATION.map(Duration::toNanos, Duration::ofNanos);
    private static final ValueType<Integer> BYTES = Types.SIZE
            .check(bytes -> bytes <= Integer.MAX_VALUE, "is too large")
            .map(Long::intValue, Integer::longValue);
    private static final ValueType<Double> FRACTION = Types.number(0, 1);
    private static final ValueType<Integer> COUNT =
            Types.integer(0, Integer.MAX_VALUE).checkedLater();

    private static final OptionGroup NETWORK = new OptionGroup("network", QUIET.net())
            .option("latencyMin", NANOS, "Every message takes at least this long.")
            .option("latencyMean", NANOS, "Each message takes a random further time with this mean.")
            .option(
                    "shape",
                    Types.choice(
                            List.of(WorldOptions.Net.Shape.values()),
                            shape -> shape.name().toLowerCase(Locale.ROOT).replace('_', '-')),
                    "The further time has this distribution.")
            .option("loss", FRACTION, "This fraction of the messages between nodes is lost, even without a fault.")
            .option("duplication", FRACTION, "This fraction of the messages between nodes arrives twice.")
            .option("ordered", Types.BOOLEAN, "The messages from one node to another arrive in order, as with TCP.");
    private static final OptionGroup DISK = new OptionGroup("disk", QUIET.disk())
            .option("syncMean", NANOS, "A sync takes a random time with this mean.")
            .option("capacity", Types.SIZE, "Each node's disk holds this much of its log. With 0, it never fills.")
            .byDefault("`cluster.disk`");
    private static final OptionGroup CLOCKS = new OptionGroup("clocks", QUIET.clocks())
            .option(
                    "driftMax",
                    FRACTION,
                    "Each node's clock runs fast or slow by up to this fraction. 0.001 means 1 ms per second.")
            .option("wakeMax", NANOS, "A node that has work to do begins it after a random delay of up to this time.");
    private static final OptionGroup NODE = new OptionGroup("node", QUIET.node())
            .atLeast(1, "tick", NANOS, "Raft counts time in ticks of this length.")
            .option(
                    "electionTicks",
                    Types.INTEGER,
                    "A follower may start an election after this many ticks without a"
                            + " message from its leader. It must be more than `heartbeatTicks`.")
            .atLeast(
                    1,
                    "electionSpreadTicks",
                    Types.INTEGER,
                    "A follower adds a random wait of fewer ticks than this, so that elections do not collide.")
            .atLeast(1, "heartbeatTicks", Types.INTEGER, "The leader sends a heartbeat after this many ticks.")
            .atLeast(
                    1,
                    "requestTimeout",
                    NANOS,
                    "A node gives up a request after this time, and its outcome is then indeterminate.")
            .option(
                    "quotaBytes",
                    Types.LONG,
                    "A node refuses writes once its data exceeds this many bytes. A negative number means no quota.")
            .atLeast(1, "snapshotCount", Types.LONG, "A node takes a snapshot after it has applied this many entries.")
            .atLeast(
                    0,
                    "catchUpEntries",
                    Types.INTEGER,
                    "A node keeps this many entries from before its snapshot, for slow followers.")
            .atLeast(1, "snapshotPart", BYTES, "The leader sends a snapshot in parts of this size.")
            .atLeast(1, "appendMax", BYTES, "One append message has entries up to this size, but at least one entry.")
            .atLeast(
                    1,
                    "inflightMax",
                    Types.INTEGER,
                    "The leader sends a follower at most this many appends that it has not acknowledged.")
            .atLeast(
                    1,
                    "watchFragment",
                    BYTES,
                    "A node splits a watch response of more than this size, if the watch allows fragments.")
            .atLeast(
                    1,
                    "watchProgress",
                    NANOS,
                    "A watch that asked for progress notifications gets one after this time without an event.")
            .atLeast(
                    0,
                    "compactRetention",
                    Types.LONG,
                    "The nodes compact by themselves, and keep this many revisions. With 0, they do not.");

    static final Section<SimulationSection> SECTION = new Section<>("simulation", SimulationSection::read);
    private static final Key<Map<String, Object>> OF_NETWORK = SECTION.key(
                    "network", NETWORK.section, "These keys describe the network apart from faults.")
            .orElse(Map.of())
            .from(SimulationSection::network);
    private static final Key<Map<String, Object>> OF_DISK = SECTION.key(
                    "disk", DISK.section, "These keys describe each node's disk.")
            .orElse(Map.of())
            .from(SimulationSection::disk);
    private static final Key<Map<String, Object>> OF_CLOCKS = SECTION.key(
                    "clocks", CLOCKS.section, "These keys describe each node's clock and scheduler.")
            .orElse(Map.of())
            .from(SimulationSection::clocks);
    private static final Key<Map<String, Object>> OF_NODE = SECTION.key(
                    "node",
                    NODE.section,
                    "These keys are settings of the reference node. They override what `cluster.flags` set.")
            .orElse(Map.of())
            .from(SimulationSection::node);
    private static final Key<Duration> SETTLE_WITHIN = SECTION.key(
                    "settleWithin",
                    Types.DURATION,
                    "After the faults,"
                            + " the healed majority has this long to elect a leader, commit, deliver every watch event and converge.")
            .orElse(Duration.ofSeconds(60))
            .from(SimulationSection::settleWithin)
            .always();
    private static final Key<Integer> LEASES = SECTION.key(
                    "leases", COUNT, "This many further clients each hold a" + " lease with keys attached to it.")
            .orElse(0)
            .from(SimulationSection::leases)
            .always();
    private static final Key<Integer> USERS = SECTION.key(
                    "users",
                    COUNT,
                    "This many further clients log in as users"
                            + " whose permissions change during the run. With 0, only the workload `auth` turns authentication on.")
            .orElse(0)
            .from(SimulationSection::users)
            .always();
    private static final Key<Duration> ASK_PROGRESS_EVERY = SECTION.key(
                    "askProgressEvery",
                    Types.DURATION,
                    "Clients that watch ask for a progress notification this often. With `0s`, they never ask.")
            .orElse(Duration.ZERO)
            .from(SimulationSection::askProgressEvery)
            .always();
    private static final Key<Long> OPERATIONS_MAX = SECTION.key(
                    "operationsMax", Types.atLeast(1).checkedLater(), "The load ends early after this many operations.")
            .orElse(SimulatedScenario.WITHOUT_END, "no limit")
            .from(SimulationSection::operationsMax);
    private static final Key<Integer> EXTENSIONS_MAX = SECTION.key(
                    "extensionsMax",
                    Types.integer(0, SimulatedScenario.EXTENSIONS_LIMIT).checkedLater(),
                    "While a check lacks evidence, the load's duration is doubled, at most this many times.")
            .orElse(0)
            .from(SimulationSection::extensionsMax);

    private static SimulationSection read(Mapping section) {
        return new SimulationSection(
                section.get(OF_NETWORK),
                section.get(OF_DISK),
                section.get(OF_CLOCKS),
                section.get(OF_NODE),
                section.get(SETTLE_WITHIN),
                section.get(LEASES),
                section.get(USERS),
                section.get(ASK_PROGRESS_EVERY),
                section.get(OPERATIONS_MAX),
                section.get(EXTENSIONS_MAX));
    }

    static SimulationSection of(SimulatedScenario simulated) {
        WorldOptions base = EtcdFlags.world(simulated.scenario().cluster());
        WorldOptions world = simulated.world();
        return new SimulationSection(
                NETWORK.changes(base.net(), world.net()),
                DISK.changes(base.disk(), world.disk()),
                CLOCKS.changes(base.clocks(), world.clocks()),
                NODE.changes(base.node(), world.node()),
                simulated.settleWithin(),
                simulated.leases(),
                simulated.users(),
                simulated.askProgressEvery(),
                simulated.operationsMax(),
                simulated.extensionsMax());
    }

    /** Returns all options of a world as a file would have them, by group. */
    static Map<String, Map<String, Object>> groups(WorldOptions world) {
        Map<String, Map<String, Object>> groups = new LinkedHashMap<>();
        BiConsumer<OptionGroup, Record> add =
                (group, part) -> groups.put(group.section.name(), group.section.write(group.values(part), false));
        add.accept(NETWORK, world.net());
        add.accept(DISK, world.disk());
        add.accept(CLOCKS, world.clocks());
        add.accept(NODE, world.node());
        return groups;
    }

    /** @param base has the options that the section does not state */
    static SimulatedScenario read(Mapping section, Scenario scenario, WorldOptions base) {
        SimulationSection stated = read(section);
        WorldOptions.Node node = section.at(OF_NODE).checked(() -> NODE.changed(base.node(), stated.node));
        if (node.electionTicks() <= node.heartbeatTicks()) {
            throw section.wrong(OF_NODE, "electionTicks must be more than heartbeatTicks");
        }
        var world = new WorldOptions(
                base.members(),
                NETWORK.changed(base.net(), stated.network),
                DISK.changed(base.disk(), stated.disk),
                CLOCKS.changed(base.clocks(), stated.clocks),
                node);
        return section.place()
                .checked(() -> new SimulatedScenario(
                        scenario,
                        world,
                        stated.settleWithin,
                        stated.leases,
                        stated.users,
                        stated.askProgressEvery,
                        stated.operationsMax,
                        stated.extensionsMax));
    }

    /** Declares a key for each component of a record. A key has the component's name, perhaps without "Bytes". */
    private static final class OptionGroup {
        final Section<Map<String, Object>> section;
        private final Record quiet;
        private final Map<String, Integer> minima = new HashMap<>();

        OptionGroup(String name, Record quiet) {
            this.quiet = quiet;
            section = new Section<>(name, given -> {
                Map<String, Object> stated = new HashMap<>();
                given.given().forEach(key -> given.find(key).ifPresent(value -> stated.put(key.name(), value)));
                return stated;
            });
        }

        @SuppressWarnings("unchecked") // A key's type is that of its component.
        <V> OptionGroup option(String name, ValueType<V> type, String meaning) {
            V usual = (V) Components.of(quiet).entrySet().stream()
                    .filter(component -> names(component.getKey(), name))
                    .findFirst()
                    .orElseThrow()
                    .getValue();
            section.key(name, type, meaning)
                    .orElse(usual)
                    .fromOptional(all -> Optional.ofNullable((V) all.get(name)))
                    .always();
            return this;
        }

        /** A replica would refuse a smaller value only when the world begins. A flag can cause one too. */
        OptionGroup atLeast(int min, String name, ValueType<? extends Number> type, String meaning) {
            minima.put(name, min);
            return option(
                    name,
                    type.described(
                            type.description() + (min > 0 ? ", above 0" : ", at least 0"), Map.of("minimum", min)),
                    meaning);
        }

        /** Describes the default of the last key. */
        OptionGroup byDefault(String inWords) {
            ((Section<?>.Declaration<?>) section.keys().get(section.keys().size() - 1)).byDefault(inWords);
            return this;
        }

        private static boolean names(String component, String key) {
            return key.equals(component) || key.equals(component.replace("Bytes", ""));
        }

        private String keyOf(String component) {
            return section.keys().stream()
                    .map(Key::name)
                    .filter(key -> names(component, key))
                    .findFirst()
                    .orElseThrow();
        }

        Map<String, Object> values(Record part) {
            Map<String, Object> values = new HashMap<>();
            Components.of(part).forEach((component, value) -> values.put(keyOf(component), value));
            return values;
        }

        Map<String, Object> changes(Record base, Record changed) {
            Map<String, Object> values = values(changed);
            values.entrySet().removeAll(values(base).entrySet());
            return values;
        }

        <R extends Record> R changed(R base, Map<String, Object> changes) {
            return Components.changed(base, (component, otherwise) -> {
                String key = keyOf(component);
                Object value = changes.getOrDefault(key, otherwise);
                if (minima.containsKey(key) && ((Number) value).longValue() < minima.get(key)) {
                    throw new IllegalArgumentException(key + " is too small");
                }
                return value;
            });
        }
    }
}
