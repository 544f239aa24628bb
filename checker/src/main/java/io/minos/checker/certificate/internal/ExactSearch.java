package io.minos.checker.certificate.internal;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import io.minos.checker.certificate.internal.search.CertificateSearch;
import io.minos.checker.certificate.internal.search.SearchResult;
import io.minos.checker.history.History;
import io.minos.checker.linear.Budget;
import io.minos.verifier.internal.history.HistoryHeader;
import io.minos.verifier.internal.history.ParsedHistory;
import io.minos.verifier.internal.history.RecordedOperation;
import io.minos.verifier.internal.replay.Allowances;
import io.minos.verifier.internal.replay.CertificateStep;
import io.minos.verifier.internal.replay.ReplayScope;
import io.minos.verifier.internal.replay.RunCertificate.Claim;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The search for an exact certificate, for a check that needs an order before {@link Certification} runs. What it has
 * found for a whole run is not searched for again.
 */
public final class ExactSearch {
    /**
     * @param steps none unless an order was found
     * @param refutedAt the operation at which the longest order ends, if every order was tried
     */
    public record ExactOrder(List<CertificateStep> steps, OptionalLong refutedAt) {}

    private @Nullable Supplier<ParsedHistory> lines;
    private SearchResult.@Nullable Found found;

    public static ExactSearch of(History history) {
        return history.derived(ExactSearch.class, none -> new ExactSearch());
    }

    /** Announces that the history is going to be certified from these lines. */
    public synchronized void offer(Supplier<ParsedHistory> parsed) {
        lines = parsed;
    }

    /** Returns the steps, which nothing has verified yet; none if no search was offered, or if it has failed. */
    public synchronized List<CertificateStep> steps(Budget budget, long attemptsMax) {
        if (lines != null) {
            if (search(lines.get(), budget, attemptsMax) instanceof SearchResult.Found steps) found = steps;
            lines = null;
        }
        return found == null ? List.of() : found.steps();
    }

    /** @param hasGaps whether other writers may have made revisions */
    public static ExactOrder search(List<RecordedOperation> operations, boolean hasGaps, Budget budget,
            long attemptsMax) {
        var header = new HistoryHeader(JsonNodeFactory.instance.objectNode().put("sparseRevisions", hasGaps));
        var history = new ParsedHistory(header, "", operations.size(), operations, List.of(), Map.of());
        SearchResult result = search(history, budget, attemptsMax);
        return new ExactOrder(result instanceof SearchResult.Found order ? order.steps() : List.of(),
                result instanceof SearchResult.Failed failed && failed.isExhausted()
                        ? OptionalLong.of(failed.obstacle().operation().id()) : OptionalLong.empty());
    }

    private static SearchResult search(ParsedHistory history, Budget budget, long attemptsMax) {
        var allowances = new Allowances(history, List.of());
        var scope = new ReplayScope(history, allowances, Claim.EXACT);
        return CertificateSearch.search(scope, allowances, budget, attemptsMax);
    }

    /** Returns what was found for this claim, and lets go of everything. */
    synchronized Optional<SearchResult> take(Claim claim) {
        Optional<SearchResult> result = Optional.ofNullable(claim.equals(Claim.EXACT) ? found : null);
        lines = null;
        found = null;
        return result;
    }
}
