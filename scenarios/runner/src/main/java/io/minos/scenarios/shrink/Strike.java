package io.minos.scenarios.shrink;

import io.minos.checker.internal.state.PlayedEpisode;
import io.minos.checker.verdict.Judgement.FaultRecord;
import io.minos.nemesis.internal.CrashParameters;
import io.minos.nemesis.internal.crash.CrashState;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * One fault of a failing run.
 *
 * @param play the episode that it belongs to
 * @param state what a power cut left of the unsynced changes, if the history says so
 */
record Strike(Observation.Injection injection, Optional<PlayedEpisode> play, Optional<String> state) {

    /** Returns the faults that took effect before the violation showed, in order. */
    static List<Strike> in(FailingRun run, long seenNanos) {
        List<PlayedEpisode> plays = PlayedEpisode.in(run.judgement().run());
        List<FaultRecord> faults = run.planned().filter(fault -> fault.injectedNanos() <= seenNanos).toList();
        List<Strike> strikes = new ArrayList<>();
        for (FaultRecord fault : faults) {
            long nanos = fault.injectedNanos();
            Optional<PlayedEpisode> play = plays.stream()
                    .filter(one -> one.beganNanos() <= nanos && nanos < one.endedNanos()).findFirst();
            Optional<String> state = run.events().notes(CrashParameters.DRAWN)
                    .filter(note -> RunEvents.text(note, "id").equals(fault.id()))
                    .flatMap(note -> Stream.of(CrashState.values()).map(CrashState::text)
                            .filter(RunEvents.text(note, "state")::equals)).findFirst();
            run.injection(fault).forEach(injection -> strikes.add(new Strike(injection, play, state)));
        }
        return strikes;
    }
}
