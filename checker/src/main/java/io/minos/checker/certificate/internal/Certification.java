package io.minos.checker.certificate.internal;

import io.minos.checker.certificate.internal.search.CertificateSearch;
import io.minos.checker.certificate.internal.search.SearchResult;
import io.minos.checker.check.Guarantees;
import io.minos.checker.check.Ruling;
import io.minos.checker.history.History;
import io.minos.checker.history.Operation;
import io.minos.checker.internal.isolation.FoundOrders;
import io.minos.checker.internal.weak.PrimaryCheck;
import io.minos.checker.internal.weak.WeakReads;
import io.minos.checker.internal.workload.PlannedWorkloads;
import io.minos.checker.internal.workload.listappend.ListAppendCheck;
import io.minos.checker.linear.Budget;
import io.minos.checker.txn.internal.check.Isolation;
import io.minos.checker.verdict.Anomaly;
import io.minos.checker.verdict.AnomalyKind;
import io.minos.checker.verdict.CheckResult;
import io.minos.checker.verdict.Impossible;
import io.minos.checker.verdict.Verdict;
import io.minos.verifier.internal.action.WatchDelivery;
import io.minos.verifier.internal.history.OperationFamily;
import io.minos.verifier.internal.history.ParsedHistory;
import io.minos.verifier.internal.history.RecordedOperation;
import io.minos.verifier.internal.replay.Allowances;
import io.minos.verifier.internal.replay.Allowances.AcceptedBug;
import io.minos.verifier.internal.replay.CertificateStep;
import io.minos.verifier.internal.replay.Proof;
import io.minos.verifier.internal.replay.ReplayScope;
import io.minos.verifier.internal.replay.RunCertificate;
import io.minos.verifier.internal.replay.RunCertificate.Claim;
import io.minos.verifier.internal.replay.WeakScope;
import io.minos.verifier.internal.store.Cell;
import io.minos.verifier.internal.store.KeySpan;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Supplier;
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
    private static final AnomalyKind UNEXPLAINED = new AnomalyKind("no-order", "Impossible history",
            "no order of the operations explains all responses", GUARANTEE);
    /** A search that is going to succeed seldom tries more than a few steps for each operation. */
    private static final long QUICK_ATTEMPTS = 300_000;
    private static final long QUICK_ATTEMPTS_PER_OPERATION = 40;
    private static final int HEAP_BYTES_PER_EVENT = 4096;
    private static final int OMISSIONS_MAX = 6;
    private static final int OPERATIONS_SHOWN_MAX = 8;
    private static final int KINDS_SHOWN_MAX = 3;

    private final History history;
    private final ParsedHistory parsed;
    private final Budget budget;
    private final NamedBugs bugs;
    private final List<AcceptedBug> steps;
    private final Allowances allowances;
    private final Ruling ruling;
    private final UnaryOperator<SearchResult> tampered;
    private final List<CertificateStep> weakerParts = new ArrayList<>();
    private Claim claim;

    private Certification(History history, ParsedHistory parsed, List<CheckResult> results, Budget budget,
            UnaryOperator<SearchResult> tampered) {
        this.tampered = tampered;
        this.history = history;
        this.parsed = parsed;
        this.budget = budget;
        bugs = new NamedBugs(results, history);
        steps = bugs.steps();
        allowances = new Allowances(parsed, steps);
        ruling = new Ruling(NAME, GUARANTEE, history);
        claim = new Claim(steps.isEmpty(), bugs.familiesWithOwnBugs(), bugs.responsesWithOwnBugs(parsed));
    }

    /**
     * Has the verifier read the history's own lines: beside the checks if the heap has room, and otherwise on demand.
     */
    public static Supplier<ParsedHistory> read(History history, Executor executor) {
        if (history.events().size() > Runtime.getRuntime().maxMemory() / HEAP_BYTES_PER_EVENT) {
            return () -> HistoryLines.parse(history);
        }
        return CompletableFuture.supplyAsync(() -> HistoryLines.parse(history), executor)::join;
    }

    /**
     * Returns the results with that of the certificate, if the verifier covers any response of the history.
     *
     * @param checked the history that the checks have judged
     * @param dated gives the anomalies of a result their calls and origins
     * @throws io.minos.verifier.internal.history.Rejection if the verifier rejects what the search has found
     */
    public static List<CheckResult> addTo(List<CheckResult> results, History history, History checked,
            Supplier<ParsedHistory> lines, Budget budget, UnaryOperator<CheckResult> dated) {
        try {
            return addTo(results, history, checked, lines.get(), budget, dated, UnaryOperator.identity());
        } catch (OutOfMemoryError e) {
            var ruling = new Ruling(NAME, GUARANTEE, history);
            ruling.unfinished(GAVE_UP + " for lack of memory; raise the heap with MINOS_JAVA_OPTS");
            return Stream.concat(results.stream(), Stream.of(ruling.result("no certificate was found"))).toList();
        }
    }

    /** @param tampered changes the result of each search, so that a test can plant a bug there */
    static List<CheckResult> addTo(List<CheckResult> results, History history, History checked, ParsedHistory parsed,
            Budget budget, UnaryOperator<CheckResult> dated, UnaryOperator<SearchResult> tampered) {
        long start = System.nanoTime();
        StoredCertificate.keep(history, null);
        var certification = new Certification(history, parsed, results, budget, tampered);
        if (certification.bugs.leaveNoCertificate()) return results;
        for (WeakScope scope : WeakScope.allOf(parsed)) certification.addPart(scope, checked);
        Proof proof = certification.prove();
        List<CheckResult> all = new ArrayList<>(certification.bugs.results());
        CheckResult own = certification.result(proof);
        if (proof != null) all.replaceAll(result -> ProvedChecks.marked(result, proof));
        if (own.verdict() != Verdict.VALID || (proof != null && proof.replayed() > 0)
                || own.whySearchGaveUp().isPresent()) {
            all.add(dated.apply(own).in((System.nanoTime() - start) / 1_000_000));
        }
        return all;
    }

    /** A weaker level needs no search here, because its own check has searched for the order. */
    private void addPart(WeakScope scope, History checked) {
        String check = switch (scope.part()) {
            case READS -> new WeakReads(Guarantees.of(checked).reads()).name();
            case TRANSACTIONS -> new Isolation().name();
            case LISTS -> new ListAppendCheck().name();
        };
        History judged = Guarantees.of(checked).replicas().isPresent() ? PrimaryCheck.viewOf(checked) : checked;
        boolean statesWorkloads = !PlannedWorkloads.keyModels(checked).isEmpty();
        FoundOrders.take(judged, check).flatMap(orders -> WeakSteps.of(scope, allowances, orders, statesWorkloads))
                .ifPresent(weakerParts::addAll);
    }

    private @Nullable Proof prove() {
        for (int omissions = 0; omissions <= OMISSIONS_MAX; omissions++) {
            SearchResult result = search(true);
            if (result instanceof SearchResult.Failed && claim.exact() && !allowances.isEmpty()) {
                claim = new Claim(false, claim.withoutFamilies(), claim.withoutOperations());
                result = search(true);
            }
            if (result instanceof SearchResult.Failed failed && !failed.isExhausted()
                    && isIndispensable(failed.obstacle().operation().family())) {
                result = search(false);
            }
            if (result instanceof SearchResult.Found found) {
                var certificate = new RunCertificate(parsed.fingerprint(), claim,
                        Stream.concat(found.steps().stream(), weakerParts.stream()).toList());
                Proof proof = Proof.verify(parsed, certificate, steps);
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
        Optional<SearchResult> early = ExactSearch.of(history).take(claim);
        if (early.isPresent()) return tampered.apply(early.get());
        var scope = new ReplayScope(parsed, allowances, claim);
        long attempts = isQuick ? QUICK_ATTEMPTS + QUICK_ATTEMPTS_PER_OPERATION * scope.operations().size()
                : Long.MAX_VALUE;
        return tampered.apply(CertificateSearch.search(scope, allowances, budget.share(1), attempts));
    }

    /**
     * Other programs' histories pass without a certificate, if the operations' own check has replayed an order. So do
     * the objects that a store such as an SQL database implements itself, and the transactions beside them.
     */
    private boolean isIndispensable(OperationFamily family) {
        boolean isOfDatabase = family.isOfObjects() || (family == OperationFamily.TRANSACTIONS
                && parsed.operations().stream().anyMatch(one -> one.family().isOfObjects()));
        boolean isDemonstrated = bugs.results().stream()
                .anyMatch(result -> family.checks().contains(result.check()) && result.proved());
        return bugs.isEmpty() && (!isDemonstrated || (parsed.header().namesStore() && !isOfDatabase));
    }

    /** Reports a failure, and returns whether a certificate for the rest of the history is worth finding. */
    private boolean mayGoOnWithout(SearchResult.Failed failed) {
        RecordedOperation operation = failed.obstacle().operation();
        if (!failed.isExhausted()) {
            String reason = GAVE_UP + " at operation " + operation;
            if (isIndispensable(operation.family())) {
                ruling.unfinished(reason + "; raise --check-time");
                return false;
            }
            ruling.searchGaveUp(reason);
        } else if (steps.isEmpty() || !bugs.standsAlone(operation, cellsOf(failed))) {
            ruling.anomaly(anomaly(failed));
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
                involved(failed.obstacle().cause().cell(), Long.MAX_VALUE, true).limit(1)
                        .forEach(writer -> operations.add(writer.id()));
            }
            case LEASES, LOCKS -> families.addAll(List.of(OperationFamily.LEASES, OperationFamily.LOCKS));
            default -> families.add(operation.family());
        }
        claim = new Claim(claim.exact(), families, operations);
        return true;
    }

    private static Set<Cell> cellsOf(SearchResult.Failed failed) {
        Set<Cell> cells = new HashSet<>(failed.cells());
        cells.add(failed.obstacle().cause().cell());
        return cells;
    }

    /** Returns the operations on a cell that were invoked before an index. */
    private Stream<RecordedOperation> involved(Cell cell, long before, boolean onlyWriters) {
        return parsed.operations().stream().filter(one -> one.invoked().index() < before
                && one.outcome() != RecordedOperation.Outcome.FAILED)
                .filter(one -> one.instruction().contains(part -> {
                    KeySpan keys = part.keys();
                    boolean names = cell instanceof Cell.OfKey key ? keys != null && keys.contains(key.key())
                            : cell instanceof Cell.OfLease lease ? part.lease() == lease.id() : true;
                    return names && (!onlyWriters || (part.writes() && one.mayTakeEffect()));
                }));
    }

    private Anomaly anomaly(SearchResult.Failed failed) {
        RecordedOperation operation = failed.obstacle().operation();
        Cell cell = failed.obstacle().cause().cell();
        boolean isOfWatch = operation.instruction() instanceof WatchDelivery;
        long culprit = operation.instruction() instanceof WatchDelivery delivery ? delivery.watch().opened()
                : operation.invoked().index();
        List<Long> before = involved(cell, operation.completed().index(), true).map(one -> one.invoked().index())
                .toList();
        List<Operation> shown = Stream.concat(before.stream().skip(Math.max(0, before.size() - OPERATIONS_SHOWN_MAX)),
                Stream.of(culprit))
                .distinct().sorted().flatMap(index -> history.operation(index).stream()).toList();
        String despite = claim.exact() ? "" : steps.isEmpty()
                ? " What the store's guarantees allow under faults does not explain it."
                : " The other findings of this run do not explain it.";
        String subject = isOfWatch ? "response #" + operation.id() + " of watch #" + culprit
                : "#" + culprit + " (" + operation.f() + ")";
        String summary = "No order of the operations explains every response. The order that gets furthest fails at "
                + subject + ": " + failed.obstacle().cause().getMessage() + "." + despite;
        return new Anomaly(UNEXPLAINED, summary, cell instanceof Cell.OfKey key ? key.key() : null,
                shown.stream().map(Operation::index).toList(), shown.stream().map(one -> one.describe() + ".").toList())
                .with(new Impossible(culprit, isOfWatch ? operation.id() : null, null));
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
