package io.minos.scenarios.hunt;

import io.minos.reports.plot.Units;
import io.minos.scenarios.hunt.draw.Condition;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;

/** Counts in how many runs each pair of conditions has met, and in how many it was planned and did not meet. */
final class PairCoverage {
    private final List<Condition> conditions;
    private final SortedSet<String> possible = new TreeSet<>();
    private final Map<String, Integer> met = new HashMap<>();
    private final Map<String, Integer> inVain = new HashMap<>();

    PairCoverage(HuntSubject subject, List<HuntedRun> runs) {
        conditions = subject.conditions();
        for (Condition one : conditions) {
            conditions.stream()
                    .filter(other -> !other.equals(one) && whyNever(one, other).isEmpty())
                    .forEach(other -> possible.add(one.with(other)));
        }
        for (HuntedRun run : runs) {
            RunPairs pairs = run.features().pairs();
            pairs.met().forEach(pair -> met.merge(pair, 1, Integer::sum));
            pairs.inVain().forEach(pair -> inVain.merge(pair, 1, Integer::sum));
        }
    }

    List<Condition> conditions() {
        return conditions;
    }

    Optional<String> whyNever(Condition one, Condition other) {
        return one.whyNeverWith(other, conditions.contains(Condition.CATCHING_UP));
    }

    SortedSet<String> possible() {
        return possible;
    }

    long reached() {
        return possible.stream().filter(met::containsKey).count();
    }

    int runsThatMet(String pair) {
        return met.getOrDefault(pair, 0);
    }

    int runsInVain(String pair) {
        return inVain.getOrDefault(pair, 0);
    }

    /**
     * Returns how many of a run's planned pairs may be new. Each try in vain makes a pair less likely, so that those
     * which this store never shows do not take over the hunt.
     *
     * @param open the planned pairs of each run that is under way, which may meet them first
     */
    double promise(Collection<String> planned, Collection<? extends Collection<String>> open) {
        return planned.stream()
                .filter(pair -> possible.contains(pair) && !met.containsKey(pair))
                .mapToDouble(pair -> Math.pow(
                        1
                                + runsInVain(pair)
                                + open.stream()
                                        .filter(run -> run.contains(pair))
                                        .count(),
                        -2))
                .sum();
    }

    Optional<String> inWords() {
        if (possible.isEmpty()) return Optional.empty();
        long vain = possible.stream()
                .filter(pair -> !met.containsKey(pair) && inVain.containsKey(pair))
                .count();
        return Optional.of(Units.count(reached()) + " of " + Units.count(possible.size(), "possible pair")
                + " of conditions met, " + vain + " were tried in vain, and " + (possible.size() - reached() - vain)
                + " were not tried.");
    }
}
