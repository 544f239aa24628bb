package io.minos.checker.finding;

import io.minos.checker.certificate.DeadEnd;
import io.minos.checker.certificate.RunSearch;
import io.minos.checker.certificate.StoredCertificate;
import io.minos.checker.certificate.search.SearchResult;
import io.minos.checker.check.Ruling;
import io.minos.checker.history.History;
import io.minos.checker.linear.Budget;
import io.minos.checker.verdict.AnomalyKind;
import io.minos.checker.verdict.CheckResult;
import io.minos.checker.verdict.Verdict;
import io.minos.verifier.history.OperationFamily;
import io.minos.verifier.history.ParsedHistory;
import io.minos.verifier.history.RecordedOperation;
import io.minos.verifier.replay.Allowances;
import io.minos.verifier.replay.Allowances.AcceptedBug;
import io.minos.verifier.replay.CertificateStep;
import io.minos.verifier.replay.Proof;
import io.minos.verifier.replay.RunCertificate;
import io.minos.verifier.replay.RunCertificate.Claim;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Has one certificate for the whole history found and verified, and reports that as the check {@value #NAME}. Without a
 * certificate there is no pass: the check is INVALID if the search is exhausted, and otherwise UNKNOWN. Where the other
 * checks have found violations, the certificate decides whether the bugs that they name explain everything.
 */
public final class Certification {
    public static final String NAME = "certificate";
    /** The fact with the number of allowed steps of each kind, if the certificate has any. */
    public static final String STEPS = "steps";

    private static final String GUARANTEE = "One order of all operations explains every response.";
    private static final String GAVE_UP = "the search for one order that explains all responses gave up";
    private static final AnomalyKind UNEXPLAINED = new AnomalyKind(
            "no-order", "Impossible history", "no order of the operations explains all responses", GUARANTEE);
    private static final int OMISSIONS_MAX = 6;
    private static final int KINDS_SHOWN_MAX = 3;

    private final History history;
    private final RunSearch first;
    private final ParsedHistory parsed;
    private final Budget budget;
    private final NamedBugs bugs;
    private final List<AcceptedBug> steps;
    private final Ruling ruling;
    private final UnaryOperator<SearchResult> tampered;
    private Claim claim;

    private Certification(
            History history, List<CheckResult> results, Budget budget, UnaryOperator<SearchResult> tampered) {
        this.tampered = tampered;
        this.history = history;
        this.budget = budget;
        first = RunSearch.of(history, budget);
        parsed = first.parsed();
        bugs = new NamedBugs(results, history, parsed);
        steps = bugs.steps();
        ruling = new Ruling(NAME, GUARANTEE, history);
        Set<OperationFamily> omitted = new HashSet<>(bugs.familiesWithOwnBugs());
        omitted.addAll(first.claim().withoutFamilies());
        claim = new Claim(omitted, bugs.responsesWithOwnBugs(parsed));
    }

    /**
     * Returns the results with that of the certificate, if the verifier covers any response of the history.
     *
     * @param checked the history that the checks have judged
     * @param dated gives the anomalies of a result their calls and origins
     * @throws io.minos.verifier.history.Rejection if the verifier rejects what the search has found
     */
    public static List<CheckResult> addTo(
            List<CheckResult> results,
            History history,
            History checked,
            Budget budget,
            UnaryOperator<CheckResult> dated) {
        try {
            return addTo(results, history, checked, budget, dated, UnaryOperator.identity());
        } catch (OutOfMemoryError e) {
            var ruling = new Ruling(NAME, GUARANTEE, history);
            ruling.unfinished(GAVE_UP + " for lack of memory; raise the heap with MINOS_JAVA_OPTS");
            return Stream.concat(results.stream(), Stream.of(ruling.result("no certificate was found")))
                    .toList();
        }
    }

    /** @param tampered changes the result of each search, so that a test can plant a bug there */
    static List<CheckResult> addTo(
            List<CheckResult> results,
            History history,
            History checked,
            Budget budget,
            UnaryOperator<CheckResult> dated,
            UnaryOperator<SearchResult> tampered) {
        long start = System.nanoTime();
        StoredCertificate.keep(history, null);
        var certification = new Certification(history, results, budget, tampered);
        if (certification.bugs.leaveNoCertificate()) return results;
        Proof proof = certification.prove(WeakSteps.of(certification.first, checked));
        List<CheckResult> all = new ArrayList<>(certification.bugs.results());
        CheckResult own = certification.result(proof);
        if (proof != null) all.replaceAll(result -> ProvedChecks.marked(result, proof));
        if (own.verdict() != Verdict.VALID
                || (proof != null && proof.replayed() > 0)
                || own.whySearchGaveUp().isPresent()) {
            all.add(dated.apply(own).in(certification.first.millis() + (System.nanoTime() - start) / 1_000_000));
        }
        return all;
    }

    private @Nullable Proof prove(List<CertificateStep> weakerParts) {
        for (int omissions = 0; omissions <= OMISSIONS_MAX; omissions++) {
            SearchResult result = search(true);
            if (result instanceof SearchResult.Failed failed
                    && !failed.isExhausted()
                    && isIndispensable(failed.obstacle().operation().family())) {
                result = search(false);
            }
            if (result instanceof SearchResult.Found found) {
                var certificate = new RunCertificate(
                        parsed.fingerprint(),
                        claim,
                        Stream.concat(found.steps().stream(), weakerParts.stream())
                                .toList());
                Proof proof = first.proof()
                        .filter(same -> found == first.result() && weakerParts.isEmpty())
                        .orElseGet(() -> Proof.verify(parsed, certificate, steps));
                if (proof.replayed() > 0) StoredCertificate.keep(history, certificate);
                return proof;
            }
            if (!mayGoOnWithout((SearchResult.Failed) result)) return null;
        }
        String reason = "too many operations are unexplained to verify an order of the others";
        if (bugs.isEmpty()) ruling.unfinished(reason);
        else ruling.searchGaveUp(reason);
        return null;
    }

    private SearchResult search(boolean isQuick) {
        if (!steps.isEmpty() || !claim.equals(first.claim())) {
            return tampered.apply(RunSearch.search(parsed, claim, new Allowances(parsed, steps), budget, isQuick));
        }
        return tampered.apply((isQuick ? first : first.persisting(budget)).result());
    }

    /**
     * Other programs' histories pass without a certificate, if the operations' own check has replayed an order. So do
     * the objects that a store such as an SQL database implements itself, and the transactions beside them.
     */
    private boolean isIndispensable(OperationFamily family) {
        boolean isOfDatabase = family.isOfObjects()
                || (family == OperationFamily.TRANSACTIONS
                        && parsed.operations().stream()
                                .anyMatch(one -> one.family().isOfObjects()));
        boolean isDemonstrated =
                bugs.results().stream().anyMatch(result -> family.checks().contains(result.check()) && result.proved());
        return bugs.isEmpty() && (!isDemonstrated || (parsed.header().namesStore() && !isOfDatabase));
    }

    /** Reports a failure, and returns whether a certificate for the rest of the history is worth finding. */
    private boolean mayGoOnWithout(SearchResult.Failed failed) {
        var deadEnd = new DeadEnd(history, parsed, failed);
        RecordedOperation operation = deadEnd.operation();
        if (!failed.isExhausted()) {
            String reason = GAVE_UP + " at operation " + operation;
            if (isIndispensable(operation.family())) {
                ruling.unfinished(reason + "; raise --check-time");
                return false;
            }
            ruling.searchGaveUp(reason);
        } else if (steps.isEmpty() || !bugs.standsAlone(deadEnd)) {
            String despite = !steps.isEmpty()
                    ? ", not even with the other findings of this run"
                    : first.guaranteed().isEmpty()
                            ? ""
                            : ", not even with what the store's guarantees allow under faults";
            ruling.anomaly(deadEnd.anomaly(
                            UNEXPLAINED.id(), "No order of the operations explains every response" + despite + ".")
                    .worded(UNEXPLAINED));
            return false;
        }
        Set<OperationFamily> families = EnumSet.noneOf(OperationFamily.class);
        families.addAll(claim.withoutFamilies());
        Set<Long> operations = new HashSet<>(claim.withoutOperations());
        // Without a violation, the family's own check has replayed it, and more omissions would be of no use.
        if (bugs.isEmpty()) families.add(operation.family());
        switch (operation.family()) {
            case REGISTERS, SETS, LISTINGS, TRANSACTIONS -> {
                // Without one writer of a key, the verifier leaves out all that depends on the key.
                operations.add(operation.id());
                deadEnd.writersBefore(Long.MAX_VALUE).limit(1).forEach(writer -> operations.add(writer.id()));
            }
            case LEASES, LOCKS -> families.addAll(List.of(OperationFamily.LEASES, OperationFamily.LOCKS));
            default -> families.add(operation.family());
        }
        claim = new Claim(families, operations);
        return true;
    }

    private CheckResult result(@Nullable Proof proof) {
        if (proof == null) return ruling.result("no certificate was found");
        ruling.fact("responses", proof.responses());
        ruling.fact("replayed", proof.replayed());
        ruling.fact("notCovered", new TreeMap<>(proof.notCovered()));
        var deviations = new TreeMap<String, Long>();
        proof.deviations().forEach((deviation, count) -> deviations.put(deviation.toString(), count));
        if (!deviations.isEmpty()) ruling.fact(STEPS, deviations);
        ruling.proved();
        CheckResult result = ruling.result(proof.describe(KINDS_SHOWN_MAX));
        return result.proved() ? result.resting(CheckResult.Basis.PROVED) : result;
    }
}
