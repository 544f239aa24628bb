package io.minos.scenarios.hunt.draw;

import io.minos.checker.history.index.FaultTrait;
import io.minos.nemesis.fault.FaultKind;
import io.minos.nemesis.fault.FaultSpec;
import io.minos.nemesis.fault.Moment;
import io.minos.nemesis.fault.Target;
import io.minos.nemesis.fault.Trigger;
import io.minos.nemesis.fault.definition.DrawRule.Role;
import io.minos.scenarios.scenario.section.Episode;
import io.minos.scenarios.scenario.section.EpisodeStep;
import io.minos.scenarios.scenario.section.Odds;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The faults of one run: the episodes of its theme, then its timed faults, and an ending.
 *
 * @param load how long the load lasts after the episodes; the runner adds the time that injecting and healing take
 */
record FaultDraw(List<Episode> episodes, List<FaultSpec> faults, Duration load, boolean majorityFirst) {
    private static final long FIRST_MILLIS = 1_000;
    private static final long LAST_MILLIS = 1_000;
    private static final long LOAD_MIN_MILLIS = 8_000;
    /** The load of a run that looks for leaks is repeated several times. */
    private static final long ROUND_MIN_MILLIS = 4_000;
    /** A node that stays degraded after a heal stands out from the others only in a quiet period this long. */
    private static final long QUIET_MILLIS = 6_500;

    private static final int OWN_FAULTS = 3;
    private static final int EPISODES_PER_CALM = 8;
    private static final Duration CALM = Duration.ofSeconds(4);

    /** Its rate keeps every client busy. */
    static final EpisodeStep CONTENTION = new EpisodeStep.Writes(3_000, Duration.ofSeconds(3));

    private interface Script {
        void write(FaultTimetable faults, Dice dice, Setup setup);

        static FaultTimetable draw(Script script, long visit, String name, Setup setup) {
            var faults = new FaultTimetable(visit, Dice.of(visit, name + " faults"), setup);
            script.write(faults, Dice.of(visit, name), setup);
            return faults;
        }
    }

    /**
     * @param run counts the earlier runs of the theme
     * @param threats the kinds that the run's workloads are to meet
     */
    static FaultDraw of(RunProfile profile, long run, Setup setup, List<FaultKind> threats, Dimensions dimensions) {
        if (profile == RunProfile.STORM) {
            return StormDraw.of(run, setup, threats, dimensions.bareMajority());
        } else if (profile == RunProfile.CONTENTION) {
            return new FaultDraw(
                    List.of(new Episode(profile.text(), new Target.Any(), List.of(CONTENTION), true)),
                    List.of(),
                    Duration.ofMillis(LAST_MILLIS),
                    false);
        } else if (profile == RunProfile.LEAKS) {
            FaultTimetable round = Script.draw(TimedFaults::failedRequests, run, "failed-requests", setup);
            return new FaultDraw(
                    List.of(),
                    placed(round, FIRST_MILLIS, false, false, setup),
                    Duration.ofMillis(Math.max(FIRST_MILLIS + round.end() + LAST_MILLIS, ROUND_MIN_MILLIS)),
                    false);
        }
        var deal = new EpisodeDeal(profile, run, setup);
        List<Episode> episodes = new ArrayList<>(deal.episodes());
        List<FaultKind> met =
                episodes.stream().flatMap(Episode::faults).map(FaultSpec::kind).toList();
        // A node with damaged files may refuse to serve, so it must not be needed for a majority.
        boolean damages = met.stream().anyMatch(kind -> kind.definition().has(FaultTrait.DAMAGES_FILES));
        episodes.addAll(deal.threats(
                setup.recipesOf(threats.toArray(FaultKind[]::new)).stream()
                        .filter(recipe -> recipe.role() == Role.CONDITION || !(damages || met.contains(recipe.kind())))
                        .toList(),
                profile == RunProfile.TOUR ? 1 : 2));
        for (int index = EPISODES_PER_CALM - 1;
                profile != RunProfile.TOUR && index < episodes.size();
                index += EPISODES_PER_CALM) {
            episodes.set(
                    index,
                    episodes.get(index)
                            .with(Stream.concat(
                                            episodes.get(index).steps().stream(),
                                            Stream.of(
                                                    new EpisodeStep.Heal(Optional.empty()), new EpisodeStep.Wait(CALM)))
                                    .toList()));
        }
        List<FaultTimetable> timetables = new ArrayList<>();
        boolean hasOwn =
                profile == RunProfile.FILE && !setup.recipes(FaultRecipe::isOwn).isEmpty();
        for (int own = 0; hasOwn && own < OWN_FAULTS; own++) {
            timetables.add(Script.draw(TimedFaults::ownFault, run * OWN_FAULTS + own, "own-fault", setup));
        }
        Dice dice = Dice.of(run, profile.text() + " ending");
        boolean rests = dice.chance(Odds.RUN_RESTS_BEFORE_END) && profile != RunProfile.TOUR;
        boolean majority = dice.chance(Odds.RUN_ENDS_WITH_MAJORITY) && !damages && setup.servesWithMajority();
        timetables.add(Script.draw(
                majority ? TimedFaults::majorityHeals : TimedFaults::finalRestart,
                dice.random().nextLong(),
                "ending",
                setup));
        boolean exclusive =
                timetables.stream().flatMap(one -> one.entries().stream()).anyMatch(FaultTimetable.Entry::exclusive);
        List<FaultSpec> faults = new ArrayList<>();
        long at = 0;
        for (int index = 0; index < timetables.size(); index++) {
            at += rests && index == timetables.size() - 1 ? QUIET_MILLIS : FIRST_MILLIS;
            faults.addAll(placed(timetables.get(index), at, index > 0, exclusive, setup));
            at += timetables.get(index).end();
        }
        return new FaultDraw(
                episodes,
                faults,
                Duration.ofMillis(Math.max(at + LAST_MILLIS, LOAD_MIN_MILLIS - 1_000L * episodes.size())),
                majority);
    }

    List<FaultSpec> allFaults() {
        return Stream.concat(episodes.stream().flatMap(Episode::faults), faults.stream())
                .toList();
    }

    /**
     * An election or a restart cures most hangs, so a timetable that follows another waits until every node serves.
     *
     * @param exclusive whether the run has a fault with which no other may overlap, as a late trigger could
     */
    private static List<FaultSpec> placed(
            FaultTimetable timetable, long start, boolean follows, boolean exclusive, Setup setup) {
        List<FaultSpec> faults = new ArrayList<>();
        boolean waits = follows && setup.offer().reveals(new Moment.Recovered());
        for (FaultTimetable.Entry entry : timetable.entries()) {
            Optional<Moment> moment = entry.moment().filter(one -> !exclusive || one instanceof Moment.Recovered);
            if (waits && moment.isEmpty()) {
                moment = Optional.of(new Moment.Recovered());
                waits = false;
            }
            Trigger due = new Trigger.After(Duration.ofMillis(start + entry.at()));
            FaultSpec fault = entry.fault();
            faults.add(new FaultSpec(
                    fault.kind(),
                    fault.target(),
                    fault.parameters(),
                    moment.<Trigger>map(one -> new Trigger.When(one, due)).orElse(due),
                    fault.duration(),
                    true));
        }
        return faults;
    }
}
