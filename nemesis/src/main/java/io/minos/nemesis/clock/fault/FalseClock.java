package io.minos.nemesis.clock.fault;

import static io.minos.nemesis.fault.definition.Aim.LEADER;
import static io.minos.nemesis.fault.definition.Aim.RANDOM;

import io.minos.checker.history.index.FaultTrait;
import io.minos.nemesis.clock.Lie;
import io.minos.nemesis.clock.ProcessClocks;
import io.minos.nemesis.cluster.Capabilities;
import io.minos.nemesis.cluster.Capability;
import io.minos.nemesis.fault.Evidence;
import io.minos.nemesis.fault.Parameter;
import io.minos.nemesis.fault.definition.Attempts;
import io.minos.nemesis.fault.definition.DrawRule.Role;
import io.minos.nemesis.fault.definition.Fault;
import io.minos.nemesis.fault.definition.FaultDefinition;
import io.minos.nemesis.fault.definition.FaultDefinition.Mechanism;
import io.minos.nemesis.fault.definition.FaultDefinition.Part;
import io.minos.nemesis.fault.definition.Parameters;
import io.minos.nemesis.fault.definition.SharedHelp;
import java.io.IOException;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.function.Consumer;

/**
 * The node's wall clock jumps, or runs too fast or too slow; that for time-outs stays right. The proof is the time that
 * the node itself shows, or else the clock functions in the memory of the process that serves.
 */
public final class FalseClock implements Fault {
    private static final Parameter<Duration> BY = Parameters.signedDuration("by", "5s")
            .means("The wall clock jumps ahead by this much, or back if the value is negative.");
    private static final Parameter<Long> GAINING = Parameters.percent("by", "10%", -90, 900)
            .means("The wall clock runs faster by this much, or slower if the value is negative.");
    public static final FaultDefinition JUMP = FaultDefinition.breaking(
                    Part.CLOCK, it -> new FalseClock(it.cluster(), it.targets(), BY.in(it.parameters()), 0), BY)
            .needs(Capability.CLOCKS)
            .by(Mechanism.VDSO)
            .traits(FaultTrait.SKEWS_CLOCK)
            .drawn(Role.CONDITION
                    .of(0.7, LEADER, LEADER, RANDOM)
                    .with(dice -> Map.of("by", dice.oneOf("", "-") + dice.scaled(3, 3_000, "s"))))
            .says("The targets' wall clocks jump, and are then corrected.", SharedHelp.CLOCKS);
    public static final FaultDefinition DRIFT = FaultDefinition.breaking(
                    Part.CLOCK,
                    it -> new FalseClock(it.cluster(), it.targets(), Duration.ZERO, GAINING.in(it.parameters())),
                    GAINING)
            .needs(Capability.CLOCKS)
            .by(Mechanism.VDSO)
            .traits(FaultTrait.SKEWS_CLOCK)
            .drawn(Role.CONDITION.of(0.2, LEADER, RANDOM).with("by", "-50%", "100%"))
            .says("The targets' wall clocks run too fast or too slow, and are then corrected.", SharedHelp.CLOCKS);

    /** How exactly a clock is known before it drifts, so that little is seen soon. */
    private static final Duration EXACTLY = Duration.ofMillis(40);

    private final Capabilities cluster;
    private final List<String> targets;
    private final Duration by;
    private final long gainedPpm;
    private final Map<String, ProcessClocks> wrong = new LinkedHashMap<>();

    FalseClock(Capabilities cluster, List<String> targets, Duration by, long gainedPpm) {
        this.cluster = cluster;
        this.targets = List.copyOf(targets);
        this.by = by;
        this.gainedPpm = gainedPpm;
    }

    @Override
    public void inject(Consumer<Evidence> seen) throws IOException {
        Attempts.each(targets, node -> seen.accept(inject(node)));
    }

    private Evidence inject(String node) throws IOException {
        OptionalLong pid = cluster.pid(node);
        if (pid.isEmpty()) {
            return Evidence.against("clock", node + " was not running");
        }
        var trial = new ClockTrial(cluster, node);
        boolean reportsClock = trial.begin(gainedPpm == 0 ? by.abs().dividedBy(2) : EXACTLY);
        var clocks = new ProcessClocks(cluster.nodes().machine(node), pid.getAsLong());
        wrong.put(node, clocks);
        var lie = new Lie(by, gainedPpm, ClockTrial.now());
        clocks.tell(lie);
        if (reportsClock) {
            return trial.judge(lie);
        }
        OptionalLong server = clocks.serverTelling(lie);
        return server.isEmpty()
                ? Evidence.against(
                        "clock",
                        node + " reports no clock, and no process with the skew listens on a TCP"
                                + " port, so the skew is unverified; start the store directly and in the foreground")
                : Evidence.proof(
                        "clock",
                        node + " reports no clock; the skewed clock functions were read back from"
                                + " the memory of its listening process " + server.getAsLong());
    }

    @Override
    public void heal(Consumer<Evidence> seen) throws IOException {
        Attempts.each(wrong.entrySet(), node -> {
            node.getValue().restore();
            wrong.remove(node.getKey());
            seen.accept(Evidence.note("clock", node.getKey() + ": its clock is corrected"));
        });
    }
}
