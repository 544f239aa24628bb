package io.minos.scenarios.bench;

import com.sun.management.OperatingSystemMXBean;
import io.minos.checker.history.History;
import io.minos.checker.history.txn.Names;
import io.minos.checker.history.txn.Txns;
import io.minos.checker.history.txn.TxnsBuilder;
import io.minos.checker.linear.Budget;
import io.minos.checker.rule.txn.TxnsCheck;
import io.minos.checker.txn.ConsistencyModel;
import io.minos.checker.verdict.CheckResult;
import io.minos.checker.verdict.Verdict;
import io.minos.scenarios.bench.IsolatedStore.Kind;
import io.minos.scenarios.bench.IsolatedStore.SimulatedTxn;
import java.io.IOException;
import java.io.PrintWriter;
import java.lang.management.ManagementFactory;
import java.lang.management.MemoryPoolMXBean;
import java.lang.management.MemoryType;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.NavigableMap;
import java.util.OptionalInt;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Measures the check of each isolation level on register transactions from a simulated store of that level.
 *
 * @param transactions that commit in each history; empty: a million, and 10,000 where the level needs a search
 * @param limit of the time for one history
 */
public record IsolationBench(OptionalInt transactions, Duration limit, long seed) {
    private static final int POLYNOMIAL_SIZE = 1_000_000;
    private static final int SEARCHED_SIZE = 10_000;
    /** So many transactions suffice to show that a store lacks the next stronger level. */
    private static final int SAMPLE_SIZE = 2_000;

    private static final double NANOS = 1e9;
    private static final Names NAMES = new Names() {
        @Override
        public String key(int key) {
            return "k" + key;
        }
    };

    /** Returns the levels for which there is a store. */
    public static List<ConsistencyModel> levels() {
        return Stream.of(Kind.values()).map(kind -> kind.level).toList();
    }

    /** Prints a table, and returns whether no history got a wrong verdict. */
    public boolean run(List<ConsistencyModel> levels, Consumer<String> out) {
        out.accept("level               transactions  result            wall s  processor s  heap MiB  "
                + "the store violates");
        boolean right = true;
        for (ConsistencyModel level : levels) {
            right &= measure(kind(level), out);
        }
        return right;
    }

    private static Kind kind(ConsistencyModel level) {
        return Kind.values()[levels().indexOf(level)];
    }

    private int size(Kind kind) {
        return transactions.orElse(kind == Kind.SNAPSHOT_ISOLATION ? SEARCHED_SIZE : POLYNOMIAL_SIZE);
    }

    private boolean measure(Kind kind, Consumer<String> out) {
        Txns txns = history(kind, size(kind));
        System.gc();
        List<MemoryPoolMXBean> heap = ManagementFactory.getMemoryPoolMXBeans().stream()
                .filter(pool -> pool.getType() == MemoryType.HEAP)
                .toList();
        heap.forEach(MemoryPoolMXBean::resetPeakUsage);
        OperatingSystemMXBean system = ManagementFactory.getPlatformMXBean(OperatingSystemMXBean.class);
        long processorBefore = system.getProcessCpuTime();
        long before = System.nanoTime();
        CheckResult result = check(txns, kind.level);
        double seconds = (System.nanoTime() - before) / NANOS;
        double processorSeconds = (system.getProcessCpuTime() - processorBefore) / NANOS;
        long heapBytes =
                heap.stream().mapToLong(pool -> pool.getPeakUsage().getUsed()).sum();
        CheckResult stronger = check(history(kind, Math.min(SAMPLE_SIZE, size(kind))), kind.stronger);
        boolean valid = result.verdict() == Verdict.VALID;
        out.accept(String.format(
                Locale.ROOT,
                "%-19s %,12d  %-16s %7.1f  %11.1f  %,8d  %s",
                kind.level,
                size(kind),
                valid ? result.passed() : result.verdict(),
                seconds,
                processorSeconds,
                heapBytes >> 20,
                stronger.anomalies().isEmpty()
                        ? "-"
                        : kind.stronger + " (" + stronger.anomalies().get(0).kind() + ")"));
        if (!valid) out.accept("  " + result.reason());
        return result.verdict() != Verdict.INVALID;
    }

    private CheckResult check(Txns txns, ConsistencyModel level) {
        long wordsMax = Runtime.getRuntime().maxMemory() / Long.BYTES / 4;
        Budget budget = new Budget(System::nanoTime, limit.toNanos(), wordsMax);
        return new TxnsCheck("rw-register", txns, level).check(History.of(List.of()), budget);
    }

    private Txns history(Kind kind, int size) {
        TxnsBuilder builder = new TxnsBuilder();
        new IsolatedStore(kind, seed).run(size, txn -> {
            builder.begin(
                    txn.id,
                    txn.client,
                    txn.invoked,
                    txn.returned,
                    txn.committed ? Txns.Outcome.OK : Txns.Outcome.FAIL,
                    0);
            for (int i = 0; i < IsolatedStore.OPERATIONS; i++) {
                if (txn.writes[i]) builder.write(txn.keys[i], txn.values[i]);
                else if (txn.committed) builder.read(txn.keys[i], txn.values[i], 0);
            }
        });
        return builder.build(NAMES);
    }

    /** Writes the history that {@link #run} measures for a level in Jepsen's EDN, which other checkers read. */
    public void export(ConsistencyModel level, Path file) throws IOException {
        try (PrintWriter out = new PrintWriter(Files.newBufferedWriter(file))) {
            NavigableMap<Long, String> events = new TreeMap<>();
            new IsolatedStore(kind(level), seed).run(size(kind(level)), txn -> {
                events.put(txn.invoked, event(txn, txn.invoked, "invoke"));
                events.put(txn.returned, event(txn, txn.returned, txn.committed ? "ok" : "fail"));
                NavigableMap<Long, String> past = events.headMap(txn.invoked, true);
                past.values().forEach(out::println);
                past.clear();
            });
            events.values().forEach(out::println);
            if (out.checkError()) throw new IOException(file + " could not be written to its end");
        }
    }

    private static String event(SimulatedTxn txn, long index, String type) {
        String operations = IntStream.range(0, IsolatedStore.OPERATIONS)
                .mapToObj(i -> {
                    boolean known = txn.writes[i] || (type.equals("ok") && txn.values[i] != Txns.NIL);
                    return (txn.writes[i] ? "[:w " : "[:r ") + txn.keys[i] + " " + (known ? txn.values[i] : "nil")
                            + "]";
                })
                .collect(Collectors.joining(" "));
        return "{:index " + index + " :type :" + type + " :process " + txn.client + " :f :txn :value [" + operations
                + "]}";
    }
}
