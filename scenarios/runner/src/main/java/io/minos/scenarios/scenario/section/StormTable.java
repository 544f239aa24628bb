package io.minos.scenarios.scenario.section;

import io.minos.checker.history.index.FaultTrait;
import io.minos.nemesis.fault.FaultKind;
import io.minos.nemesis.fault.FaultSpec;
import io.minos.nemesis.fault.Trigger;
import io.minos.nemesis.fault.definition.DrawRule;
import java.time.Duration;
import java.util.List;
import java.util.random.RandomGenerator;

/** The faults of a scenario that its storm draws from. They all have the storm's rate and times in their triggers. */
public record StormTable(List<FaultSpec> entries) {
    public static final Trigger.Storm DEFAULTS =
            new Trigger.Storm(1, Duration.ofMillis(1), 5, Duration.ofSeconds(5), Duration.ofSeconds(7));
    /** The election timeout of a store that states none. */
    public static final Duration USUAL_ELECTION = Duration.ofSeconds(1);

    public static final int ELECTIONS_MAX = 4;

    /** @param entries may include other faults, which are left out */
    public StormTable {
        entries = entries.stream().filter(FaultSpec::isOfStorm).toList();
    }

    /** Returns whether a store's guarantees hold if faults of this kind overlap with others, as far as Minos knows. */
    public static boolean allows(FaultKind kind) {
        return kind.definition()
                .drawRule()
                .map(rule -> rule.role() != DrawRule.Role.EXCLUSIVE)
                .orElse(!kind.definition().has(FaultTrait.CHANGES_VERSION));
    }

    /** Lets a storm's fault that states no length last for up to a few election timeouts. */
    public static FaultSpec fitted(FaultSpec fault, Duration election) {
        return fault.isOfStorm() && fault.duration().isZero()
                ? fault.lasting(election.multipliedBy(ELECTIONS_MAX))
                : fault;
    }

    public static Trigger.Storm trigger(FaultSpec entry) {
        return (Trigger.Storm) entry.trigger();
    }

    public Trigger.Storm settings() {
        return trigger(entries.get(0));
    }

    /** Draws an entry by the weights, with its greatest length. */
    public FaultSpec pick(RandomGenerator random) {
        int index = 0;
        long ticket = random.nextLong(
                entries.stream().mapToLong(entry -> trigger(entry).weight()).sum());
        for (; ticket >= trigger(entries.get(index)).weight(); index++) {
            ticket -= trigger(entries.get(index)).weight();
        }
        return fitted(entries.get(index), USUAL_ELECTION);
    }

    /** Draws the fault with this number, from 0. The storm begins with each entry once, so that none is left out. */
    public FaultSpec draw(long number, RandomGenerator random) {
        FaultSpec entry = number < entries.size() ? fitted(entries.get((int) number), USUAL_ELECTION) : pick(random);
        double shortest = trigger(entry).shortest().toNanos();
        double longest = entry.duration().toNanos();
        // Lengths of every magnitude meet the races, and those that are spread evenly mostly outlast an election.
        double share = random.nextDouble();
        return entry.lasting(Duration.ofNanos(Math.round(
                number >= entries.size() && random.nextInt(3) == 0
                        ? shortest * Math.pow(longest / shortest, share)
                        : shortest + share * (longest - shortest))));
    }

    /** Returns a drawn fault with the greatest length of its entry. */
    public FaultSpec longest(FaultSpec drawn) {
        return entries.stream()
                .filter(entry -> entry.lasting(drawn.duration()).equals(drawn))
                .findFirst()
                .map(entry -> fitted(entry, USUAL_ELECTION))
                .orElse(drawn);
    }

    /** Returns whether a drawn fault is among the shortest of its kind, which by default end before an election. */
    public boolean isBrief(FaultSpec drawn) {
        return entries.stream()
                .filter(entry -> entry.kind() == drawn.kind())
                .allMatch(entry -> drawn.duration()
                                .multipliedBy(ELECTIONS_MAX)
                                .compareTo(fitted(entry, USUAL_ELECTION).duration())
                        < 0);
    }

    /** Draws the time between two faults. */
    public Duration gap(RandomGenerator random) {
        return Duration.ofNanos(
                Math.round(random.nextExponential() * 1e9 / settings().rate()));
    }
}
