package io.minos.scenarios.run.storm;

import io.minos.nemesis.fault.FaultSpec;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.random.RandomGenerator;

/** Collects the result of one call of {@link StormSchedule#next}, and does not outlive that call. */
final class StormTurn {
    private final StormSigns signs;
    private final List<StormStep> steps = new ArrayList<>();
    private StormState state;

    StormTurn(StormState state, StormSigns signs) {
        this.state = state;
        this.signs = signs;
    }

    StormSigns signs() {
        return signs;
    }

    long nanos() {
        return signs.nanos();
    }

    boolean hasReached(long deadlineNanos) {
        return signs.nanos() - deadlineNanos >= 0;
    }

    boolean isRoundOver() {
        return hasReached(state.pace().endNanos());
    }

    StormState state() {
        return state;
    }

    StormSetup setup() {
        return state.setup();
    }

    StormFaults faults() {
        return state.faults();
    }

    void set(StormPhase phase) {
        state = state.with(phase);
    }

    void set(StormPace pace) {
        state = state.with(pace);
    }

    void set(StormDraws draws) {
        state = state.with(draws);
    }

    void set(StormFaults faults) {
        state = state.with(faults);
    }

    void setWaiting(List<WaitingFault> waiting) {
        state = state.withWaiting(waiting);
    }

    void setBurst(Optional<WriteBurst> burst) {
        state = state.withBurst(burst);
    }

    void add(StormStep step) {
        steps.add(step);
    }

    List<StormStep> steps() {
        return List.copyOf(steps);
    }

    /** Returns the first question that the signs did not answer. Whatever else the turn has decided is then void. */
    Optional<StormStep> question() {
        return steps.stream().filter(StormStep.Question.class::isInstance).findFirst();
    }

    /** Returns the leaders. The nodes are asked only if their logs have not named one. */
    List<String> leaders() {
        if (setup().seesElections() && !faults().leaders().isEmpty()) return faults().leaders();
        Optional<List<String>> answer = signs.answers().leaders();
        answer.ifPresentOrElse(this::elect, () -> add(new StormStep.AskLeaders()));
        return answer.orElse(List.of());
    }

    void elect(List<String> leaders) {
        for (String node : leaders) {
            if (setup().seesElections() || !faults().leaders().contains(node)) add(new StormStep.ReadAt(node));
        }
        set(faults().withLeaders(leaders));
    }

    boolean hasTarget(FaultSpec aimed) {
        Boolean answer = signs.answers().hasTarget().get(aimed);
        if (answer == null) add(new StormStep.AskTarget(aimed));
        return answer != null && answer;
    }

    /** Injects a fault with named targets, unless another fault is in its way. */
    Optional<StormFault> inject(FaultSpec aimed) {
        if (!hasTarget(aimed)) return Optional.empty();
        StormFault fault = StormFault.of(faults().injections(), aimed);
        set(faults().plus(fault));
        add(new StormStep.Inject(fault.number(), aimed));
        return Optional.of(fault);
    }

    /** Ends a fault early, if it is still in force. */
    void heal(StormFault fault) {
        if (!faults().isHealed(fault)) add(new StormStep.Heal(fault.number()));
    }

    /** Puts the next draw off by one gap, to pay for a fault that was injected outside of the draws. */
    void skipGap(RandomGenerator dice) {
        set(state.pace()
                .dueAt(state.pace().dueNanos() + setup().table().gap(dice).toNanos()));
    }
}
