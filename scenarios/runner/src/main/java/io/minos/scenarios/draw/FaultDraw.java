package io.minos.scenarios.draw;

import static io.minos.scenarios.draw.FaultTimetable.after;

import io.minos.checker.internal.events.FaultTrait;
import io.minos.nemesis.fault.FaultKind;
import io.minos.nemesis.fault.FaultSpec;
import io.minos.nemesis.fault.Moment;
import io.minos.nemesis.fault.Trigger;
import io.minos.nemesis.internal.Aim;
import io.minos.nemesis.internal.DrawRule.Role;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Draws the faults of one run. As in swarm testing, the run first gets a few kinds of fault, each with a weight and a
 * favourite aim, so that it meets the same combination several times. Its load is then divided into episodes, each
 * with a group of faults that overlap or one of the {@link FaultSequences}, and a quiet period after it.
 */
final class FaultDraw {
    private static final double WITHOUT_FAULTS = 0.04;
    private static final long FIRST_MILLIS = 1_000;
    /** No episode begins later than this before the end of the load. */
    private static final long LAST_MILLIS = 2_000;
    /** Longer than the leases that are drawn most often, and than the log that a leader keeps for a follower. */
    private static final long LONG_OUTAGE_MILLIS = 3_500;

    /** The chance that a run has episodes in which a node crashes in an operator's request. */
    private static final double WITH_CRASH_WINDOWS = 0.25;
    private static final double WITH_EXCLUSIVE = 0.35;
    private static final double WITH_OWN_EXCLUSIVE = 0.6;
    /** The chance that all nodes restart after the last episode, so that what it left on their disks is read. */
    private static final double WITH_FINAL_RESTART = 0.35;
    private static final long RESTART_MILLIS = 2_000;

    /** A kind of fault that this run has. */
    private record InPlay(FaultRecipe recipe, double weight, Aim favourite) {}

    private final Dice dice;
    private final Setup setup;
    private final long loadMillis;
    private final List<InPlay> outages;
    private final List<InPlay> conditions;
    private final List<InPlay> operations;
    private final List<InPlay> exclusive;
    private final List<MomentRecipe> moments;
    private final List<FaultRecipe> allowed;
    private final List<FaultRecipe> crashes;
    /** The moments in operators' requests at which this run crashes nodes. */
    private final List<MomentRecipe> windows;
    /** The chance that an outage is joined by another. */
    private final double overlap;
    /** The chance that an episode is one of {@link #sequences}. */
    private final double sequenceShare;
    private final boolean endsWithRestart;
    private final FaultTimetable faults;
    private final FaultSequences sequences;

    private FaultDraw(Dice dice, Setup setup, List<FaultRecipe> allowed, Duration load) {
        this.dice = dice;
        this.setup = setup;
        this.loadMillis = load.toMillis();
        // What shapes the run is drawn first, where neighbouring seeds share the choices out.
        double share = dice.oneOf(0.0, 0.5, 0.8, 1.0);
        sequenceShare = setup.hasRoles() && setup.nodes() >= 3 ? share : 0;
        boolean withWindows = dice.chance(WITH_CRASH_WINDOWS);
        List<FaultRecipe> own = allowed.stream()
                .filter(recipe -> recipe.own().isPresent() && recipe.isExclusive()).toList();
        boolean withOwn = !own.isEmpty() && dice.chance(WITH_OWN_EXCLUSIVE);
        boolean withExclusive = dice.chance(WITH_EXCLUSIVE) || withOwn;
        endsWithRestart = dice.chance(WITH_FINAL_RESTART);
        overlap = dice.oneOf(0.0, 0.3, 0.6, 0.9);
        outages = inPlay(allowed, Role.OUTAGE, dice.oneOf(1, 2, 2, 2, 3, 3, 4, 4));
        // Over a slow link, the probes that prove another fault of the network take many seconds.
        boolean cutsLinks = outages.stream().anyMatch(outage -> outage.recipe().kind().isBetweenNodes());
        conditions = inPlay(allowed.stream().filter(recipe -> !cutsLinks || recipe.kind() != FaultKind.SLOW_LINK).toList(),
                Role.CONDITION, dice.oneOf(0, 0, 1, 1, 1, 2));
        operations = inPlay(allowed, Role.OPERATION, dice.oneOf(0, 0, 0, 1, 1, 2));
        exclusive = inPlay(withOwn ? own : allowed, Role.EXCLUSIVE, withExclusive ? 1 : 0);
        // A fault that waits for an event keeps its own time, so it could overlap with an exclusive one.
        moments = MomentRecipe.RECIPES.stream().filter(moment -> moment.causes().isEmpty() && dice.chance(0.4)
                && (exclusive.isEmpty() || !(moment.example() instanceof Moment.OnEvent)) && canCome(moment)).toList();
        this.allowed = allowed;
        crashes = allowed.stream().filter(recipe -> recipe.kind().definition().has(FaultTrait.CRASHES)).toList();
        windows = !exclusive.isEmpty() || crashes.isEmpty() || !withWindows ? List.of()
                : MomentRecipe.RECIPES.stream().filter(moment -> cause(moment).isPresent() && canCome(moment)).toList();
        faults = new FaultTimetable(dice, setup, allowed);
        sequences = new FaultSequences(dice, setup, faults, exclusive.isEmpty());
    }

    /** @param allowed the recipes whose faults the cluster can have and the store's promises cover */
    static List<FaultSpec> of(Dice dice, Setup setup, List<FaultRecipe> allowed, Duration load) {
        return dice.chance(WITHOUT_FAULTS) ? List.of() : new FaultDraw(dice, setup, allowed, load).episodes();
    }

    private boolean canCome(MomentRecipe moment) {
        return moment.applies().test(setup) && setup.offer().reveals(moment.example());
    }

    /** Returns the operation whose request the moment waits for. */
    private Optional<FaultRecipe> cause(MomentRecipe moment) {
        return allowed.stream().filter(recipe -> recipe.role() == Role.OPERATION
                && moment.causes().contains(recipe.kind())).findFirst();
    }

    private List<InPlay> inPlay(List<FaultRecipe> allowed, Role role, int count) {
        List<FaultRecipe> left = new ArrayList<>(allowed.stream()
                .filter(recipe -> recipe.role() == role && recipe.applies().test(setup)).toList());
        List<InPlay> chosen = new ArrayList<>();
        while (chosen.size() < count && !left.isEmpty()) {
            FaultRecipe recipe = dice.weighted(left, FaultRecipe::weight);
            left.remove(recipe);
            chosen.add(new InPlay(recipe, dice.between(1, 3), dice.pick(recipe.aims())));
        }
        return chosen;
    }

    private List<FaultSpec> episodes() {
        long exclusiveFrom = exclusive.isEmpty() ? Long.MAX_VALUE : dice.oneOf(0, 2_000);
        long at = sequences.open(FIRST_MILLIS);
        long last = loadMillis - LAST_MILLIS - (endsWithRestart ? RESTART_MILLIS : 0);
        while (at + faults.overheadMillis() < last) {
            if (at >= exclusiveFrom) {
                exclusiveFrom = Long.MAX_VALUE;
                at += faults.elections(100, 200); // The cluster has a leader again by then.
                crashInMemberChange(exclusive.get(0).recipe().kind(), at);
                at = add(exclusive.get(0), at, exclusive.get(0).recipe().own().map(fault -> fault.duration().toMillis())
                        .filter(millis -> millis > 0).orElseGet(() -> dice.scaled(1_500, 3_000)));
            } else if (!windows.isEmpty() && dice.chance(0.6)) {
                at = crashWindow(at);
            } else if (exclusiveFrom == Long.MAX_VALUE && dice.chance(sequenceShare)) {
                at = sequences.add(at);
            } else {
                // A fault that waits for a moment may come late, and must not meet the exclusive one.
                at = episode(at, exclusiveFrom == Long.MAX_VALUE);
            }
            if (dice.chance(0.2)) {
                at += dice.scaled(1_500, 3_000);
                faults.awaitRecovery(at);
            } else {
                at += faults.elections(30, 200);
            }
        }
        if (endsWithRestart) {
            faults.awaitRecovery(at);
            faults.add(Aim.ALL, at, 100, FaultKind.KILL, FaultKind.KILL, FaultKind.POWER_CUT);
        }
        return faults.before(loadMillis);
    }

    /** Adds an operator's request and a crash of the node that gets it, and returns when that ends. */
    private long crashWindow(long start) {
        MomentRecipe moment = dice.weighted(windows, MomentRecipe::weight);
        FaultRecipe cause = cause(moment).orElseThrow();
        faults.add(cause, Aim.RANDOM, after(start + 100), 50);
        return crash(moment, start) + 100;
    }

    /** One crash does not go beyond a store's guarantees while its members change, unless it has lost its primary. */
    private void crashInMemberChange(FaultKind kind, long start) {
        List<MomentRecipe> fitting = MomentRecipe.RECIPES.stream()
                .filter(moment -> moment.causes().contains(kind) && canCome(moment)).toList();
        if (!fitting.isEmpty() && !crashes.isEmpty() && kind != FaultKind.FAILOVER && dice.chance(0.4)) {
            crash(dice.weighted(fitting, MomentRecipe::weight), start - 100);
        }
    }

    private long crash(MomentRecipe moment, long from) {
        long length = faults.elections(10, 150);
        faults.add(dice.weighted(crashes, FaultRecipe::weight), moment.aim(),
                new Trigger.When(moment.draw().apply(dice), after(from)), length);
        return from + length + setup.startMillis(); // The faults' clock runs on while that node starts.
    }

    /** Adds the faults of one episode, and returns when it ends. */
    private long episode(long start, boolean mayWait) {
        List<InPlay> background = conditions.stream().filter(condition -> dice.chance(0.75)).toList();
        long at = background.isEmpty() ? start : start + dice.scaled(300, 800);
        if (!operations.isEmpty() && dice.chance(0.7)) {
            at = add(choose(operations), at, 100) + dice.oneOf(0, 0, 100, 500);
        }
        long end = outages.isEmpty() ? at + faults.elections(100, 400) : outages(at, mayWait);
        long conditionsEnd = end + dice.oneOf(0L, faults.elections(50, 200));
        background.forEach(condition -> add(condition, start, conditionsEnd - start));
        return background.isEmpty() ? end : conditionsEnd;
    }

    /** Adds an outage and those that begin with it, during it, as it ends, or at a moment that it causes. */
    private long outages(long start, boolean mayWait) {
        InPlay first = choose(outages);
        long end = add(first, start, length());
        long at = start;
        List<InPlay> together = new ArrayList<>(List.of(first));
        while (together.size() < 3 && dice.chance(overlap)) {
            InPlay next = choose(outages);
            at = together.contains(next) ? end + faults.elections(0, 150)
                    : dice.oneOf(at, at, (at + end) / 2, Math.max(at, end - 100), end);
            end = Math.max(end, add(next, at, length()));
            together.add(next);
        }
        if (mayWait && !moments.isEmpty() && dice.chance(0.6)) {
            MomentRecipe moment = dice.weighted(moments, MomentRecipe::weight);
            long from = dice.oneOf(start + 100, end);
            long length = length();
            faults.add(choose(outages).recipe(), moment.aim(),
                    new Trigger.When(moment.draw().apply(dice), after(from)), length);
            end = Math.max(end, from + setup.electionMillis() + length);
        }
        return end;
    }

    /** Most outages last until the others have elected a leader; some end before that, and some much later. */
    private long length() {
        long usual = faults.elections(180, 350);
        return dice.oneOf(faults.elections(10, 100), usual, usual, usual,
                Math.max(LONG_OUTAGE_MILLIS, faults.elections(300, 400)));
    }

    private InPlay choose(List<InPlay> kinds) {
        return dice.weighted(kinds, InPlay::weight);
    }

    /** Adds a fault, and returns when it ends. */
    private long add(InPlay kind, long at, long length) {
        Aim aim = dice.chance(0.6) ? kind.favourite() : dice.pick(kind.recipe().aims());
        Trigger trigger = kind.recipe().ownMoment().filter(moment -> exclusive.isEmpty())
                .<Trigger>map(moment -> new Trigger.When(moment, after(at))).orElse(after(at));
        faults.add(kind.recipe(), aim, trigger, length);
        return at + length;
    }
}
