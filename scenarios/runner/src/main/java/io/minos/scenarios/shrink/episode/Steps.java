package io.minos.scenarios.shrink.episode;

import io.minos.checker.measure.state.GeneralState;
import io.minos.nemesis.fault.Target;
import io.minos.scenarios.scenario.section.Episode;
import io.minos.scenarios.scenario.section.EpisodeStep;
import io.minos.scenarios.scenario.section.EpisodeStep.Await;
import io.minos.scenarios.scenario.section.EpisodeStep.Heal;
import io.minos.scenarios.scenario.section.EpisodeStep.Inject;
import io.minos.scenarios.scenario.section.EpisodeStep.Wait;
import io.minos.scenarios.scenario.section.EpisodeStep.Writes;
import java.math.BigDecimal;
import java.math.MathContext;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Writes steps in one form, so that two episodes that do the same are equal. */
final class Steps {
    static final String ELECTED = GeneralState.JUST_ELECTED.text();
    private static final int NAMED_KINDS_MAX = 5;
    private static final Duration SIGN_WITHIN = Duration.ofSeconds(2);
    private static final int WRITES_PER_SECOND_MIN = 100;

    private Steps() {}

    /** The episode is optional, because some of its many repetitions may miss a sign. */
    static Episode episode(Target node, List<EpisodeStep> steps) {
        List<EpisodeStep> tidy = tidy(steps);
        List<String> kinds = tidy.stream()
                .filter(Inject.class::isInstance)
                .map(step -> ((Inject) step).fault().kind().text())
                .toList();
        String name = kinds.isEmpty()
                ? "no fault"
                : kinds.size() > NAMED_KINDS_MAX ? kinds.size() + " faults" : String.join(", then ", kinds);
        return new Episode(name, node, tidy, true);
    }

    /** An episode begins in a healthy cluster, and its end heals every fault. */
    private static List<EpisodeStep> tidy(List<EpisodeStep> steps) {
        List<EpisodeStep> tidy = new ArrayList<>();
        for (EpisodeStep step : steps) {
            int last = tidy.size() - 1;
            if (step instanceof Wait wait && last >= 0 && tidy.get(last) instanceof Wait earlier) {
                tidy.set(last, wait(earlier.time().plus(wait.time())));
            } else if (last >= 0 || !(step instanceof Wait || step instanceof Heal)) {
                tidy.add(step);
            }
        }
        while (!tidy.isEmpty() && tidy.get(tidy.size() - 1) instanceof Heal) tidy.remove(tidy.size() - 1);
        int last = tidy.size() - 1;
        if (last > 0
                && tidy.get(last) instanceof Wait wait
                && tidy.get(last - 1) instanceof Inject inject
                && inject.fault().duration().isZero()) {
            tidy.set(last - 1, new Inject(inject.fault().lasting(wait.time())));
            tidy.remove(last);
        }
        return tidy;
    }

    static Inject inject(FaultTimeline.Fault fault, Target target) {
        return new Inject(fault.kind(), target, fault.parameters(), Duration.ZERO);
    }

    static Heal heal(FaultTimeline.Fault fault) {
        return new Heal(Optional.of(fault.kind()));
    }

    static Await election(Target among, FaultTimeline run) {
        return new Await(ELECTED, among, rounded(run.elections(5)), Optional.empty());
    }

    static Await situation(String name, FaultTimeline run) {
        return new Await(name, new Target.All(), rounded(SIGN_WITHIN.plus(run.election())), Optional.empty());
    }

    static Writes writes(int count, FaultTimeline run) {
        int rounded = (int) rounded(count);
        return new Writes(rounded, rounded(run.elections(3).plusMillis(1_000L * rounded / WRITES_PER_SECOND_MIN)));
    }

    static Wait wait(Duration time) {
        return new Wait(rounded(time));
    }

    static Duration rounded(Duration time) {
        return Duration.ofMillis(rounded(time.toMillis()));
    }

    /** Two digits are all that a run repeats. */
    private static long rounded(long number) {
        return Math.max(1, new BigDecimal(number).round(new MathContext(2)).longValue());
    }
}
