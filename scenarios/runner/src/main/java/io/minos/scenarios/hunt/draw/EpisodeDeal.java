package io.minos.scenarios.hunt.draw;

import io.minos.checker.check.profile.StateCause.Approach;
import io.minos.checker.history.index.FaultTrait;
import io.minos.nemesis.cluster.Capability;
import io.minos.nemesis.fault.FaultKind;
import io.minos.nemesis.fault.Target;
import io.minos.nemesis.fault.definition.Aim;
import io.minos.nemesis.fault.definition.DrawRule.Role;
import io.minos.nemesis.fault.definition.FaultDefinition;
import io.minos.scenarios.scenario.section.Episode;
import io.minos.scenarios.scenario.section.EpisodeStep;
import io.minos.scenarios.scenario.section.Odds;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/**
 * Deals the episodes of one run. Each state has its own deck of the actions, and the runs of a theme go on where the
 * last one ended, so a hunt meets the pairs one by one.
 *
 * @param run counts the earlier runs of the theme
 */
record EpisodeDeal(RunProfile profile, long run, Setup setup) {
    private static final int IO_POINTS = 10;
    private static final int EXCLUSIVE_FAULTS = 4;
    private static final int TOURED_STATES = 2;
    private static final int LASTING_MAX = 2;
    private static final int MANY_WRITES = 500;
    private static final int FEW_STATES = 4;
    private static final int CRASH_COPIES = 3;

    List<Episode> episodes() {
        List<DrawnState> states = DrawnState.of(setup);
        // A change of members restricts a run's workloads and versions, so only one theme has it.
        List<DrawnState> usual = states.stream()
                .filter(state -> state.by() != Approach.MEMBER_CHANGE)
                .toList();
        Stream<DrawnState> serving = Stream.of(DrawnState.SERVING);
        int turns = usual.size() <= FEW_STATES ? 4 : 1;
        return switch (profile) {
            case RECOVERY -> pairs(usual.stream().filter(state -> !state.isAboutLeadership()), turns, 1);
            case TOUR ->
                Stream.concat(
                                threats(ofOtherFamilies(), 1).stream(),
                                pairs(
                                                usual.stream()
                                                        .filter(state ->
                                                                state.isAboutLeadership() && setup.hasLeases()),
                                                1,
                                                1)
                                        .stream()
                                        .limit(TOURED_STATES))
                        .toList();
            case SWARM -> pairs(Stream.concat(serving, usual.stream()), (turns + 1) / 2, 2);
            case IO_POINTS -> ioPoints();
            case OPERATIONS -> exclusive(pairs(states.stream().filter(state -> !usual.contains(state)), 3, 1));
            case FILE -> setup.ownEpisodes();
            case STORM, CONTENTION, SWEEP, LEAKS -> List.of();
        };
    }

    /** Returns one fault of each family that storms seldom have, such as those of disks and clocks. */
    private List<FaultRecipe> ofOtherFamilies() {
        return EnumSet.complementOf(EnumSet.of(FaultDefinition.Part.PROCESS, FaultDefinition.Part.LINKS)).stream()
                .flatMap(part -> FaultRecipes.some(
                        dice(part.name()),
                        1,
                        setup.recipes(recipe -> !recipe.isExclusive()
                                && !recipe.isOwn()
                                && recipe.kind().definition().part() == part))
                        .stream())
                .toList();
    }

    /** Returns a deck of every action. The empty one is a burst of requests. */
    private List<Optional<FaultRecipe>> actions(DrawnState state) {
        Dice dice = dice("calls " + state.name());
        List<FaultRecipe> faults = new ArrayList<>(setup.recipes(
                recipe -> !recipe.isExclusive() && !recipe.isOwn() && recipe.kind() != FaultKind.IO_POINT));
        faults.addAll(setup.stops());
        setup.points().nextCalls(dice, setup).ifPresent(call -> faults.addAll(List.of(call, call)));
        return Stream.concat(
                        Stream.of(Optional.<FaultRecipe>empty()),
                        faults.stream()
                                .flatMap(fault -> Collections.nCopies(
                                        fault.has(FaultTrait.ENDS_PROCESS) ? CRASH_COPIES : 1, Optional.of(fault))
                                        .stream()))
                .toList();
    }

    /** A state that takes megabytes or many writes comes only once in every other run. */
    private List<Episode> pairs(Stream<DrawnState> states, int turns, int actionsAtOnce) {
        List<Episode> episodes = new ArrayList<>();
        states.forEach(state -> {
            String name = profile.text() + " " + state.name();
            List<Optional<FaultRecipe>> deck = Dice.of(0, name).shuffled(actions(state));
            boolean isCostly = state.bytes() > 0 || state.writes() > MANY_WRITES;
            long end = isCostly ? Math.floorDiv(run + 1, 2) : (run + 1) * turns;
            for (long visit = isCostly ? Math.floorDiv(run, 2) : run * turns; visit < end; visit++) {
                Dice dice = Dice.of(visit, name + " details");
                Stream<Optional<FaultRecipe>> actions = Stream.concat(
                        Stream.of(deck.get(Math.floorMod(visit, deck.size()))),
                        Stream.generate(() -> dice.pick(deck)).limit(actionsAtOnce - 1L));
                episodes.add(
                        EpisodeDraw.of(state, actions.flatMap(Optional::stream).toList(), dice, setup));
            }
        });
        return dice("order").shuffled(episodes);
    }

    /** Most targets are followers, because a cluster reaches few points while it waits for an election. */
    private List<Episode> ioPoints() {
        Dice dice = dice("points");
        return LongStream.range(run * IO_POINTS, (run + 1) * IO_POINTS)
                .filter(any -> setup.points().hasPoints())
                .mapToObj(position -> EpisodeDraw.alone(
                        setup.points().dealt(position),
                        dice.chance(Odds.IO_POINT_AT_FOLLOWER) ? Aim.FOLLOWER : Aim.LEADER,
                        200,
                        dice,
                        setup))
                .toList();
    }

    /** These faults stay within the guarantees only while all other nodes are well, so they meet no state. */
    private List<Episode> exclusive(List<Episode> memberChanges) {
        Dice dice = dice("exclusive");
        // A restored node would demand a login, and Minos has none for it.
        boolean hasUsers = setup.subject().scenario().with(setup.workloads()).hasUsers();
        Map<Boolean, List<FaultRecipe>> byDamage = setup
                .recipes(recipe ->
                        recipe.isExclusive() && !recipe.isOwn() && !(hasUsers && recipe.kind() == FaultKind.RESTORE))
                .stream()
                .collect(Collectors.partitioningBy(recipe -> recipe.has(FaultTrait.DAMAGES_FILES)));
        if (byDamage.get(false).isEmpty()
                || (run % 2 != 0 && !byDamage.get(true).isEmpty())) {
            return damage(byDamage.get(true), dice);
        }
        List<Episode> episodes = new ArrayList<>(memberChanges);
        for (FaultRecipe fault : FaultRecipes.some(dice, EXCLUSIVE_FAULTS, byDamage.get(false))) {
            Aim aim = dice.pick(fault.aims());
            episodes.add(EpisodeDraw.alone(fault, aim, dice.scaled(500, 2_000), dice, setup));
        }
        return dice.shuffled(episodes);
    }

    /** Damage that the store guarantees to detect comes first and stays. Other nodes then lose files and rejoin. */
    private List<Episode> damage(List<FaultRecipe> all, Dice dice) {
        List<FaultRecipe> series = new ArrayList<>(
                dice.some(all.stream().filter(FaultRecipe::lasting).toList(), LASTING_MAX));
        // The sooner a bit flips, the less likely it is that a snapshot covers its record.
        series.sort(Comparator.comparing(recipe -> !recipe.has(FaultTrait.CORRUPTS_FILES)));
        series.addAll(FaultRecipes.some(
                dice,
                EXCLUSIVE_FAULTS - 1 - series.size(),
                all.stream().filter(recipe -> !recipe.lasting()).toList()));
        // Files are damaged only once the other nodes accept a write, which standbys never do.
        boolean sparesPrimary = setup.offer().lacks(Capability.STANDBYS).isEmpty();
        // If a later fault replaced a node, the final reads would not see its damage.
        List<String> nodes = dice.shuffled(setup.dataNodes());
        return IntStream.range(0, series.size())
                .mapToObj(index -> {
                    Episode one = EpisodeDraw.alone(series.get(index), Aim.FOLLOWER, 500, dice, setup);
                    return new Episode(
                            one.name(),
                            sparesPrimary ? one.node() : Target.parse(nodes.get(index % nodes.size())),
                            List.of(
                                    new EpisodeStep.Wait(Duration.ofSeconds(1)),
                                    one.steps().get(0)),
                            true);
                })
                .toList();
    }

    /** Returns an episode for each fault that threatens the run's workloads. A condition comes in so many draws. */
    List<Episode> threats(List<FaultRecipe> faults, int draws) {
        Dice dice = dice("threats");
        return faults.stream()
                .flatMap(fault -> Collections.nCopies(fault.role() == Role.CONDITION ? draws : 1, fault).stream())
                .map(fault -> EpisodeDraw.alone(
                        fault,
                        dice.pick(fault.aims()),
                        switch (fault.role()) {
                            case CONDITION -> 1_000;
                            case OPERATION -> 0;
                            default -> fault.restarts() ? 100 : Math.max(2_000, setup.elections(dice, 180, 300));
                        },
                        dice,
                        setup))
                .toList();
    }

    private Dice dice(String aspect) {
        return Dice.of(run, profile.text() + " " + aspect);
    }
}
