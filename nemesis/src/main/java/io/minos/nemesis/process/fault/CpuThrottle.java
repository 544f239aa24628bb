package io.minos.nemesis.process.fault;

import static io.minos.nemesis.fault.definition.Aim.FOLLOWER;
import static io.minos.nemesis.fault.definition.Aim.LEADER;

import io.minos.checker.history.index.FaultTrait;
import io.minos.nemesis.cluster.Capability;
import io.minos.nemesis.fault.Evidence;
import io.minos.nemesis.fault.Parameter;
import io.minos.nemesis.fault.definition.Attempts;
import io.minos.nemesis.fault.definition.DrawRule.Role;
import io.minos.nemesis.fault.definition.Fault;
import io.minos.nemesis.fault.definition.FaultDefinition;
import io.minos.nemesis.fault.definition.FaultDefinition.Mechanism;
import io.minos.nemesis.fault.definition.FaultDefinition.Part;
import io.minos.nemesis.fault.definition.Injection;
import io.minos.nemesis.fault.definition.Parameters;
import io.minos.nemesis.process.NodeThreads;
import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.OptionalLong;
import java.util.function.Consumer;

/** Puts each target under a {@link CpuLimit}. */
public final class CpuThrottle implements Fault {
    private static final Parameter<Integer> PERCENT =
            Parameters.whole("percent", "5", 1, 90).means("The node gets this percentage of one processor.");
    public static final FaultDefinition DEFINITION = FaultDefinition.breaking(
                    Part.PROCESS, it -> new CpuThrottle(it, true), PERCENT)
            .needs(Capability.PROCESSES)
            .traits(FaultTrait.STALLS)
            .by(Mechanism.CPU_LIMIT)
            .drawn(Role.CONDITION.of(2, LEADER, FOLLOWER, FOLLOWER).scaled("percent", 2, 20, ""))
            .says("The targets get only a small share of one processor.", """
                    It uses a cgroup below the node's own, which needs root or a delegated cpu controller. Under \
                    cgroup v2 it enables that controller in the cgroups above for as long as it lasts. Otherwise it \
                    alternates SIGSTOP and SIGCONT.
                    Evidence: the node hits its quota, or it uses processor time and is seen stopped.
                    """);

    private final Injection injection;
    private final boolean triesCgroup;
    private final int percent;
    private final Map<String, CpuLimit> limits = new LinkedHashMap<>();

    CpuThrottle(Injection injection, boolean triesCgroup) {
        this.injection = injection;
        this.triesCgroup = triesCgroup;
        percent = PERCENT.in(injection.parameters());
    }

    @Override
    public void inject(Consumer<Evidence> seen) throws IOException {
        Attempts.each(injection.targets(), node -> limit(node, seen));
    }

    private void limit(String node, Consumer<Evidence> seen) throws IOException {
        OptionalLong pid = injection.cluster().pid(node);
        if (pid.isEmpty()) {
            seen.accept(Evidence.against(CpuLimit.WHAT, node + " was not running"));
            return;
        }
        NodeThreads threads = NodeThreads.of(injection.cluster().nodes().machine(node), pid.getAsLong());
        CpuLimit limit = CpuLimit.on(threads, percent, triesCgroup);
        limits.put(node, limit);
        seen.accept(Evidence.note(
                "limit",
                node
                        + (limit.usesCgroup()
                                ? " gets " + percent + "% of a processor from a cgroup"
                                : " runs " + percent + "% of the time, between SIGCONT and SIGSTOP")));
    }

    @Override
    public void heal(Consumer<Evidence> seen) throws IOException {
        Attempts attempts = new Attempts();
        for (Map.Entry<String, CpuLimit> each : limits.entrySet()) {
            CpuLimit limit = each.getValue();
            attempts.attempt(() -> seen.accept(limit.measure(each.getKey())));
            limit.held().letGo();
            limit.held()
                    .lapse()
                    .ifPresent(why -> seen.accept(
                            Evidence.malfunction("heartbeat", "the limit on " + each.getKey() + " " + why)));
        }
        limits.clear();
        attempts.finish();
    }
}
