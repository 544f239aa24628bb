package io.minos.scenarios.draw;

import io.minos.nemesis.fault.FaultKind;
import io.minos.nemesis.fault.FaultSpec;
import io.minos.nemesis.fault.Moment;
import io.minos.nemesis.fault.Trigger;
import io.minos.nemesis.internal.DrawRule.Role;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The faults of one run: the next moves of its profile, one after the other, and an ending.
 *
 * @param load how long the load lasts; the runner adds the time that injecting and healing take
 */
record FaultDraw(List<Move> moves, List<FaultSpec> faults, Duration load, boolean hasExclusive) {
    private static final long FIRST_MILLIS = 1_000;
    private static final long LAST_MILLIS = 1_000;
    private static final long LOAD_MIN_MILLIS = 8_000;
    /** The load of a run that looks for leaks is repeated several times. */
    private static final long ROUND_MIN_MILLIS = 4_000;
    /** A node that stays degraded after a heal stands out from the others only in a quiet period this long. */
    private static final long QUIET_MILLIS = 6_500;
    /** Most moves last several election timeouts, so a store with a longer one gets fewer of them in a run. */
    private static final double ELECTION_MAX_MILLIS = 2_000;

    /**
     * @param run counts the earlier runs of the profile
     * @param threats the kinds that the run's workloads are to meet; they come between the moves and the ending
     */
    static FaultDraw of(RunProfile profile, long run, Setup setup, List<FaultKind> threats) {
        Dice dice = Dice.of(run, profile.text() + " moves");
        boolean rests = dice.chance(0.5);
        Move ending = dice.oneOf(Move.FINAL_RESTART, Move.MAJORITY_HEALS);
        var deck = new Deck<>(profile.moves(setup), true);
        double share = profile == RunProfile.IO_POINTS ? 1 : Math.min(1, ELECTION_MAX_MILLIS / setup.electionMillis());
        int count = deck.cards().isEmpty() ? 0 : (int) Math.ceil(profile.movesPerRun * share);
        List<Deck.Card<Move>> cards = new ArrayList<>(
                IntStream.range(0, count).mapToObj(index -> deck.at(run * count + index)).toList());
        // A node with damaged files may refuse to serve, so it must not be needed for a majority.
        boolean damages = cards.stream().anyMatch(card -> card.choice() == Move.DAMAGE_SERIES);
        Stream.of(damages ? Move.FINAL_RESTART : ending, Move.FINAL_RESTART)
                .filter(move -> profile != RunProfile.LEAKS && profile != RunProfile.SWEEP && move.applies(setup))
                .findFirst()
                .ifPresent(move -> cards.add(new Deck.Card<>(move, dice.random().nextLong())));

        List<FaultTimetable> timetables = new ArrayList<>(
                cards.stream().map(card -> card.choice().draw(card.visit(), setup)).toList());
        List<FaultRecipe> unmet = setup.recipesOf(threats.toArray(FaultKind[]::new)).stream()
                .filter(recipe -> recipe.role() == Role.CONDITION || !(damages || has(timetables, recipe.kind())))
                .toList();
        if (!unmet.isEmpty()) {
            var added = new FaultTimetable(run, Dice.of(run, profile.text() + " threats"), setup);
            SwarmMoves.inTurn(added, unmet);
            timetables.add(count, added);
        }
        boolean exclusive = timetables.stream().flatMap(move -> move.entries().stream())
                .anyMatch(FaultTimetable.Entry::exclusive);
        int restsBefore = rests ? dice.between(1, Math.max(1, count)) : 0;
        List<FaultSpec> faults = new ArrayList<>();
        long at = FIRST_MILLIS;
        for (int index = 0; index < timetables.size(); index++) {
            if (index > 0) {
                at += index == restsBefore ? QUIET_MILLIS : dice.scaled(100, 1_500);
            }
            faults.addAll(placed(timetables.get(index), at, index > 0, exclusive, setup));
            at += timetables.get(index).end();
        }
        faults.sort(Comparator.comparing(fault -> fault.trigger().first()));
        long load = Math.max(at + LAST_MILLIS, profile == RunProfile.LEAKS ? ROUND_MIN_MILLIS : LOAD_MIN_MILLIS);
        return new FaultDraw(cards.stream().map(Deck.Card::choice).toList(), faults, Duration.ofMillis(load),
                exclusive);
    }

    private static boolean has(List<FaultTimetable> moves, FaultKind kind) {
        return moves.stream().flatMap(move -> move.entries().stream()).anyMatch(entry -> entry.fault().kind() == kind);
    }

    /**
     * An election or a restart cures most hangs, so a move that follows another waits until every node serves.
     *
     * @param exclusive whether the run has a fault with which no other may overlap
     */
    private static List<FaultSpec> placed(FaultTimetable move, long start, boolean follows, boolean exclusive,
            Setup setup) {
        List<FaultSpec> faults = new ArrayList<>();
        boolean waits = follows && setup.offer().reveals(new Moment.Recovered());
        for (FaultTimetable.Entry entry : move.entries()) {
            Optional<Moment> moment = entry.moment().filter(one -> !exclusive || cannotStray(one));
            if (waits && moment.isEmpty()) {
                moment = Optional.of(new Moment.Recovered());
                waits = false;
            }
            // An event is awaited from the start of the move, since its cause comes before the fault's own time.
            boolean onEvent = moment.filter(Moment.OnEvent.class::isInstance).isPresent();
            Trigger due = new Trigger.After(Duration.ofMillis(onEvent ? start : start + entry.at()));
            FaultSpec fault = entry.fault();
            faults.add(new FaultSpec(fault.kind(), fault.target(), fault.parameters(),
                    moment.<Trigger>map(one -> new Trigger.When(one, due)).orElse(due), fault.duration(), true));
        }
        return faults;
    }

    /** A fault that waits for any other moment could come in the middle of a fault that it is not meant for. */
    private static boolean cannotStray(Moment moment) {
        return moment instanceof Moment.Recovered
                || (moment instanceof Moment.During during && during.work() == Moment.Work.MEMBERSHIP_CHANGE)
                || (moment instanceof Moment.After after && after.work() == Moment.Work.MEMBERSHIP_CHANGE);
    }
}
