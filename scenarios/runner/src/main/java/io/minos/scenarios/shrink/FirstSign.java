package io.minos.scenarios.shrink;

import io.minos.checker.check.profile.StoreTimes;
import io.minos.checker.measure.liveness.RecoveryCheck;
import io.minos.checker.verdict.Judgement;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Lets a shrink go on without waiting for a store that hangs. Such a violation is proved only by an outage of the
 * profile's {@code time.recovery}, so the trials stop at a much shorter one, and only the result waits for all of it.
 *
 * @param outage how long an outage has to last in a trial
 * @param bound how long it has to last to be a violation
 * @param saved how much sooner a trial ends than a run that waits for the bound
 */
record FirstSign(Duration outage, Duration bound, Duration saved) {
    /** An outage is a sign if it lasts this many times as long as any from which the store has recovered. */
    private static final int RECOVERIES = 4;
    /** Only a request that began after the outage counts, so a few must fit into it. */
    private static final int TIMEOUTS = 3;
    /** The trial of a member waits for the bound twice. */
    private static final int BOUNDS_MAX = 2;

    /** Returns nothing unless a wait has proved the violation, and a sign would take less than half of it. */
    static Optional<FirstSign> of(FailingRun run) {
        if (!run.check().check().equals(RecoveryCheck.NAME) || run.example().crash() != null) return Optional.empty();
        long slowestMillis = run.judgement().availability().recoveries().stream()
                .map(Judgement.Recovery::afterHealMillis)
                .filter(Objects::nonNull)
                .mapToLong(Long::longValue)
                .max()
                .orElse(0);
        return of(
                run.profile().time().recovery(),
                Duration.ofMillis(slowestMillis),
                run.scenario().timeout(),
                longestTimeWithoutNewFault(run));
    }

    /** @param waited how long the original run has waited for its store */
    static Optional<FirstSign> of(Duration bound, Duration slowestRecovery, Duration timeout, Duration waited) {
        Duration outage = Collections.max(List.of(
                StoreTimes.RECOVERY_MIN, slowestRecovery.multipliedBy(RECOVERIES), timeout.multipliedBy(TIMEOUTS)));
        long bounds = Math.min(BOUNDS_MAX, waited.dividedBy(bound));
        return bounds == 0 || outage.compareTo(bound.dividedBy(2)) > 0
                ? Optional.empty()
                : Optional.of(new FirstSign(outage, bound, bound.minus(outage).multipliedBy(bounds)));
    }

    private static Duration longestTimeWithoutNewFault(FailingRun run) {
        long[] nanos = Stream.concat(
                        run.injected().stream().map(Judgement.FaultRecord::injectedNanos),
                        Stream.of(run.events().loadNanos(), run.events().lastNanos()))
                .mapToLong(Long::longValue)
                .sorted()
                .toArray();
        return Duration.ofNanos(IntStream.range(1, nanos.length)
                .mapToLong(i -> nanos[i] - nanos[i - 1])
                .max()
                .orElseThrow());
    }

    /** Returns what is known of a scenario whose runs have all stopped at the sign. */
    String sentence(RepeatRate rate) {
        return "In " + rate.text() + " its outage lasted for " + outage.toSeconds()
                + " s, when Minos stopped waiting. That is not confirmed, because a violation takes "
                + bound.toSeconds() + " s: run the scenario, or shrink for longer.";
    }
}
