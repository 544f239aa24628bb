package io.minos.checker.certificate.search;

import io.minos.checker.certificate.search.SearchResult.Failed;
import io.minos.checker.certificate.search.SearchResult.Found;
import io.minos.verifier.history.ParsedHistory;
import io.minos.verifier.history.RecordedOperation;
import io.minos.verifier.replay.Allowances;
import io.minos.verifier.replay.Allowances.Window;
import io.minos.verifier.replay.CertificateStep;
import io.minos.verifier.replay.CertificateStep.BeginPeriod;
import io.minos.verifier.replay.ReplayScope;
import io.minos.verifier.replay.RunCertificate.Claim;
import io.minos.verifier.store.SequentialStore;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Searches for an exact certificate, and only at a dead end for one with allowed steps.
 *
 * <p>A step may set the store's revision back. So a certificate with steps has one order that explains the values, and
 * an exact order for each period between the faults that have disturbed the revisions. A fault counts as such only if
 * the exact order cannot get past its window. For example, a power cut at 10 s undoes the revisions 51 and 52, and a
 * write at 12 s gets revision 51 again. The first period ends at 10 s, and the second begins when the store had to
 * settle. A revision that is wrong ten minutes later is a dead end of the second period, and no fault explains that.
 */
public final class StepSearch {
    private final ParsedHistory history;
    private final Claim claim;
    private final Allowances allowances;
    private final Function<ReplayScope, SearchResult> search;
    private final List<CertificateStep> periods = new ArrayList<>();

    private StepSearch(
            ParsedHistory history, Claim claim, Allowances allowances, Function<ReplayScope, SearchResult> search) {
        this.history = history;
        this.claim = claim;
        this.allowances = allowances;
        this.search = search;
    }

    /** @param search finds one order of the operations in a scope */
    public static SearchResult search(
            ParsedHistory history, Claim claim, Allowances allowances, Function<ReplayScope, SearchResult> search) {
        SearchResult exact = search.apply(new ReplayScope(history, claim, Allowances.NONE));
        return exact instanceof Failed failed && !allowances.isEmpty()
                ? new StepSearch(history, claim, allowances, search).withSteps(failed)
                : exact;
    }

    private SearchResult withSteps(Failed exact) {
        Failed ofPeriods = history.hasRevisions() && !allowances.hasNoBounds() ? findPeriods(exact) : null;
        if (ofPeriods != null) return ofPeriods;
        var scope = new ReplayScope(history, claim, allowances);
        SearchResult result = search.apply(scope);
        if (!(result instanceof Found(List<CertificateStep> steps))) return result;
        if (!periods.isEmpty() || steps.stream().anyMatch(CertificateStep.Deviate.class::isInstance)) {
            return new Found(Stream.concat(steps.stream(), periods.stream()).toList());
        }
        // Only what a replay with steps passes over is wrong. A loss that no other response shows may be the cause.
        RecordedOperation obstacle = exact.obstacle().operation();
        boolean mayBeLoss = allowances.windows().stream()
                        .anyMatch(window ->
                                window.fromNanos() <= obstacle.completed().nanos())
                && scope.contract()
                        .isLosable()
                        .test(exact.obstacle().cause().cell().toString());
        return mayBeLoss ? new Failed(false, exact.obstacle(), exact.cells()) : exact;
    }

    /** Divides the history into periods with exact orders, or else returns the dead end that no fault explains. */
    private @Nullable Failed findPeriods(Failed whole) {
        long fault = Window.NO_FAULT;
        long from = Long.MIN_VALUE;
        for (SearchResult rest = whole; ; rest = period(from, Long.MAX_VALUE)) {
            periods.add(new BeginPeriod(fault));
            if (rest instanceof Found(List<CertificateStep> steps)) {
                periods.addAll(steps);
                return null;
            }
            var cut = new Cut(from, (Failed) rest);
            Window window = cut.find();
            if (window == null) return cut.deadEnd;
            if (!(period(from, window.fromNanos()) instanceof Found(List<CertificateStep> steps))) return cut.deadEnd;
            periods.addAll(steps);
            fault = window.fault();
            from = window.toNanos();
        }
    }

    private SearchResult period(long fromNanos, long toNanos) {
        return search.apply(ReplayScope.ofPeriod(history, claim, allowances, fromNanos, toNanos));
    }

    /** Finds the fault at which a period must end. */
    private final class Cut {
        private final long from;
        private final List<Window> windows;
        /** That of the shortest period that has no order. */
        private Failed deadEnd;

        Cut(long from, Failed deadEnd) {
            this.from = from;
            this.deadEnd = deadEnd;
            windows = allowances.windows().stream()
                    .map(window -> allowances.windowOf(window.fault()))
                    .distinct()
                    .filter(window -> window.toNanos() > from)
                    .toList();
        }

        /** The search looks ahead, so its dead end only hints at the first response that has no order. */
        @Nullable
        Window find() {
            long hint = deadEnd.obstacle().operation().completed().nanos();
            int begun = SequentialStore.countWhile(windows, window -> window.fromNanos() <= hint);
            int hinted = begun;
            while (begun < windows.size() && hasOrder(windows.get(begun).fromNanos())) begun++;
            if (begun == hinted) {
                while (begun > 0 && !hasOrder(windows.get(begun - 1).fromNanos())) begun--;
            }
            return windows.stream()
                    .limit(begun)
                    .max(Comparator.comparingLong(Window::toNanos))
                    .filter(this::mayExplain)
                    .orElse(null);
        }

        private boolean hasOrder(long until) {
            if (!(period(from, until) instanceof Failed failed)) return true;
            deadEnd = failed;
            return false;
        }

        /** Once a later response has confirmed the revision, damage can show only in what was written before. */
        private boolean mayExplain(Window window) {
            Failed later = deadEnd;
            long confirmed = history.operations().stream()
                    .filter(one ->
                            one.invoked().nanos() > window.toNanos() && one.revision() != 0 && !one.serializable())
                    .mapToLong(one -> one.completed().nanos() + 1)
                    .min()
                    .orElse(Long.MAX_VALUE);
            boolean isOld = new ReplayScope(history, claim, Allowances.NONE)
                    .wasWrittenBy(later.obstacle().cause().cell(), window.toNanos());
            return !later.isExhausted()
                    || isOld
                    || later.obstacle().operation().beganNanos() <= window.toNanos()
                    || confirmed == Long.MAX_VALUE
                    || !hasOrder(confirmed);
        }
    }
}
