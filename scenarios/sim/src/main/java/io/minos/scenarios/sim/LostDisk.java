package io.minos.scenarios.sim;

import io.minos.nemesis.fault.Evidence;
import io.minos.nemesis.fault.FaultKind;
import io.minos.node.sim.SimulatedMember;
import io.minos.scenarios.sim.SimulatedKind.Habit;
import java.util.function.Consumer;
import java.util.function.LongPredicate;

/**
 * The power fails, and then the disk is damaged or empty. The member is told to start all the same, and must see that it may
 * not; an operator replaces it to heal.
 */
final class LostDisk implements SimulatedFault {
    static final SimulatedKind BIT_FLIP = kind(FaultKind.BIT_FLIP, 0.12, SimulatedMember::flipBit);
    static final SimulatedKind WIPE = kind(FaultKind.WIPE, 0.15, member -> {
        member.wipe();
        return true;
    });

    /** How a disk is lost: by {@link SimulatedMember#wipe} or {@link SimulatedMember#flipBit}. */
    interface Loss {
        /** Returns false if there was nothing to lose. */
        boolean of(SimulatedMember member);
    }

    private final SimulatedMember target;
    private final Loss loss;
    private final SimulatedRoster roster;
    private final SimulatedOperator operator;
    private final boolean learnerFirst;
    private boolean lost;
    private boolean replaced;

    private LostDisk(SimulatedMember target, Loss loss, SimulatedRoster roster, SimulatedOperator operator, boolean learnerFirst) {
        this.target = target;
        this.loss = loss;
        this.roster = roster;
        this.operator = operator;
        this.learnerFirst = learnerFirst;
    }

    private static SimulatedKind kind(FaultKind kind, double inPlay, Loss loss) {
        return new SimulatedKind(kind, Aim.ONE, new Habit(inPlay, 60, 200, 4_000), (spec, targets, world) ->
                new LostDisk(targets.get(0), loss, world.roster(), world.operator(), spec.value("learner", Boolean.class)))
                .with((parameters, dice, members) -> parameters.put("learner", dice.oneOf("true", "false")))
                .onlyIf((world, member) -> world.operator().isIdle() && world.roster().mayLose(member.id()));
    }

    @Override
    public void inject(Consumer<Evidence> seen) {
        target.powerCut();
        lost = loss.of(target);
        if (lost) {
            roster.isLost(target.id());
        } else {
            seen.accept(Evidence.against("disk", name() + " has nothing on its disk that could be damaged"));
        }
        target.start();
    }

    @Override
    public void heal(LongPredicate whose, Consumer<Evidence> seen) {
        if (lost && !operator.isRetired()) {
            operator.replace(target.id(), learnerFirst, () -> replaced = true);
        }
    }

    @Override
    public boolean isMended() {
        return !lost || replaced;
    }

    /** Nobody starts it again, so what it said when it was told to start is what it said last. */
    @Override
    public void conclude(Consumer<Evidence> seen) {
        if (lost) {
            seen.accept(target.refusal().map(why -> Evidence.proof("start-refused", name() + ": " + why)).orElseGet(this::notRefused));
            seen.accept(Evidence.note("members", replaced ? name() + " was replaced" : name() + " was not replaced"));
        }
    }

    private Evidence notRefused() {
        return target.isUp() ? Evidence.against("started", name() + " is up again") : Evidence.note("silent", name() + " is neither up nor did it refuse");
    }

    private String name() {
        return SimulatedSystem.name(target.id());
    }
}
