package io.minos.scenarios.scenario;

import io.minos.checker.internal.etcd.EtcdWorkload;
import io.minos.checker.internal.lease.LeaseWorkload;
import io.minos.checker.internal.lease.LockWorkload;
import io.minos.checker.internal.watch.WatchWorkload;
import io.minos.checker.internal.workload.CompanionWorkload;
import io.minos.checker.internal.workload.bank.BankWorkload;
import io.minos.checker.internal.workload.counter.CounterWorkload;
import io.minos.checker.internal.workload.listappend.ListAppendWorkload;
import io.minos.checker.internal.workload.longfork.LongForkWorkload;
import io.minos.checker.internal.workload.register.ReadersWorkload;
import io.minos.checker.internal.workload.register.RegisterWorkload;
import io.minos.checker.internal.workload.register.SessionsWorkload;
import io.minos.checker.internal.workload.set.SetWorkload;
import io.minos.checker.txn.internal.check.TxnWorkload;
import io.minos.checker.workload.WorkloadDefinition;
import io.minos.scenarios.etcd.internal.WireWorkload;
import io.minos.scenarios.generator.Generator;
import java.time.Duration;
import java.util.List;
import java.util.function.Predicate;

/**
 * A workload of a scenario. Its {@link #definition} says everything about it. The records here are those of earlier
 * releases: each has the parameters of the definition of its kind, and lets that definition check them.
 */
public sealed interface Workload permits Workload.Writing, Workload.Watch, Workload.Readers, WorkloadForm.DefinedWorkload.Companion {
    /** Returns the workload for a scenario. */
    static Workload of(WorkloadDefinition definition) {
        if (definition instanceof CompanionWorkload companion) return new WorkloadForm.DefinedWorkload.Companion(companion);
        return ReleasedWorkloads.recordOf(definition).orElseGet(() -> new WorkloadForm.DefinedWorkload(definition));
    }

    /** Returns its definition, which is a record of its parameters. */
    default WorkloadDefinition definition() {
        return ReleasedWorkloads.definitionOf(this);
    }

    default String kind() {
        return this instanceof WorkloadForm.DefinedWorkload ? definition().kind() : ReleasedWorkloads.kindOf(this);
    }

    default List<String> asks() {
        return definition().asks();
    }

    default List<String> missing(Predicate<String> supports) {
        return definition().missing(supports);
    }

    default boolean isWatchable() {
        return definition().isWatchable();
    }

    default Workload smaller() {
        return of(definition().smaller());
    }

    /** One that changes keys. */
    sealed interface Writing extends Workload {
        default String prefix() {
            return definition().prefix();
        }
    }

    /** One that takes its share of the load, as against watching. */
    non-sealed interface Operating extends Writing {
        default int share() {
            return definition().share();
        }

        default Generator generator() {
            return generator(f -> true);
        }

        /** Returns the generator for a store that supports these operations. */
        default Generator generator(Predicate<String> supports) {
            return definition() instanceof WireWorkload wire ? wire.clientGenerator(supports)
                    : Generator.of(definition().generator(supports), prefix());
        }

        default Duration leases() {
            return definition().leases();
        }
    }

    /** A workload of calls of the store's API, whose prefix is their key space. */
    interface OfCalls extends Operating {
        default List<String> keySpaces() {
            return ((EtcdWorkload) definition()).keySpaces();
        }
    }

    /** A workload whose keys are made by a service of the store. */
    interface OfService extends Operating {
        int ttlSeconds();

        /** Returns the name of its lock or election. */
        default String name() {
            return prefix() + kind();
        }
    }

    /** A workload of lists, counters or accounts. */
    interface OfObjects extends Operating {
        @Override
        default Generator generator() {
            return generator(f -> false);
        }
    }

    record Register(int share, int keys, int operationsPerKey, int valueBytes, int lastingKeys) implements Operating {
        public Register {
            new RegisterWorkload(share, keys, operationsPerKey, valueBytes, lastingKeys);
        }

        public Register(int share, int keys, int operationsPerKey, int valueBytes) {
            this(share, keys, operationsPerKey, valueBytes, 0);
        }

        public Register(int share, int keys, int operationsPerKey) {
            this(share, keys, operationsPerKey, 0);
        }

        public Register() {
            this(4, 5, 120, 0, 3);
        }
    }

    record Set(int share, int elementsPerSet) implements Operating {
        public Set {
            new SetWorkload(share, elementsPerSet);
        }

        public Set() {
            this(2, 300);
        }
    }

    record Txn(int share, int groups, int keysPerGroup, int transactionsPerGroup) implements Operating {
        public Txn {
            new TxnWorkload(share, groups, keysPerGroup, transactionsPerGroup);
        }

        public Txn() {
            this(2, 3, 3, 60);
        }
    }

    record Bank(int share, int accounts, int balance, int maxTransfer, int operationsPerBank) implements OfObjects {
        public Bank {
            new BankWorkload(share, accounts, balance, maxTransfer, operationsPerBank);
        }

        public Bank() {
            this(2, 5, 10, 5, 200);
        }
    }

    record ListAppend(int share, int keysPerGroup, int maxTxnLength, int transactionsPerGroup) implements OfObjects {
        public ListAppend {
            new ListAppendWorkload(share, keysPerGroup, maxTxnLength, transactionsPerGroup);
        }

        public ListAppend() {
            this(2, 4, 4, 60);
        }
    }

    record Counter(int share, int operationsPerCounter) implements OfObjects {
        public Counter {
            new CounterWorkload(share, operationsPerCounter);
        }

        public Counter() {
            this(2, 200);
        }
    }

    record LongFork(int share, int keysPerGroup) implements Operating {
        public LongFork {
            new LongForkWorkload(share, keysPerGroup);
        }

        public LongFork() {
            this(2, 3);
        }
    }

    record Lease(int share, int held, int ttlSeconds, int keysPerLease, int operationsPerLease) implements Operating {
        public Lease {
            new LeaseWorkload(share, held, ttlSeconds, keysPerLease, operationsPerLease);
        }

        public Lease() {
            this(2, 6, 2, 3, 40);
        }

        @Override
        public Generator generator() {
            return generator(f -> false);
        }
    }

    record Lock(int share, int locks, int contendersPerLock, int ttlSeconds, int dozePercent,
            boolean strict) implements Operating {
        public Lock {
            new LockWorkload(share, locks, contendersPerLock, ttlSeconds, dozePercent, strict);
        }

        public Lock() {
            this(2, 2, 3, 2, 0, false);
        }
    }

    record Watch(int streams, int old, Duration restartEvery, boolean future, boolean askProgress, int perStream,
            int slow, boolean negative) implements Workload {
        public Watch {
            new WatchWorkload(streams, old, restartEvery, future, askProgress, perStream, slow, negative);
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
    }

    record Readers(int rate) implements Workload {
        public Readers {
            new ReadersWorkload(rate);
        }

        public Readers() {
            this(10);
        }
    }

    record Sessions(int clients, int rate) implements Writing {
        public Sessions {
            new SessionsWorkload(clients, rate);
        }

        public Sessions() {
            this(3, 10);
        }
    }
}
