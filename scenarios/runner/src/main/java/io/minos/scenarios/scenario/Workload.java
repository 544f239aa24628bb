package io.minos.scenarios.scenario;

import io.minos.checker.history.ApiCall;
import io.minos.checker.history.F;
import io.minos.scenarios.generator.BankGenerator;
import io.minos.scenarios.generator.CounterGenerator;
import io.minos.scenarios.generator.Generator;
import io.minos.scenarios.generator.LastingKeysGenerator;
import io.minos.scenarios.generator.LeaseGenerator;
import io.minos.scenarios.generator.ListAppendGenerator;
import io.minos.scenarios.generator.LockGenerator;
import io.minos.scenarios.generator.LongForkGenerator;
import io.minos.scenarios.generator.ReadThenWrite;
import io.minos.scenarios.generator.RegisterGenerator;
import io.minos.scenarios.generator.SetGenerator;
import io.minos.scenarios.generator.TxnGenerator;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * What clients do, with its parameters: the components of its record, by the same names in a scenario file. The constructor without
 * arguments has their defaults. Each kind has key prefixes of its own.
 */
public sealed interface Workload {
    /** As scenario files name it: its record without "Workload", in small letters with hyphens. */
    default String kind() {
        return getClass().getSimpleName().replace("Workload", "").replaceAll("(?<=.)(?=[A-Z])", "-").toLowerCase(Locale.ROOT);
    }

    /**
     * The operations that it needs, by their names in the history. A store that does not answer all of them is judged without it. Others that it
     * has, such as a register's deletes, are not asked of a store that does not answer them.
     */
    List<String> asks();

    /** Returns the operations that keep it from running on a store which supports these; none if it can run. */
    default List<String> missing(Predicate<String> supports) {
        return asks().stream().filter(supports.negate()).toList();
    }

    /** Returns whether the workload {@code watch} can follow its keys. The services make keys of their own. */
    default boolean isWatchable() {
        return this instanceof Writing && !(this instanceof OfService);
    }

    /** The same with less to do, for whoever looks for the smallest scenario that still fails; itself, when it is as small as it gets. */
    default Workload smaller() {
        return this;
    }

    /** One that changes keys. */
    sealed interface Writing extends Workload {
        /** Of all its keys. */
        String prefix();
    }

    /** One that takes its share of the load, as against watching. */
    sealed interface Operating extends Writing
            permits Register, Set, Txn, OfCalls, OfObjects, LongFork, Lease, Lock, OfService, MaintenanceWorkload {
        /** How much of the load it is, relative to the others. */
        int share();

        Generator generator();

        /** Returns the generator for a store that supports these operations. */
        default Generator generator(Predicate<String> supports) {
            return generator();
        }

        /** The time to live of the leases that it asks for; zero: it asks for none. */
        default Duration leases() {
            return Duration.ZERO;
        }
    }

    /**
     * @param valueBytes to which values are padded; 0: they are as short as can be
     * @param lastingKeys how many further keys live for the whole run
     */
    record Register(int share, int keys, int operationsPerKey, int valueBytes, int lastingKeys) implements Operating {
        /** The history has each value several times over. */
        private static final int VALUE_BYTES_MAX = 16 << 10;

        public Register {
            WorkloadBounds.positive("share", share);
            WorkloadBounds.positive("keys", keys);
            WorkloadBounds.positive("operationsPerKey", operationsPerKey);
            if (valueBytes < 0 || valueBytes > VALUE_BYTES_MAX) {
                throw new IllegalArgumentException("valueBytes must be 0 to " + VALUE_BYTES_MAX + ", not " + valueBytes);
            }
            if (lastingKeys < 0) {
                throw new IllegalArgumentException("lastingKeys must be 0 or more, not " + lastingKeys);
            }
        }

        /** Creates the workload without lasting keys. */
        public Register(int share, int keys, int operationsPerKey, int valueBytes) {
            this(share, keys, operationsPerKey, valueBytes, 0);
        }

        public Register(int share, int keys, int operationsPerKey) {
            this(share, keys, operationsPerKey, 0);
        }

        public Register() {
            this(4, 5, 120, 0, 3);
        }

        @Override
        public List<String> asks() {
            return List.of(F.READ, F.WRITE);
        }

        @Override
        public String prefix() {
            return "r/";
        }

        @Override
        public Generator generator() {
            return LastingKeysGenerator.around(RegisterGenerator.of(prefix(), keys, operationsPerKey).padded(valueBytes),
                    prefix(), lastingKeys, valueBytes);
        }

        @Override
        public Workload smaller() {
            return new Register(share, Math.max(1, keys / 2), operationsPerKey, valueBytes, lastingKeys / 2);
        }
    }

    record Set(int share, int elementsPerSet) implements Operating {
        public Set {
            WorkloadBounds.positive("share", share);
            WorkloadBounds.positive("elementsPerSet", elementsPerSet);
        }

        public Set() {
            this(2, 300);
        }

        @Override
        public List<String> asks() {
            return List.of(F.ADD, F.MEMBERS);
        }

        @Override
        public String prefix() {
            return "s/";
        }

        @Override
        public Generator generator() {
            return SetGenerator.of(prefix(), elementsPerSet);
        }
    }

    record Txn(int share, int groups, int keysPerGroup, int transactionsPerGroup) implements Operating {
        public Txn {
            WorkloadBounds.positive("share", share);
            WorkloadBounds.positive("groups", groups);
            WorkloadBounds.positive("keysPerGroup", keysPerGroup);
            WorkloadBounds.positive("transactionsPerGroup", transactionsPerGroup);
        }

        public Txn() {
            this(2, 3, 3, 60);
        }

        @Override
        public List<String> asks() {
            return List.of(F.TXN);
        }

        @Override
        public String prefix() {
            return "t/";
        }

        @Override
        public Generator generator() {
            return TxnGenerator.of(prefix(), groups, keysPerGroup, transactionsPerGroup);
        }
    }

    /** A workload of {@link ApiCall}s, whose prefix is their key space. The check {@code api} judges its keys. */
    sealed interface OfCalls extends Operating permits ApiWorkload, KubernetesWorkload, AuthWorkload {
        default List<String> keySpaces() {
            return List.of(prefix());
        }
    }

    /** A workload of lists, counters or accounts. On a store with guarded transactions, Minos builds them from keys. */
    sealed interface OfObjects extends Operating {
        @Override
        default List<String> missing(Predicate<String> supports) {
            return supports.test(F.GUARDED_TXN) ? List.of() : Operating.super.missing(supports);
        }

        @Override
        default Generator generator(Predicate<String> supports) {
            return supports.test(F.GUARDED_TXN) ? ReadThenWrite.of(generator()) : generator();
        }
    }

    /** @param balance of each new account */
    record Bank(int share, int accounts, int balance, int maxTransfer, int operationsPerBank)
            implements OfObjects {
        public Bank {
            WorkloadBounds.positive("share", share);
            WorkloadBounds.txnKeys("accounts", accounts, 2);
            WorkloadBounds.positive("balance", balance);
            WorkloadBounds.positive("maxTransfer", maxTransfer);
            WorkloadBounds.positive("operationsPerBank", operationsPerBank);
        }

        public Bank() {
            this(2, 5, 10, 5, 200);
        }

        @Override
        public List<String> asks() {
            return List.of(F.OPEN_ACCOUNTS, F.TRANSFER, F.BALANCES);
        }

        @Override
        public String prefix() {
            return "b/";
        }

        @Override
        public Generator generator() {
            return BankGenerator.of(prefix(), accounts, balance, maxTransfer, operationsPerBank);
        }
    }

    /** Elle's list-append transactions. */
    record ListAppend(int share, int keysPerGroup, int maxTxnLength, int transactionsPerGroup) implements OfObjects {
        public ListAppend {
            WorkloadBounds.positive("share", share);
            WorkloadBounds.positive("keysPerGroup", keysPerGroup);
            WorkloadBounds.txnKeys("maxTxnLength", maxTxnLength, 1);
            WorkloadBounds.positive("transactionsPerGroup", transactionsPerGroup);
        }

        public ListAppend() {
            this(2, 4, 4, 60);
        }

        @Override
        public List<String> asks() {
            return List.of(F.LIST_TXN);
        }

        @Override
        public String prefix() {
            return "e/";
        }

        @Override
        public Generator generator() {
            return new ListAppendGenerator(prefix(), keysPerGroup, maxTxnLength, transactionsPerGroup, 0);
        }
    }

    /** Additions to a counter, and reads of it. */
    record Counter(int share, int operationsPerCounter) implements OfObjects {
        public Counter {
            WorkloadBounds.positive("share", share);
            WorkloadBounds.positive("operationsPerCounter", operationsPerCounter);
        }

        public Counter() {
            this(2, 200);
        }

        @Override
        public List<String> asks() {
            return List.of(F.COUNTER_ADD, F.COUNTER_READ);
        }

        @Override
        public String prefix() {
            return "n/";
        }

        @Override
        public Generator generator() {
            return new CounterGenerator(prefix(), operationsPerCounter, 0);
        }
    }

    /** Keys that are written once, and read in groups. */
    record LongFork(int share, int keysPerGroup) implements Operating {
        public LongFork {
            WorkloadBounds.positive("share", share);
            WorkloadBounds.txnKeys("keysPerGroup", keysPerGroup, 2);
        }

        public LongFork() {
            this(2, 3);
        }

        @Override
        public List<String> asks() {
            return List.of(F.TXN);
        }

        @Override
        public String prefix() {
            return "f/";
        }

        @Override
        public Generator generator() {
            return new LongForkGenerator(prefix(), keysPerGroup, 0);
        }
    }

    /**
     * Leases with keys, renewed or not, revoked or left to run out.
     *
     * @param held leases in use at a time
     * @param ttlSeconds of each, as asked for; etcd's least is 2 s as a rule
     */
    record Lease(int share, int held, int ttlSeconds, int keysPerLease, int operationsPerLease) implements Operating {
        public Lease {
            WorkloadBounds.positive("share", share);
            WorkloadBounds.positive("held", held);
            WorkloadBounds.positive("ttlSeconds", ttlSeconds);
            WorkloadBounds.positive("keysPerLease", keysPerLease);
            WorkloadBounds.positive("operationsPerLease", operationsPerLease);
        }

        public Lease() {
            this(2, 6, 2, 3, 40);
        }

        @Override
        public List<String> asks() {
            return List.of(F.LEASE_GRANT, F.LEASE_KEEP_ALIVE, F.LEASE_REVOKE, F.LEASE_PUT, F.RANGE);
        }

        @Override
        public String prefix() {
            return "l/";
        }

        @Override
        public Generator generator() {
            return generator(f -> false);
        }

        @Override
        public Generator generator(Predicate<String> supports) {
            LeaseGenerator generator = LeaseGenerator.of(prefix(), held, ttlSeconds, keysPerLease, operationsPerLease);
            return supports.test(F.LEASE_TIME_TO_LIVE) && supports.test(F.LEASES) ? generator.withWholeApi() : generator;
        }

        @Override
        public Duration leases() {
            return Duration.ofSeconds(ttlSeconds);
        }
    }

    /**
     * Locks by etcd's recipe, and writes that they guard.
     *
     * @param ttlSeconds of the contenders' leases
     * @param dozePercent how often a holder sleeps between his read and his write until somebody else has written in his place
     * @param strict whether what unfenced writes spoil makes the run INVALID; otherwise it is a finding
     */
    record Lock(int share, int locks, int contendersPerLock, int ttlSeconds, int dozePercent, boolean strict) implements Operating {
        public Lock {
            WorkloadBounds.positive("share", share);
            WorkloadBounds.positive("locks", locks);
            WorkloadBounds.positive("ttlSeconds", ttlSeconds);
            if (contendersPerLock < 2) {
                throw new IllegalArgumentException("contendersPerLock must be 2 or more, not " + contendersPerLock);
            }
            if (dozePercent < 0 || dozePercent > 100) {
                throw new IllegalArgumentException("dozePercent must be 0 to 100, not " + dozePercent);
            }
        }

        public Lock() {
            this(2, 2, 3, 2, 0, false);
        }

        @Override
        public List<String> asks() {
            return List.of(F.LEASE_GRANT, F.LEASE_KEEP_ALIVE, F.LEASE_REVOKE, F.LOCK_TRY, F.LOCK_RELEASE);
        }

        @Override
        public String prefix() {
            return "k/";
        }

        @Override
        public Generator generator() {
            return generator(f -> true);
        }

        @Override
        public Generator generator(Predicate<String> supports) {
            LockGenerator generator = LockGenerator.of(prefix(), locks, contendersPerLock, ttlSeconds, dozePercent);
            return Stream.of(F.GUARDED_READ, F.GUARDED_WRITE, F.RANGE).allMatch(supports) ? generator : generator.withoutData();
        }

        @Override
        public Duration leases() {
            return Duration.ofSeconds(ttlSeconds);
        }
    }

    /** A workload whose keys are made by a service of the store. Only the service's calls read them. */
    sealed interface OfService extends Operating permits LockServiceWorkload, ElectionWorkload {
        int ttlSeconds();

        /** Returns the name of its lock or election. */
        default String name() {
            return prefix() + kind();
        }

        @Override
        default Duration leases() {
            return Duration.ofSeconds(ttlSeconds());
        }
    }

    /**
     * Streams on the other workloads' keys.
     *
     * @param streams open at a time; each keeps to one node, and its first watch to one prefix
     * @param old of them, how many start again and again from revisions of the past; the others go on where they broke off
     * @param restartEvery how long a stream from the past is kept
     * @param future whether these start now and then at a revision that is yet to come
     * @param askProgress whether each stream sends progress requests: at its start, and among its drawn watches
     * @param perStream watches on each stream; all but the first are drawn, and are canceled and replaced in mid-stream
     * @param slow how many of the streams stop reading for seconds at a time
     * @param negative whether drawn watches start now and then at a negative revision
     */
    record Watch(int streams, int old, Duration restartEvery, boolean future, boolean askProgress, int perStream, int slow,
            boolean negative) implements Workload {
        private static final int PER_STREAM_MAX = 100;

        public Watch {
            WorkloadBounds.positive("streams", streams);
            if (perStream < 1 || perStream > PER_STREAM_MAX) {
                throw new IllegalArgumentException("perStream must be 1 to " + PER_STREAM_MAX + ", not " + perStream);
            }
            if (slow < 0 || slow > streams) {
                throw new IllegalArgumentException("slow must be 0 to streams, not " + slow);
            }
            if (negative && perStream == 1) {
                throw new IllegalArgumentException("negative applies to drawn watches, so perStream must be at least 2");
            }
            if (old < 0 || old > streams) {
                throw new IllegalArgumentException("old must be 0 to streams, not " + old);
            }
            if (restartEvery.isNegative() || restartEvery.isZero()) {
                throw new IllegalArgumentException("restartEvery must be positive");
            }
        }

        public Watch(int streams, int old, Duration restartEvery, boolean future, boolean askProgress) {
            this(streams, old, restartEvery, future, askProgress, 1, 0, false);
        }

        public Watch(int streams, int old, Duration restartEvery) {
            this(streams, old, restartEvery, false, false);
        }

        public Watch() {
            this(4, 1, Duration.ofSeconds(4));
        }

        @Override
        public List<String> asks() {
            return List.of(F.WATCH);
        }

        @Override
        public Workload smaller() {
            int fewer = Math.max(1, streams / 2);
            int fewerPerStream = streams > 1 ? perStream : Math.max(1, perStream / 2);
            return new Watch(fewer, Math.min(old, fewer), restartEvery, future, askProgress, fewerPerStream, Math.min(slow, fewer),
                    negative && fewerPerStream > 1);
        }
    }

    /**
     * One process at each node that does nothing but read, linearizably, what the registers' other clients have just changed.
     * Who also writes is soon stuck at a node that is cut off; only who never writes goes on asking it, and is told old news
     * if it answers on its own authority.
     *
     * One read in four is serializable: the node's own state.
     *
     * @param rate reads a second at each node
     */
    record Readers(int rate) implements Workload {
        public Readers {
            WorkloadBounds.positive("rate", rate);
        }

        public Readers() {
            this(10);
        }

        @Override
        public List<String> asks() {
            return List.of(F.READ);
        }
    }

    /**
     * Clients that go from node to node with every operation: each writes a key of its own, reads it elsewhere, and reads how it
     * was at revisions it was told of, and about the last compaction.
     *
     * @param clients besides those of the load
     * @param rate operations a second of each
     */
    record Sessions(int clients, int rate) implements Writing {
        public Sessions {
            WorkloadBounds.positive("clients", clients);
            WorkloadBounds.positive("rate", rate);
        }

        public Sessions() {
            this(3, 10);
        }

        @Override
        public List<String> asks() {
            return List.of(F.READ, F.WRITE, F.DELETE, F.READ_AT);
        }

        @Override
        public String prefix() {
            return "c/";
        }
    }
}
