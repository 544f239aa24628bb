package io.minos.scenarios.sim;

import io.minos.nemesis.fault.Evidence;
import io.minos.nemesis.fault.FaultKind;
import io.minos.nemesis.fault.FaultSpec;
import io.minos.scenarios.sim.SimulatedKind.Habit;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import java.util.function.LongPredicate;

/** An operator changes who is a member; to heal, there are as many voters as before. */
final class OtherMembers implements SimulatedFault {
    static final SimulatedKind MEMBER_REPLACE = kind(FaultKind.MEMBER_REPLACE, Aim.ONE,
            (operator, spec, id, done) -> operator.replace(id, spec.value("learner", Boolean.class), () -> done.accept(id)),
            (operator, spec, id, done) -> done.accept(id))
            .with((parameters, dice, members) -> parameters.put("learner", dice.oneOf("true", "false")));
    static final SimulatedKind MEMBER_REMOVE = kind(FaultKind.MEMBER_REMOVE, Aim.ONE,
            OtherMembers::remove,
            (operator, spec, id, done) -> operator.add(false, done));
    static final SimulatedKind MEMBER_ADD_LEARNER = kind(FaultKind.MEMBER_ADD_LEARNER, Aim.LEADER,
            (operator, spec, id, done) -> operator.add(true, newcomer -> {
                if (spec.value("promote", Boolean.class)) {
                    operator.promote(newcomer, () -> done.accept(newcomer));
                } else {
                    done.accept(newcomer);
                }
            }),
            OtherMembers::remove)
            .with((parameters, dice, members) -> parameters.put("promote", dice.oneOf("true", "false")));

    /** What the operator does about a member; {@code done} gets whom it was about in the end. */
    private interface Change {
        void make(SimulatedOperator operator, FaultSpec spec, long id, LongConsumer done);
    }

    private final SimulatedOperator operator;
    private final FaultSpec spec;
    private final Change change;
    private final Change restoration;
    private long member;
    /** Of two halves: the change itself, and its healing. */
    private boolean changed;
    private boolean healing;
    private boolean mended;

    private OtherMembers(SimulatedOperator operator, FaultSpec spec, long target, Change change, Change restoration) {
        this.operator = operator;
        this.spec = spec;
        this.member = target;
        this.change = change;
        this.restoration = restoration;
    }

    private static SimulatedKind kind(FaultKind kind, Aim aim, Change change, Change restoration) {
        return new SimulatedKind(kind, aim, new Habit(0.12, 60, 500, 5_000),
                (spec, targets, world) -> new OtherMembers(world.operator(), spec, targets.get(0).id(), change, restoration))
                .onlyIf((world, member) -> world.operator().isIdle() && world.cluster().options().members() > 1 && world.roster().isOneOfAll(member.id()));
    }

    private static void remove(SimulatedOperator operator, FaultSpec spec, long id, LongConsumer done) {
        operator.remove(id, () -> done.accept(id));
    }

    @Override
    public void inject(Consumer<Evidence> seen) {
        change.make(operator, spec, member, id -> {
            member = id;
            changed = true;
            if (healing) {
                restore();
            }
        });
    }

    @Override
    public void heal(LongPredicate whose, Consumer<Evidence> seen) {
        if (operator.isRetired()) {
            return;
        }
        healing = true;
        if (changed) {
            restore();
        }
    }

    private void restore() {
        restoration.make(operator, spec, member, id -> mended = true);
    }

    @Override
    public boolean isMended() {
        return mended;
    }

    @Override
    public void conclude(Consumer<Evidence> seen) {
        if (changed) {
            seen.accept(Evidence.proof("members", "the members changed as they should"));
        }
        seen.accept(Evidence.note("members", mended ? "there are as many voters as before" : "the members were left as they are"));
    }
}
