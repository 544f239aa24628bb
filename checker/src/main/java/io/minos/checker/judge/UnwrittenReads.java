package io.minos.checker.judge;

import io.minos.checker.check.facts.WrittenValues;
import io.minos.checker.history.History;
import io.minos.checker.history.Operation;
import io.minos.checker.verdict.Anomaly;
import io.minos.checker.verdict.CheckResult;
import io.minos.checker.verdict.Impossible;
import java.util.List;
import java.util.stream.Stream;

/** To a search, a value that no successful request wrote looks like a stale one. This gives it its own symptom. */
final class UnwrittenReads {
    private UnwrittenReads() {}

    static CheckResult namedIn(CheckResult result, History history) {
        return result.with(result.anomalies().stream()
                .map(anomaly -> named(anomaly, history))
                .toList());
    }

    private static Anomaly named(Anomaly anomaly, History history) {
        Impossible wrong = anomaly.impossible();
        if (wrong == null || anomaly.shape() != null || !anomaly.kind().equals("nonlinearizable")) return anomaly;
        return history.operation(wrong.operation())
                .flatMap(read -> read.effects().shown().stream()
                        .filter(kv -> !WrittenValues.of(history).mayBeWrittenBy(kv, read.completed()))
                        .findFirst())
                .map(kv -> WrittenValues.of(history).failedWrite(kv))
                .map(failed -> failed.map(write -> withWrite(anomaly, write))
                        .orElse(anomaly)
                        .with(new Impossible(
                                wrong.operation(),
                                wrong.line(),
                                wrong.possible(),
                                failed.isPresent() ? "refused-write" : "unwritten")))
                .orElse(anomaly);
    }

    /** A search never sees a failed write, but a reader needs it beside the read. */
    private static Anomaly withWrite(Anomaly anomaly, Operation failed) {
        return anomaly.operations().size() > 1
                ? anomaly
                : new Anomaly(
                        anomaly.kind(),
                        anomaly.summary(),
                        anomaly.key(),
                        Stream.concat(Stream.of(failed.index()), anomaly.operations().stream())
                                .distinct()
                                .toList(),
                        List.of("Only #" + failed.index() + " wrote that value, and that request failed."));
    }
}
