package io.minos.scenarios.shrink;

import io.minos.checker.workload.WorkloadDefinition;
import io.minos.nemesis.fault.FaultSpec;
import io.minos.scenarios.scenario.Components;
import io.minos.scenarios.scenario.Hosts;
import io.minos.scenarios.scenario.Scenario;
import io.minos.scenarios.scenario.compose.ComposeSection;
import io.minos.scenarios.scenario.section.StoreAge;
import java.nio.file.Files;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The ways to make a scenario smaller that need no knowledge of its run. The simulator's shrinker and that of real runs
 * share them. Each method returns valid scenarios that differ from the given one, the boldest first.
 */
public final class ScenarioReductions {
    private static final Pattern NODE = Pattern.compile("\\bn(\\d+)\\b");
    private static final double RATE_MIN = 1;

    private ScenarioReductions() {}

    /** Without all, without either half, without each quarter, … without each one: delta debugging's complements. */
    public static List<Scenario> fewerFaults(Scenario scenario) {
        return with(scenario, "faults", complements(scenario.faults()).stream());
    }

    static <T> List<List<T>> complements(List<T> all) {
        List<List<T>> complements = new ArrayList<>();
        for (int chunk = all.size(); chunk >= 1; chunk = chunk == 1 ? 0 : (chunk + 1) / 2) {
            for (int from = 0; from < all.size(); from += chunk) {
                List<T> rest = new ArrayList<>(all);
                rest.subList(from, Math.min(all.size(), from + chunk)).clear();
                complements.add(rest);
            }
        }
        return complements;
    }

    /** One fault at a time lasts half as long, but no less than {@code shortest}. */
    public static List<Scenario> shorterFaults(Scenario scenario, Duration shortest) {
        List<FaultSpec> faults = scenario.faults();
        return with(
                scenario,
                "faults",
                IntStream.range(0, faults.size())
                        .filter(i -> faults.get(i).duration().compareTo(shortest) > 0)
                        .mapToObj(i -> {
                            List<FaultSpec> all = new ArrayList<>(faults);
                            long half = Math.max(
                                    shortest.toMillis(),
                                    faults.get(i).duration().toMillis() / 2);
                            all.set(i, changed(faults.get(i), Map.of("duration", Duration.ofMillis(half))));
                            return all;
                        }));
    }

    /** Without one workload at a time. */
    public static List<Scenario> fewerWorkloads(Scenario scenario) {
        List<WorkloadDefinition> all = scenario.workloads();
        return with(
                scenario,
                "workloads",
                all.stream()
                        .map(dropped -> all.stream()
                                .filter(other -> !other.equals(dropped))
                                .toList()));
    }

    /** With one workload at a time replaced by each of its variants. */
    public static List<Scenario> otherWorkloads(
            Scenario scenario, Function<WorkloadDefinition, Stream<WorkloadDefinition>> variants) {
        List<WorkloadDefinition> all = scenario.workloads();
        return with(
                scenario,
                "workloads",
                all.stream()
                        .flatMap(replaced -> variants.apply(replaced)
                                .map(variant -> all.stream()
                                        .map(other -> other.equals(replaced) ? variant : other)
                                        .toList())));
    }

    public static List<Scenario> fewerClients(Scenario scenario) {
        int clients = scenario.concurrency();
        return with(
                scenario, "concurrency", Stream.of(1, clients / 2, clients - 1).distinct());
    }

    public static List<Scenario> lowerRate(Scenario scenario) {
        double half = Math.max(RATE_MIN, Math.floor(scenario.rate() / 2));
        return with(scenario, "rate", Stream.of(half).filter(rate -> rate < scenario.rate()));
    }

    public static List<Scenario> noCompaction(Scenario scenario) {
        return with(scenario, "compactEvery", Stream.of(Duration.ZERO));
    }

    /** On one, three or five nodes. Faults that name a node that is gone are dropped with it. */
    public static List<Scenario> fewerNodes(Scenario scenario) {
        boolean isFixed = scenario.cluster()
                .target()
                .file()
                .filter(file -> !scenario.cluster().isMaelstrom() && Files.exists(file.path()))
                .flatMap(ComposeSection::in)
                .isPresent();
        return Stream.of(1, 3, 5)
                .filter(nodes -> !isFixed && nodes < scenario.cluster().nodes())
                .flatMap(nodes -> onNodes(scenario, nodes).stream())
                .toList();
    }

    private static Optional<Scenario> onNodes(Scenario scenario, int nodes) {
        List<FaultSpec> faults = scenario.faults().stream()
                .filter(fault -> namedNodes(fault).noneMatch(number -> number > nodes))
                .toList();
        Optional<Hosts> hosts = scenario.cluster()
                .hosts()
                .map(all -> all.areNamespaces() ? all : new Hosts(all.places().subList(0, nodes)));
        return copy(scenario.cluster(), Map.of("nodes", nodes, "hosts", hosts))
                .flatMap(cluster -> copy(
                        scenario,
                        Map.of(
                                "cluster",
                                cluster,
                                "faults",
                                faults,
                                "age",
                                scenario.aged() ? StoreAge.AGED_IN_RUN : StoreAge.EMPTY)));
    }

    private static Stream<Integer> namedNodes(FaultSpec fault) {
        return Stream.concat(fault.namedNodes().stream(), fault.target().named())
                .flatMap(name -> NODE.matcher(name).results())
                .map(found -> Integer.valueOf(found.group(1)));
    }

    /** Without the flags of these names. */
    public static List<Scenario> withoutFlags(Scenario scenario, Collection<String> names) {
        Map<String, String> rest = new TreeMap<>(scenario.cluster().flags());
        rest.keySet().removeAll(names);
        return withCluster(scenario, "flags", rest);
    }

    static List<Scenario> withCluster(Scenario scenario, String component, Object value) {
        return with(scenario, "cluster", copy(scenario.cluster(), Map.of(component, value)).stream());
    }

    static List<Scenario> with(Scenario scenario, String component, Stream<?> values) {
        return values.flatMap(value -> copy(scenario, Map.of(component, value)).stream())
                .filter(copy -> !copy.equals(scenario))
                .toList();
    }

    /**
     * Returns a copy of a record with other values for the named components, or nothing if its constructor refuses
     * them. Going by name, a reduction keeps the components that it does not know of.
     */
    public static <R extends Record> Optional<R> copy(R record, Map<String, ?> changes) {
        if (!Components.of(record).keySet().containsAll(changes.keySet())) {
            throw new IllegalArgumentException(
                    record.getClass().getSimpleName() + " has not all of " + changes.keySet());
        }
        try {
            return Optional.of(
                    Components.changed(record, (name, value) -> changes.containsKey(name) ? changes.get(name) : value));
        } catch (IllegalArgumentException refused) {
            return Optional.empty();
        }
    }

    /** As {@link #copy}, for changes that are always allowed. */
    static <R extends Record> R changed(R record, Map<String, ?> changes) {
        return copy(record, changes).orElseThrow(() -> new IllegalStateException(record + " refuses " + changes));
    }
}
