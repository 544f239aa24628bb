package io.minos.scenarios.sim;

import io.minos.nemesis.fault.Evidence;
import io.minos.nemesis.fault.FaultKind;
import io.minos.node.sim.SimulatedMember;
import io.minos.scenarios.sim.SimulatedKind.Habit;
import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.LongPredicate;

/** Somebody sets wall clocks wrong, and right again to heal. */
final class WrongClock implements SimulatedFault {
    static final SimulatedKind CLOCK_JUMP = new SimulatedKind(FaultKind.CLOCK_JUMP, Aim.BELONGINGS, new Habit(0.25, 30, 100, 6_000),
            (spec, targets, world) -> new WrongClock(targets, spec.value("by", Duration.class)))
            .with((parameters, dice, members) -> parameters.put("by", dice.oneOf("", "-") + dice.scaled(1, 3_600_000) + "ms"));

    private final List<SimulatedMember> targets;
    private final long byMillis;

    private WrongClock(List<SimulatedMember> targets, Duration by) {
        this.targets = List.copyOf(targets);
        this.byMillis = by.toMillis();
    }

    @Override
    public void inject(Consumer<Evidence> seen) {
        for (SimulatedMember member : targets) {
            long before = member.clock().wallMillis();
            member.clock().jumpWallMillis(byMillis);
            long jumped = member.clock().wallMillis() - before;
            String detail = SimulatedSystem.name(member.id()) + ": the wall clock jumped by " + jumped + " ms";
            seen.accept(jumped == byMillis ? Evidence.proof("clock", detail) : Evidence.against("clock", detail));
        }
    }

    @Override
    public void heal(LongPredicate whose, Consumer<Evidence> seen) {
        targets.stream().filter(member -> whose.test(member.id())).forEach(member -> member.clock().jumpWallMillis(-byMillis));
    }
}
