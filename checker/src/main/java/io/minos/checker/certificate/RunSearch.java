package io.minos.checker.certificate;

import io.minos.checker.certificate.search.CertificateSearch;
import io.minos.checker.certificate.search.SearchResult;
import io.minos.checker.certificate.search.StepSearch;
import io.minos.checker.history.History;
import io.minos.checker.linear.Budget;
import io.minos.verifier.history.OperationFamily;
import io.minos.verifier.history.ParsedHistory;
import io.minos.verifier.history.RecordedOperation;
import io.minos.verifier.replay.Allowances;
import io.minos.verifier.replay.CertificateStep;
import io.minos.verifier.replay.Deviation;
import io.minos.verifier.replay.Proof;
import io.minos.verifier.replay.ReplayScope;
import io.minos.verifier.replay.RunCertificate;
import io.minos.verifier.replay.RunCertificate.Claim;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The search for the certificate of a history, with the steps that its guarantees allow. It runs once, before anything
 * else is known of the history, and every check of an order is a view of its result.
 */
public final class RunSearch {
    /** A search that is going to succeed seldom tries more than a few steps for each operation. */
    private static final long QUICK_ATTEMPTS = 300_000;

    private static final long QUICK_ATTEMPTS_PER_OPERATION = 40;

    /** Keeps the search of a history until its judgement is complete, since the search holds a copy of the history. */
    private static final class Kept {
        final History history;

        @Nullable
        RunSearch search;

        Kept(History history) {
            this.history = history;
        }
    }

    private final History history;
    private final ParsedHistory parsed;
    private final long millis;
    private Claim claim = Claim.WHOLE;
    private SearchResult result;
    private @Nullable Proof proof;
    private boolean hasPersisted;

    private RunSearch(History history, Budget budget) {
        long start = System.nanoTime();
        this.history = history;
        parsed = HistoryLines.parse(history);
        result = search(budget, true);
        // The revision at which a lock enters its queue is in no response, and a call that gives up hides two more.
        if (hasGivenUp()) retryWithout(OperationFamily.ELECTIONS::equals, budget);
        // No step undoes a change of such an object, so only its own check can tell whether a loss explains it.
        if (result instanceof SearchResult.Failed failed
                && failed.obstacle().operation().family().isOfObjects()
                && !new ReplayScope(parsed, claim, guaranteed())
                        .operations()
                        .contains(failed.obstacle().operation())) {
            retryWithout(OperationFamily::isOfObjects, budget);
        }
        millis = (System.nanoTime() - start) / 1_000_000;
    }

    /**
     * Searches the translation of another tool's history, with the whole budget.
     *
     * @param parsed has the indexes of the history's operations
     */
    public RunSearch(History history, ParsedHistory parsed, Claim claim, Budget budget) {
        this.history = history;
        this.parsed = parsed;
        this.claim = claim;
        result = search(budget, false);
        millis = 0;
    }

    /** @throws io.minos.verifier.history.Rejection if the verifier rejects the history, or what the search has found */
    public static RunSearch of(History history, Budget budget) {
        Kept kept = history.derived(Kept.class, Kept::new);
        synchronized (kept) {
            if (kept.search == null) kept.search = new RunSearch(kept.history, budget);
            return kept.search;
        }
    }

    /** Lets another form of a history, which differs only in what the verifier passes over, use the search of that one. */
    public static void share(History history, History other) {
        Kept kept = history.derived(Kept.class, Kept::new);
        other.derived(Kept.class, same -> kept);
    }

    /** Lets go of the search, which is repeated if it is asked for again. */
    public static void release(History history) {
        Kept kept = history.derived(Kept.class, Kept::new);
        synchronized (kept) {
            kept.search = null;
        }
    }

    public static SearchResult search(
            ParsedHistory parsed, Claim claim, Allowances allowances, Budget budget, boolean isQuick) {
        return StepSearch.search(
                parsed,
                claim,
                allowances,
                scope -> CertificateSearch.search(
                        scope,
                        budget.share(1),
                        isQuick
                                ? QUICK_ATTEMPTS
                                        + QUICK_ATTEMPTS_PER_OPERATION
                                                * scope.operations().size()
                                : Long.MAX_VALUE));
    }

    private SearchResult search(Budget budget, boolean isQuick) {
        SearchResult found = search(parsed, claim, guaranteed(), budget, isQuick);
        if (found instanceof SearchResult.Found(List<CertificateStep> steps)) {
            proof = Proof.verify(parsed, new RunCertificate(parsed.fingerprint(), claim, steps), List.of());
        }
        return found;
    }

    private void retryWithout(Predicate<OperationFamily> isOmitted, Budget budget) {
        Set<OperationFamily> families = parsed.operations().stream()
                .map(RecordedOperation::family)
                .filter(isOmitted)
                .collect(Collectors.toCollection(HashSet::new));
        if (families.isEmpty()) return;
        families.addAll(claim.withoutFamilies());
        claim = new Claim(families, Set.of());
        result = search(budget, true);
    }

    private boolean hasGivenUp() {
        return result instanceof SearchResult.Failed failed && !failed.isExhausted();
    }

    /** Spends the whole budget on a search that has given up after its first few attempts. */
    public synchronized RunSearch persisting(Budget budget) {
        if (hasGivenUp() && !hasPersisted) result = search(budget, false);
        hasPersisted = true;
        return this;
    }

    public Allowances guaranteed() {
        return new Allowances(parsed, List.of());
    }

    public ParsedHistory parsed() {
        return parsed;
    }

    public long millis() {
        return millis;
    }

    public Claim claim() {
        return claim;
    }

    public synchronized SearchResult result() {
        return result;
    }

    /** Returns nothing unless the verifier has accepted a certificate. */
    public synchronized Optional<Proof> proof() {
        return Optional.ofNullable(proof);
    }

    /** Returns nothing unless the search has tried every order. */
    public synchronized Optional<DeadEnd> deadEnd() {
        return result instanceof SearchResult.Failed failed && failed.isExhausted()
                ? Optional.of(new DeadEnd(history, parsed, failed))
                : Optional.empty();
    }

    /** Returns whether the certificate proves a family of operations. Its guarantee makes room for lost writes only. */
    public boolean proves(OperationFamily family) {
        return proof().filter(one -> one.coversAllOf(family)
                        && one.deviations().keySet().stream().allMatch(Deviation::undoes))
                .isPresent();
    }

    /** Returns whether the certificate proves a family of operations without any allowed step. */
    public synchronized boolean provesExactly(OperationFamily family) {
        return proves(family) && lostWrites().isEmpty();
    }

    /** Returns the operations that the certificate undoes. */
    public synchronized List<Long> lostWrites() {
        return !(result instanceof SearchResult.Found(List<CertificateStep> steps))
                ? List.of()
                : steps.stream()
                        .filter(step -> step instanceof CertificateStep.Deviate one
                                && one.deviation().undoes())
                        .map(step -> ((CertificateStep.Deviate) step).operation())
                        .toList();
    }
}
