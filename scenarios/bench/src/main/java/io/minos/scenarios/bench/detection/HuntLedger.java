package io.minos.scenarios.bench.detection;

import java.util.List;
import java.util.stream.Stream;

/**
 * All that one method has done to one subject, over all invocations of the benchmark.
 *
 * @param huntedMillis how long its processes have run
 * @param processesEnded how many of its processes ended by themselves or hung; the others were stopped in time
 * @param runs in the order in which they ended
 * @param problem why the last invocation gave up on it; empty if it did not
 */
record HuntLedger(
        SearchMethod method,
        DetectionSubject subject,
        long huntedMillis,
        int processesStarted,
        int processesEnded,
        List<ObservedRun> runs,
        String problem) {
    HuntLedger {
        runs = List.copyOf(runs);
        problem = problem.strip();
    }

    static HuntLedger empty(SearchMethod method, DetectionSubject subject) {
        return new HuntLedger(method, subject, 0, 0, 0, List.of(), "");
    }

    /** Returns its directory, relative to the benchmark's. */
    String directory() {
        return method.directoryName() + "/" + subject.title().replace(' ', '-');
    }

    /** Returns the time up to the last result. A run that was cut off has shown nothing. */
    long judgedMillis() {
        return runs.isEmpty() ? 0 : runs.get(runs.size() - 1).atMillis();
    }

    HuntLedger huntedFor(long millis) {
        return new HuntLedger(method, subject, millis, processesStarted, processesEnded, runs, problem);
    }

    HuntLedger afterStart() {
        return new HuntLedger(method, subject, huntedMillis, processesStarted + 1, processesEnded, runs, "");
    }

    HuntLedger afterEnd() {
        return new HuntLedger(method, subject, huntedMillis, processesStarted, processesEnded + 1, runs, problem);
    }

    HuntLedger with(ObservedRun run) {
        return withRuns(Stream.concat(runs.stream(), Stream.of(run)).toList()).huntedFor(run.atMillis());
    }

    HuntLedger withRuns(List<ObservedRun> others) {
        return new HuntLedger(method, subject, huntedMillis, processesStarted, processesEnded, others, problem);
    }

    /** Returns the same with a subject of the same title, whose program may have moved. */
    HuntLedger withSubject(DetectionSubject other) {
        return new HuntLedger(method, other, huntedMillis, processesStarted, processesEnded, runs, problem);
    }

    HuntLedger withProblem(String why) {
        return new HuntLedger(method, subject, huntedMillis, processesStarted, processesEnded, runs, why);
    }
}
