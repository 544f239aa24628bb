package io.minos.checker.measure.evidence;

import io.minos.checker.check.Ruling;
import io.minos.checker.check.facts.RunOrigin;
import io.minos.checker.history.F;
import io.minos.checker.history.History;
import io.minos.checker.history.Operation;
import io.minos.checker.history.index.EventIndex;
import io.minos.checker.verdict.Judgement.FaultRecord;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.LongStream;

/** Checks that the load met the faults: requests were sent while they were in force, and answered during and after them. */
final class FaultCoverage {
    /** An election and a client's timeout fit into this, so a cluster with a healthy majority has answered by then. */
    private static final Duration ANSWERS_WITHIN = Duration.ofSeconds(5);

    private final History history;
    private final List<Operation> load;
    private final List<FaultRecord> faults;
    private final Ruling ruling;

    FaultCoverage(History history, List<Operation> load, Ruling ruling) {
        this.history = history;
        this.load = load;
        this.faults = EventIndex.of(history).records().stream()
                .filter(fault -> !fault.missed())
                .toList();
        this.ruling = ruling;
    }

    /** Returns the counts as the end of a sentence. The result is empty if the run has no faults to cover. */
    String check() {
        RunOrigin origin = RunOrigin.of(history);
        // A JUnit test decides itself when it sends requests, and the simulator checks the recovery of its survivors.
        if (faults.isEmpty() || origin == RunOrigin.TEST || origin == RunOrigin.SIMULATION) return "";
        long answeredDuring = load.stream()
                .filter(operation -> operation.ok() && inForce(operation.completedNanos(), operation.completedNanos()))
                .count();
        if (load.stream().noneMatch(operation -> inForce(operation.invokedNanos(), operation.completedNanos()))) {
            ruling.doubt("the load sent no request while a fault was in force");
        } else if (answeredDuring == 0 && nanosWithHealthyMajority() >= ANSWERS_WITHIN.toNanos()) {
            ruling.doubt(
                    "no request of the load was answered while a fault was in force, although a majority of the nodes was not hit");
        }
        long healed = EventIndex.of(history).allHealedNanos();
        List<Operation> after = load.stream()
                .filter(operation -> operation.ok() && operation.invokedNanos() >= healed)
                .toList();
        // Runs of versions that did not name their workloads did not resume the load after the heal either.
        boolean resumes = history.run().has(EnoughEvidence.WORKLOADS);
        if (origin == RunOrigin.RUN
                && !resumes
                && load.stream().noneMatch(operation -> operation.invokedNanos() >= healed)) {
            return " (" + answeredDuring
                    + " during the faults; after the last one, only the probes and the final reads)";
        } else if (after.isEmpty()) {
            ruling.doubt("no request of the load was answered after the last fault was healed");
        } else if (resumes && after.stream().noneMatch(LoadRequests::wrote)) {
            ruling.doubt("no write of the load succeeded after the last fault was healed");
        } else {
            answersSince(healed)
                    .lacks()
                    .values()
                    .forEach(lack -> ruling.doubt(lack + " after the last fault was healed"));
        }
        ruling.fact("answeredDuringFaults", answeredDuring);
        ruling.fact("answeredAfterFaults", after.size());
        return " (" + answeredDuring + " during the faults, " + after.size() + " after the last one)";
    }

    private WorkloadAnswers answersSince(long nanos) {
        var answers = new WorkloadAnswers(history.run());
        load.stream()
                .filter(operation -> operation.invokedNanos() >= nanos)
                .forEach(operation -> answers.add(operation.action(), operation.ok()));
        if (history.events().stream()
                .anyMatch(event -> event.timeNanos() >= nanos && event.f().equals(F.WATCH_RESPONSE))) {
            answers.addWatchResponse();
        }
        return answers;
    }

    private boolean inForce(long fromNanos, long toNanos) {
        for (FaultRecord fault : faults) {
            if (fault.injectedNanos() <= toNanos && fromNanos <= end(fault)) return true;
        }
        return false;
    }

    private long end(FaultRecord fault) {
        Long healed = fault.healedNanos();
        return healed != null
                ? healed
                : history.events().get(history.events().size() - 1).timeNanos();
    }

    /** Returns the longest time without interruption in which faults were in force and spared a majority of the nodes. */
    private long nanosWithHealthyMajority() {
        int nodes = EventIndex.of(history).header().nodes().size();
        long[] times = faults.stream()
                .flatMapToLong(fault -> LongStream.of(fault.injectedNanos(), end(fault)))
                .sorted()
                .toArray();
        List<String> backends = EventIndex.of(history).header().backends();
        long longest = 0;
        for (int i = 1; i < times.length; i++) {
            long from = times[i - 1];
            Set<String> hit = new HashSet<>();
            faults.stream()
                    .filter(fault -> fault.injectedNanos() <= from && from < end(fault))
                    .forEach(fault -> hit.addAll(fault.target()));
            long hitBackends = backends.stream().filter(hit::contains).count();
            boolean spared =
                    (hit.size() - hitBackends) * 2 < nodes && (hitBackends == 0 || hitBackends * 2 < backends.size());
            if (!hit.isEmpty() && spared) longest = Math.max(longest, times[i] - from);
        }
        return longest;
    }
}
