package io.minos.checker.judge;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.minos.checker.check.Check;
import io.minos.checker.check.Guarantees;
import io.minos.checker.history.Event;
import io.minos.checker.history.F;
import io.minos.checker.history.History;
import io.minos.checker.internal.events.EventIndex;
import io.minos.checker.internal.events.FaultTrait;
import io.minos.checker.internal.events.RecordedFault;
import io.minos.checker.internal.facts.LossWindows;
import io.minos.checker.verdict.CheckResult;
import io.minos.checker.verdict.Verdict;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BiFunction;
import java.util.stream.Collectors;

/**
 * Most who state {@code durable: false} mean that a crash may lose writes, but it lets every fault do so. This finds
 * out whether a run has passed only because of that difference.
 */
final class LostUnderHint {
    /** A fault with one of these traits can end a process, or discard what it has written. */
    private static final FaultTrait[] DESTRUCTIVE = {FaultTrait.ENDS_PROCESS, FaultTrait.SETS_FAILPOINT,
        FaultTrait.RUNS_COMMAND, FaultTrait.LOSES_UNSYNCED_DATA, FaultTrait.WRITE_PROTECTS_DISK,
        FaultTrait.DAMAGES_FILES};
    private static final List<String> USUAL_KINDS = List.of("kill", "power-cut");

    private LostUnderHint() {}

    /** Returns two sentences, with the entry to paste, if that entry would turn some of the losses into violations. */
    static Optional<String> of(CheckedHistory checked, List<Check> checks,
            BiFunction<Check, History, CheckResult> run) {
        History history = checked.main();
        Guarantees stated = Guarantees.of(history);
        Set<String> losing = checked.results().stream()
                .filter(result -> result.verdict() == Verdict.VALID && result.lostWriteCount() > 0)
                .map(CheckResult::check).collect(Collectors.toSet());
        if (losing.isEmpty() || stated.durable() || !stated.lostUnder().isEmpty()) return Optional.empty();
        Set<String> destructive = new TreeSet<>(USUAL_KINDS);
        Set<String> mild = new TreeSet<>();
        for (RecordedFault fault : EventIndex.of(history).faults()) {
            if (!LossWindows.mayLose(fault, history)) continue;
            (fault.mayHave(DESTRUCTIVE) ? destructive : mild).addAll(fault.kinds());
        }
        mild.removeIf(kind -> destructive.contains(kind) || !stated.covers(kind));
        if (mild.isEmpty()) return Optional.empty();
        History narrowed = restated(history, new Guarantees(stated.reads(), stated.isolation(), false, stated.faults(),
                stated.settle(), true, stated.detects(), stated.replicas(), List.copyOf(destructive)));
        if (checks.stream().filter(check -> losing.contains(check.name()))
                .noneMatch(check -> run.apply(check, narrowed).verdict() == Verdict.INVALID)) {
            return Optional.empty();
        }
        return Optional.of("Writes were lost under " + String.join(" or ", mild) + ", which ends no process. If only a"
                + " crash may lose writes, add \"lostUnder: [" + String.join(", ", destructive) + "]\" beside"
                + " \"durable: false\".");
    }

    private static History restated(History history, Guarantees guarantees) {
        ObjectNode run = history.run().deepCopy();
        guarantees.writeTo(run);
        return history.with(history.events().stream()
                .map(event -> !event.f().equals(F.RUN) || !event.process().equals(Event.RUNNER) ? event
                        : new Event(event.index(), event.timeNanos(), event.process(), event.node(), event.type(),
                                event.f(), run, null, null)).toList());
    }
}
