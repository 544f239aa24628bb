package io.minos.checker.registry;

import static io.minos.checker.registry.CheckDefinition.Trait.EXCUSABLE;
import static io.minos.checker.registry.CheckDefinition.Trait.IMPLIED;
import static io.minos.checker.registry.CheckDefinition.Trait.NEEDS_LOGS;
import static io.minos.checker.registry.CheckDefinition.Trait.NEEDS_TWO_NODES;
import static io.minos.checker.registry.CheckDefinition.Trait.OF_MEMBERS;
import static io.minos.checker.registry.CheckDefinition.Trait.SIMULATED;
import static io.minos.checker.registry.CheckDefinition.Trait.SIMULATED_IF_NAMED;
import static io.minos.checker.registry.CheckDefinition.Trait.VIOLATED_BY_LOSS;
import static io.minos.checker.registry.CheckDefinition.of;
import static io.minos.checker.workload.RequiredGuarantee.DURABLE;
import static io.minos.checker.workload.RequiredGuarantee.LINEARIZABLE;
import static io.minos.checker.workload.RequiredGuarantee.STRICT;

import io.minos.checker.check.Check;
import io.minos.checker.check.Guarantees.Reads;
import io.minos.checker.check.SeenLogs;
import io.minos.checker.history.ApiCall;
import io.minos.checker.history.AuthCall;
import io.minos.checker.history.F;
import io.minos.checker.history.History;
import io.minos.checker.history.MaintenanceAction;
import io.minos.checker.history.imported.Transactions;
import io.minos.checker.measure.assertion.AssertionCheck;
import io.minos.checker.measure.assertion.TestCommandsCheck;
import io.minos.checker.measure.evidence.EnoughEvidence;
import io.minos.checker.measure.evidence.FaultsEffective;
import io.minos.checker.measure.liveness.LeakCheck;
import io.minos.checker.measure.liveness.RecoveryCheck;
import io.minos.checker.measure.liveness.StuckKeys;
import io.minos.checker.measure.liveness.VanishingWorkload;
import io.minos.checker.measure.logs.InnerPromises;
import io.minos.checker.measure.logs.NodeLogs;
import io.minos.checker.measure.logs.RaftLog;
import io.minos.checker.measure.service.AvailabilityCheck;
import io.minos.checker.model.named.Models;
import io.minos.checker.rule.durability.Backups;
import io.minos.checker.rule.durability.BallastCheck;
import io.minos.checker.rule.durability.BallastWorkload;
import io.minos.checker.rule.durability.Convergence;
import io.minos.checker.rule.durability.Durability;
import io.minos.checker.rule.durability.DurableWrites;
import io.minos.checker.rule.durability.LongLivedKeys;
import io.minos.checker.rule.etcd.admin.HashCheck;
import io.minos.checker.rule.etcd.admin.Members;
import io.minos.checker.rule.etcd.admin.Quota;
import io.minos.checker.rule.etcd.api.ApiCheck;
import io.minos.checker.rule.etcd.api.HeldBackRequests;
import io.minos.checker.rule.etcd.auth.AuthCheck;
import io.minos.checker.rule.invariant.NamedChecks;
import io.minos.checker.rule.linear.LinearizableRegister;
import io.minos.checker.rule.linear.LinearizableTxn;
import io.minos.checker.rule.response.Responses;
import io.minos.checker.rule.revision.Compactions;
import io.minos.checker.rule.revision.KeyVersions;
import io.minos.checker.rule.revision.RevisionMonotonic;
import io.minos.checker.rule.txn.Isolation;
import io.minos.checker.rule.txn.SerializableTxn;
import io.minos.checker.rule.watch.WatchCheck;
import io.minos.checker.rule.weak.FreshReads;
import io.minos.checker.rule.weak.ReplicaReads;
import io.minos.checker.rule.weak.SerializableReads;
import io.minos.checker.rule.weak.Sessions;
import io.minos.checker.rule.weak.WeakReads;
import io.minos.checker.workload.RequiredGuarantee;
import io.minos.checker.workload.WorkloadDefinition;
import io.minos.checker.workload.WorkloadRegistry;
import java.time.Duration;
import java.util.Collection;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Every check that Minos has. To add one, add its entry here, or to {@link WorkloadDefinition#checks} if it belongs to
 * one workload; {@link CheckSelection} does all the choosing.
 */
public final class CheckRegistry {
    /** The simulator checks liveness by itself; a bound here would depend on how bad the simulated world is. */
    private static final Duration UNBOUNDED = Duration.ofDays(1);

    private static final List<CheckDefinition> OF_ORDER = List.of(
            of(new AuthCheck(), VIOLATED_BY_LOSS, SIMULATED)
                    .judging(AuthCall.CHANGE)
                    .needing(LINEARIZABLE),
            of(new ApiCheck(), VIOLATED_BY_LOSS, SIMULATED)
                    .judging(ApiCall.RANGE)
                    .needing(STRICT),
            of(new LinearizableRegister(), VIOLATED_BY_LOSS, SIMULATED)
                    .judging(F.READ, F.WRITE)
                    .needing(LINEARIZABLE),
            of(new LinearizableTxn(), VIOLATED_BY_LOSS, SIMULATED)
                    .judging(F.TXN)
                    .needing(STRICT),
            of(new SerializableTxn(), VIOLATED_BY_LOSS, SIMULATED_IF_NAMED)
                    .judging(F.TXN)
                    .needing(STRICT));

    private static final List<CheckDefinition> OF_READS = List.of(
            of(new DurableWrites(), EXCUSABLE, SIMULATED, IMPLIED).needing(DURABLE),
            of(new FreshReads(), EXCUSABLE, SIMULATED, IMPLIED).judging(F.READ),
            of(new WeakReads(Reads.SEQUENTIAL), VIOLATED_BY_LOSS, SIMULATED, IMPLIED)
                    .judging(F.READ, F.ADD),
            of(new WeakReads(Reads.READ_YOUR_WRITES), VIOLATED_BY_LOSS, SIMULATED, IMPLIED)
                    .judging(F.READ, F.ADD),
            of(new WeakReads(Reads.EVENTUAL), EXCUSABLE, SIMULATED, IMPLIED).judging(F.READ, F.ADD),
            of(new Isolation(), VIOLATED_BY_LOSS, SIMULATED, IMPLIED).judging(F.TXN),
            of(CheckRegistry::watch, VIOLATED_BY_LOSS, SIMULATED).judging(F.WATCH));

    private static final List<CheckDefinition> OF_CLUSTER = List.of(
            of(CheckRegistry::replicaReads, EXCUSABLE, IMPLIED),
            of(new Durability(), EXCUSABLE, SIMULATED).needing(LINEARIZABLE, DURABLE),
            of(new BallastCheck(), OF_MEMBERS, IMPLIED).judging(BallastWorkload.KIND),
            of(new LongLivedKeys(), OF_MEMBERS, IMPLIED).judging(F.SEGMENT_END).needing(LINEARIZABLE, DURABLE),
            of(CheckRegistry::convergence, OF_MEMBERS, SIMULATED, NEEDS_TWO_NODES),
            of(new HashCheck(), OF_MEMBERS, SIMULATED, NEEDS_TWO_NODES).judging(MaintenanceAction.HASH_KV),
            of(new RevisionMonotonic(), VIOLATED_BY_LOSS, SIMULATED).needing(LINEARIZABLE),
            of(new SerializableReads(), VIOLATED_BY_LOSS, SIMULATED),
            of(new Sessions(), VIOLATED_BY_LOSS, SIMULATED).judging(F.READ_AT).needing(LINEARIZABLE),
            of(new Compactions(), VIOLATED_BY_LOSS, SIMULATED)
                    .judging(F.READ_AT)
                    .needing(LINEARIZABLE),
            of(new KeyVersions(), VIOLATED_BY_LOSS, SIMULATED),
            of(new Responses(), SIMULATED, IMPLIED),
            of(new Quota(), OF_MEMBERS, SIMULATED).judging(F.ALARMS),
            of(new Members(), OF_MEMBERS, SIMULATED).judging(F.MEMBER_ADD),
            of(new Backups()),
            of(context -> new RaftLog(context.logs()), OF_MEMBERS, NEEDS_LOGS),
            of(CheckRegistry::nodeLogs, NEEDS_LOGS),
            of(new AssertionCheck(), IMPLIED),
            of(new TestCommandsCheck(), IMPLIED),
            of(new InnerPromises(), SIMULATED),
            of(new HeldBackRequests(), IMPLIED).judging(ApiCall.RANGE).needing(STRICT),
            of(context -> new RecoveryCheck(context.logs()), IMPLIED),
            of(new StuckKeys(), OF_MEMBERS, IMPLIED).judging(VanishingWorkload.KIND),
            of(new LeakCheck(), IMPLIED),
            of(new AvailabilityCheck(), SIMULATED),
            of(new FaultsEffective()),
            of(new EnoughEvidence(), SIMULATED, IMPLIED));

    private static final Set<String> MEASURED =
            Set.of("node-logs", "recovery", "stuck-keys", "leaks", "availability", "faults", "evidence");

    private static final List<ModelDefinition> MODELS = Stream.of(
                    Models.all().stream().map(ModelDefinition::searching),
                    Stream.of(
                            ModelDefinition.ofCertificate(),
                            ModelDefinition.ofTransactions(
                                    "list-append",
                                    "lists",
                                    Transactions.Kind.LISTS,
                                    "txn [[append key element] [r key elements] …]"),
                            ModelDefinition.ofTransactions(
                                    "rw-register",
                                    "registers",
                                    Transactions.Kind.REGISTERS,
                                    "txn [[w key value] [r key value] …]")),
                    NamedChecks.all().stream().map(ModelDefinition::ofInvariant))
            .<ModelDefinition>flatMap(models -> models)
            .toList();

    /** The Maelstrom workloads whose model has another name. */
    private static final Map<String, String> MODEL_OF_WORKLOAD = Map.of(
            "broadcast",
            "g-set",
            "g-counter",
            "pn-counter",
            "lin-kv",
            "cas-register",
            "txn-list-append",
            "list-append",
            "txn-rw-register",
            "rw-register");

    private CheckRegistry() {}

    /** Returns the checks of runs, in the order in which reports show them. */
    public static List<CheckDefinition> checks() {
        return Stream.of(OF_ORDER, ofWorkloads(false), OF_READS, ofWorkloads(true), OF_CLUSTER)
                .flatMap(List::stream)
                .toList();
    }

    /** A lease may only seem wrong because a read or a watch was, so reports show the checks of leases later. */
    private static List<CheckDefinition> ofWorkloads(boolean withLeases) {
        return WorkloadRegistry.all().stream()
                .filter(workload -> workload.leases().isZero() != withLeases)
                .flatMap(workload -> workload.checks().stream().map(check -> defined(check, workload.traits())))
                .toList();
    }

    private static CheckDefinition defined(WorkloadDefinition.OwnCheck check, Set<WorkloadDefinition.Trait> stated) {
        Set<CheckDefinition.Trait> traits = EnumSet.of(VIOLATED_BY_LOSS);
        if (!stated.contains(WorkloadDefinition.Trait.NOT_SIMULATED)) traits.add(SIMULATED);
        return of(context -> check.factory().apply(context.clockDrift()), traits.toArray(CheckDefinition.Trait[]::new))
                .judging(check.operation())
                .needing(check.needs().toArray(RequiredGuarantee[]::new));
    }

    /** Returns the names of {@link #checks}. */
    public static List<String> names() {
        return checks().stream().map(CheckDefinition::name).toList();
    }

    /** Returns whether the check of this name measures times, logs or faults. */
    public static boolean isMeasured(String name) {
        return MEASURED.contains(name);
    }

    /** Returns the models for operations in Jepsen's terms. */
    public static List<ModelDefinition> models() {
        return MODELS;
    }

    /** Returns the model of this name, or the one that judges the Maelstrom workload of this name. */
    public static Optional<ModelDefinition> model(String name) {
        String wanted = MODEL_OF_WORKLOAD.getOrDefault(name, name);
        return MODELS.stream().filter(model -> model.name().equals(wanted)).findFirst();
    }

    /** Returns every check of runs. */
    public static List<Check> standard(Map<String, Supplier<Stream<String>>> logs) {
        return named(names(), logs);
    }

    /** Returns the checks that the history concerns, whatever the store guarantees. */
    public static List<Check> concerning(History history, Map<String, Supplier<Stream<String>>> logs) {
        return standard(logs).stream().filter(check -> check.concerns(history)).toList();
    }

    /** @throws IllegalArgumentException one line, which names the unknown check and the known ones */
    public static List<Check> named(List<String> names, Map<String, Supplier<Stream<String>>> logs) {
        requireKnown(names);
        return checks().stream()
                .filter(check -> names.contains(check.name()))
                .map(check -> check.factory().apply(CheckContext.withLogs(logs)))
                .toList();
    }

    static void requireKnown(Collection<String> names) {
        for (String name : names) {
            if (!names().contains(name)) {
                throw new IllegalArgumentException(
                        "There is no check \"" + name + "\"; there are: " + String.join(", ", names()));
            }
        }
    }

    private static Check replicaReads(CheckContext context) {
        return new ReplicaReads(levels -> Stream.of(OF_ORDER, ofWorkloads(false), OF_READS)
                .flatMap(List::stream)
                .filter(check ->
                        !check.operations().isEmpty() && !check.operations().contains(F.WATCH))
                .filter(check -> check.unmetNeed(levels).isEmpty())
                .map(check -> check.factory().apply(context))
                .toList());
    }

    private static Check watch(CheckContext context) {
        return context.isSimulation() ? new WatchCheck(UNBOUNDED) : new WatchCheck();
    }

    private static Check convergence(CheckContext context) {
        return context.isSimulation() ? new Convergence(UNBOUNDED) : new Convergence();
    }

    private static Check nodeLogs(CheckContext context) {
        Check logs = new NodeLogs(context.logs());
        return context.missingLogs().isEmpty() ? logs : new SeenLogs(logs, context.missingLogs());
    }
}
