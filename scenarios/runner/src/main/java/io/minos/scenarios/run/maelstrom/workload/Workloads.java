package io.minos.scenarios.run.maelstrom.workload;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;

/** All workloads, by Maelstrom's names. */
public final class Workloads {
    /** The one that takes a {@link Topology}. */
    public static final String BROADCAST = "broadcast";

    private static final Map<String, Function<WorkloadOptions, Workload>> ALL = new TreeMap<>(Map.of(
            "echo",
            options -> new Answers.Echoes(new AtomicInteger()),
            "unique-ids",
            options -> new Answers.Ids(),
            BROADCAST,
            options -> Elements.ofBroadcast(options.topology()),
            "g-set",
            options -> Elements.ofSet(),
            "g-counter",
            options -> new Additions(0),
            "pn-counter",
            options -> new Additions(-5),
            "lin-kv",
            options -> new Registers(),
            "txn-list-append",
            options -> Transactions.of("list-append", "append", options),
            "txn-rw-register",
            options -> Transactions.of("rw-register", "w", options),
            "kafka",
            Logs::new));

    private Workloads() {}

    public static List<String> names() {
        return List.copyOf(ALL.keySet());
    }

    /** A new one; empty: none is called so. */
    public static Optional<Workload> named(String name) {
        return named(name, WorkloadOptions.DEFAULT);
    }

    public static Optional<Workload> named(String name, WorkloadOptions options) {
        return Optional.ofNullable(ALL.get(name)).map(workload -> workload.apply(options));
    }
}
