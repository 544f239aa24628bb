package io.minos.scenarios.run.storm;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * A storm, as a function from a state and signs to the next state and steps. The seed decides the draws, and the store
 * their timing: acknowledged writes earn the faults, so a storm goes at the pace at which its store recovers. Some
 * faults wait for a sign instead, because chance alone seldom puts a fault right behind an election or into a state.
 *
 * <p>The caller performs the steps in order, and calls {@link #next} again until a step begins the calm. The caller
 * reads new signs only after a {@link StormStep.Wait}. A decision that needs a sign which is costly to read returns a
 * {@link StormStep.Question} and the unchanged state, and is made again when the signs have the answer.
 */
public final class StormSchedule {
    /** The next state, and the steps to perform before the next call. */
    public record Transition(StormState state, List<StormStep> steps) {}

    private StormSchedule() {}

    /** Returns a storm that has played no round yet. */
    public static StormState initial(StormSetup setup, long seed) {
        return new StormState(
                setup,
                StormState.Part.SIGNS,
                new RoundPhase.Calm(),
                StormPace.INITIAL,
                new StormDraws(seed, 0, 0, Set.of()),
                StormFaults.NONE,
                List.of(),
                Optional.empty());
    }

    /** @param keepsOutage whether the round ends by taking the leader away, which stays away after the other heals */
    public static StormState beginRound(StormState calm, long nanos, Duration length, boolean keepsOutage) {
        return calm.with(calm.pace().beginRound(nanos, length, keepsOutage))
                .with(new RoundPhase.Beginning())
                .with(StormState.Part.SIGNS);
    }

    /** Lets one part of the storm decide, so that a part's slow question never delays the steps of the part before. */
    public static Transition next(StormState state, StormSigns signs) {
        var turn = new StormTurn(state, signs);
        StormState.Part following = switch (state.part()) {
            case SIGNS -> {
                turn.set(state.faults().updated(signs));
                signs.elected().ifPresent(node -> turn.elect(List.of(node)));
                yield signs.isStopped() ? StormState.Part.PHASE : StormState.Part.WAITING_FAULTS;
            }
            case WAITING_FAULTS -> {
                WaitingFault.advanceAll(turn);
                yield StormState.Part.BURST;
            }
            case BURST -> {
                state.burst().ifPresent(burst -> burst.advance(turn));
                yield StormState.Part.PHASE;
            }
            case PHASE -> {
                advancePhase(turn);
                yield StormState.Part.SIGNS;
            }
        };
        return turn.question()
                .map(question -> new Transition(state, List.of(question)))
                .orElseGet(() -> new Transition(turn.state().with(following), turn.steps()));
    }

    private static void advancePhase(StormTurn turn) {
        StormState before = turn.state();
        StormPhase phase = before.phase();
        if (phase instanceof RoundPhase.Calm) return;
        StormPhase next = turn.signs().isStopped() ? RoundPhase.stop(turn) : phase.advance(turn);
        turn.set(next);
        if (next instanceof RoundPhase.Calm) return;
        // After progress, the storm reads new signs at once.
        Duration rest = turn.state().equals(before) ? next.rest(turn) : Duration.ZERO;
        turn.add(new StormStep.Wait(rest, turn.state().watches()));
    }
}
