package io.minos.checker.certificate;

import io.minos.checker.certificate.search.CertificateSearch;
import io.minos.checker.certificate.search.SearchResult;
import io.minos.checker.certificate.search.SearchResult.Failed;
import io.minos.checker.certificate.search.SearchResult.Found;
import io.minos.checker.certificate.search.SearchResult.Obstacle;
import io.minos.checker.history.History;
import io.minos.checker.linear.Budget;
import io.minos.verifier.action.WatchDelivery;
import io.minos.verifier.history.OperationFamily;
import io.minos.verifier.history.ParsedHistory;
import io.minos.verifier.history.RecordedOperation;
import io.minos.verifier.history.RecordedOperation.Outcome;
import io.minos.verifier.replay.Allowances;
import io.minos.verifier.replay.CertificateStep;
import io.minos.verifier.replay.Replay;
import io.minos.verifier.replay.ReplayScope;
import io.minos.verifier.replay.RunCertificate.Claim;
import io.minos.verifier.store.Cell;
import io.minos.verifier.store.Execution;
import io.minos.verifier.store.Mismatch;
import io.minos.verifier.store.SequentialStore;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The responses that no exact order explains. The wrong response is the first one with which the history has no order,
 * because the search looks ahead and may stop at an earlier one. The search then goes on as if that response had been
 * lost, so one violation hides no later one. A watch ends with its first wrong response.
 *
 * <p>Each response costs a few searches, and one bug can make thousands wrong. So when a kind of operation is wrong in
 * the same field a second time, all others that look like it are taken out at once, without being reported.
 */
public final class Mismatches {
    private static final int MISMATCHES_MAX = 20;

    private record Symptom(String f, Mismatch.Field field) {}

    private final Predicate<RecordedOperation> isSuspect;
    private final Budget budget;
    private final List<DeadEnd> all = new ArrayList<>();
    private final Set<Symptom> symptoms = new HashSet<>();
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
                doubt = "the search for an order gave up at operation "
                        + failed.obstacle().operation();
            } else if (all.size() == MISMATCHES_MAX) {
                doubt = "no further response was checked after " + MISMATCHES_MAX + " wrong ones";
            } else {
                Failed first = first(failed);
                all.add(new DeadEnd(history, rest, first));
                rest = without(one -> isPartOf(one, first.obstacle().operation()));
                if (!symptoms.add(new Symptom(
                        first.obstacle().operation().f(),
                        first.obstacle().cause().field()))) dropRepetitions();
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
        List<RecordedOperation> responses = rest.operations().stream()
                .filter(one -> one.outcome() == Outcome.ANSWERED)
                .filter(isSuspect)
                .sorted(Comparator.comparingLong(one -> one.completed().index()))
                .toList();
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
                case Failed other
                when other.isExhausted() -> {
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
        return failed.obstacle().operation().equals(culprit)
                        && !failed.obstacle().awaitsChange()
                ? failed
                : new Failed(true, new Obstacle(culprit, mismatch(culprit, order)), failed.cells());
    }

    /** Tries a response at its own revision in an order of the earlier responses. */
    private Mismatch mismatch(RecordedOperation culprit, List<CertificateStep> order) {
        var unexplained = new Mismatch(Cell.REVISION, () -> "no order of the other operations leads to it");
        if (culprit.revision() == 0) return unexplained;
        var replay = new Replay(new ReplayScope(upTo(culprit), Claim.WHOLE, Allowances.NONE));
        SequentialStore store = replay.store();
        var own = new CertificateStep.Perform(culprit.id());
        long before = revisionBefore(culprit);
        try {
            for (CertificateStep step :
                    order.stream().takeWhile(one -> !one.equals(own)).toList()) {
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

    /** Compares each response with an order of the requests alone, and takes out those that have a known symptom. */
    private void dropRepetitions() {
        Predicate<RecordedOperation> claims = one ->
                one.outcome() == Outcome.ANSWERED && isSuspect.test(one) && one.family() != OperationFamily.COMPACTIONS;
        ParsedHistory requests = withoutClaims(claims);
        if (!(search(requests, true) instanceof Found found)) return;
        var replay = new Replay(new ReplayScope(requests, Claim.WHOLE, Allowances.NONE));
        found.steps().forEach(replay::take);
        List<RecordedOperation> responses =
                rest.operations().stream().filter(claims).toList();
        replay.store()
                .advanceTo(responses.stream()
                        .mapToLong(one -> one.instruction() instanceof WatchDelivery delivery
                                ? delivery.revision()
                                : one.revision())
                        .reduce(replay.store().revision(), Math::max));
        Set<Long> repetitions = new HashSet<>();
        Set<Long> endedWatches = new HashSet<>();
        for (RecordedOperation response : responses) {
            long watch = response.instruction() instanceof WatchDelivery delivery
                    ? delivery.watch().opened()
                    : -1;
            if (endedWatches.contains(watch) || hasKnownSymptom(response, replay)) {
                repetitions.add(response.id());
                if (watch >= 0) endedWatches.add(watch);
            }
        }
        rest = withoutClaims(one -> repetitions.contains(one.id()));
    }

    private boolean hasKnownSymptom(RecordedOperation response, Replay ended) {
        Execution execution = ended.execution(response.id());
        if (response.revision() != 0) execution.seeing(SequentialStore.View.ofRevision(revisionBefore(response)));
        int mark = ended.store().journal().mark();
        try {
            response.instruction().perform(execution);
            return response.refusal() != null
                    && all.stream()
                            .anyMatch(known -> known.operation().f().equals(response.f())
                                    && response.refusal()
                                            .equals(known.operation().refusal()));
        } catch (Mismatch mismatch) {
            return symptoms.contains(new Symptom(response.f(), mismatch.field()));
        } finally {
            if (response.writes()) ended.store().journal().undoTo(mark);
        }
    }

    private static long revisionBefore(RecordedOperation response) {
        return response.revision() - (CertificateSearch.certainlyChangesKeys(response.instruction()) ? 1 : 0);
    }

    /** A write keeps its revision and its time, and says nothing else. */
    private ParsedHistory withoutClaims(Predicate<RecordedOperation> isChosen) {
        return rest.with(rest.operations().stream()
                .filter(one -> !isChosen.test(one) || (one.mayTakeEffect() && one.writes()))
                .map(one -> !isChosen.test(one)
                        ? one
                        : new RecordedOperation(
                                one.id(),
                                one.f(),
                                one.family(),
                                one.outcome(),
                                one.invoked(),
                                one.completed(),
                                one.revision(),
                                false,
                                null,
                                one.instruction().request()))
                .toList());
    }

    private ParsedHistory upTo(RecordedOperation last) {
        long end = last.completed().index();
        return rest.with(without(one -> isSuspect.test(one) && one.completed().index() > end).operations().stream()
                .filter(one -> !isSuspect.test(one) || one.invoked().index() < end)
                .toList());
    }

    private ParsedHistory without(Predicate<RecordedOperation> isLost) {
        return rest.with(rest.operations().stream()
                .filter(one -> !isLost.test(one) || (one.mayTakeEffect() && one.writes()))
                .map(one -> isLost.test(one) ? one.unanswered() : one)
                .toList());
    }

    private static boolean isPartOf(RecordedOperation operation, RecordedOperation wrong) {
        return operation.instruction() instanceof WatchDelivery one
                ? wrong.instruction() instanceof WatchDelivery other
                        && one.watch().opened() == other.watch().opened()
                        && operation.id() >= wrong.id()
                : !(wrong.instruction() instanceof WatchDelivery)
                        && operation.invoked().equals(wrong.invoked());
    }
}
