package io.minos.nemesis.members;

import static io.minos.nemesis.fault.definition.Aim.ALL;
import static io.minos.nemesis.fault.definition.Aim.FOLLOWER;
import static io.minos.nemesis.fault.definition.Aim.LEADER;
import static io.minos.nemesis.fault.definition.Aim.RANDOM;

import io.minos.nemesis.cluster.Capabilities;
import io.minos.nemesis.cluster.Capability;
import io.minos.nemesis.fault.Evidence;
import io.minos.nemesis.fault.Moment;
import io.minos.nemesis.fault.OperatorAction;
import io.minos.nemesis.fault.Operators;
import io.minos.nemesis.fault.Parameter;
import io.minos.nemesis.fault.definition.DrawRule.Role;
import io.minos.nemesis.fault.definition.Fault;
import io.minos.nemesis.fault.definition.FaultDefinition;
import io.minos.nemesis.fault.definition.FaultDefinition.Part;
import io.minos.nemesis.fault.definition.Injection;
import io.minos.nemesis.fault.definition.Parameters;
import io.minos.nemesis.fault.definition.SharedHelp;
import java.io.IOException;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Function;

/** What operators ask of a node's database now and then, and what is over when it has answered. There is nothing to heal. */
public final class Housekeeping implements Fault {
    private static final int KEPT_MAX = 1_000_000;
    private static final Parameter<Integer> KEEP = Parameters.whole("keep", "200", 0, KEPT_MAX)
            .means("The compaction retains this many of the latest revisions.");
    public static final FaultDefinition COMPACT = of(
                    it -> (operators, node) -> operators.compact(node, KEEP.in(it.parameters())), KEEP)
            .needs(Capability.OPERATORS)
            .performs(OperatorAction.COMPACT)
            .drawn(Role.OPERATION.of(2, RANDOM).scaled("keep", 1, 500, ""))
            .says("The store compacts all but its latest revisions.", """
                    keep is the number of revisions that remain.
                    Evidence: a retained revision can be read, and a compacted one cannot.
                    """);
    public static final FaultDefinition DEFRAGMENT = of(it -> Operators::defragment)
            .needs(Capability.OPERATORS)
            .performs(OperatorAction.DEFRAGMENT)
            .drawn(Role.OPERATION.of(3, LEADER, FOLLOWER, ALL))
            .says("The targets' databases are defragmented, during which a node may not serve.", """
                    Evidence: the node reports success, and a database with much free space shrinks.
                    """);
    public static final FaultDefinition SNAPSHOT = of(it -> (operators, node) -> snapshot(it, operators, node))
            .needs(Capability.OPERATORS)
            .performs(OperatorAction.SNAPSHOT)
            .drawn(Role.OPERATION.of(1, RANDOM))
            .says("A snapshot of the targets' databases is taken, and checked by its hash.", """
                    Evidence: the snapshot matches its SHA-256.
                    """);

    public static final FaultDefinition EXPIRE = of(it -> (operators, node) ->
                    it.cluster().get(DeclaredOperators.class).maintain(OperatorAction.EXPIRE, node, 0))
            .needs(Capability.OPERATORS, Capability.DECLARED_ACTIONS)
            .performs(OperatorAction.EXPIRE)
            .drawn(Role.OPERATION.of(2, RANDOM))
            .says("Data that no workload uses expires.", SharedHelp.OPERATOR_COMMANDS);

    interface Request {
        /** What was seen to come of it. */
        String send(Operators operators, String node) throws IOException;
    }

    private final Capabilities cluster;
    private final List<String> targets;
    private final Request request;

    Housekeeping(Capabilities cluster, List<String> targets, Request request) {
        this.cluster = cluster;
        this.targets = List.copyOf(targets);
        this.request = request;
    }

    private static FaultDefinition.Builder of(Function<Injection, Request> request, Parameter<?>... parameters) {
        return FaultDefinition.straining(
                Part.MEMBERSHIP, it -> new Housekeeping(it.cluster(), it.targets(), request.apply(it)), parameters);
    }

    private static String snapshot(Injection it, Operators operators, String node) throws IOException {
        return DeclaredOperators.announced(
                it.cluster(), Moment.Work.SNAPSHOT, "snapshot", node, node, () -> operators.snapshot(node));
    }

    @Override
    public void inject(Consumer<Evidence> seen) throws IOException {
        for (String node : targets) {
            seen.accept(Evidence.proof("answer", node + ": " + request.send(cluster.get(Operators.class), node)));
        }
    }

    @Override
    public void heal(Consumer<Evidence> seen) {}
}
