package io.minos.scenarios.bench;

import io.minos.checker.history.txn.Txns;
import io.minos.checker.txn.ConsistencyModel;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Deque;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/**
 * A simulated multi-version store of registers that has one isolation level and no stronger one. It keeps all versions
 * in commit order, and the level decides which of them a read may see. Clients always see their own commits.
 */
final class IsolatedStore {
    static final int OPERATIONS = 8;
    private static final int CLIENTS = 20;
    private static final int REPLICAS = 5;
    private static final int KEYS = 10_000;
    /** Half of a transaction's operations are on one of these groups of keys, so that transactions overlap. */
    private static final int HOT_GROUPS = 64;

    private static final int GROUP_KEYS = 8;
    private static final int LAG_COMMITS_MAX = 40;
    private static final int RAMP_LAG_COMMITS_MAX = 400;
    private static final int COMMITS_PER_GOSSIP = 50;

    /** A store's level, and the next stronger one, which its histories violate. */
    enum Kind {
        /** Each read sees the commits up to a point of its own, which lags and never goes back in a transaction. */
        READ_COMMITTED(ConsistencyModel.READ_COMMITTED, ConsistencyModel.READ_ATOMIC),
        /** Reads are stale independently, and are then repaired to show whole transactions, as in RAMP. */
        READ_ATOMIC(ConsistencyModel.READ_ATOMIC, ConsistencyModel.CAUSAL),
        /** Replicas commit by themselves and gossip their states, and the last writer wins. */
        CAUSAL(ConsistencyModel.CAUSAL, ConsistencyModel.PREFIX),
        /** A transaction reads a snapshot that lags, and the first committer wins. */
        SNAPSHOT_ISOLATION(ConsistencyModel.SNAPSHOT_ISOLATION, ConsistencyModel.SERIALIZABLE);

        final ConsistencyModel level;
        final ConsistencyModel stronger;

        Kind(ConsistencyModel level, ConsistencyModel stronger) {
            this.level = level;
            this.stronger = stronger;
        }
    }

    /** A transaction. Each of its writes has its id as the value. */
    static final class SimulatedTxn {
        final int id;
        final int client;
        final long invoked;
        final int[] keys = new int[OPERATIONS];
        final boolean[] writes = new boolean[OPERATIONS];
        final int[] values = new int[OPERATIONS];
        long returned = Txns.NEVER;
        boolean committed;
        private final int snapshot;

        private SimulatedTxn(int id, int client, long invoked, int snapshot) {
            this.id = id;
            this.client = client;
            this.invoked = invoked;
            this.snapshot = snapshot;
        }

        private boolean writesBefore(int operation, int key) {
            return IntStream.range(0, operation).anyMatch(earlier -> writes[earlier] && keys[earlier] == key);
        }
    }

    /** Commits are numbered from 1. The commit 0 is the initial state, which every read may see. */
    private record KeyVersion(int commit, int client, int value) {}

    private final Kind kind;
    private final SplittableRandom random;
    private final List<List<KeyVersion>> versions = new ArrayList<>();
    private final int[] lastCommits = new int[CLIENTS];
    /** For each replica, the last commit of each replica that it has received. */
    private final int[][] received = new int[REPLICAS][REPLICAS];

    private int commits;

    IsolatedStore(Kind kind, long seed) {
        this.kind = kind;
        random = new SplittableRandom(seed);
        for (int key = 0; key < KEYS; key++) {
            versions.add(new ArrayList<>(List.of(new KeyVersion(0, 0, Txns.NIL))));
        }
    }

    /** Runs until so many transactions have committed, and gives on all, also the aborted ones, by invocation. */
    void run(int transactions, Consumer<SimulatedTxn> history) {
        SimulatedTxn[] running = new SimulatedTxn[CLIENTS];
        Deque<SimulatedTxn> unreported = new ArrayDeque<>();
        long time = 0;
        int begun = 0;
        int open = 0;
        while (commits < transactions) {
            int client = random.nextInt(CLIENTS);
            if (running[client] != null) {
                finish(running[client]);
                running[client].returned = time++;
                running[client] = null;
                open--;
            } else if (commits + open < transactions) {
                running[client] = begin(++begun, client, time++);
                unreported.add(running[client]);
                open++;
            }
            while (!unreported.isEmpty() && unreported.getFirst().returned != Txns.NEVER) {
                history.accept(unreported.removeFirst());
            }
        }
    }

    private SimulatedTxn begin(int id, int client, long time) {
        int snapshot = Math.max(lastCommits[client], stalePoint(LAG_COMMITS_MAX));
        SimulatedTxn txn = new SimulatedTxn(id, client, time, snapshot);
        int group = random.nextInt(HOT_GROUPS) * GROUP_KEYS;
        for (int i = 0; i < OPERATIONS; i++) {
            txn.keys[i] = random.nextBoolean() ? group + random.nextInt(GROUP_KEYS) : random.nextInt(KEYS);
            txn.writes[i] = random.nextBoolean() && !txn.writesBefore(i, txn.keys[i]);
            txn.values[i] = id;
        }
        return txn;
    }

    private int stalePoint(int lagMax) {
        return Math.max(0, commits - random.nextInt(lagMax));
    }

    private void finish(SimulatedTxn txn) {
        int[] reads = IntStream.range(0, OPERATIONS)
                .filter(i -> !txn.writes[i] && !txn.writesBefore(i, txn.keys[i]))
                .toArray();
        KeyVersion[] seen = read(txn, Arrays.stream(reads).map(i -> txn.keys[i]).toArray());
        for (int i = 0; i < reads.length; i++) {
            txn.values[reads[i]] = seen[i].value();
        }
        int[] written = IntStream.range(0, OPERATIONS)
                .filter(i -> txn.writes[i])
                .map(i -> txn.keys[i])
                .toArray();
        txn.committed = kind != Kind.SNAPSHOT_ISOLATION
                || Arrays.stream(written)
                        .allMatch(key -> newest(key, any -> true).commit() <= txn.snapshot);
        if (txn.committed) commit(txn, written);
    }

    private KeyVersion[] read(SimulatedTxn txn, int[] keys) {
        KeyVersion[] seen = new KeyVersion[keys.length];
        int[] replica = received[txn.client % REPLICAS];
        int point = txn.snapshot;
        for (int i = 0; i < keys.length; i++) {
            if (kind == Kind.READ_COMMITTED) point = random.nextInt(point, commits + 1);
            if (kind == Kind.READ_ATOMIC) point = stalePoint(RAMP_LAG_COMMITS_MAX);
            int last = point;
            seen[i] = newest(
                    keys[i],
                    version -> kind == Kind.CAUSAL
                            ? version.commit() <= replica[version.client() % REPLICAS]
                            : version.commit() <= last || version.client() == txn.client);
        }
        if (kind == Kind.READ_ATOMIC) repair(keys, seen);
        return seen;
    }

    /** Moves reads forward until none misses a write of a transaction that another one has observed. */
    private void repair(int[] keys, KeyVersion[] seen) {
        Predicate<KeyVersion> observed = Arrays.asList(seen)::contains;
        KeyVersion[] before;
        do {
            before = seen.clone();
            for (int i = 0; i < keys.length; i++) {
                seen[i] = newest(keys[i], observed);
            }
        } while (!Arrays.equals(before, seen));
    }

    private KeyVersion newest(int key, Predicate<KeyVersion> visible) {
        List<KeyVersion> all = versions.get(key);
        int at = all.size() - 1;
        while (!visible.test(all.get(at))) at--;
        return all.get(at);
    }

    private void commit(SimulatedTxn txn, int[] written) {
        KeyVersion version = new KeyVersion(++commits, txn.client, txn.id);
        Arrays.stream(written).forEach(key -> versions.get(key).add(version));
        lastCommits[txn.client] = commits;
        received[txn.client % REPLICAS][txn.client % REPLICAS] = commits;
        if (commits % COMMITS_PER_GOSSIP == 0) {
            int[] from = received[random.nextInt(REPLICAS)];
            int[] to = received[random.nextInt(REPLICAS)];
            Arrays.setAll(to, origin -> Math.max(to[origin], from[origin]));
        }
    }
}
