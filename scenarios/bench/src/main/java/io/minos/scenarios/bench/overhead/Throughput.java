package io.minos.scenarios.bench.overhead;

import io.minos.checker.history.Event;
import io.minos.checker.history.F;
import io.minos.checker.history.History;
import io.minos.checker.history.HistoryReader;
import io.minos.checker.history.Operation;
import io.minos.reports.Reports;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;

/** Counts what a run has served at the beginning of its load, so that a fault at the end of it costs nothing. */
final class Throughput {
    private Throughput() {}

    /** Returns how many operations a second were invoked in the window, and succeeded. */
    static double of(Path run, Duration window) throws IOException {
        History history = HistoryReader.read(Reports.history(run));
        long fromNanos = history.notes(F.PHASE).stream()
                .filter(note -> note.value() != null
                        && note.value().path("name").asText().equals("load"))
                .mapToLong(Event::timeNanos)
                .findFirst()
                .orElseThrow(() -> new IOException(run + " has no load, so its throughput is not known"));
        long served = history.operations().stream()
                .filter(Operation::ok)
                .mapToLong(one -> one.invokedNanos() - fromNanos)
                .filter(nanos -> nanos >= 0 && nanos < window.toNanos())
                .count();
        return served * 1e9 / window.toNanos();
    }
}
