package io.minos.scenarios.sim.search;

import io.minos.checker.verdict.Verdict;
import io.minos.scenarios.sim.Played;
import io.minos.scenarios.sim.Violation;
import java.util.Collections;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * What many simulations came to.
 *
 * @param seeds that were played, the failed ones included
 * @param violations by promise
 * @param undecided how many broke no promise, as far as the checks could decide
 * @param failed how many could not be played, by a fault of the harness: these judge nothing
 * @param firstFailure of those, that of the smallest seed
 * @param doubts the undecided seeds, by the first check that could not decide
 */
public record SearchResult(
        long seeds,
        long simulatedNanos,
        long operations,
        SortedMap<String, Found> violations,
        long undecided,
        long failed,
        Optional<Failure> firstFailure,
        SortedMap<String, Doubt> doubts) {
    /** One seed of so many may be undecided. */
    private static final int UNDECIDED_PART = 10;

    /**
     * One promise, broken.
     *
     * @param seeds how many break it first
     * @param seed the smallest of them
     */
    public record Found(long seeds, long seed, Violation violation) {
        private Found and(Found other) {
            Found first = other.seed < seed ? other : this;
            return new Found(seeds + other.seeds, first.seed, first.violation);
        }
    }

    /**
     * One check, undecided.
     *
     * @param seed the smallest of the seeds
     * @param reason of that seed
     */
    public record Doubt(long seeds, long seed, String reason) {
        private Doubt and(Doubt other) {
            Doubt first = other.seed < seed ? other : this;
            return new Doubt(seeds + other.seeds, first.seed, first.reason);
        }
    }

    public record Failure(long seed, Throwable cause) {}

    public SearchResult {
        violations = Collections.unmodifiableSortedMap(new TreeMap<>(violations));
        doubts = Collections.unmodifiableSortedMap(new TreeMap<>(doubts));
    }

    public SearchResult(
            long seeds,
            long simulatedNanos,
            long operations,
            SortedMap<String, Found> violations,
            long undecided,
            long failed,
            Optional<Failure> firstFailure) {
        this(seeds, simulatedNanos, operations, violations, undecided, failed, firstFailure, new TreeMap<>());
    }

    public static SearchResult empty() {
        return new SearchResult(0, 0, 0, new TreeMap<>(), 0, 0, Optional.empty());
    }

    SearchResult with(Played played) {
        SortedMap<String, Found> more = new TreeMap<>(violations);
        played.violation()
                .ifPresent(violation ->
                        more.merge(violation.promise(), new Found(1, played.seed(), violation), Found::and));
        int doubt = played.violation().isEmpty() && !played.doubts().isEmpty() ? 1 : 0;
        SortedMap<String, Doubt> doubted = new TreeMap<>(doubts);
        if (doubt == 1) {
            String[] checkAndReason = played.doubts().get(0).split(": ", 2);
            doubted.merge(
                    checkAndReason[0],
                    new Doubt(1, played.seed(), checkAndReason[checkAndReason.length - 1]),
                    Doubt::and);
        }
        return new SearchResult(
                seeds + 1,
                simulatedNanos + played.simulatedNanos(),
                operations + played.operations(),
                more,
                undecided + doubt,
                failed,
                firstFailure,
                doubted);
    }

    SearchResult with(Failure failure) {
        Optional<Failure> first =
                firstFailure.filter(known -> known.seed() < failure.seed()).or(() -> Optional.of(failure));
        return new SearchResult(
                seeds + 1, simulatedNanos, operations, violations, undecided, failed + 1, first, doubts);
    }

    /**
     * A violation dominates. That a few seeds could not be decided is told; when they are more, not enough was judged. Nor was it when seeds
     * could not be played, which is a fault of the harness and for the caller to look at.
     */
    public Verdict verdict() {
        if (invalid() > 0) {
            return Verdict.INVALID;
        }
        return failed > 0 || undecided * UNDECIDED_PART > seeds || seeds == 0 ? Verdict.UNKNOWN : Verdict.VALID;
    }

    /** How many seeds broke a promise. */
    public long invalid() {
        return violations.values().stream().mapToLong(Found::seeds).sum();
    }
}
