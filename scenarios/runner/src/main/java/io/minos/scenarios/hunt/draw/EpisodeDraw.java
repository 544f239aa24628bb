package io.minos.scenarios.hunt.draw;

import static io.minos.nemesis.fault.FaultKind.KILL;
import static io.minos.nemesis.fault.FaultKind.LATENCY;
import static io.minos.nemesis.fault.FaultKind.PARTITION;
import static io.minos.nemesis.fault.FaultKind.PAUSE;
import static io.minos.nemesis.fault.FaultKind.ROLLING_RESTART;
import static io.minos.nemesis.fault.FaultKind.SLOW_DISK;
import static io.minos.nemesis.fault.FaultKind.TRANSFER_LEADER;

import io.minos.checker.check.profile.StateCause.Approach;
import io.minos.checker.history.index.FaultTrait;
import io.minos.checker.measure.state.GeneralState;
import io.minos.nemesis.fault.FaultKind;
import io.minos.nemesis.fault.Target;
import io.minos.nemesis.fault.definition.Aim;
import io.minos.nemesis.fault.definition.DrawRule.Role;
import io.minos.nemesis.fault.definition.FaultDefinition.Mechanism;
import io.minos.scenarios.scenario.section.Episode;
import io.minos.scenarios.scenario.section.EpisodeStep;
import io.minos.scenarios.scenario.section.Odds;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** Writes the episode for one pair of a state and an action: the approach, the action, and at times a sequel. */
final class EpisodeDraw {
    private static final Target EVERY_NODE = new Target.All();
    /** For a sign that needs no election and no start. */
    private static final long SIGN_MILLIS = 4_000;
    /** A lease of the shortest kind that is drawn has ended by then, as a sleeping leader sees it. */
    private static final long LEASE_MILLIS = 2_000;

    private static final long BURST_MILLIS = 2_000;
    private static final long BYTES_PER_MILLI = 3_000;

    private final Dice dice;
    private final Setup setup;
    private final DrawnState state;
    private final List<EpisodeStep> steps = new ArrayList<>();
    /** The kinds of the faults that no step has healed by name. */
    private final List<FaultKind> open = new ArrayList<>();
    /** Whether the writes pause, so that none syncs or replaces what the node does in the state. */
    private final boolean quiet;

    private EpisodeDraw(DrawnState state, Dice dice, Setup setup) {
        this.state = state;
        this.dice = dice;
        this.setup = setup;
        quiet = dice.chance(Odds.EPISODE_PAUSES_WRITES) && setup.subject().generatesLoad();
    }

    /** @param actions come one after the other and overlap; without any, the action is a burst of requests */
    static Episode of(DrawnState state, List<FaultRecipe> actions, Dice dice, Setup setup) {
        var draw = new EpisodeDraw(state, dice, setup);
        Target node = draw.node(
                switch (state.by()) {
                    case ELECTION, DEPOSITION -> Aim.LEADER;
                    case LAG, LAG_AND_RESTART, STALL, TRANSFER_LEADER -> Aim.FOLLOWER;
                    case ISOLATION -> state.is(GeneralState.CARRYING_QUORUM) ? Aim.FOLLOWER : Aim.LEADER;
                    default -> dice.oneOf(Aim.LEADER, Aim.FOLLOWER, Aim.FOLLOWER);
                });
        if (!state.equals(DrawnState.SERVING)) {
            if (dice.chance(Odds.EPISODE_HOLDS_STATE_OPEN)) draw.holdOpen(actions);
            draw.approach(actions);
        }
        if (actions.isEmpty()) draw.writes((int) dice.scaled(20, 200));
        for (int index = 0; index < actions.size(); index++) {
            draw.act(actions.get(index), index == 0);
        }
        draw.sequel();
        return new Episode(
                (actions.isEmpty()
                                ? "requests"
                                : actions.stream()
                                        .map(action -> action.kind().text())
                                        .collect(Collectors.joining(" and ")))
                        + " while " + state.name(),
                node,
                draw.steps,
                true);
    }

    /** Returns the episode of one fault that strikes a healthy cluster. */
    static Episode alone(FaultRecipe fault, Aim aim, long millis, Dice dice, Setup setup) {
        var draw = new EpisodeDraw(DrawnState.SERVING, dice, setup);
        draw.inject(fault, aim == Aim.ALL ? EVERY_NODE : Episode.NODE, millis);
        return new Episode(fault.kind().text(), draw.node(aim == Aim.ALL ? Aim.RANDOM : aim), draw.steps, true);
    }

    private Target node(Aim aim) {
        return setup.subject().isStateless() && !(setup.hasRoles() && setup.isReplicated())
                ? new Target.Named(List.of(dice.pick(setup.dataNodes())))
                : aim.targets(setup.nodes(), setup.hasRoles()).get(0);
    }

    /** Slow links lengthen a state that consists of messages, and slow syncs one that consists of writes. */
    private void holdOpen(List<FaultRecipe> actions) {
        if (state.bytes() > 0
                || Set.of(Approach.RESTART, Approach.STALL, Approach.ISOLATION).contains(state.by())) return;
        if (state.isAboutLeadership()
                || state.by() == Approach.MEMBER_CHANGE
                || (state.lags() && dice.chance(Odds.EPISODE_SLOWS_LINKS))) {
            setup.recipesOf(LATENCY)
                    .forEach(latency -> inject(
                            latency.with("latency", Math.max(1, Math.min(100, setup.electionMillis() / 10)) + "ms"),
                            state.isAboutLeadership() ? EVERY_NODE : Episode.NODE,
                            0));
        } else if (actions.stream()
                .noneMatch(action -> action.kind().definition().uses(Mechanism.TRACER))) {
            setup.recipesOf(SLOW_DISK).forEach(disk -> inject(disk.with("factor", "20", "60"), Episode.NODE, 0));
        }
    }

    private void approach(List<FaultRecipe> actions) {
        if (state.by() == Approach.LOAD) {
            volume(0);
            await(EVERY_NODE, state.is(GeneralState.EXPIRING_LEASE) ? LEASE_MILLIS : 0);
            return;
        }
        FaultRecipe means = dice.pick(DrawnState.means(state.by(), setup));
        long election = 3 * setup.electionMillis();
        if (state.by() == Approach.COMPACT) {
            writes(10);
            means = means.with("keep", "0", "1", "5");
        }
        if (means.role() == Role.OPERATION) pause(actions);
        inject(means, Episode.NODE, 0);
        switch (state.by()) {
            case LAG, LAG_AND_RESTART, RESTART -> {
                if (setup.isReplicated() && (state.lags() || dice.chance(Odds.EPISODE_RESTART_MISSES_WRITES))) {
                    if (!setup.hasRoles()) rest(election); // The node may be the leader.
                    volume((int) dice.scaled(3, 150));
                }
                if (state.by() == Approach.LAG_AND_RESTART && dice.chance(Odds.EPISODE_RESTARTS_PEERS)) {
                    any(setup.recipesOf(KILL), Episode.PEERS, 10);
                }
                pause(actions);
                heal(means);
                await(
                        state.lags() ? EVERY_NODE : Episode.NODE,
                        election + setup.subject().startMillis());
            }
            case STALL -> {
                volume(0);
                if (state.bytes() == 0) { // Small messages fit into the sockets, and queue up only once those are gone.
                    any(setup.recipesOf(FaultKind.RESET), Episode.NODE, 100);
                    volume(1);
                }
                await(EVERY_NODE, election);
            }
            case ISOLATION -> {
                volume(state.is(GeneralState.CARRYING_QUORUM) ? (int) dice.scaled(2, 100) : 0);
                await(EVERY_NODE, election);
            }
            case ELECTION -> {
                pause(actions);
                await(Episode.PEERS, election);
                if (dice.chance(Odds.EPISODE_RETURNS_OLD_LEADER)) heal(means);
            }
            case DEPOSITION -> {
                pause(actions); // The successor's log then stays the shorter one.
                await(Episode.NODE, election);
                if (dice.chance(Odds.EPISODE_SUCCESSOR_WRITES)) writes((int) dice.scaled(1, 30));
                if (setup.hasLeases() && means.kind() == PAUSE && dice.chance(Odds.EPISODE_OUTLASTS_LEASE)) {
                    rest(LEASE_MILLIS);
                }
                if (means.kind() != PAUSE
                        || actions.stream().noneMatch(action -> action.kind().isBetweenNodes())) {
                    heal(means);
                }
            }
            case MEMBER_CHANGE -> await(means.has(FaultTrait.ENDS_PROCESS) ? Episode.PEERS : EVERY_NODE, SIGN_MILLIS);
            default -> await(Episode.NODE, 0);
        }
    }

    private void act(FaultRecipe action, boolean first) {
        boolean crash = action.has(FaultTrait.CRASHES);
        // A process that is coming or going cannot be traced or asked, so such an action hits a node that deals with
        // it.
        boolean unfit = (state.by() == Approach.RESTART || state.by() == Approach.STOP)
                && !crash
                && !action.kind().isBetweenNodes()
                && !(state.by() == Approach.RESTART && action.kind() == ROLLING_RESTART);
        Target target = Episode.NODE;
        if (setup.isReplicated() && (unfit || !first || dice.chance(Odds.EPISODE_AT_PEER))) {
            target = Episode.PEER;
        } else if (unfit || (!first && action.role() == Role.OUTAGE)) {
            steps.add(new EpisodeStep.Heal(Optional.empty()));
        } else if (action.role() == Role.CONDITION
                && action.aims().contains(Aim.ALL)
                && dice.chance(Odds.EPISODE_AT_ALL)) {
            target = EVERY_NODE;
        }
        if (crash
                && first
                && dice.chance(
                        Odds.EPISODE_CRASHES_LATE)) { // Work goes on after its sign, and commits up to 100 ms later.
            rest(dice.scaled(
                    2, state.by() == Approach.RESTART ? 400 + setup.subject().startMillis() : 150));
        }
        boolean outlastsElection = !action.restarts()
                && dice.chance(
                        state.isAboutLeadership() || state.equals(DrawnState.SERVING)
                                ? Odds.EPISODE_OF_LEADER_OUTLASTS_ELECTION
                                : Odds.EPISODE_OUTLASTS_ELECTION);
        inject(
                action,
                target,
                switch (action.role()) {
                    case OPERATION -> 0;
                    case CONDITION -> dice.scaled(400, 1_200);
                    default ->
                        outlastsElection
                                ? setup.elections(dice, 180, 300)
                                : dice.scaled(action.has(FaultTrait.ENDS_PROCESS) ? 10 : 100, 500);
                });
    }

    /** What an action has broken often shows only when the node leads, or reads its disk again. */
    private void sequel() {
        if (state.is(GeneralState.CARRYING_QUORUM)) {
            // The leader leaves as the stale node returns, so the episode's node must pass its state on.
            open.stream()
                    .filter(kind -> kind != PARTITION)
                    .forEach(kind -> steps.add(new EpisodeStep.Heal(Optional.of(kind))));
            any(setup.recipesOf(KILL, PAUSE), Episode.PEER, setup.elections(dice, 250, 350));
        } else if (dice.chance(Odds.EPISODE_WITH_SEQUEL) && state.by() != Approach.MEMBER_CHANGE) {
            steps.add(new EpisodeStep.Heal(Optional.empty()));
            if (dice.chance(Odds.EPISODE_WRITES_BEFORE_SEQUEL)) writes((int) dice.scaled(1, 10));
            switch (dice.between(0, 4)) {
                case 0, 1 -> any(setup.crashes(), Episode.NODE, dice.scaled(10, 200));
                case 2 -> any(setup.crashes(), EVERY_NODE, dice.scaled(10, 200));
                default -> any(setup.recipesOf(TRANSFER_LEADER), Episode.NODE, 0);
            }
        }
    }

    private void any(List<FaultRecipe> recipes, Target target, long millis) {
        if (!recipes.isEmpty()) inject(dice.pick(recipes), target, millis);
    }

    private void inject(FaultRecipe fault, Target target, long millis) {
        open.add(fault.kind());
        boolean hasNoClients = setup.subject().isStateless() && fault.kind().needsClients();
        steps.add(new EpisodeStep.Inject(
                fault.kind(),
                hasNoClients ? new Target.Any() : target,
                fault.draw(dice, setup),
                Duration.ofMillis(millis)));
    }

    private void heal(FaultRecipe fault) {
        open.remove(fault.kind());
        steps.add(new EpisodeStep.Heal(Optional.of(fault.kind())));
    }

    private void await(Target among, long furtherMillis) {
        steps.add(new EpisodeStep.Await(
                state.name(), among, Duration.ofMillis(SIGN_MILLIS + furtherMillis), Optional.empty()));
    }

    /** A fault of the disk or of the clients has no effect without the load. */
    private void pause(List<FaultRecipe> actions) {
        if (quiet
                && actions.stream()
                        .allMatch(action -> action.role() != Role.CONDITION
                                && !action.kind().definition().uses(Mechanism.TRACER))) {
            steps.add(new EpisodeStep.Pacing(true));
        }
    }

    private void volume(int furtherWrites) {
        if (state.writes() + furtherWrites > 0) {
            steps.add(new EpisodeStep.Writes(
                    state.writes() + furtherWrites, Duration.ofMillis(SIGN_MILLIS + state.writes() / 10 * 100L)));
        }
        if (state.bytes() > 0) {
            steps.add(new EpisodeStep.Padding(
                    state.bytes(), Duration.ofSeconds((SIGN_MILLIS + state.bytes() / BYTES_PER_MILLI) / 1_000)));
        }
    }

    private void writes(int count) {
        steps.add(new EpisodeStep.Writes(count, Duration.ofMillis(BURST_MILLIS)));
    }

    private void rest(long millis) {
        steps.add(new EpisodeStep.Wait(Duration.ofMillis(millis)));
    }
}
