package io.minos.checker.rule.ledger;

import io.minos.checker.check.Guarantees;
import io.minos.checker.check.Ruling;
import io.minos.checker.check.facts.LossWindows;
import io.minos.checker.check.facts.OrderedStep;
import io.minos.checker.check.facts.SettledReads;
import io.minos.checker.history.F;
import io.minos.checker.history.History;
import io.minos.checker.history.ObjectAction;
import io.minos.checker.history.Operation;
import io.minos.checker.history.Quantity;
import io.minos.checker.linear.Budget;
import io.minos.checker.rule.ledger.LedgerFinding.Explained;
import io.minos.checker.rule.ledger.LedgerFinding.Refuted;
import io.minos.checker.rule.ledger.LedgerFinding.Undecided;
import io.minos.checker.rule.ledger.LedgerLevel.View;
import io.minos.checker.rule.ledger.LedgerSearch.RealTime;
import io.minos.checker.rule.objects.WorkloadOperations;
import io.minos.checker.rule.objects.WorkloadOperations.Performed;
import io.minos.checker.verdict.Anomaly;
import io.minos.checker.verdict.CheckResult;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Judges the counters or the banks of a run at one level. Each gets sound bounds and then a bounded search, first
 * without losses. A search that gives up is repeated with the time that the others left, and is then UNKNOWN.
 */
public final class LedgerJudge {
    /** The variant of a wrong balance in a final read. */
    public static final String FINAL_BALANCE = "final-balance";
    /** The second search of an object may do so many times the work of the first, which about fills its memory. */
    private static final int LAST_EFFORT = 20;
    /** So many operations are the beginning of a ledger. */
    private static final int BEGINNING = 500;

    private final Set<Long> markedReads;
    private final Set<Long> finalReads;
    private final LossWindows windows;
    private final LedgerLevel level;
    private final Ruling ruling;
    private final Set<Long> lost = new HashSet<>();
    private final List<Ledger> ledgers = new ArrayList<>();
    private final List<Ledger> postponed = new ArrayList<>();
    private final Budget budget;
    private int effort = 1;
    private long undecided;
    private boolean inRealTime = true;
    private boolean hasEarlyFinalRead;

    public LedgerJudge(
            WorkloadOperations operations, History history, LedgerLevel level, Ruling ruling, Budget budget) {
        List<Operation> requests =
                operations.all().stream().map(LedgerJudge::refusalAsRead).toList();
        markedReads = indices(requests, read -> read.f().equals(F.FINAL_READ));
        // In real-time order, the windows alone say when an undo can come.
        finalReads = indices(
                requests,
                SettledReads.finalAmong(requests, history)
                        .and(read -> !level.realTime() || markedReads.contains(read.index())));
        windows = LossWindows.of(history);
        this.level = level;
        this.ruling = ruling;
        this.budget = budget;
    }

    /** Creates a judge for ledgers without faults, whose postings say which reads are final. */
    LedgerJudge(LedgerLevel level, Ruling ruling, Budget budget) {
        markedReads = Set.of();
        finalReads = Set.of();
        windows = LossWindows.NONE;
        this.level = level;
        this.ruling = ruling;
        this.budget = budget;
    }

    /**
     * Decides the additions and reads of one counter. Returns nothing if the search gives up.
     *
     * @param found gets the order, if there is one
     */
    public static Optional<Boolean> isLinearizable(
            List<Operation> operations, LossWindows windows, Budget budget, Consumer<List<OrderedStep>> found) {
        LedgerLevel level = LedgerLevel.of(Guarantees.Reads.LINEARIZABLE);
        try {
            Ledger ledger = Ledger.of(
                    operations.stream()
                            .map(one -> new Performed(one, (ObjectAction) one.action(), false))
                            .toList(),
                    Set.of(),
                    windows);
            if (!anomalies(SumBounds.of(ledger, level), SumBounds::outOfBounds).isEmpty()) return Optional.of(false);
            // The two efforts guess differently which of the indeterminate additions took effect.
            LedgerFinding finding = LedgerSearch.decide(ledger, level, RealTime.ALL, 2, budget.share(2));
            if (finding instanceof Undecided) finding = LedgerSearch.decide(ledger, level, RealTime.ALL, 1, budget);
            if (finding instanceof Explained explained) found.accept(order(explained, ledger, operations));
            return finding instanceof Undecided ? Optional.empty() : Optional.of(finding instanceof Explained);
        } catch (ArithmeticException beyond64Bits) {
            return Optional.empty();
        }
    }

    private static List<OrderedStep> order(Explained explained, Ledger ledger, List<Operation> operations) {
        Map<Operation, Integer> positions = new IdentityHashMap<>();
        operations.forEach(operation -> positions.put(operation, positions.size()));
        return explained.order().stream()
                .map(move -> new OrderedStep(
                        Objects.requireNonNull(positions.get(
                                ledger.postings().get(move.posting()).operation())),
                        move.undo()))
                .toList();
    }

    private static Operation refusalAsRead(Operation one) {
        return one.action() instanceof ObjectAction.Transfer transfer && !transfer.writes()
                ? new Operation(
                        one.index(),
                        one.completed(),
                        one.invokedNanos(),
                        one.completedNanos(),
                        one.process(),
                        one.node(),
                        one.f(),
                        one.outcome(),
                        new ObjectAction.Balances(transfer.keys()),
                        null,
                        null)
                : one;
    }

    /** @param operations all those of one counter, or of one bank with its opening first */
    public void judge(List<Performed> operations) {
        Ledger ledger;
        try {
            ledger = Ledger.of(operations, finalReads, windows);
        } catch (ArithmeticException e) {
            ruling.doubt("the amounts of " + operations.get(0).action().firstKey() + " exceed 64 bits");
            return;
        }
        LedgerFinding finding = null;
        if (!level.realTime() && lacksFinalRead(ledger)) {
            // A read that is marked as final and came too early will do, unless only that makes it wrong.
            Ledger marked = Ledger.of(operations, markedReads, windows);
            finding = lacksFinalRead(marked) ? null : decide(marked);
            if (finding == null || finding instanceof Refuted) {
                ruling.doubt("no final read of "
                        + (ledger.ofAccounts() ? "the balances" : ledger.keys().get(0))
                        + " came late enough for the store to have caught up");
            } else {
                ledger = marked;
                hasEarlyFinalRead = true;
            }
        }
        if (finding == null || finding instanceof Refuted) finding = decide(ledger);
        add(ledger, finding);
    }

    void add(Ledger ledger, LedgerFinding finding) {
        if (finding instanceof Undecided && effort < LAST_EFFORT) {
            postponed.add(ledger);
            return;
        }
        ledgers.add(ledger);
        inRealTime &= finding instanceof Explained explained && explained.inRealTime();
        if (finding instanceof Undecided) undecided++;
        record(finding);
    }

    /** Returns the ledger in which the final reads that came too early are ordinary reads. */
    private Ledger withoutEarlyFinalReads(Ledger ledger) {
        return ledger.with(ledger.postings().stream()
                .map(one -> new Posting(
                        one.operation(), one.conditions(), one.changes(), finalReads.contains(one.invoked())))
                .toList());
    }

    private static Set<Long> indices(List<Operation> operations, Predicate<Operation> chosen) {
        return operations.stream().filter(chosen).map(Operation::index).collect(Collectors.toSet());
    }

    /** Without real-time order only a final read of all keys shows a lost write. */
    private static boolean lacksFinalRead(Ledger ledger) {
        return ledger.postings().stream()
                        .anyMatch(one -> one.writes() && one.operation().ok())
                && ledger.postings().stream()
                        .noneMatch(read -> read.isFinal()
                                && read.conditions().size() == ledger.keys().size());
    }

    private void record(LedgerFinding finding) {
        if (finding instanceof Refuted refuted) refuted.anomalies().forEach(ruling::anomaly);
        if (finding instanceof Explained explained) lost.addAll(explained.lost());
        if (finding instanceof Explained explained && explained.proved()) ruling.proved();
        else if (finding instanceof Undecided) ruling.searchGaveUp("the search for an order reached its limits");
        else ruling.noAnomalyFound();
    }

    /** Returns the violation if one of the first reads is out of bounds. That refutes most guesses of the opening balances. */
    Optional<LedgerFinding> refuteBeginning(Ledger ledger) {
        if (ledger.postings().size() <= BEGINNING) return Optional.empty();
        long end = ledger.postings().get(BEGINNING).invoked();
        Ledger beginning = ledger.with(ledger.postings().stream()
                .filter(one -> (one.writes() ? one.invoked() : one.completed()) < end)
                .toList());
        return Optional.of(anomalies(SumBounds.of(beginning, level), SumBounds::outOfBounds))
                .filter(found -> !found.isEmpty())
                .map(Refuted::new);
    }

    /** A loss is claimed only if the history has no explanation without one. */
    LedgerFinding decide(Ledger ledger) {
        LedgerFinding finding = decideAsIs(ledger.withoutLosses());
        if (!(finding instanceof Refuted) || ledger.windows().isEmpty()) return finding;
        finding = decideAsIs(ledger);
        if (finding instanceof Undecided) noteUnidentifiedLoss(ledger);
        return finding;
    }

    /** The loss is certain, so a gate must learn of it. The writes that other searches identify replace these facts. */
    private void noteUnidentifiedLoss(Ledger ledger) {
        ruling.fact(Ruling.LOST_WRITE_COUNT, 1);
        ruling.fact(
                Ruling.LOST_WRITES,
                List.of("at least one write to " + ledger.subject(0) + ", which the search did not identify"));
    }

    private LedgerFinding decideAsIs(Ledger ledger) {
        List<SumBounds> bounds = SumBounds.of(ledger, level);
        List<Anomaly> anomalies = anomalies(bounds, SumBounds::outOfBounds);
        if (!anomalies.isEmpty()) return new Refuted(anomalies);
        LedgerFinding finding = level.view() == View.ANY_SUBSET ? new Undecided() : search(ledger);
        if (finding instanceof Explained || (finding instanceof Refuted && level.realTime())) return finding;
        // These bounds stand in for a search that gave up, and are easier to read than the end of one that failed.
        anomalies = anomalies(bounds, one -> one.withinBounds(budget));
        if (!anomalies.isEmpty()) return new Refuted(anomalies);
        return level.view() == View.ANY_SUBSET ? bounds.get(0).chooseLosses(budget) : finding;
    }

    private static List<Anomaly> anomalies(List<SumBounds> bounds, Function<SumBounds, List<Anomaly>> find) {
        return bounds.stream()
                .flatMap(one -> find.apply(one).stream())
                .sorted(Comparator.comparing(anomaly -> Collections.max(anomaly.operations())))
                .toList();
    }

    /** Snapshots satisfy every level with an order, and what reads key by key cannot explain violates each. */
    private LedgerFinding search(Ledger ledger) {
        LedgerFinding finding = searchOrders(ledger, level);
        if (finding instanceof Explained || level.view() == View.SNAPSHOT) return finding;
        finding = searchOrders(ledger.keyByKey(), new LedgerLevel(level.name(), View.PER_KEY, false, false));
        return finding instanceof Refuted || level.view() == View.PER_KEY
                ? finding
                : new ViewSearch(ledger, level, budget).decide();
    }

    /** Most stores keep more of real time than they guarantee, and such an order is found much sooner. */
    private LedgerFinding searchOrders(Ledger ledger, LedgerLevel at) {
        for (RealTime realTime : at.realTime() ? List.<RealTime>of() : List.of(RealTime.ALL, RealTime.WRITES)) {
            LedgerFinding finding = LedgerSearch.decide(ledger, at, realTime, effort, budget);
            if (finding instanceof Explained) return finding;
        }
        return LedgerSearch.decide(ledger, at, RealTime.NONE, effort, budget);
    }

    /** Returns the result with the operations that make the numbers of each violation that it lists. */
    public CheckResult illustrated(CheckResult result) {
        return SumEvidence.addedTo(result, ledgers);
    }

    /** Judges all objects together if a client's order ties them. Returns what to add to the reason of a VALID. */
    public String finish() {
        effort = LAST_EFFORT;
        for (Ledger ledger : postponed) {
            add(ledger, undecided > 0 || ruling.hasAnomalies() ? new Undecided() : decide(ledger));
        }
        if (level.session()
                && level.view() != View.ANY_SUBSET
                && !inRealTime
                && ledgers.size() > 1
                && undecided == 0
                && !ruling.hasAnomalies()) {
            Ledger joint = Ledger.joined(ledgers);
            LedgerFinding finding = search(lost.isEmpty() ? joint.withoutLosses() : joint);
            if (finding instanceof Refuted && lost.isEmpty() && !windows.isEmpty()) {
                finding = search(joint);
                if (finding instanceof Undecided) noteUnidentifiedLoss(joint);
            }
            if (finding instanceof Undecided) {
                ruling.unfinished("each of " + ledgers.size() + " objects is " + level.name()
                        + " by itself, but the search for one order of all gave up");
            }
            if (finding instanceof Refuted
                    && hasEarlyFinalRead
                    && !(search(withoutEarlyFinalReads(joint)) instanceof Refuted)) {
                ruling.doubt("the objects have no common order, but their final reads came too early for the store"
                        + " to have caught up");
                finding = new Undecided();
            }
            if (!(finding instanceof Undecided)) lost.clear();
            record(finding);
        }
        ruling.lost(lost);
        if (ledgers.isEmpty()) return "";
        if (level.realTime()) ruling.fact("linearizable", ledgers.size() - undecided);
        ruling.fact("boundsOnly", undecided);
        if (undecided > 0) {
            ruling.unfinished("the search for an order that is " + level.name() + " gave up on " + undecided + " of "
                    + Quantity.of(ledgers.size(), ledgers.get(0).ofAccounts() ? "bank" : "counter")
                    + ", although no single read is too low or too high");
        }
        return "; " + (level.realTime() ? "linearizable" : level.name()) + (lost.isEmpty() ? "" : ", with lost writes");
    }
}
