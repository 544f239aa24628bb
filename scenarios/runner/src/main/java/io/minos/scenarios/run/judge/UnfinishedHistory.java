package io.minos.scenarios.run.judge;

import io.minos.checker.check.Check;
import io.minos.checker.check.CrashLoop;
import io.minos.checker.history.History;
import io.minos.checker.history.index.EventIndex;
import io.minos.checker.history.index.FaultTrait;
import io.minos.checker.history.index.NodeExit;
import io.minos.checker.history.index.RecordedFault;
import io.minos.checker.judge.Judge;
import io.minos.checker.measure.logs.NodeLogs;
import io.minos.checker.registry.CheckContext;
import io.minos.checker.registry.CheckSelection;
import io.minos.checker.verdict.CheckResult;
import io.minos.checker.verdict.Verdict;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Finds the violations that a run has for certain, although it has not come to its end. */
public final class UnfinishedHistory {
    private UnfinishedHistory() {}

    /** Returns the nodes' logs, or none while a fault is in force whose later evidence may excuse a crash. */
    public static CheckContext context(History soFar, Map<String, Supplier<Stream<String>>> logs) {
        return mayBeExcused(soFar) ? CheckContext.NONE : CheckContext.withLogs(logs);
    }

    /** Returns whether a fault is in force whose later evidence may excuse a crash. */
    public static boolean mayBeExcused(History soFar) {
        return EventIndex.of(soFar).faults(RecordedFault.Stage.IN_FORCE).stream()
                .anyMatch(fault -> fault.mayHave(
                        FaultTrait.CONDITIONAL,
                        FaultTrait.FAILS_DISK,
                        FaultTrait.FILLS_DISK,
                        FaultTrait.WRITE_PROTECTS_DISK,
                        FaultTrait.DAMAGES_FILES));
    }

    /** Returns the violation if a node has exited by itself, and no fault excuses a crash. */
    public static Optional<CheckResult> crash(History soFar, Map<String, Supplier<Stream<String>>> logs, Judge judge) {
        if (EventIndex.of(soFar).exits().stream().noneMatch(NodeExit::isUnexpected)) return Optional.empty();
        List<Check> ofLogs = CheckSelection.forRun(soFar, context(soFar, logs)).checks().stream()
                .filter(check -> check.name().equals(NodeLogs.NAME) && check.concerns(soFar))
                .toList();
        return judge.judge(soFar, ofLogs).checks().stream()
                .filter(check -> check.verdict() == Verdict.INVALID)
                .findFirst();
    }

    /** Returns whether a node exited soon after a restart. Only the recovery shows whether it does so at each. */
    public static boolean mayBeCrashLoop(History soFar) {
        EventIndex events = EventIndex.of(soFar);
        return events.exits().stream()
                .anyMatch(exit -> exit.isUnexpected()
                        && events.exits(exit.node()).get(0).index() < exit.index()
                        && exit.nanos() - exit.startNanos() < CrashLoop.BOUND.toNanos());
    }
}
