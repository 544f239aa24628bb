package io.minos.checker.certificate;

import io.minos.checker.certificate.search.CertificateSearch;
import io.minos.checker.certificate.search.SearchResult;
import io.minos.checker.certificate.search.SearchResult.Failed;
import io.minos.checker.certificate.search.SearchResult.Found;
import io.minos.checker.certificate.search.SearchResult.Obstacle;
import io.minos.checker.history.History;
import io.minos.checker.linear.Budget;
import io.minos.verifier.internal.action.WatchDelivery;
import io.minos.verifier.internal.history.ParsedHistory;
import io.minos.verifier.internal.history.RecordedOperation;
import io.minos.verifier.internal.history.RecordedOperation.Outcome;
import io.minos.verifier.internal.replay.Allowances;
import io.minos.verifier.internal.replay.CertificateStep;
import io.minos.verifier.internal.replay.Replay;
import io.minos.verifier.internal.replay.ReplayScope;
import io.minos.verifier.internal.replay.RunCertificate.Claim;
import io.minos.verifier.internal.store.Cell;
import io.minos.verifier.internal.store.Mismatch;
import io.minos.verifier.internal.store.SequentialStore;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The responses that no exact order explains. The wrong response is the first one with which the history has no order,
 * because the search looks ahead and may stop at an earlier one. The search then goes on as if that response had been
 * lost, so one violation hides no later one. A watch ends with its first wrong response.
 */
public final class Mismatches {
    private static final int MISMATCHES_MAX = 10;

    private final Predicate<RecordedOperation> isSuspect;
    private final Budget budget;
    private final List<DeadEnd> all = new ArrayList<>();
    private ParsedHistory rest;
    private @Nullable String doubt;

    /**
     * @param parsed has the indexes of the history's operations
     * @param isSuspect chooses the responses that can be wrong; the others have an order by themselves
     */
    public Mismatches(History history, ParsedHistory parsed, Predicate<RecordedOperation> isSuspect, Budget budget) {
        this.isSuspect = isSuspect;
        this.budget = budget;
        rest = parsed;
        // The first search decides the verdict, so only that one may take the whole budget.
        while (doubt == null && search(rest, !all.isEmpty()) instanceof Failed failed) {
            if (!failed.isExhausted()) {
                doubt = "the search for an order gave up at operation " + failed.obstacle().operation();
            } else if (all.size() == MISMATCHES_MAX) {
                doubt = "no further response was checked after " + MISMATCHES_MAX + " wrong ones";
            } else {
                Failed first = first(failed);
                all.add(new DeadEnd(history, rest, first));
                rest = without(one -> isPartOf(one, first.obstacle().operation()));
            }
        }
    }

    public List<DeadEnd> all() {
        return all;
    }

    /** Returns the history without the wrong responses. */
    public ParsedHistory rest() {
        return rest;
    }

    /** Returns why the rest may have further wrong responses; nothing if it has an order. */
    public Optional<String> doubt() {
        return Optional.ofNullable(doubt);
    }

    private SearchResult search(ParsedHistory history, boolean isQuick) {
        return RunSearch.search(history, Claim.WHOLE, Allowances.NONE, budget, isQuick);
    }

    /** Bisects the responses, and begins with the one at which the search has stopped, which is mostly right. */
    private Failed first(Failed whole) {
        List<RecordedOperation> responses = rest.operations().stream().filter(one -> one.outcome() == Outcome.ANSWERED).filter(isSuspect)
                .sorted(Comparator.comparingLong(one -> one.completed().index())).toList();
        int hint = responses.indexOf(whole.obstacle().operation());
        int right = -1;
        int wrong = responses.size() - 1;
        Failed failed = whole;
        List<CertificateStep> order = List.of();
        while (wrong - right > 1) {
            int tried = hint > right && hint < wrong ? hint : hint == wrong ? wrong - 1 : (right + wrong) / 2;
            switch (search(upTo(responses.get(tried)), true)) {
                case Found found -> {
                    right = tried;
                    order = found.steps();
                }
                case Failed other when other.isExhausted() -> {
                    hint = tried == hint ? hint : -1;
                    wrong = tried;
                    failed = other;
                }
                case Failed _ -> {
                    return failed;
                }
            }
        }
        RecordedOperation culprit = responses.get(wrong);
        return failed.obstacle().operation().equals(culprit) && failed.obstacle().cause().field() != Mismatch.Field.GAP ? failed
                : new Failed(true, new Obstacle(culprit, mismatch(culprit, order)), failed.cells());
    }

    /** Tries a response at its own revision in an order of the earlier responses. */
    private Mismatch mismatch(RecordedOperation culprit, List<CertificateStep> order) {
        var unexplained = new Mismatch(Cell.REVISION, () -> "no order of the other operations leads to it");
        if (culprit.revision() == 0) return unexplained;
        var replay = new Replay(new ReplayScope(upTo(culprit), Claim.WHOLE, Allowances.NONE));
        SequentialStore store = replay.store();
        var own = new CertificateStep.Perform(culprit.id());
        long before = culprit.revision() - (CertificateSearch.certainlyChangesKeys(culprit.instruction()) ? 1 : 0);
        try {
            for (CertificateStep step : order.stream().takeWhile(one -> !one.equals(own)).toList()) {
                int mark = store.journal().mark();
                replay.take(step);
                if (store.revision() <= before) continue;
                store.journal().undoTo(mark);
                break;
            }
            store.advanceTo(Math.max(before, store.revision()));
            replay.take(own);
            return unexplained;
        } catch (Mismatch mismatch) {
            return mismatch;
        }
    }

    private ParsedHistory upTo(RecordedOperation last) {
        long end = last.completed().index();
        return rest.with(without(one -> isSuspect.test(one) && one.completed().index() > end).operations().stream()
                .filter(one -> !isSuspect.test(one) || one.invoked().index() < end).toList());
    }

    private ParsedHistory without(Predicate<RecordedOperation> isLost) {
        return rest.with(rest.operations().stream().filter(one -> !isLost.test(one) || (one.mayTakeEffect() && one.writes()))
                .map(one -> isLost.test(one) ? one.unanswered() : one).toList());
    }

    private static boolean isPartOf(RecordedOperation operation, RecordedOperation wrong) {
        return operation.instruction() instanceof WatchDelivery one ? wrong.instruction() instanceof WatchDelivery other
                && one.watch().opened() == other.watch().opened() && operation.id() >= wrong.id()
                : !(wrong.instruction() instanceof WatchDelivery) && operation.invoked().equals(wrong.invoked());
    }
}
