package io.minos.scenarios.campaign;

import io.minos.checker.verdict.Verdict;
import io.minos.scenarios.sim.Violation;
import io.minos.scenarios.sim.search.SearchResult;
import java.util.Collections;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** @deprecated Use {@link SearchResult}. */
@Deprecated
public record Tally(long seeds, long simulatedNanos, long operations, SortedMap<String, Found> violations,
        long undecided, long failed, Optional<Failure> firstFailure) {
    public record Found(long seeds, long seed, Violation violation) {}

    public record Failure(long seed, Throwable cause) {}

    public Tally {
        violations = Collections.unmodifiableSortedMap(new TreeMap<>(violations));
    }

    public static Tally empty() {
        return of(SearchResult.empty());
    }

    static Tally of(SearchResult result) {
        SortedMap<String, Found> violations = new TreeMap<>();
        result.violations().forEach((check, found) ->
                violations.put(check, new Found(found.seeds(), found.seed(), found.violation())));
        return new Tally(result.seeds(), result.simulatedNanos(), result.operations(), violations, result.undecided(),
                result.failed(), result.firstFailure().map(failure -> new Failure(failure.seed(), failure.cause())));
    }

    public Verdict verdict() {
        return current().verdict();
    }

    public long broken() {
        return current().invalid();
    }

    private SearchResult current() {
        SortedMap<String, SearchResult.Found> current = new TreeMap<>();
        violations.forEach((check, found) ->
                current.put(check, new SearchResult.Found(found.seeds(), found.seed(), found.violation())));
        return new SearchResult(seeds, simulatedNanos, operations, current, undecided, failed,
                firstFailure.map(failure -> new SearchResult.Failure(failure.seed(), failure.cause())));
    }
}
