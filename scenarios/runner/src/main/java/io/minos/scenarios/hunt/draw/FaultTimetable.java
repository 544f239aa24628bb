package io.minos.scenarios.hunt.draw;

import io.minos.nemesis.fault.FaultKind;
import io.minos.nemesis.fault.FaultSpec;
import io.minos.nemesis.fault.Moment;
import io.minos.nemesis.fault.Target;
import io.minos.nemesis.fault.Trigger;
import io.minos.nemesis.fault.definition.Aim;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * A few timed faults. Times are milliseconds from their start on the faults' clock, which stands still while a fault
 * is injected or healed. Each method that adds a fault returns when it ends. A fault that the run cannot have is left
 * out, so a timetable is written once for all stores.
 */
final class FaultTimetable {
    /** As a length, this keeps a fault in force until the load ends. */
    static final long UNTIL_END = 0;

    /** @param moment what it waits for where it may; otherwise it comes at its time */
    record Entry(FaultSpec fault, long at, Optional<Moment> moment, boolean exclusive) {}

    private final long visit;
    private final Dice dice;
    private final Setup setup;
    private final List<Entry> entries = new ArrayList<>();
    private long end;

    FaultTimetable(long visit, Dice dice, Setup setup) {
        this.visit = visit;
        this.dice = dice;
        this.setup = setup;
    }

    /** Returns how many such timetables have come before. */
    long visit() {
        return visit;
    }

    /** Returns when the last fault so far ends. */
    long end() {
        return end;
    }

    List<Entry> entries() {
        return entries.stream().sorted(Comparator.comparingLong(Entry::at)).toList();
    }

    long elections(int percentMin, int percentMax) {
        return setup.elections(dice, percentMin, percentMax);
    }

    /** Draws a time that is long enough for an election, and for the load to leave a node far behind. */
    long absence() {
        return Math.max(dice.scaled(1_000, 4_000), elections(180, 300));
    }

    List<Target> targets(Aim aim) {
        return aim.targets(setup.nodes(), setup.hasRoles());
    }

    /** Adds one fault for each target, or one for the target that the subject's file gives it. */
    long add(FaultRecipe recipe, List<Target> targets, long at, long length) {
        Map<String, String> parameters = recipe.draw(dice, setup);
        for (Target target : recipe.own().map(fault -> List.of(fault.target())).orElse(targets)) {
            var fault = new FaultSpec(
                    recipe.kind(),
                    target,
                    parameters,
                    new Trigger.After(Duration.ZERO),
                    Duration.ofMillis(length),
                    true);
            entries.add(new Entry(fault, at, recipe.ownMoment().filter(setup.offer()::reveals), recipe.isExclusive()));
            end = Math.max(end, at + length);
        }
        return at + length;
    }

    /** Adds a fault with one of its recipe's usual targets. */
    long add(FaultRecipe recipe, long at, long length) {
        return add(recipe, targets(dice.pick(recipe.aims())), at, length);
    }

    /** Adds a fault of one of the kinds. One that is listed twice is twice as likely. */
    long add(List<Target> targets, long at, long length, FaultKind... kinds) {
        return setup.has(kinds) ? add(dice.pick(setup.recipesOf(kinds)), targets, at, length) : at + length;
    }

    long add(Aim aim, long at, long length, FaultKind... kinds) {
        return add(targets(aim), at, length, kinds);
    }

    long crash(List<Target> targets, long at) {
        List<FaultRecipe> crashes = setup.crashes();
        return crashes.isEmpty() ? at : add(dice.pick(crashes), targets, at, elections(5, 80));
    }
}
