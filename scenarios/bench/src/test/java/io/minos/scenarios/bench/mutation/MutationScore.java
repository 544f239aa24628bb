package io.minos.scenarios.bench.mutation;

import io.minos.checker.verdict.Judgement;
import io.minos.checker.verdict.Verdict;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What the judge made of the mutations of one or more histories.
 *
 * @param survivors the mutations that were not INVALID, each as a line
 * @param unnamed the mutations that were INVALID, but whose anomalies do not name the changed operation
 * @param fields the paths of the fields that were changed
 */
public record MutationScore(int mutations, List<String> survivors, List<String> unnamed, Set<String> fields) {
    public static final MutationScore NONE = new MutationScore(0, List.of(), List.of(), Set.of());
    private static final int NAMED_PERCENT_MIN = 95;

    public MutationScore {
        survivors = List.copyOf(survivors);
        unnamed = List.copyOf(unnamed);
        fields = Set.copyOf(fields);
    }

    static MutationScore of(HistoryMutation mutation, Judgement judgement) {
        boolean invalid = judgement.verdict() == Verdict.INVALID;
        boolean named = judgement.checks().stream()
                .flatMap(check -> check.anomalies().stream())
                .anyMatch(anomaly -> anomaly.operations().contains(mutation.operation()));
        return new MutationScore(
                1,
                invalid ? List.of() : List.of(mutation.describe() + " is " + judgement.verdict()),
                invalid && !named ? List.of(mutation.describe()) : List.of(),
                Set.of(mutation.path()));
    }

    public MutationScore and(MutationScore other) {
        return new MutationScore(
                mutations + other.mutations,
                Stream.concat(survivors.stream(), other.survivors.stream()).toList(),
                Stream.concat(unnamed.stream(), other.unnamed.stream()).toList(),
                Stream.concat(fields.stream(), other.fields.stream()).collect(Collectors.toSet()));
    }

    public int invalid() {
        return mutations - survivors.size();
    }

    public int named() {
        return invalid() - unnamed.size();
    }

    /** Returns whether every mutation was INVALID, and nearly all named the changed operation. */
    public boolean passes() {
        return mutations > 0 && survivors.isEmpty() && named() * 100L >= (long) mutations * NAMED_PERCENT_MIN;
    }
}
