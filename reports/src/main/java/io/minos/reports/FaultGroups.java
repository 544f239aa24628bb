package io.minos.reports;

import io.minos.checker.history.index.PlayedRound;
import io.minos.checker.verdict.Anomaly;
import io.minos.checker.verdict.Judgement;
import io.minos.checker.verdict.Judgement.FaultRecord;
import io.minos.checker.verdict.Origin;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;

/**
 * Injected faults of one kind on the same targets, counted: what a person reads of a storm of them.
 *
 * @param groups by kind, then by target
 */
public record FaultGroups(List<Group> groups) {
    /** More than these are no longer read one by one. */
    public static final int EACH_MAX = 20;
    private static final int GROUPS_MAX = 12;
    private static final int NEAR_VIOLATION = 6;

    /** @param target the nodes, with commas between; empty for none */
    public record Group(String kind, String target, int injected, int effective) {
        private Group with(FaultRecord fault) {
            return new Group(kind, target, injected + 1, effective + (fault.effective() ? 1 : 0));
        }
    }

    public FaultGroups {
        groups = List.copyOf(groups);
    }

    /** Counts by kind alone if there would be more than a screenful of groups. Their target is then "any". */
    public static FaultGroups of(List<FaultRecord> faults) {
        FaultGroups byTarget = of(faults, fault -> String.join(", ", fault.target()));
        return byTarget.groups.size() <= GROUPS_MAX ? byTarget : of(faults, fault -> "any");
    }

    /**
     * Returns the faults that are listed beside the counts: those that had to take effect and did not, the last few
     * before the first violation, and those that missed if they are few and no storm's.
     */
    public static Set<FaultRecord> notable(Judgement judgement) {
        boolean fewMissed = judgement.faults().stream().filter(FaultRecord::missed).count() <= EACH_MAX
                && !judgement.run().containsKey(PlayedRound.FACT);
        Set<FaultRecord> notable = new HashSet<>(judgement.faults());
        notable.removeIf(fault -> fault.effective() || (fault.missed() && !fewMissed));
        judgement.checks().stream().flatMap(check -> check.anomalies().stream()).map(Anomaly::prelude)
                .filter(Objects::nonNull)
                .mapToLong(prelude -> Optional.ofNullable(prelude.origin()).map(Origin::wrongNanos).orElse(prelude.seenNanos()))
                .min().ifPresent(nanos -> judgement.injectedFaults().stream().filter(fault -> fault.effectNanos() <= nanos)
                        .sorted(Comparator.comparingLong(FaultRecord::effectNanos).reversed()).limit(NEAR_VIOLATION)
                        .forEach(notable::add));
        return notable;
    }

    private static FaultGroups of(List<FaultRecord> faults, Function<FaultRecord, String> targetOf) {
        Map<String, Group> groups = new TreeMap<>();
        for (FaultRecord fault : faults) {
            if (fault.neverInjected()) continue;
            String target = targetOf.apply(fault);
            String name = fault.kind() + '\n' + target;
            groups.put(name, groups.getOrDefault(name, new Group(fault.kind(), target, 0, 0)).with(fault));
        }
        return new FaultGroups(List.copyOf(groups.values()));
    }

    /** Whether there are too many to show each. */
    public boolean worthwhile() {
        return groups.stream().mapToInt(Group::injected).sum() > EACH_MAX;
    }
}
