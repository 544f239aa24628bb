package io.minos.checker.judge;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.minos.checker.check.Guarantees;
import io.minos.checker.check.facts.LossWindows;
import io.minos.checker.finding.Certification;
import io.minos.checker.history.Action;
import io.minos.checker.history.Event;
import io.minos.checker.history.F;
import io.minos.checker.history.History;
import io.minos.checker.history.ObjectAction;
import io.minos.checker.history.index.EventIndex;
import io.minos.checker.history.index.FaultTrait;
import io.minos.checker.history.index.RecordedFault;
import io.minos.checker.history.index.RunEnd;
import io.minos.checker.rule.response.MissingEvidence;
import io.minos.checker.txn.ConsistencyModel;
import io.minos.checker.verdict.CheckResult;
import io.minos.checker.verdict.Judgement;
import io.minos.checker.verdict.Verdict;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;

/**
 * Weak guarantees can leave a question open. The checks take its lenient answer, so that no correct store is INVALID.
 * A pass must also hold under the strict answer, and is otherwise UNKNOWN.
 *
 * <p>Most who state {@code durable: false} mean that a crash may lose writes, but a store that replicates
 * asynchronously also loses them in a partition. And {@code reads: eventual} does not say that reads may be dirty.
 */
final class UnstatedGuarantees {
    /** A fault with one of these traits can end a process, or discard what it has written. */
    private static final FaultTrait[] DESTRUCTIVE = {
        FaultTrait.ENDS_PROCESS,
        FaultTrait.SETS_FAILPOINT,
        FaultTrait.RUNS_COMMAND,
        FaultTrait.LOSES_UNSYNCED_DATA,
        FaultTrait.WRITE_PROTECTS_DISK,
        FaultTrait.FAILS_DISK,
        FaultTrait.DAMAGES_FILES
    };

    private static final List<String> USUAL_KINDS = List.of("kill", "power-cut");

    private UnstatedGuarantees() {}

    /**
     * Makes each of the results UNKNOWN that passes only under a lenient answer.
     *
     * @param judge judges the same history with other guarantees
     */
    static void doubt(CheckedHistory checked, List<CheckResult> results, Function<History, Judgement> judge) {
        History history = checked.history();
        Guarantees stated = Guarantees.of(history);
        Guarantees strict = stated;
        List<String> conditions = new ArrayList<>();
        if (!stated.durable() && stated.lostUnder().isEmpty() && mayNeedLoss(checked, results)) {
            Set<String> destructive = new TreeSet<>(USUAL_KINDS);
            Set<String> mild = new TreeSet<>();
            for (RecordedFault fault : EventIndex.of(history).faults()) {
                if (!LossWindows.mayLose(fault, history)) continue;
                (losesByDefault(fault, history) ? destructive : mild).addAll(fault.kinds());
            }
            mild.removeIf(kind -> destructive.contains(kind) || !stated.covers(kind));
            if (!mild.isEmpty()) {
                strict = strict.losingUnder(List.copyOf(destructive));
                conditions.add(String.join(" or ", mild) + ", which ends no process, may lose writes; list the faults"
                        + " that may in promises.lostUnder, as in [" + String.join(", ", destructive) + "]");
            }
        }
        if (stated.isolationUnstated()
                && !history.operations(Action.Txn.class, ObjectAction.class).isEmpty()) {
            strict = strict.at(strict.reads(), ConsistencyModel.READ_COMMITTED);
            conditions.add("transactions need not be read-committed; state promises.isolation");
        }
        if (conditions.isEmpty()) return;
        String reason = "a pass would assume that " + String.join("; or that ", conditions);
        for (CheckResult again : judge.apply(restated(history, strict)).checks()) {
            if (again.verdict() == Verdict.VALID) continue;
            // A check whose violations were all excused has no result.
            if (results.stream().noneMatch(result -> result.check().equals(again.check()))) {
                results.add(new CheckResult(again.check(), "", Verdict.UNKNOWN, reason, List.of(), 0, Map.of(), 0));
            }
            results.replaceAll(one -> one.check().equals(again.check()) ? MissingEvidence.doubted(one, reason) : one);
        }
    }

    private static boolean mayNeedLoss(CheckedHistory checked, List<CheckResult> results) {
        return checked.excusedCount() > 0
                || results.stream()
                        .anyMatch(result ->
                                result.lostWriteCount() > 0 || result.facts().containsKey(Certification.STEPS));
    }

    /** A run from before closing records keeps its pass if the fault could have caused a failover. */
    private static boolean losesByDefault(RecordedFault fault, History history) {
        boolean isOlderRun = history.run().has("command") && !history.run().has(RunEnd.AWAITED);
        return fault.mayHave(DESTRUCTIVE)
                || (isOlderRun
                        && (fault.mayHave(FaultTrait.values()) || fault.kinds().contains("transfer-leader")));
    }

    private static History restated(History history, Guarantees guarantees) {
        ObjectNode run = history.run().deepCopy();
        guarantees.writeTo(run);
        return history.with(history.events().stream()
                .map(event -> !event.f().equals(F.RUN) || !event.process().equals(Event.RUNNER)
                        ? event
                        : new Event(
                                event.index(),
                                event.timeNanos(),
                                event.process(),
                                event.node(),
                                event.type(),
                                event.f(),
                                run,
                                null,
                                null))
                .toList());
    }
}
